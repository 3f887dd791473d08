//! Reads a node's local knowledge from the event log, that is, the messages that the node has sent
//! and received.
//!
//! The page uses this to show a run from the viewpoint of a single node.

use crate::present::Present;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::{Label, NodeId};
use quorumscope_engine::trace::event_log::EventLog;
use quorumscope_engine::trace::{Event, EventKind, event_index};
use quorumscope_engine::world::World;

/// How many recent events are searched.
const SCAN_LIMIT: usize = 40_000;

/// The last message received from a node.
#[derive(Clone, Debug, PartialEq)]
pub struct LastReceived {
    /// The delivery time.
    pub at: Time,
    /// The message's kind.
    pub kind: u8,
    /// The message's label, which holds its view and sequence number.
    pub label: Label,
    /// The name of the value that the message proposes or votes for, unless the message's kind
    /// already says that.
    pub value: Option<String>,
}

/// Returns the last message that `receiver` has received from each other node, indexed by sender.
#[must_use]
pub fn last_received(
    world: &dyn World,
    present: &Present,
    receiver: NodeId,
) -> Vec<Option<LastReceived>> {
    let event_log = world.event_log();
    let values = present.spec.values;
    let values = values.filter(|value| value.fixed.is_none());
    let end = event_index(&event_log.events, present.events);
    let mut received = vec![None; present.actors.len()];
    let mut senders_left = received.len().saturating_sub(1);
    // Search backwards, so that the first delivery found from each sender is the latest.
    for event in event_log.events[..end].iter().rev().take(SCAN_LIMIT) {
        let EventKind::Delivered(transit) = event.kind else {
            continue;
        };
        let slot = received.get_mut(transit.from.index());
        if let (true, Some(slot @ None)) = (event.node == receiver, slot) {
            *slot = Some(LastReceived {
                at: event.at,
                kind: transit.kind,
                label: transit.label,
                value: values.and_then(|values| {
                    let value = (values.stated)(event_log, transit.kind, transit.label)?;
                    Some((values.name)(world, value).1.full)
                }),
            });
            senders_left -= 1;
            if senders_left == 0 {
                break;
            }
        }
    }
    received
}

/// Returns a bitmask of the message kinds that a node has sent or received so far.
#[must_use]
pub fn kinds_seen(event_log: &EventLog, present: &Present, node: NodeId) -> u64 {
    let end = event_index(&event_log.events, present.events);
    let past = event_log.events[..end].iter().rev().take(SCAN_LIMIT);
    let kinds = past
        .filter(|event| event.node == node)
        .map(|event| match event.kind {
            EventKind::Sent { kind, .. } => 1 << kind,
            EventKind::Delivered(transit) => 1 << transit.kind,
            _ => 0,
        });
    kinds.fold(0, |mask, kind| mask | kind)
}

/// Returns whether a node can observe an event.
///
/// Only an outside observer sees losses, script actions and violations.
#[must_use]
pub(crate) fn can_observe(event: &Event, node: NodeId) -> bool {
    let is_observable = !matches!(
        event.kind,
        EventKind::Dropped(..)
            | EventKind::ActionStarted(_)
            | EventKind::ActionEnded(_)
            | EventKind::Violated { .. }
    );
    is_observable && event.node == node
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::session::Session;
    use quorumscope_engine::base::time::Span;
    use quorumscope_engine::scenario::Scenario;

    #[test]
    fn node_observes_only_delivered_messages() {
        let scenario = Scenario::default();
        let mut session = Session::open(&scenario);
        session.seek(Time(20_000_000));
        session.continue_move(&mut || true);
        session.seek(Time(95_000));
        session.continue_move(&mut || true);
        let present = session.present(Span::ZERO);
        let of_one = session
            .reader()
            .with_world(|world| last_received(world, &present, NodeId(1)));
        let leader = of_one[0].as_ref().expect("the primary's PRE-PREPARE came");
        assert_eq!(leader.value.as_deref(), Some("m1"));
        assert!(leader.at <= present.now);
        assert_eq!(leader.label.sequence, 1);
        assert_eq!(of_one[3], None, "its PREPARE is still under way");
        assert_eq!(of_one[1], None);
        let kinds = |node| {
            session
                .reader()
                .event_log(|c| kinds_seen(c, &present, NodeId(node)))
        };
        assert_eq!((kinds(1) >> 1) & 1, 1, "the PRE-PREPARE came");
        assert_eq!(kinds(1) & 1, 0, "it never saw the REQUEST");
    }
}
