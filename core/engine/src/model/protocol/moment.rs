//! What a node knows of time and chance in one step.

use super::NodeId;
use crate::base::rng::{Rng, below};
use crate::base::time::Span;

/// The environment of one step: the node's clock readings and its randomness.
///
/// No node sees true time. Random draws are keyed by the node and its step count, so a fault
/// elsewhere does not shift them.
#[derive(Clone, Copy, Debug)]
pub struct Moment {
    local: i64,
    monotonic: i64,
    rng: Rng,
    node: NodeId,
    step: u64,
}

impl Moment {
    /// The environment for a node's step number `step`.
    pub(crate) const fn new(local: i64, monotonic: i64, rng: Rng, node: NodeId, step: u64) -> Self {
        Self {
            local,
            monotonic,
            rng,
            node,
            step,
        }
    }

    /// The node's local clock, in microseconds. It can be negative.
    #[must_use]
    pub const fn local(&self) -> i64 {
        self.local
    }

    /// The node's monotonic clock, in microseconds: it is never set, so use it for durations.
    #[must_use]
    pub const fn monotonic(&self) -> i64 {
        self.monotonic
    }

    /// The `k`-th 64 random bits of this step.
    #[must_use]
    pub const fn bits(&self, k: u32) -> u64 {
        self.rng.draw(self.node.0 as u32, k, self.step)
    }

    /// A uniformly random span in `min..=max`, from the `k`-th draw of this step.
    #[must_use]
    pub const fn between(&self, min: Span, max: Span, k: u32) -> Span {
        let width = max.0.saturating_sub(min.0).saturating_add(1);
        Span(min.0 + below(self.bits(k), width))
    }
}
