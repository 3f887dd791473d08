//! Counter-based pseudo-random numbers, where each number is a pure function of its coordinates.
//!
//! An ordinary generator has a state, so one extra sample shifts all later numbers. Here, the k-th
//! sample on the link from i to j depends only on (seed, stream, i, j, k). Adding a fault therefore
//! changes only what the fault causes, and a forked run gets the same numbers as its parent.
//!
//! The mixer is the finaliser of SplitMix64 (Steele, Lea & Flood, *Fast Splittable Pseudorandom
//! Number Generators*, OOPSLA 2014). Published links depend on these exact numbers, so the golden
//! vectors in the tests must never change.

/// The purpose of a random number. Each purpose has an independent stream.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u64)]
pub enum Stream {
    /// Message latency.
    Latency = 1,
    /// Random link faults, such as message loss; the fault's index is mixed in.
    Loss = 2,
    /// Reserved for duplication, reordering and corruption. The engine does not use this stream.
    Mangle = 3,
    /// Random choices of Byzantine nodes.
    Byzantine = 4,
    /// Client arrivals and the attributes of their requests.
    Workload = 5,
    /// Random choices of the protocol at each node.
    Nodes = 6,
    /// Times of random crashes and repairs; the fault's index is mixed in.
    RandomCrashes = 7,
}

/// The increment of SplitMix64: 2^64 divided by the golden ratio.
const GOLDEN: u64 = 0x9E37_79B9_7F4A_7C15;

/// Scrambles a number with the SplitMix64 finaliser, in which every input bit affects every output
/// bit.
#[must_use]
pub const fn mix(mut z: u64) -> u64 {
    z = (z ^ (z >> 30)).wrapping_mul(0xBF58_476D_1CE4_E5B9);
    z = (z ^ (z >> 27)).wrapping_mul(0x94D0_49BB_1331_11EB);
    z ^ (z >> 31)
}

/// A stateless generator: the source of all randomness in a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rng {
    key: u64,
}

impl Rng {
    /// Creates the generator for one seed and stream.
    #[must_use]
    pub const fn new(seed: u64, stream: Stream) -> Self {
        Self {
            key: mix(mix(seed.wrapping_add(GOLDEN)) ^ (stream as u64).wrapping_mul(GOLDEN)),
        }
    }

    /// Returns the `k`-th sample of the sequence `(i, j)`, as 64 random bits.
    #[must_use]
    pub const fn draw(self, i: u32, j: u32, k: u64) -> u64 {
        let sequence_id = ((i as u64) << 32) | j as u64;
        let sequence_seed = mix(self.key ^ sequence_id.wrapping_mul(GOLDEN));
        mix(sequence_seed.wrapping_add(k.wrapping_add(1).wrapping_mul(GOLDEN)))
    }
}

/// Maps 64 random bits uniformly onto `0..bound`. Returns 0 if `bound` is 0.
#[must_use]
pub const fn below(bits: u64, bound: u64) -> u64 {
    // wasm has no 128-bit multiplication; two 64-bit products suffice for a 32-bit bound.
    if cfg!(target_family = "wasm") && bound >> 32 == 0 {
        return ((bits >> 32) * bound + ((bits as u32 as u64 * bound) >> 32)) >> 32;
    }
    ((bits as u128 * bound as u128) >> 64) as u64
}

/// Maps 64 random bits onto the open unit interval, on a grid of 2^-53.
#[must_use]
pub fn unit(bits: u64) -> f64 {
    // Keep the top 53 bits and divide by 2^53. Adding a half keeps the result away from 0.
    ((bits >> 11) as f64 + 0.5) * (1.0 / 9_007_199_254_740_992.0)
}

/// Performs a Bernoulli trial, which returns `true` with probability `per_mille` / 1000.
#[must_use]
pub const fn happens(bits: u64, per_mille: u32) -> bool {
    below(bits, 1000) < per_mille as u64
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn golden_vectors_never_change() {
        let rng = Rng::new(7, Stream::Latency);
        let drawn = [rng.draw(0, 1, 0), rng.draw(0, 1, 1), rng.draw(1, 0, 0)];
        assert_eq!(drawn, GOLDEN_VECTORS);
    }

    const GOLDEN_VECTORS: [u64; 3] = [
        962_870_770_944_211_565,
        14_932_908_567_732_775_236,
        15_135_435_656_440_456_445,
    ];

    #[test]
    fn bounded_draws_cover_their_range_evenly() {
        let rng = Rng::new(1, Stream::Loss);
        let mut seen = [0u32; 10];
        for k in 0..10_000 {
            seen[below(rng.draw(0, 1, k), 10) as usize] += 1;
        }
        assert!(seen.iter().all(|&n| (900..1100).contains(&n)), "{seen:?}");
    }

    #[test]
    fn adjacent_sequences_draw_distinct_values() {
        let rng = Rng::new(0, Stream::Latency);
        let mut bits: Vec<u64> = (0..32)
            .flat_map(|i| (0..32).map(move |j| rng.draw(i, j, 0)))
            .collect();
        bits.sort_unstable();
        bits.dedup();
        assert_eq!(bits.len(), 1024);
    }
}
