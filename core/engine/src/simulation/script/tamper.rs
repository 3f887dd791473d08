//! Drops, delays or duplicates a single message that is already in flight.
//!
//! The message may be scheduled in the event queue, held back by a fault, or blocked behind a held
//! message on a FIFO channel. Finding it means searching the whole queue, which is slow but happens
//! only for script actions.

use crate::model::protocol::NodeId;
use crate::network::{MessagePattern, Tampering};
use crate::simulation::item::Item;
use crate::simulation::messages::envelopes::Envelope;
use crate::simulation::nodes::Nodes;
use crate::simulation::queue::Entry;
use crate::simulation::run::Run;
use crate::trace::{DropReason, MessageId};

/// A predicate that selects messages by their envelopes.
type Filter<'a> = &'a dyn Fn(&Envelope) -> bool;

impl Run {
    /// Drops, delays or duplicates a message to `to`, and returns whether such a message was in
    /// flight.
    ///
    /// The message is the one with this ID if it matches the pattern, or else the first that
    /// matches.
    pub(super) fn tamper(
        &mut self,
        nodes: &mut dyn Nodes,
        message: MessageId,
        pattern: MessagePattern,
        to: NodeId,
        how: Tampering,
    ) -> bool {
        // Look for the message by its number first. If there is a pattern, a second pass accepts
        // any number.
        for any_number in [false, !pattern.is_blank()] {
            let wanted = |envelope: &Envelope| {
                (any_number || envelope.id == message)
                    && pattern.matches(envelope.from, envelope.kind, envelope.label)
            };
            let found = self.tamper_scheduled(&wanted, to, how);
            let Some(envelope) = found.or_else(|| self.tamper_waiting(&wanted, to, how)) else {
                continue;
            };
            let sent = *self.state.envelopes.at(envelope);
            match how {
                Tampering::Drop => self.lose(nodes, envelope, to, DropReason::Chosen as u8),
                Tampering::Delay(_) => {}
                Tampering::Duplicate => self.add_copies(nodes.bodies(), envelope, 1),
            }
            self.restore_order(sent.id, &|sender, recipient| {
                (sender, recipient) == (sent.from, to)
            });
            return true;
        }
        false
    }

    /// Tampers with a message in the event queue, and returns its envelope.
    fn tamper_scheduled(&mut self, wanted: Filter<'_>, to: NodeId, how: Tampering) -> Option<u32> {
        let (at, word) = self.extract_copy(wanted, to)?;
        let item = Item::of(word);
        self.state.live -= 1;
        match how {
            Tampering::Drop => {}
            Tampering::Delay(span) => self.schedule(at + span, item),
            Tampering::Duplicate => {
                self.schedule(at, item);
                self.schedule(at, item);
            }
        }
        Some(Item::parts(word).0)
    }

    /// Like `tamper_scheduled`, for a held-back message, which has no arrival time yet.
    fn tamper_waiting(&mut self, wanted: Filter<'_>, to: NodeId, how: Tampering) -> Option<u32> {
        let state = &mut self.state;
        let matches = |envelope, recipient| recipient == to && wanted(state.envelopes.at(envelope));
        if let Some(index) = state
            .held
            .iter()
            .position(|held| matches(held.envelope, held.to))
        {
            let copy = state.held[index];
            match how {
                Tampering::Drop => _ = state.held.remove(index),
                Tampering::Delay(span) => state.held[index].extra = copy.extra + span,
                Tampering::Duplicate => state.held.push(copy),
            }
            return Some(copy.envelope);
        }
        // Otherwise the message may wait behind a held message on a FIFO channel.
        let blocked = &mut state.channels.as_mut()?.blocked;
        let index = blocked
            .iter()
            .position(|pending| matches(pending.envelope, pending.to))?;
        let copy = blocked[index];
        match how {
            Tampering::Drop => _ = blocked.swap_remove(index),
            Tampering::Delay(span) => blocked[index].extra = copy.extra + span,
            Tampering::Duplicate => blocked.push(copy),
        }
        Some(copy.envelope)
    }

    /// Removes from the event queue the first message to `to` that `wanted` accepts.
    pub(super) fn extract_copy(&mut self, wanted: Filter<'_>, to: NodeId) -> Option<Entry> {
        self.split_multicasts();
        let envelopes = &self.state.envelopes;
        self.state.queue.extract(|word| match Item::of(word) {
            Item::Arrive { envelope, to: whom } => whom == to && wanted(envelopes.at(envelope)),
            _ => false,
        })
    }

    /// Splits each queued multicast into one entry for each recipient, so that a single copy can be
    /// removed.
    fn split_multicasts(&mut self) {
        let mut entries = Vec::new();
        let mut alone = |at, word| match Item::of(word) {
            Item::ArriveAll(multicast) => {
                for to in self.state.envelopes.recipients(multicast) {
                    let envelope = multicast.envelope;
                    entries.push((at, Item::Arrive { envelope, to }.packed()));
                }
            }
            _ => entries.push((at, word)),
        };
        if let Some(multicast) = self.state.rest.take() {
            alone(self.state.now, Item::ArriveAll(multicast).packed());
        }
        self.state.queue.each(alone);
        self.state.queue.replace(&entries);
    }
}
