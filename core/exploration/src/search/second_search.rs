//! Runs a short second search for a better counterexample, after the first has been shrunk.
//!
//! The shrinker narrows the original search, for example to simple faults or to guaranteed
//! properties, and this module runs it for a bounded number of runs.

use super::{Coverage, Finding, RUNS_PER_TRIAL, Search, Trial};
use std::ops::Range;
use std::task::Poll;

/// The maximum number of runs. There are fewer if runs like the first finding would take more than
/// [`MAX_EVENTS`] in total.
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
        let trial_number = run / RUNS_PER_TRIAL;
        let first_run = trial_number * RUNS_PER_TRIAL;
        Self {
            trial: Trial::new(&search, trial_number),
            runs: first_run..first_run + (MAX_EVENTS / events.max(1)).min(MAX_RUNS),
            search,
        }
    }

    /// Returns whether the search has made all its runs.
    pub(super) fn is_over(&self) -> bool {
        self.runs.is_empty()
    }

    /// Executes a slice of the current run. Once that run is over, returns its finding, if any.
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
