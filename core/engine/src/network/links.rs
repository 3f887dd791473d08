//! Faults on links: loss, delay, duplication, corruption and link failure.
//!
//! A script action installs a [`LinkRule`], which selects packets by their sender, recipient and
//! kind, and applies an effect to them with some probability. Observers see a simpler description
//! of each rule, called an [`Impairment`].

use super::{Packet, PacketFate};
use crate::base::distributions::{exponential, pareto};
use crate::base::rng::{Rng, below, happens, mix};
use crate::base::time::Span;
use crate::network::drop_reason::DropReason;
use crate::primitives::node::NodeId;

/// The effect of one script action on a set of links.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct LinkRule {
    /// The index of the script action that added the rule. The rule ends with that action.
    pub action: u32,
    /// The sender affected; `None` for all.
    pub from: Option<NodeId>,
    /// The recipient affected; `None` for all.
    pub to: Option<NodeId>,
    /// Bit mask of the message kinds affected.
    pub kinds: u64,
    /// The probability that the rule affects a matching packet, in thousandths.
    pub per_mille: u32,
    /// The effect on matching packets.
    pub effect: LinkEffect,
}

/// What a link rule does to a packet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LinkEffect {
    /// Drops the packet.
    Lose(DropReason),
    /// Fails the link. With `hold`, packets wait until the link recovers.
    Cut {
        /// Whether packets wait instead of being lost.
        hold: bool,
    },
    /// Delays the packet.
    Delay {
        /// The fixed added delay.
        extra: Span,
        /// The scale of a further random delay.
        spread: Span,
        /// The distribution of the random delay.
        tail: Tail,
    },
    /// Delivers a duplicate within this span.
    Duplicate(Span),
    /// Delivers the packet corrupted.
    Corrupt,
}

/// A link rule as observers see it: the links affected and the kind of fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Impairment {
    /// The sender affected; `None` for all.
    pub from: Option<NodeId>,
    /// The recipient affected; `None` for all.
    pub to: Option<NodeId>,
    /// The kind of fault.
    pub kind: LinkFaultKind,
    /// Bit mask of the message kinds affected.
    pub kinds: u64,
    /// Whether the fault loses or holds every message of those kinds.
    pub blocks: bool,
}

/// The kinds of link fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum LinkFaultKind {
    /// Nothing gets through.
    Cut,
    /// Some messages are lost.
    Lossy,
    /// Messages arrive corrupted.
    Garbled,
    /// Messages are delayed.
    Slow,
    /// Messages are duplicated.
    Duplicated,
}

impl Impairment {
    /// Returns whether the fault affects the link from one node to another.
    #[must_use]
    pub fn joins(&self, from: NodeId, to: NodeId) -> bool {
        self.from.is_none_or(|node| node == from) && self.to.is_none_or(|node| node == to)
    }
}

/// How an extra delay is distributed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Tail {
    /// Uniform, from zero to the spread.
    #[default]
    Uniform,
    /// Exponential, with the spread as its mean.
    Exponential,
    /// Pareto: the median is about 0.6 times the spread, the 99.9th percentile about 100 times.
    Pareto,
}

impl Tail {
    /// Samples a delay from 64 random bits.
    fn draw(self, spread: Span, bits: u64) -> Span {
        // The Pareto shape is 1.5, in thousandths. Subtracting the spread makes that delay start at
        // zero.
        match self {
            Self::Uniform => Span(below(bits, spread.0 + 1)),
            Self::Exponential => exponential(spread, bits),
            Self::Pareto => pareto(spread, 1500, bits) - spread,
        }
    }
}

impl LinkRule {
    /// Returns the rule's random bits for a packet, or `None` if the rule does not affect the
    /// packet.
    #[inline(always)]
    pub(super) fn hits(&self, rng: Rng, packet: &Packet) -> Option<u64> {
        if !self.joins(packet.from, packet.to) || self.kinds >> packet.kind & 1 == 0 {
            return None;
        }
        let bits = rng.draw(
            packet.from.0.into(),
            packet.to.0.into(),
            packet.count.into(),
        );
        happens(bits, self.per_mille).then_some(bits)
    }

    /// Returns whether the rule covers the link from one node to another.
    pub(super) fn joins(&self, from: NodeId, to: NodeId) -> bool {
        self.from.is_none_or(|node| node == from) && self.to.is_none_or(|node| node == to)
    }

    /// Describes the rule for observers.
    pub(super) fn impairment(&self) -> Impairment {
        // A link that stops only some kinds of message still connects its nodes.
        let is_filter = self.kinds != u64::MAX;
        let kind = match self.effect {
            LinkEffect::Cut { hold: false } if is_filter => LinkFaultKind::Lossy,
            LinkEffect::Cut { hold: true } if is_filter => LinkFaultKind::Slow,
            LinkEffect::Cut { .. } => LinkFaultKind::Cut,
            LinkEffect::Lose(_) => LinkFaultKind::Lossy,
            LinkEffect::Corrupt => LinkFaultKind::Garbled,
            LinkEffect::Delay { .. } => LinkFaultKind::Slow,
            LinkEffect::Duplicate(_) => LinkFaultKind::Duplicated,
        };
        Impairment {
            from: self.from,
            to: self.to,
            kind,
            kinds: self.kinds,
            blocks: matches!(self.effect, LinkEffect::Cut { .. } | LinkEffect::Lose(_))
                && self.per_mille >= 1000,
        }
    }

    /// Returns whether the rule fails this link, or drops everything on it.
    pub(super) fn severs(&self, from: NodeId, to: NodeId) -> bool {
        self.blocks_everything() && self.joins(from, to)
    }

    /// Like [`Self::severs`], but only if the rule covers every kind of message.
    pub(super) fn takes_down(&self, from: NodeId, to: NodeId) -> bool {
        self.kinds == u64::MAX && self.severs(from, to)
    }

    /// Returns whether the rule fails the links that it covers, or drops everything on them.
    pub(super) const fn blocks_everything(&self) -> bool {
        match self.effect {
            LinkEffect::Cut { .. } => true,
            LinkEffect::Lose(_) => self.per_mille >= 1000 && self.kinds == u64::MAX,
            _ => false,
        }
    }

    /// Returns the minimum delay that the rule adds to a node's messages, if the rule covers all
    /// recipients.
    pub(super) fn slows(&self, node: NodeId) -> Option<Span> {
        match self.effect {
            LinkEffect::Delay { extra, .. } if self.from == Some(node) && self.to.is_none() => {
                Some(extra)
            }
            _ => None,
        }
    }

    /// Applies the rule to a packet's fate, and returns whether the rule affects the packet.
    pub(super) fn apply(&self, rng: Rng, packet: &Packet, fate: &mut PacketFate) -> bool {
        // Mix the bits again, because `hits` has already used them to decide whether the rule
        // applies.
        let Some(bits) = self.hits(rng, packet).map(mix) else {
            return false;
        };
        match self.effect {
            LinkEffect::Lose(reason) => fate.lost = fate.lost.or(Some(reason)),
            LinkEffect::Cut { hold } => fate.cut_off(self.action, hold),
            LinkEffect::Delay {
                extra,
                spread,
                tail,
            } => fate.extra = fate.extra + extra + tail.draw(spread, bits),
            LinkEffect::Duplicate(within) => {
                fate.duplicate = fate.duplicate.or(Some(Span(below(bits, within.0 + 1))));
            }
            LinkEffect::Corrupt => fate.garble = fate.garble.or(Some(bits)),
        }
        true
    }
}
