//! Resolves a selection into the elements that every view highlights.
//!
//! The visitor selects a single target, such as a message or an event. A [`Focus`] adds the things
//! that belong to the target, such as the message's recipient and the event that delivers it, so
//! that all views can highlight the same things.

use crate::target::Target;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::{Claim, Label, NodeId};
use quorumscope_engine::trace::event_log::EventLog;
use quorumscope_engine::trace::{Event, EventId, EventKind, MessageId, Transit, event_index};
use quorumscope_engine::world::InFlight;

/// The elements that a selection highlights.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Focus {
    /// The selected node, or the node of the selected cell, event or delivery.
    pub node: Option<NodeId>,
    /// The selected message, as sent to one recipient.
    pub transit: Option<Transit>,
    /// The id and time of the event that delivers or drops `transit`, if known.
    pub arrival: Option<(EventId, Time)>,
    /// The sequence number of the selection.
    pub sequence: Option<u64>,
    /// The selected event, and its time.
    pub event: Option<(EventId, Time)>,
    /// The two ends of the selected link.
    pub link: Option<(NodeId, NodeId)>,
}

impl Focus {
    /// Resolves a target against the event log and the messages in flight.
    #[must_use]
    pub fn of(target: Option<Target>, event_log: &EventLog, flights: &[InFlight]) -> Self {
        match target {
            None => Self::default(),
            Some(Target::Node(node)) => Self {
                node: Some(node),
                ..Self::default()
            },
            Some(Target::Cell(node, sequence)) => Self {
                node: Some(node),
                sequence: Some(sequence),
                ..Self::default()
            },
            Some(Target::Link(from, to)) => Self {
                link: Some((from, to)),
                ..Self::default()
            },
            Some(Target::Message(message, to)) => Self::of_copy(message, to, event_log, flights),
            Some(Target::Event(id)) => event_log
                .event(id)
                .map_or_else(Self::default, |event| Self::of_event(event, event_log)),
        }
    }

    /// Returns the focus on the copy of `message` that is addressed to `to`, whether the copy is in
    /// flight or has arrived.
    fn of_copy(message: MessageId, to: NodeId, event_log: &EventLog, flights: &[InFlight]) -> Self {
        let in_flight = flights.iter().map(|flight| flight.transit);
        let transit = in_flight
            .into_iter()
            .find(|transit| (transit.message, transit.to) == (message, to));
        let search_from = transit.map_or(Time::ZERO, |transit| transit.sent);
        match arrival_event(event_log, message, to, search_from) {
            Some((transit, event)) => Self::of_transit(transit, Some((event.id, event.at))),
            None => transit.map_or_else(Self::default, |transit| Self::of_transit(transit, None)),
        }
    }

    fn of_transit(transit: Transit, arrival: Option<(EventId, Time)>) -> Self {
        Self {
            node: Some(transit.to),
            transit: Some(transit),
            arrival,
            sequence: sequence_of(transit.label),
            event: arrival,
            link: None,
        }
    }

    /// Returns the focus on an event. The sending of a message also selects the first copy that is
    /// delivered or dropped.
    fn of_event(event: &Event, event_log: &EventLog) -> Self {
        let id_and_time = Some((event.id, event.at));
        let at_node = |sequence| Self {
            node: Some(event.node),
            sequence,
            event: id_and_time,
            ..Self::default()
        };
        match &event.kind {
            EventKind::Delivered(transit) | EventKind::Dropped(transit, _) => {
                Self::of_transit(*transit, id_and_time)
            }
            EventKind::Sent { message, .. } => {
                let later = &event_log.events[event_index(&event_log.events, event.id)..];
                let copy = later.iter().find_map(|later| match later.kind {
                    EventKind::Delivered(transit) | EventKind::Dropped(transit, _)
                        if transit.message == *message =>
                    {
                        Some(transit)
                    }
                    _ => None,
                });
                Self {
                    node: Some(event.node),
                    event: id_and_time,
                    ..copy.map_or_else(Self::default, |transit| Self::of_transit(transit, None))
                }
            }
            EventKind::RuleApplied(_, label) => at_node(sequence_of(*label)),
            EventKind::Claimed(claim) => at_node(claim_sequence(claim)),
            _ => at_node(None),
        }
    }

    /// Returns whether `transit` has the same message id and recipient as the selection.
    #[must_use]
    pub fn is_copy(&self, transit: &Transit) -> bool {
        let same =
            |selected: Transit| (selected.message, selected.to) == (transit.message, transit.to);
        self.transit.is_some_and(same)
    }

    /// Returns whether `transit` is the selected message (to any recipient), uses the selected
    /// link, or concerns the selected node and sequence number.
    #[must_use]
    pub fn is_related(&self, transit: &Transit) -> bool {
        if let Some(selected) = self.transit {
            return selected.message == transit.message;
        }
        if let Some((from, to)) = self.link {
            return (transit.from, transit.to) == (from, to)
                || (transit.from, transit.to) == (to, from);
        }
        let (Some(node), Some(sequence)) = (self.node, self.sequence) else {
            return false;
        };
        transit.label.sequence == sequence && (transit.from == node || transit.to == node)
    }

    /// Returns whether a node is an endpoint of the selected message or link.
    #[must_use]
    pub fn has_endpoint(&self, node: NodeId) -> bool {
        let ends = self.transit.map(|transit| (transit.from, transit.to));
        ends.or(self.link)
            .is_some_and(|(from, to)| from == node || to == node)
    }
}

/// Finds the event that delivers or drops a message for the recipient `to`, at or after the time
/// `from`.
fn arrival_event(
    event_log: &EventLog,
    message: MessageId,
    to: NodeId,
    from: Time,
) -> Option<(Transit, &Event)> {
    let events = &event_log.events;
    let first_index = events.partition_point(|event| event.at < from);
    events[first_index..]
        .iter()
        .find_map(|event| match event.kind {
            EventKind::Delivered(transit) | EventKind::Dropped(transit, _)
                if (transit.message, transit.to) == (message, to) =>
            {
                Some((transit, event))
            }
            _ => None,
        })
}

/// Returns the sequence number in a message header. The number 0 means that the message has none,
/// and yields `None`.
fn sequence_of(label: Label) -> Option<u64> {
    (label.sequence > 0).then_some(label.sequence)
}

fn claim_sequence(claim: &Claim) -> Option<u64> {
    match claim {
        Claim::Reached { label, .. }
        | Claim::Applied { label, .. }
        | Claim::StateTransferred { label }
        | Claim::Truncated { label } => sequence_of(*label),
        Claim::RolledBack { .. }
        | Claim::RoundChangeRequested { .. }
        | Claim::Entered { .. }
        | Claim::Answered { .. }
        | Claim::Failed { .. }
        | Claim::Worked { .. }
        | Claim::SetClock { .. }
        | Claim::Suspects { .. }
        | Claim::Voted { .. } => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::session::Session;
    use quorumscope_engine::base::time::Span;
    use quorumscope_engine::scenario::Scenario;

    /// The focus of a target in the default run at 100 ms.
    fn focus(target: impl Fn(&EventLog, &[InFlight]) -> Target) -> Focus {
        let mut session = Session::open(&Scenario::default());
        session.seek(Time(100_000));
        session.continue_move(&mut || true);
        let flights = session.present(Span::ZERO).flights;
        session.reader().event_log(|event_log| {
            let target = target(event_log, &flights);
            Focus::of(Some(target), event_log, &flights)
        })
    }

    #[test]
    fn a_message_has_one_focus_in_flight_and_delivered() {
        let in_flight = focus(|_, flights| {
            let transit = flights[0].transit;
            Target::Message(transit.message, transit.to)
        });
        assert!(in_flight.transit.is_some() && in_flight.arrival.is_none());
        let delivered = focus(|event_log, _| {
            let arrived = |event: &&Event| matches!(event.kind, EventKind::Delivered(_));
            Target::Event(event_log.events.iter().find(arrived).unwrap().id)
        });
        let transit = delivered.transit.unwrap();
        let again = focus(|_, _| Target::Message(transit.message, transit.to));
        assert_eq!(again, delivered);
        assert!(again.is_copy(&transit) && again.has_endpoint(transit.from));
    }

    #[test]
    fn a_log_cell_highlights_its_messages() {
        let cell = focus(|_, _| Target::Cell(NodeId(1), 1));
        let touched = focus(|_, flights| {
            let transit = flights
                .iter()
                .find(|flight| cell.is_related(&flight.transit));
            let transit = transit.expect("one about it").transit;
            Target::Message(transit.message, transit.to)
        });
        assert_eq!(touched.sequence, Some(1));
    }
}
