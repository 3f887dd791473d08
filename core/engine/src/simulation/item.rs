//! Items of the event queue, and their packing into one word.

use crate::model::protocol::NodeId;
use crate::simulation::queue::Word;

/// A scheduled event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Item {
    /// A node starts.
    Start(NodeId),
    /// A client's next request is due.
    Ask(NodeId),
    /// One copy of a message arrives.
    Arrive { envelope: u32, to: NodeId },
    /// Several copies of a multicast arrive consecutively at one instant.
    ArriveAll(Fan),
    /// A copy leaves the receive buffer and is delivered.
    Take { envelope: u32, to: NodeId },
    /// A copy is dropped at the time it would have arrived; `why` is the index of the reason.
    Lose { envelope: u32, to: NodeId, why: u8 },
    /// The timer with this number expires, unless it was stopped.
    Expire(u32),
    /// A Byzantine node's disruptive timer fires early.
    FireEarly(NodeId),
    /// A piece of work completes, unless `serial` is stale.
    Finish { node: NodeId, serial: u32 },
    /// A random crash or repair, by index into `State::worn`.
    Wear(u32),
}

/// Copies of a multicast to consecutive nodes, skipping the sender.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Fan {
    pub(super) envelope: u32,
    /// The first recipient.
    pub(super) to: NodeId,
    /// How many copies there are; no more than [`Self::MOST`].
    pub(super) copies: u8,
}

impl Fan {
    pub(super) const MOST: u8 = u8::MAX - FANS;

    /// The remainder after the first `copies` copies; `from` is the sender.
    #[inline(always)]
    pub(super) const fn after(self, copies: u8, from: NodeId) -> Self {
        let passes_sender = from.0.wrapping_sub(self.to.0) <= copies as u16;
        Self {
            envelope: self.envelope,
            to: NodeId(self.to.0 + copies as u16 + passes_sender as u16),
            copies: self.copies - copies,
        }
    }

    /// The recipients of this sender's copies, in order.
    pub(super) fn recipients(self, from: NodeId) -> impl Iterator<Item = NodeId> {
        (0..self.copies).map(move |before| self.after(before, from).to)
    }
}

/// An item's tag is one byte. Tags from this value on encode a drop reason.
const LOSSES: u8 = 8;
/// Tags from this value on encode a number of copies.
const FANS: u8 = 32;

impl Item {
    /// Numbers of envelopes, timers and pieces of work stay below this.
    pub(super) const NUMBERS: u32 = 1 << 28;

    /// A number, a node and a tag: 28, 16 and 8 bits.
    #[inline(always)]
    pub(super) const fn packed(self) -> Word {
        let (tag, node, number) = match self {
            Self::Arrive { envelope, to } => (0, to.0, envelope),
            Self::Take { envelope, to } => (1, to.0, envelope),
            Self::Expire(timer) => (2, 0, timer),
            Self::Finish { node, serial } => (3, node.0, serial),
            Self::Start(node) => (4, node.0, 0),
            Self::Ask(node) => (5, node.0, 0),
            Self::FireEarly(node) => (6, node.0, 0),
            Self::Wear(place) => (7, 0, place),
            Self::Lose { envelope, to, why } => (LOSSES + why, to.0, envelope),
            Self::ArriveAll(fan) => (FANS + fan.copies, fan.to.0, fan.envelope),
        };
        (number as Word) << 24 | (node as Word) << 8 | tag as Word
    }

    /// Number and node of a packed item.
    #[inline(always)]
    pub(super) const fn parts(word: Word) -> (u32, NodeId) {
        ((word >> 24) as u32, NodeId((word >> 8) as u16))
    }

    /// The item that was packed into a word.
    #[inline(always)]
    pub(super) const fn of(word: Word) -> Self {
        let (number, node) = Self::parts(word);
        let (to, envelope, serial) = (node, number, number);
        match word as u8 {
            0 => Self::Arrive { envelope, to },
            1 => Self::Take { envelope, to },
            2 => Self::Expire(number),
            3 => Self::Finish { node, serial },
            4 => Self::Start(node),
            5 => Self::Ask(node),
            6 => Self::FireEarly(node),
            7 => Self::Wear(number),
            tag @ LOSSES..FANS => Self::Lose {
                envelope,
                to,
                why: tag - LOSSES,
            },
            tag @ FANS.. => Self::ArriveAll(Fan {
                envelope,
                to,
                copies: tag - FANS,
            }),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::trace::DropReason;

    #[test]
    fn the_largest_item_of_each_sort_comes_back_from_52_bits() {
        let (to, envelope) = (NodeId(u16::MAX - 1), Item::NUMBERS - 1);
        let (why, copies) = (DropReason::ALL.len() as u8 - 1, Fan::MOST);
        for item in [
            Item::Start(to),
            Item::Ask(to),
            Item::Arrive { envelope, to },
            Item::ArriveAll(Fan {
                envelope,
                to,
                copies,
            }),
            Item::Take { envelope, to },
            Item::Lose { envelope, to, why },
            Item::Expire(envelope),
            Item::FireEarly(to),
            Item::Finish {
                node: to,
                serial: envelope,
            },
            Item::Wear(envelope),
        ] {
            assert_eq!(Item::of(item.packed() << 12 >> 12), item);
        }
    }
}
