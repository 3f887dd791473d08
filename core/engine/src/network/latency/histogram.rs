//! Histograms and percentiles of a latency model, estimated by sampling.
//!
//! The samples use a fixed seed, so the same model always gives the same estimates.

use super::Latency;
use crate::base::rng::{Rng, Stream};
use crate::base::sorted::ascending;
use crate::base::time::Span;
use crate::primitives::node::NodeId;
use std::cell::Cell;
use std::collections::BinaryHeap;

/// The number of samples behind each estimate.
const DRAWS: u64 = 8192;

thread_local! {
    /// The last result of [`Latency::p999`]. Sampling takes longer than a short run, and all runs of
    /// a search or sweep ask for it.
    static LAST_P999: Cell<Option<(Latency, Span)>> = const { Cell::new(None) };
}

impl Latency {
    /// Returns a histogram of this model, as evenly spaced bin centres with the fraction of
    /// messages in each bin.
    ///
    /// The histogram ends at the 99th percentile. A constant model has a single bin.
    #[must_use]
    pub fn histogram(&self, points: usize) -> Vec<(Span, f64)> {
        let samples = ascending(self.samples().into_iter());
        let min = samples.first().copied().unwrap_or_default();
        let max = samples
            .get(samples.len() * 99 / 100)
            .copied()
            .unwrap_or_default();
        // Adding 1 keeps the width above zero, and the number of bins within `points`.
        let width = (max - min) / (points.max(1) as u64) + 1;
        let bins = ((max - min) / width + 1) as usize;
        let mut shares = vec![0.0; bins];
        for span in samples {
            // Samples beyond the last bin are left out.
            if let Some(share) = shares.get_mut(((span - min) / width) as usize) {
                *share += 1.0 / DRAWS as f64;
            }
        }
        let point = |(bin, share): (usize, f64)| {
            let middle = if bins == 1 { 0 } else { width / 2 };
            (Span(min + bin as u64 * width + middle), share)
        };
        shares.into_iter().enumerate().map(point).collect()
    }

    /// Returns the 99.9th percentile of the latency.
    #[must_use]
    pub fn p999(&self) -> Span {
        let cached = LAST_P999.take().filter(|(model, _)| model == self);
        let (model, span) = cached.unwrap_or_else(|| (self.clone(), self.sampled_p999()));
        LAST_P999.set(Some((model, span)));
        span
    }

    /// Estimates the 99.9th percentile, without using the cache.
    fn sampled_p999(&self) -> Span {
        let mut samples = BinaryHeap::from(self.samples());
        // Pop the slowest samples from the heap, and skip those above the percentile.
        let slower_samples = DRAWS - 1 - DRAWS * 999 / 1000;
        let percentile = std::iter::from_fn(|| samples.pop()).nth(slower_samples as usize);
        Span(percentile.unwrap_or_default())
    }

    /// Returns samples in microseconds, spread over all pairs of distinct nodes.
    fn samples(&self) -> Vec<u64> {
        let rng = Rng::new(0, Stream::Latency);
        let draw = |k: u64| {
            let (from, to) = self.pair(k);
            let bits = rng.draw(from.0.into(), to.0.into(), k);
            self.draw(from, to, bits).0
        };
        (0..DRAWS).map(draw).collect()
    }

    /// Returns the `k`-th pair of distinct nodes, cycling through all pairs whose latencies may
    /// differ.
    #[must_use]
    pub fn pair(&self, k: u64) -> (NodeId, NodeId) {
        let nodes = match self {
            Self::Regions(regions) => regions.of.len().max(regions.names.len()).max(2) as u64,
            _ => 2,
        };
        let from = k % nodes;
        // Each pass over the senders uses the next offset from 1 to `nodes - 1`, so the recipient
        // is never the sender.
        let to = (from + 1 + k / nodes % (nodes - 1)) % nodes;
        (NodeId(from as u16), NodeId(to as u16))
    }
}
