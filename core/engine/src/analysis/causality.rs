//! Computes the causal past and future of an event, using the happened-before relation.
//!
//! An event happened before another if it came earlier at the same node, if it sent the message
//! that the other receives, or if a chain of such steps connects the two (Lamport, Time, clocks,
//! and the ordering of events in a distributed system, CACM 1978). All other pairs of events are
//! concurrent.
//!
//! The events of one node are totally ordered, so a [`Cone`] needs to store only two boundaries per
//! node: the last event of the past and the first event of the future.

use crate::base::time::Time;
use crate::model::protocol::NodeId;
use crate::trace::{Event, EventId, EventKind, event_index};

/// The maximum number of events that [`cone`] scans in each direction.
const MAX_SCANNED_EVENTS: usize = 40_000;

/// The causal past and future of one event, stored as a boundary on each node.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cone {
    /// For each node, the ID and time of its last event in the causal past.
    pub past: Vec<Option<(EventId, Time)>>,
    /// For each node, the ID and time of its first event in the causal future.
    pub future: Vec<Option<(EventId, Time)>>,
}

/// Returns whether an event occurs at a node. Events that only an observer sees, such as a dropped
/// message, have no place in the causal order.
const fn at_node(what: &EventKind) -> bool {
    !matches!(
        what,
        EventKind::Dropped(..)
            | EventKind::ActionStarted(_)
            | EventKind::ActionEnded(_)
            | EventKind::Violated { .. }
    )
}

/// Computes the causal cone of the event `id` in a run with `nodes` nodes.
///
/// Returns `None` if the event is not in `events`, or does not occur at a node.
#[must_use]
pub fn cone(events: &[Event], id: EventId, nodes: usize) -> Option<Cone> {
    let position = event_index(events, id);
    let event = events
        .get(position)
        .filter(|event| event.id == id && at_node(&event.kind))?;
    // The event itself belongs to both its past and its future.
    let origin = Some((event.id, event.at));
    let mut cone = Cone {
        past: vec![None; nodes],
        future: vec![None; nodes],
    };
    *cone.past.get_mut(event.node.index())? = origin;
    cone.future[event.node.index()] = origin;
    // Scan backwards. A delivery in the causal past adds the matching send to the past.
    for event in events[..=position].iter().rev().take(MAX_SCANNED_EVENTS) {
        let past_boundary = cone.past[event.node.index()];
        if past_boundary.is_some_and(|(last, _)| event.id <= last)
            && let Some(sender) = sender(event)
        {
            // The cause of a delivery is its send, which `events` may no longer hold.
            let sent = events.get(event_index(events, event.cause));
            let sent = sent.filter(|sent| sent.id == event.cause);
            let sent = sent.map(|sent| (sent.id, sent.at));
            cone.past[sender.index()] = cone.past[sender.index()].max(sent);
        }
    }
    // Scan forwards. A node enters the causal future when it first receives a message that was sent
    // from within that future.
    for event in events[position + 1..].iter().take(MAX_SCANNED_EVENTS) {
        let node_index = event.node.index();
        if cone.future[node_index].is_some() {
            continue;
        }
        let sent_from_future = |sender: NodeId| {
            let future_boundary = cone.future[sender.index()];
            future_boundary.is_some_and(|(first, _)| event.cause >= first)
        };
        if sender(event).is_some_and(sent_from_future) {
            cone.future[node_index] = Some((event.id, event.at));
        }
    }
    Some(cone)
}

/// Returns the sender of the message, if the event is a delivery.
const fn sender(event: &Event) -> Option<NodeId> {
    match &event.kind {
        EventKind::Delivered(transit) => Some(transit.from),
        _ => None,
    }
}

impl Cone {
    /// Returns 1 if `event` is in the causal past, 2 if it is in the causal future, and 0
    /// otherwise.
    #[must_use]
    pub fn side(&self, event: &Event) -> u8 {
        let node = event.node.index();
        let is_past = self.past[node].is_some_and(|(last, _)| event.id <= last);
        let is_future = self.future[node].is_some_and(|(first, _)| event.id >= first);
        match (at_node(&event.kind), is_past, is_future) {
            (true, true, _) => 1,
            (true, _, true) => 2,
            _ => 0,
        }
    }
}
