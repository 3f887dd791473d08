//! Envelopes, which hold the metadata of messages in flight.
//!
//! All copies of a multicast share one envelope. An envelope has the same index as its message's
//! body, and counts the deliveries that are still pending. When that count reaches zero, the
//! envelope and the body are free for reuse.

use crate::audit::{Instant, Recorder};
use crate::base::time::Time;
use crate::model::protocol::{Label, NodeId};
use crate::simulation::item::Multicast;
use crate::trace::{Event, EventId, EventKind, MessageId, Transit};

/// The metadata of a message in flight.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Envelope {
    pub(crate) from: NodeId,
    /// The twin of an equivocating sender that sent the message (see `TwinId`), or 0 for any other
    /// sender.
    pub(crate) twin: u8,
    pub(crate) kind: u8,
    pub(crate) label: Label,
    pub(crate) id: MessageId,
    pub(crate) sent: Time,
    /// Whether the message differs from what the protocol would send.
    pub(crate) forged: bool,
    /// The send event.
    pub(crate) cause: EventId,
    /// The number of pending deliveries, which is normally one for each recipient. This is the
    /// envelope's reference count.
    pub(crate) copies: u32,
}

impl Envelope {
    /// Returns the event for this message's delivery to `to`.
    #[inline(always)]
    pub(crate) const fn delivery(&self, id: EventId, at: Time, to: NodeId) -> Event {
        Event {
            id,
            at,
            node: to,
            cause: self.cause,
            kind: EventKind::Delivered(self.transit(to)),
        }
    }

    /// Tells the audit that this message, whose body has this number, has reached `to`.
    pub(crate) fn audit_delivery(
        &self,
        audit: &mut dyn Recorder,
        body: u32,
        to: NodeId,
        when: Instant,
    ) {
        audit.delivered(body, self.from, to, when);
        if self.forged {
            audit.forged(self.kind);
        }
    }

    /// Returns the message as addressed to one recipient.
    pub(crate) const fn transit(&self, to: NodeId) -> Transit {
        Transit {
            message: self.id,
            from: self.from,
            to,
            kind: self.kind,
            label: self.label,
            sent: self.sent,
            forged: self.forged,
        }
    }
}

/// All envelopes in flight, indexed by body number.
#[derive(Clone, Debug, Default)]
pub(crate) struct Envelopes {
    slots: Vec<Envelope>,
    /// The total number of pending deliveries.
    copies: usize,
}

impl Envelopes {
    /// Stores the envelope of a body. [`Self::add_copies`] registers further pending deliveries.
    #[inline(always)]
    pub(crate) fn add(&mut self, body: u32, envelope: Envelope) {
        let slot = body as usize;
        if slot >= self.slots.len() {
            self.grow_to(slot);
        }
        self.copies += envelope.copies as usize;
        self.slots[slot] = envelope;
    }

    #[cold]
    fn grow_to(&mut self, slot: usize) {
        self.slots.resize(slot + 1, Envelope::default());
    }

    /// Returns the envelope of a body that has not been discarded.
    #[inline(always)]
    pub(crate) fn at(&self, body: u32) -> &Envelope {
        &self.slots.as_slice()[body as usize]
    }

    /// Adds pending deliveries. Returns `true` if the envelope still has none, which frees it.
    #[inline(always)]
    pub(crate) fn add_copies(&mut self, body: u32, copies: u32) -> bool {
        let envelope = &mut self.slots.as_mut_slice()[body as usize];
        envelope.copies += copies;
        self.copies += copies as usize;
        envelope.copies == 0
    }

    /// Subtracts completed or dropped deliveries. Returns `true` if none is left, which frees the
    /// envelope.
    #[inline(always)]
    pub(crate) fn release_copies(&mut self, body: u32, copies: u32) -> bool {
        let envelope = &mut self.slots.as_mut_slice()[body as usize];
        envelope.copies -= copies;
        self.copies -= copies as usize;
        envelope.copies == 0
    }

    /// Returns the recipients of a multicast that is queued as a single event.
    pub(crate) fn recipients(&self, multicast: Multicast) -> impl Iterator<Item = NodeId> + use<> {
        multicast.recipients(self.at(multicast.envelope).from)
    }

    /// Returns every envelope in flight.
    pub(crate) fn iter(&self) -> impl Iterator<Item = &Envelope> {
        self.slots.iter().filter(|envelope| envelope.copies > 0)
    }

    /// Returns the number of messages in flight, counting a multicast once for each recipient.
    pub(crate) const fn copies(&self) -> usize {
        self.copies
    }

    /// Returns the index of the body of a message, if the message is in flight.
    pub(crate) fn find(&self, id: MessageId) -> Option<u32> {
        let is_wanted = |envelope: &Envelope| envelope.id == id && envelope.copies > 0;
        Some(self.slots.iter().position(is_wanted)? as u32)
    }

    /// Returns how many bytes the envelopes take.
    pub(crate) fn bytes(&self) -> usize {
        self.slots.len() * size_of::<Envelope>()
    }
}
