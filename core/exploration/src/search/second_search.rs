//! A short second search, for a better counterexample than one that has been shrunk.

use super::{Coverage, Finding, RUNS_PER_TRIAL, Search, Trial};
use std::ops::Range;
use std::task::Poll;

/// The most runs; fewer if runs like the first finding would take more than [`MAX_EVENTS`].
const MAX_RUNS: u64 = 1024;
const MAX_EVENTS: u64 = 4_000_000;

/// The runs that follow a finding, in a narrower search.
#[derive(Debug)]
pub(super) struct SecondSearch {
    search: Search,
    trial: Trial,
    runs: Range<u64>,
}

impl SecondSearch {
    /// Starts at the trial that contains the failing run number `run`. That run's size, `events`,
    /// limits how many runs are tried.
    pub(super) fn new(search: Search, run: u64, events: u64) -> Self {
        let number = run / RUNS_PER_TRIAL;
        let first = number * RUNS_PER_TRIAL;
        Self {
            trial: Trial::new(&search, number),
            runs: first..first + (MAX_EVENTS / events.max(1)).min(MAX_RUNS),
            search,
        }
    }

    /// Whether it has made all its runs.
    pub(super) fn is_over(&self) -> bool {
        self.runs.is_empty()
    }

    /// Does a slice of its next run, and returns the outcome once that is over.
    pub(super) fn advance(&mut self) -> Poll<Option<Finding>> {
        let outcome = self.trial.advance(&mut Coverage::default());
        if outcome.is_ready() {
            self.runs.start += 1;
            if self.runs.start.is_multiple_of(RUNS_PER_TRIAL) {
                self.trial = Trial::new(&self.search, self.runs.start / RUNS_PER_TRIAL);
            }
        }
        outcome
    }
}
