//! Latency models, which decide how long a message takes when no fault affects it.
//!
//! A model is a probability distribution, and sampling turns 64 random bits into a whole number of
//! microseconds. Logarithms and similar functions come from `libm`, so that every platform computes
//! the same values. Published links depend on these exact numbers, so the golden vectors in the
//! tests must never change.

pub mod scale;

use crate::base::distributions::{exponential, normal, pareto};
use crate::base::rng::below;
use crate::base::time::Span;
use crate::primitives::node::NodeId;
use std::rc::Rc;

mod document;
mod histogram;
mod regions;

pub use document::MODELS;
pub(crate) use document::{read, write};
pub use regions::{KNOWN_REGIONS, Regions};

/// The distribution of message latency on every link.
#[derive(Clone, Debug, PartialEq)]
pub enum Latency {
    /// A fixed latency.
    Constant(Span),
    /// Uniform between two spans, both included.
    Uniform {
        /// The minimum latency.
        min: Span,
        /// The maximum latency.
        max: Span,
    },
    /// Normal, truncated at zero.
    Normal {
        /// Mean before truncation.
        mean: Span,
        /// Standard deviation before truncation.
        sd: Span,
    },
    /// A minimum plus an exponentially distributed part.
    Exponential {
        /// The minimum latency.
        min: Span,
        /// Mean of the exponential part.
        mean: Span,
    },
    /// A Pareto distribution, which has a heavy tail: a few messages take much longer than most.
    Pareto {
        /// The minimum latency.
        min: Span,
        /// The shape parameter, in thousandths. A lower value gives a heavier tail.
        shape: u32,
        /// The maximum latency, to which longer samples are clamped.
        max: Span,
    },
    /// Half the round-trip time between the regions of the two nodes.
    Regions(Rc<Regions>),
}

impl Default for Latency {
    /// Returns the uniform distribution between 20 and 60 ms.
    fn default() -> Self {
        Self::Uniform {
            min: Span::from_ms(20),
            max: Span::from_ms(60),
        }
    }
}

/// Samples uniformly from `min` to `max`, both included.
#[inline(always)]
pub(crate) const fn uniform(min: Span, max: Span, bits: u64) -> Span {
    Span(min.0 + below(bits, max.0 - min.0 + 1))
}

impl Latency {
    /// Samples a latency from 64 random bits.
    #[inline(always)]
    #[must_use]
    pub fn draw(&self, from: NodeId, to: NodeId, bits: u64) -> Span {
        match self {
            Self::Constant(span) => *span,
            Self::Uniform { min, max } => uniform(*min, *max, bits),
            Self::Normal { mean, sd } => normal(*mean, *sd, bits),
            Self::Exponential { min, mean } => *min + exponential(*mean, bits),
            Self::Pareto { min, shape, max } => pareto(*min, *shape, bits).min(*max),
            Self::Regions(regions) => regions.draw(from, to, bits),
        }
    }

    /// Returns the latency of every message, if it is constant.
    #[must_use]
    pub fn constant(&self) -> Option<Span> {
        match self {
            Self::Constant(span) => Some(*span),
            Self::Uniform { min, max } if min == max => Some(*min),
            _ => None,
        }
    }

    /// Returns the upper bound on latency without faults, or `None` if the latency is unbounded.
    #[must_use]
    pub fn upper_bound(&self) -> Option<Span> {
        match self {
            Self::Constant(span) => Some(*span),
            Self::Uniform { max, .. } | Self::Pareto { max, .. } => Some(*max),
            Self::Normal { .. } | Self::Exponential { .. } => None,
            Self::Regions(regions) => Some(regions.upper_bound()),
        }
    }

    /// Returns whether every message takes equally long.
    #[must_use]
    pub fn is_constant(&self) -> bool {
        self.constant().is_some()
    }

    /// Estimates the mean latency by sampling. The mean sets the scale of a run's playback and
    /// pictures.
    #[must_use]
    pub fn sampled_mean(&self) -> Span {
        const SAMPLES: u64 = 64;
        let draw = |k: u64| {
            let (from, to) = self.pair(k);
            self.draw(from, to, crate::base::rng::mix(k)).0
        };
        let sum: u64 = (0..SAMPLES).map(draw).sum();
        Span((sum / SAMPLES).max(1))
    }
}

#[cfg(test)]
mod tests;
