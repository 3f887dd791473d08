//! Makes the random choices of one trial. The generator is counter-based, like that of a run.

use quorumscope_engine::base::rng::{below, mix};

/// A sequence of random numbers that depends only on the search's seed and the trial's number.
#[derive(Clone, Debug)]
pub(super) struct TrialRng {
    key: u64,
    count: u64,
}

impl TrialRng {
    pub(super) const fn new(seed: u64, trial: u64) -> Self {
        Self {
            key: mix(mix(seed).wrapping_add(trial)),
            count: 0,
        }
    }

    /// Returns a random number from `min` to `max`, inclusive.
    pub(super) fn between(&mut self, min: u64, max: u64) -> u64 {
        self.count += 1;
        let bits = mix(self.key ^ mix(self.count));
        min + below(bits, max.saturating_sub(min) + 1)
    }

    /// Returns a random index into a list of this length, or 0 if the list is empty.
    pub(super) fn index(&mut self, length: usize) -> usize {
        self.between(0, length.saturating_sub(1) as u64) as usize
    }

    /// Returns `true` with a probability of one in `times`.
    pub(super) fn one_in(&mut self, times: u64) -> bool {
        self.between(1, times) == 1
    }

    /// Picks one of a fixed number of choices at random.
    pub(super) fn choose<T: Copy, const COUNT: usize>(&mut self, choices: [T; COUNT]) -> T {
        choices[self.index(COUNT)]
    }

    /// Picks a random item from a list. Returns `None` if the list is empty.
    pub(super) fn pick<T: Copy>(&mut self, items: &[T]) -> Option<T> {
        items.get(self.index(items.len())).copied()
    }

    /// Picks `count` of the items at random, and keeps their order.
    pub(super) fn sample(&mut self, mut items: Vec<u16>, count: usize) -> Vec<u16> {
        while items.len() > count {
            items.remove(self.index(items.len()));
        }
        items
    }
}
