//! Where a delivered message has waited. Waiting is no event, so it is recorded beside them.

use super::event_log::EventLog;
use super::{EventId, EventKind};
use crate::base::persistent_map::PersistentMap;
use crate::base::time::{Span, Time};
use crate::primitives::node::NodeId;

/// The parts of a message's delay other than its flight, which comes after the first two.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Waits {
    /// It waits for the sender's uplink, or in its router's queue.
    pub sender_queue: Span,
    /// The uplink sends it.
    pub transmission: Span,
    /// It waits in the receive buffer, or for the recipient's processor.
    pub receiver_queue: Span,
    /// The recipient handles it. This ends at its delivery.
    pub processing: Span,
}

/// A message's time at one end of a link.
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

/// Stays by the send event, the recipient, and the time of delivery, which tells duplicates apart.
/// A stay at the sender has [`Time::NEVER`].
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

    /// Where the message of a `Delivered` event has waited. All is zero unless that event and the
    /// send are recorded.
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
        let before = event.at.since(transit.sent + receiver.total());
        let transmission = sender.service.min(before);
        Waits {
            sender_queue: sender.queue.min(before - transmission),
            transmission,
            receiver_queue: receiver.queue,
            processing: receiver.service,
        }
    }
}
