//! What may have caused an event, and what it may have caused: happened before, in any system.
//!
//! An event happened before another if it came earlier at the same node, or if a message went from
//! the one to the other, or both in any number of steps (Lamport, Time, clocks, and the ordering of
//! events in a distributed system, CACM 1978). All else happened at the same time, as far as any node
//! can ever tell.

use crate::engine::base::time::Time;
use crate::engine::model::protocol::NodeId;
use crate::engine::trace::{Event, EventId, EventKind, place};

/// No more events than this are looked at on each side.
const MOST: usize = 40_000;

/// What lies before and after an event, node by node.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cone {
    /// By node, the last event that happened before it, and when.
    pub past: Vec<Option<(EventId, Time)>>,
    /// By node, the first event that it happened before, and when.
    pub future: Vec<Option<(EventId, Time)>>,
}

/// Whether something happened at a node; what only observers see has no place in any order.
const fn at_node(what: &EventKind) -> bool {
    !matches!(
        what,
        EventKind::Dropped(..)
            | EventKind::Ordered(_)
            | EventKind::Lifted(_)
            | EventKind::Broken { .. }
    )
}

/// What happened before an event of a run with so many nodes, and after it; `None` where the event is
/// not at hand or is none of any node.
#[must_use]
pub fn cone(events: &[Event], id: EventId, nodes: usize) -> Option<Cone> {
    let at = place(events, id);
    let event = events
        .get(at)
        .filter(|event| event.id == id && at_node(&event.what))?;
    let own = Some((event.id, event.at));
    let mut cone = Cone {
        past: vec![None; nodes],
        future: vec![None; nodes],
    };
    *cone.past.get_mut(event.node.index())? = own;
    cone.future[event.node.index()] = own;
    for event in events[..=at].iter().rev().take(MOST) {
        let known = cone.past[event.node.index()];
        if known.is_some_and(|(last, _)| event.id <= last)
            && let Some(sender) = sender(event)
        {
            let sent = events.get(place(events, event.cause));
            let sent = sent.filter(|sent| sent.id == event.cause);
            let sent = sent.map(|sent| (sent.id, sent.at));
            cone.past[sender.index()] = cone.past[sender.index()].max(sent);
        }
    }
    for event in events[at + 1..].iter().take(MOST) {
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

/// Who sent the message that arrives with an event, if one does.
const fn sender(event: &Event) -> Option<NodeId> {
    match &event.what {
        EventKind::Delivered(transit) => Some(transit.from),
        _ => None,
    }
}

impl Cone {
    /// Whether an event happened before the one whose cone this is: 1, after it: 2, or neither: 0.
    #[must_use]
    pub fn side(&self, event: &Event) -> u8 {
        let node = event.node.index();
        let before = self.past[node].is_some_and(|(last, _)| event.id <= last);
        let after = self.future[node].is_some_and(|(first, _)| event.id >= first);
        match (at_node(&event.what), before, after) {
            (true, true, _) => 1,
            (true, _, true) => 2,
            _ => 0,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::engine::scenario::Scenario;
    use crate::engine::world::open;

    /// By event, its vector clock: what it knows of each node, by the numbers of events there.
    fn vectors(events: &[Event], nodes: usize) -> Vec<Vec<usize>> {
        let mut now = vec![vec![0; nodes]; nodes];
        let mut all: Vec<Vec<usize>> = Vec::new();
        for event in events {
            let own = event.node.index();
            if at_node(&event.what) {
                if sender(event).is_some() {
                    let sent = &all[event.cause as usize];
                    let known = now[own].iter().zip(sent);
                    now[own] = known.map(|(one, other)| *one.max(other)).collect();
                }
                now[own][own] += 1;
            }
            all.push(now[own].clone());
        }
        all
    }

    #[test]
    fn before_and_after_are_what_vector_clocks_say() {
        let mut world = open(&Scenario::default());
        world.record(true);
        world.run_until(Time(400_000), u64::MAX);
        let events = &world.event_log().events;
        let nodes = world.nodes();
        let vectors = vectors(events, nodes);
        let before = |one: usize, other: usize| {
            let own = events[one].node.index();
            vectors[one][own] <= vectors[other][own]
        };
        for (at, event) in events.iter().enumerate().step_by(7) {
            let Some(cone) = cone(events, event.id, nodes) else {
                assert!(!at_node(&event.what));
                continue;
            };
            for (other, one) in events.iter().enumerate() {
                if other == at || !at_node(&one.what) {
                    continue;
                }
                let side = match (before(other, at), before(at, other)) {
                    (true, _) => 1,
                    (_, true) => 2,
                    _ => 0,
                };
                assert_eq!(cone.side(one), side, "{one:?} beside {event:?}");
            }
        }
    }
}
