//! The items of the event queue, and their packed form.
//!
//! The queue stores each [`Item`] packed into a single word, which keeps the queue small. An item
//! therefore holds only numbers. For example, it refers to a message by the index of its envelope,
//! and to a timer by its slot.

use crate::model::protocol::NodeId;
use crate::simulation::queue::Word;

/// A scheduled event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Item {
    /// A node starts.
    Start(NodeId),
    /// A client's next request is due.
    Request(NodeId),
    /// A message arrives at one recipient.
    Arrive { envelope: u32, to: NodeId },
    /// A multicast arrives at several recipients, one after another at the same instant.
    ArriveAll(Multicast),
    /// A message leaves the receive buffer and is delivered.
    LeaveBuffer { envelope: u32, to: NodeId },
    /// A message is dropped at the time when it would have arrived. `why` is an index into
    /// `DropReason::ALL`.
    Lose { envelope: u32, to: NodeId, why: u8 },
    /// The timer with this number expires, unless it was stopped.
    Expire(u32),
    /// A Byzantine node's disruptive timer fires early.
    FireEarly(NodeId),
    /// A piece of work completes, unless `serial` is stale.
    Finish { node: NodeId, serial: u32 },
    /// A node crashes or is repaired at random. The number is an index into
    /// `State::crash_processes`.
    CrashOrRepair(u32),
}

/// A multicast's deliveries to a range of consecutive nodes, skipping the sender.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Multicast {
    pub(super) envelope: u32,
    /// The first recipient.
    pub(super) to: NodeId,
    /// The number of recipients, which is at most [`Self::MAX_COPIES`].
    pub(super) copies: u8,
}

impl Multicast {
    pub(super) const MAX_COPIES: u8 = u8::MAX - FIRST_MULTICAST_TAG;

    /// Returns this multicast without its first `copies` recipients. `from` is the sender, which is
    /// skipped.
    #[inline(always)]
    pub(super) const fn after(self, copies: u8, from: NodeId) -> Self {
        // The subtraction wraps if the sender precedes the first recipient, which makes the test
        // fail.
        let passes_sender = from.0.wrapping_sub(self.to.0) <= copies as u16;
        Self {
            envelope: self.envelope,
            to: NodeId(self.to.0 + copies as u16 + passes_sender as u16),
            copies: self.copies - copies,
        }
    }

    /// Returns the recipients in order, skipping the sender `from`.
    pub(super) fn recipients(self, from: NodeId) -> impl Iterator<Item = NodeId> {
        (0..self.copies).map(move |skipped| self.after(skipped, from).to)
    }
}

/// An item's tag is one byte. Tags from this value on encode a drop reason.
const FIRST_LOSS_TAG: u8 = 8;
/// Tags from this value on encode a multicast's number of recipients.
const FIRST_MULTICAST_TAG: u8 = 32;

impl Item {
    /// The exclusive upper bound on envelope, timer and work item IDs.
    pub(super) const NUMBERS: u32 = 1 << 28;

    /// Packs the item into one word: a 28-bit ID, a 16-bit node and an 8-bit tag.
    #[inline(always)]
    pub(super) const fn packed(self) -> Word {
        let (tag, node, number) = match self {
            Self::Arrive { envelope, to } => (0, to.0, envelope),
            Self::LeaveBuffer { envelope, to } => (1, to.0, envelope),
            Self::Expire(timer) => (2, 0, timer),
            Self::Finish { node, serial } => (3, node.0, serial),
            Self::Start(node) => (4, node.0, 0),
            Self::Request(node) => (5, node.0, 0),
            Self::FireEarly(node) => (6, node.0, 0),
            Self::CrashOrRepair(index) => (7, 0, index),
            Self::Lose { envelope, to, why } => (FIRST_LOSS_TAG + why, to.0, envelope),
            Self::ArriveAll(multicast) => (
                FIRST_MULTICAST_TAG + multicast.copies,
                multicast.to.0,
                multicast.envelope,
            ),
        };
        (number as Word) << 24 | (node as Word) << 8 | tag as Word
    }

    /// Returns the ID and the node of a packed item, without looking at its tag.
    #[inline(always)]
    pub(super) const fn parts(word: Word) -> (u32, NodeId) {
        ((word >> 24) as u32, NodeId((word >> 8) as u16))
    }

    /// Unpacks an item from a word.
    #[inline(always)]
    pub(super) const fn of(word: Word) -> Self {
        let (number, node) = Self::parts(word);
        let to = node;
        let envelope = number;
        let serial = number;
        match word as u8 {
            0 => Self::Arrive { envelope, to },
            1 => Self::LeaveBuffer { envelope, to },
            2 => Self::Expire(number),
            3 => Self::Finish { node, serial },
            4 => Self::Start(node),
            5 => Self::Request(node),
            6 => Self::FireEarly(node),
            7 => Self::CrashOrRepair(number),
            tag @ FIRST_LOSS_TAG..FIRST_MULTICAST_TAG => Self::Lose {
                envelope,
                to,
                why: tag - FIRST_LOSS_TAG,
            },
            tag @ FIRST_MULTICAST_TAG.. => Self::ArriveAll(Multicast {
                envelope,
                to,
                copies: tag - FIRST_MULTICAST_TAG,
            }),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::trace::DropReason;

    #[test]
    fn largest_items_round_trip_through_52_bits() {
        let to = NodeId(u16::MAX - 1);
        let envelope = Item::NUMBERS - 1;
        let why = DropReason::ALL.len() as u8 - 1;
        let copies = Multicast::MAX_COPIES;
        for item in [
            Item::Start(to),
            Item::Request(to),
            Item::Arrive { envelope, to },
            Item::ArriveAll(Multicast {
                envelope,
                to,
                copies,
            }),
            Item::LeaveBuffer { envelope, to },
            Item::Lose { envelope, to, why },
            Item::Expire(envelope),
            Item::FireEarly(to),
            Item::Finish {
                node: to,
                serial: envelope,
            },
            Item::CrashOrRepair(envelope),
        ] {
            assert_eq!(Item::of(item.packed() << 12 >> 12), item);
        }
    }
}
