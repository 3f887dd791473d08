//! Decides at the end of a run whether a node that still waits violates liveness.

use crate::base::time::{Span, Time};
use crate::check::assumptions::{FaultEffect, effect};
use crate::check::property::{EnvironmentChange, RunStatus};
use crate::model::protocol::NodeId;
use crate::scenario::Scenario;

/// The time that a protocol with retries gets after the last fault.
#[derive(Clone, Debug)]
pub struct Deadline {
    /// `None` if the latency has no bound.
    bound: Option<Span>,
    /// The start time of the first fault whose delays can persist after the fault has ended.
    first_delay: Time,
    last_change: Time,
    is_quiet: bool,
    /// Whether no event is left before the time limit.
    pub is_over: bool,
    /// The nodes that are down.
    pub down: Vec<NodeId>,
}

impl Deadline {
    /// For a protocol that, without faults, needs at most `timers` plus `delays` message delays.
    pub fn new(scenario: &Scenario, timers: Span, delays: u64) -> Self {
        let late = scenario.script.iter().filter(|action| {
            let queues = action.args.0.contains_key("capacity");
            let duplicates = effect(action) == Some(FaultEffect::Duplication);
            effect(action) == Some(FaultEffect::Delay) || queues || duplicates && scenario.is_fifo()
        });
        Self {
            bound: scenario.max_delay().map(|it| timers + it.times(delays)),
            first_delay: late.map(|it| it.at).min().unwrap_or(Time::NEVER),
            last_change: Time::ZERO,
            is_quiet: true,
            is_over: false,
            down: Vec::new(),
        }
    }

    /// Records a change of the faults.
    pub fn changed(&mut self, change: &EnvironmentChange<'_>) {
        (self.last_change, self.is_quiet) = (change.now, change.fault_free);
        self.down = change.down.to_vec();
    }

    /// Records whether the run is over.
    pub const fn observe(&mut self, status: &RunStatus) {
        self.is_over = status.is_over;
    }

    /// Whether the run is over and the liveness bound has elapsed since the last fault.
    pub fn has_passed(&self, now: Time) -> bool {
        self.has_elapsed(self.last_change, now) && !(self.is_quiet && self.may_delay(now))
    }

    /// Whether the run is over and the liveness bound has elapsed since an instant.
    pub fn has_elapsed(&self, since: Time, now: Time) -> bool {
        self.is_over && self.bound.is_some_and(|bound| now.since(since) > bound)
    }

    /// Whether a fault has begun whose delays can outlast it.
    pub fn may_delay(&self, now: Time) -> bool {
        self.first_delay <= now
    }
}
