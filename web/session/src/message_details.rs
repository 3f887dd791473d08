//! Collects the details of one message from the event log: its contents, its causes and its
//! effects.

mod digests;

use crate::focus::Focus;
use quorumscope_engine::trace::event_log::EventLog;
use quorumscope_engine::trace::{DropReason, Event, EventId, EventKind, Transit, event_index};
use quorumscope_engine::world::World;
use serde_json::Value;

/// The maximum number of effects shown.
const MAX_EFFECTS: usize = 12;

/// The maximum number of past events scanned for a certificate's votes.
const SCAN_LIMIT: usize = 60_000;

/// The details of a message as sent to one recipient.
#[derive(Clone, Debug, PartialEq)]
pub struct MessageDetails {
    /// The message's sender, recipient, kind and send time.
    pub transit: Transit,
    /// The event that sent the message, if it was recorded.
    pub sent: Option<EventId>,
    /// The event of the message's arrival or loss, if that has happened.
    pub arrival: Option<EventId>,
    /// Why the message was lost, if it was.
    pub lost: Option<DropReason>,
    /// The message's immediate effects at the recipient: the rules that fired and their results.
    pub effects: Vec<EventId>,
    /// The message's contents; `None` if they are unavailable.
    pub contents: Option<Value>,
    /// The contents in a form for readers, with requests in place of digests.
    pub readable: Option<Value>,
}

impl MessageDetails {
    /// Collects the details of the message in focus, as of the first `event_count` events.
    #[must_use]
    pub fn open(focus: &Focus, event_log: &EventLog, event_count: u64) -> Option<Self> {
        let transit = focus.transit?;
        let arrival = focus
            .arrival
            .map(|(id, _)| id)
            .filter(|id| *id < event_count);
        let event = arrival.and_then(|id| event_log.event(id));
        let lost = event.and_then(|event| match event.kind {
            EventKind::Dropped(_, reason) => Some(reason),
            _ => None,
        });
        Some(Self {
            transit,
            sent: send_event(event_log, &transit),
            arrival,
            lost,
            effects: event.map_or_else(Vec::new, |event| effects(event_log, event)),
            contents: None,
            readable: None,
        })
    }

    /// Stores the message's contents, and derives their readable form.
    pub(super) fn set_contents(&mut self, contents: Option<Value>, world: &dyn World) {
        // The fields of a user's program mean whatever its author wants, so they are left as they
        // are.
        let is_user_program = world.scenario().spec.is_programmable();
        self.readable = contents.as_ref().map(|contents| {
            if is_user_program {
                contents.clone()
            } else {
                digests::fold(contents, world.event_log())
            }
        });
        self.contents = contents;
    }
}

/// Finds the event that sent a message.
fn send_event(event_log: &EventLog, transit: &Transit) -> Option<EventId> {
    let events = &event_log.events;
    let first = events.partition_point(|event| event.at < transit.sent);
    let simultaneous = events[first..]
        .iter()
        .take_while(|event| event.at == transit.sent);
    let is_send = |event: &&Event| matches!(event.kind, EventKind::Sent { message, .. } if message == transit.message);
    simultaneous.into_iter().find(is_send).map(|event| event.id)
}

/// Returns the events that `event` causes at the same instant, directly or indirectly. At most
/// `MAX_EFFECTS` are returned.
fn effects(event_log: &EventLog, event: &Event) -> Vec<EventId> {
    let after = &event_log.events[event_index(&event_log.events, event.id + 1)..];
    // The list starts with the event itself, so that its direct effects are found. The event is
    // removed at the end.
    let mut caused = vec![event.id];
    for next in after.iter().take_while(|next| next.at == event.at) {
        if caused.contains(&next.cause) && caused.len() <= MAX_EFFECTS {
            caused.push(next.id);
        }
    }
    caused.remove(0);
    caused
}

/// Returns the votes that led to `event`: the delivery that caused it, and earlier deliveries to
/// the same node with the same message kind and label.
#[must_use]
pub fn votes(event_log: &EventLog, event: EventId) -> Vec<EventId> {
    let last_delivery = event_log
        .causal_chain(event)
        .find_map(|cause| match cause.kind {
            EventKind::Delivered(transit) => Some((cause, transit)),
            _ => None,
        });
    let step = event_log.event(event).map(|event| &event.kind);
    let Some((last_delivery, transit)) = last_delivery.filter(|_| {
        matches!(
            step,
            Some(EventKind::RuleApplied(..) | EventKind::Claimed(_))
        )
    }) else {
        return Vec::new();
    };
    let up_to_delivery = &event_log.events[..event_index(&event_log.events, last_delivery.id + 1)];
    let earlier_at_node = up_to_delivery
        .iter()
        .rev()
        .take(SCAN_LIMIT)
        .filter(|other| other.node == last_delivery.node);
    let mut matching: Vec<EventId> = earlier_at_node
        .filter(|other| match other.kind {
            EventKind::Delivered(other) => {
                (other.kind, other.label) == (transit.kind, transit.label)
            }
            _ => false,
        })
        .map(|other| other.id)
        .collect();
    matching.reverse();
    matching
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::session::Session;
    use crate::target::Target;
    use quorumscope_engine::base::time::{Span, Time};
    use quorumscope_engine::scenario::Scenario;

    #[test]
    fn the_last_vote_has_the_rule_as_its_effect() {
        let mut session = Session::open(&Scenario::default());
        session.seek(Time(160_000));
        session.continue_move(&mut || true);
        let events = session.present(Span::ZERO).events;
        session
            .reader()
            .event_log(|event_log| check_details(event_log, events));
    }

    fn check_details(event_log: &EventLog, events: u64) {
        let prepared = event_log
            .events
            .iter()
            .find(|event| matches!(event.kind, EventKind::RuleApplied(rule, _) if rule.name == "prepared"))
            .expect("somebody is prepared");
        let focus = Focus::of(Some(Target::Event(prepared.cause)), event_log, &[]);
        let details = MessageDetails::open(&focus, event_log, events).expect("a message");
        assert!(details.effects.contains(&prepared.id));
        let sent = details.sent.and_then(|id| event_log.event(id)).unwrap();
        assert!(
            matches!(sent.kind, EventKind::Sent { message, .. } if message == details.transit.message)
        );
        let before = MessageDetails::open(&focus, event_log, prepared.cause).unwrap();
        assert_eq!((before.arrival, before.effects.len()), (None, 0));
    }

    #[test]
    fn a_certificate_lists_all_its_votes() {
        let mut session = Session::open(&Scenario::default());
        session.precompute(&mut || true);
        session.reader().event_log(|event_log| {
            let rule = |event: &&Event| matches!(event.kind, EventKind::RuleApplied(rule, _) if rule.name == "committed");
            let committed = event_log.events.iter().find(rule).expect("somebody has committed");
            // The third vote is the replica's own COMMIT, which it does not send to itself.
            assert_eq!(votes(event_log, committed.id).len(), 2);
            assert!(votes(event_log, committed.cause).is_empty());
        });
    }
}
