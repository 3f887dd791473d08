//! What waits in the queue, and how it is packed into one word there.

use crate::engine::model::protocol::NodeId;
use crate::engine::simulation::queue::Word;

/// What waits in the queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Item {
    /// A node begins.
    Start(NodeId),
    /// A client's next request is due.
    Ask(NodeId),
    /// A copy in an envelope arrives.
    Arrive { envelope: u32, to: NodeId },
    /// Copies arrive at one instant, with nothing between them.
    ArriveAll(Fan),
    /// A copy that waited in the receive buffer is taken.
    Take { envelope: u32, to: NodeId },
    /// A copy is lost where it would have arrived: index of the reason.
    Lose { envelope: u32, to: NodeId, why: u8 },
    /// The timer of this number may run out, if it was not stopped since.
    Expire(u32),
    /// A traitor disturbs.
    FireEarly(NodeId),
    /// A piece of work may be done, if this is the entry that its machine awaits.
    Finish { node: NodeId, serial: u32 },
    /// A worn machine breaks or is repaired, by its place among those.
    Wear(u32),
}

/// Copies of a multicast for nodes that follow each other, but for its sender.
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

    /// What is left after so many copies from this sender.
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

/// The tag of an item is a byte. From here on it holds the reason of a loss,
const LOSSES: u8 = 8;
/// and from here on how many copies arrive.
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
    use crate::engine::trace::DropReason;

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
