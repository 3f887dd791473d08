//! The happened-before relation: the causal past and future of an event, in any system.
//!
//! An event happened before another if it came earlier at the same node, or sent the message that
//! the other receives, or by transitivity (Lamport, Time, clocks, and the ordering of events in a
//! distributed system, CACM 1978). All other events are concurrent.

use crate::base::time::Time;
use crate::model::protocol::NodeId;
use crate::trace::{Event, EventId, EventKind, event_index};

/// At most this many events are scanned in each direction.
const MAX_SCANNED_EVENTS: usize = 40_000;

/// The causal past and future of an event, per node.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cone {
    /// Per node, the last event that happened before it, with its time.
    pub past: Vec<Option<(EventId, Time)>>,
    /// Per node, the first event that it happened before, with its time.
    pub future: Vec<Option<(EventId, Time)>>,
}

/// Whether an event occurs at a node; events that only an observer sees have no causal order.
const fn at_node(what: &EventKind) -> bool {
    !matches!(
        what,
        EventKind::Dropped(..)
            | EventKind::ActionStarted(_)
            | EventKind::ActionEnded(_)
            | EventKind::Violated { .. }
    )
}

/// The causal cone of an event in a run of `nodes` nodes; `None` if the event is not in `events` or
/// does not occur at a node.
#[must_use]
pub fn cone(events: &[Event], id: EventId, nodes: usize) -> Option<Cone> {
    let at = event_index(events, id);
    let event = events
        .get(at)
        .filter(|event| event.id == id && at_node(&event.kind))?;
    let own = Some((event.id, event.at));
    let mut cone = Cone {
        past: vec![None; nodes],
        future: vec![None; nodes],
    };
    *cone.past.get_mut(event.node.index())? = own;
    cone.future[event.node.index()] = own;
    for event in events[..=at].iter().rev().take(MAX_SCANNED_EVENTS) {
        let known = cone.past[event.node.index()];
        if known.is_some_and(|(last, _)| event.id <= last)
            && let Some(sender) = sender(event)
        {
            let sent = events.get(event_index(events, event.cause));
            let sent = sent.filter(|sent| sent.id == event.cause);
            let sent = sent.map(|sent| (sent.id, sent.at));
            cone.past[sender.index()] = cone.past[sender.index()].max(sent);
        }
    }
    for event in events[at + 1..].iter().take(MAX_SCANNED_EVENTS) {
        let slot = event.node.index();
        if cone.future[slot].is_some() {
            continue;
        }
        let knew = |sender: NodeId| {
            let since = cone.future[sender.index()];
            since.is_some_and(|(first, _)| event.cause >= first)
        };
        if sender(event).is_some_and(knew) {
            cone.future[slot] = Some((event.id, event.at));
        }
    }
    Some(cone)
}

/// The sender of the message, if the event is a delivery.
const fn sender(event: &Event) -> Option<NodeId> {
    match &event.kind {
        EventKind::Delivered(transit) => Some(transit.from),
        _ => None,
    }
}

impl Cone {
    /// 1 if `event` is in the causal past, 2 if it is in the causal future, and otherwise 0.
    #[must_use]
    pub fn side(&self, event: &Event) -> u8 {
        let node = event.node.index();
        let before = self.past[node].is_some_and(|(last, _)| event.id <= last);
        let after = self.future[node].is_some_and(|(first, _)| event.id >= first);
        match (at_node(&event.kind), before, after) {
            (true, true, _) => 1,
            (true, _, true) => 2,
            _ => 0,
        }
    }
}
