//! The command line as a library: its commands, and the scenario generators and fuzzers behind them.

pub mod commands;
pub mod fuzz;
pub(crate) mod parallel;
pub mod reference;
pub mod soak;

use rand::RngExt;
use rand::rngs::Xoshiro256PlusPlus;
use rand::seq::index;

/// The random generator for scenarios and links: xoshiro256++ (Blackman and Vigna, 2021), which is
/// platform-independent. Range sampling may change between versions of `rand`, so a seed reproduces
/// a scenario only within one version of this program.
type SeededRng = Xoshiro256PlusPlus;

/// Returns a random element of the slice.
fn pick<T: Copy>(rng: &mut SeededRng, items: &[T]) -> T {
    items[rng.random_range(0..items.len())]
}

/// Returns `count` distinct numbers below `bound`, in random order.
fn some(rng: &mut SeededRng, count: u64, bound: u64) -> Vec<u64> {
    let sampled = index::sample(rng, bound as usize, count as usize);
    sampled.iter().map(|number| number as u64).collect()
}
