//! Records where a delivered message has waited, at its sender and at its recipient.
//!
//! Waiting in a queue is not an event of the trace, so the event log keeps these times in a
//! separate table.

use super::event_log::EventLog;
use super::{EventId, EventKind};
use crate::base::persistent_map::PersistentMap;
use crate::base::time::{Span, Time};
use crate::primitives::node::NodeId;

/// The parts of a message's delay other than its flight. The first two parts precede the flight,
/// and the last two follow it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Waits {
    /// The time spent waiting for the sender's uplink, or in the sender's router queue.
    pub sender_queue: Span,
    /// The time that the uplink took to send the message.
    pub transmission: Span,
    /// The time spent waiting in the receive buffer, or for the recipient's processor.
    pub receiver_queue: Span,
    /// The time that the recipient took to handle the message, which ends at the delivery.
    pub processing: Span,
}

/// The time that a message spends at one end of a link, first in a queue and then being served.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct LinkStay {
    pub(crate) queue: Span,
    pub(crate) service: Span,
}

impl LinkStay {
    pub(crate) fn total(self) -> Span {
        self.queue + self.service
    }
}

/// The stays of messages, keyed by the send event, the recipient and the time of delivery. The time
/// tells duplicates apart, and is [`Time::NEVER`] for a stay at the sender.
pub(crate) type LinkStays = PersistentMap<(EventId, NodeId, Time), LinkStay>;

impl EventLog {
    /// Records the stay of a copy at its sender.
    pub(crate) fn note_departure(&mut self, send: EventId, to: NodeId, stay: LinkStay) {
        self.note_arrival(send, to, Time::NEVER, stay);
    }

    /// Records the stay of a copy at its recipient, which ends at `delivery`.
    #[inline(never)]
    pub(crate) fn note_arrival(
        &mut self,
        send: EventId,
        to: NodeId,
        delivery: Time,
        stay: LinkStay,
    ) {
        if stay.total() > Span::ZERO {
            self.stays.insert((send, to, delivery), stay);
        }
    }

    /// Returns where the message of a `Delivered` event has waited. All times are zero unless both
    /// that event and the send are recorded.
    #[must_use]
    pub fn waits(&self, delivery: EventId) -> Waits {
        let Some((event, EventKind::Delivered(transit))) =
            self.event(delivery).map(|event| (event, &event.kind))
        else {
            return Waits::default();
        };
        let stay = |at| {
            self.stays
                .get((event.cause, event.node, at))
                .copied()
                .unwrap_or_default()
        };
        let sender = stay(Time::NEVER);
        let receiver = stay(event.at);
        // A partition may have held the message, and released it before its turn on the uplink.
        let time_to_recipient = event.at.since(transit.sent + receiver.total());
        let transmission = sender.service.min(time_to_recipient);
        Waits {
            sender_queue: sender.queue.min(time_to_recipient - transmission),
            transmission,
            receiver_queue: receiver.queue,
            processing: receiver.service,
        }
    }
}
