//! Tracks the range of values that a counter can have.
//!
//! An addition whose outcome is unknown may or may not be counted, so it widens the range. Learning
//! its outcome narrows the range again.

use crate::history::Operation;

/// The least and the greatest sum of the additions so far.
#[derive(Clone, Copy, Default)]
pub(super) struct Sums {
    pub(super) min: i128,
    pub(super) max: i128,
}

impl Sums {
    /// Allows for an operation that may or may not take effect.
    pub(super) fn allow(&mut self, operation: &Operation) {
        self.min += delta(operation).min(0);
        self.max += delta(operation).max(0);
    }

    /// Notes that an allowed operation has no effect.
    pub(super) fn exclude(&mut self, operation: &Operation) {
        self.min -= delta(operation).min(0);
        self.max -= delta(operation).max(0);
    }

    /// Notes that an allowed operation has taken effect.
    pub(super) fn require(&mut self, operation: &Operation) {
        self.min += delta(operation).max(0);
        self.max += delta(operation).min(0);
    }

    pub(super) fn contains(self, sum: i64) -> bool {
        (self.min..=self.max).contains(&sum.into())
    }
}

fn delta(operation: &Operation) -> i128 {
    let delta = operation.request["delta"].as_i64();
    delta
        .filter(|_| operation.request_type() == "add")
        .unwrap_or(0)
        .into()
}
