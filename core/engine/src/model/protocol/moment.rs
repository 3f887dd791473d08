//! What a node knows of time and chance in one step.

use super::NodeId;
use crate::base::rng::{Rng, below};
use crate::base::time::Span;

/// The environment of one step: the node's clock readings and its randomness.
///
/// No node sees true time. Random numbers are keyed by the node and its step count, so a fault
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
    /// Creates the environment for a node's step number `step`.
    pub(crate) const fn new(local: i64, monotonic: i64, rng: Rng, node: NodeId, step: u64) -> Self {
        Self {
            local,
            monotonic,
            rng,
            node,
            step,
        }
    }

    /// Returns the node's local clock, in microseconds. The reading can be negative.
    #[must_use]
    pub const fn local(&self) -> i64 {
        self.local
    }

    /// Returns the node's monotonic clock, in microseconds. This clock is never set, so use it to
    /// measure durations.
    #[must_use]
    pub const fn monotonic(&self) -> i64 {
        self.monotonic
    }

    /// Returns the `k`-th random sample of this step, as 64 bits. Within one step, the same `k`
    /// always gives the same bits.
    #[must_use]
    pub const fn bits(&self, k: u32) -> u64 {
        self.rng.draw(self.node.0 as u32, k, self.step)
    }

    /// Returns a uniformly random span in `min..=max`, from the `k`-th sample of this step.
    #[must_use]
    pub const fn between(&self, min: Span, max: Span, k: u32) -> Span {
        let width = max.0.saturating_sub(min.0).saturating_add(1);
        Span(min.0 + below(self.bits(k), width))
    }
}
