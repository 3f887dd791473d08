//! The typical message delay of a run, which sets the scale of its playback and pictures.

use quorumscope_core::engine::base::rng::mix;
use quorumscope_core::engine::base::time::Span;
use quorumscope_core::engine::network::latency::Latency;

/// Estimates the mean latency by sampling.
#[must_use]
pub fn sampled_mean(latency: &Latency) -> Span {
    const SAMPLES: u64 = 64;
    let draw = |k: u64| {
        let (from, to) = latency.pair(k);
        latency.draw(from, to, mix(k)).0
    };
    let sum: u64 = (0..SAMPLES).map(draw).sum();
    Span((sum / SAMPLES).max(1))
}
