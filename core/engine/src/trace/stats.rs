//! Message and event counters of a run.

use crate::trace::DropReason;

/// Message counts by kind and outcome. A multicast to k nodes counts as k messages.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Stats {
    /// Messages sent, by index of kind.
    pub sent: Vec<u64>,
    /// Messages delivered, by index of kind.
    pub delivered: Vec<u64>,
    /// Messages lost, by reason, in the order of [`DropReason::ALL`].
    pub dropped: [u64; DropReason::ALL.len()],
    /// Expired timers and script actions that took effect.
    pub other: u64,
}

impl Stats {
    /// Creates counters at zero, for a protocol with `kinds` message kinds.
    #[must_use]
    pub fn new(kinds: usize) -> Self {
        Self {
            sent: vec![0; kinds],
            delivered: vec![0; kinds],
            ..Self::default()
        }
    }

    /// Returns the total number of messages sent.
    #[must_use]
    pub fn total_sent(&self) -> u64 {
        self.sent.iter().sum()
    }

    /// Returns the total number of sends, deliveries, losses, expired timers and script actions.
    #[must_use]
    pub fn events(&self) -> u64 {
        let arrived: u64 = self.delivered.iter().sum();
        let lost: u64 = self.dropped.iter().sum();
        self.total_sent() + arrived + lost + self.other
    }
}
