//! The orders of a run: the two of the binary problem, and a third for the paper's figure 4.
//!
//! Numbers in brackets refer to the rules in `docs/systems/generals.md`.

use super::message;
use crate::kinds;
use crate::spec::stages::index as stages;
use quorumscope_engine::text;
use std::fmt;

/// A value that generals send and decide on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Order {
    /// The order to attack.
    Attack,
    /// The order to retreat. This is the default when nothing arrived or no order has a majority
    /// [12].
    Retreat,
    /// The order to hold the position, which occurs only where a scenario names it.
    Hold,
}

pub(super) type Msg = message::Msg<Order>;
pub(super) type SignedOrder = message::SignedOrder<Order>;
pub(super) type SignatureChain = message::SignatureChain<Order>;

impl Order {
    /// All orders.
    pub(super) const ALL: [Self; 3] = [Self::Attack, Self::Retreat, Self::Hold];

    /// Returns the order into which a lie or corruption turns this order.
    pub(super) const fn other(self) -> message::BinaryOrder {
        match self {
            Self::Attack => message::BinaryOrder::Retreat,
            Self::Retreat | Self::Hold => message::BinaryOrder::Attack,
        }
    }

    /// Returns the order's index in `ALL`.
    pub(super) const fn index(self) -> usize {
        self as usize
    }

    /// Returns the kind of the messages that carry this order.
    pub(super) const fn kind(self) -> u8 {
        match self {
            Self::Attack => kinds::index::ATTACK,
            Self::Retreat => kinds::index::RETREAT,
            Self::Hold => kinds::index::HOLD,
        }
    }

    /// Returns the index in `Spec::stages` for a general who starts with this order.
    pub(super) const fn initial_stage(self) -> u8 {
        match self {
            Self::Attack => stages::BEGINS_WITH_ATTACK,
            Self::Retreat => stages::BEGINS_WITH_RETREAT,
            Self::Hold => stages::BEGINS_WITH_HOLD,
        }
    }

    /// Returns the index in `Spec::stages` for a general who has decided on this order.
    pub(super) const fn decided_stage(self) -> u8 {
        match self {
            Self::Attack => stages::OBEYS_ATTACK,
            Self::Retreat => stages::OBEYS_RETREAT,
            Self::Hold => stages::OBEYS_HOLD,
        }
    }

    /// Returns the order's name on screen and in reports.
    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::Attack => text!("ATTACK"),
            Self::Retreat => text!("RETREAT"),
            Self::Hold => text!("HOLD"),
        }
    }

    /// Parses an order from its name in scenarios.
    pub(super) fn named(name: &str) -> Option<Self> {
        let mut all = Self::ALL.into_iter();
        all.find(|order| order.name().eq_ignore_ascii_case(name))
    }
}

impl From<message::BinaryOrder> for Order {
    fn from(order: message::BinaryOrder) -> Self {
        Self::ALL[order.index()]
    }
}

impl fmt::Display for Order {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}
