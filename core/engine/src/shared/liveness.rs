//! Decides at the end of a run whether a node that is still waiting violates liveness.
//!
//! A protocol that retries needs some time to recover after the last fault. A checker embeds a
//! [`Deadline`] and forwards its notifications to it, and then asks whether that time has passed.

use crate::base::time::{Span, Time};
use crate::check::assumptions::{FaultEffect, effect};
use crate::check::property::{EnvironmentChange, RunStatus};
use crate::model::protocol::NodeId;
use crate::scenario::Scenario;

/// The time that a protocol with retries is given to finish after the last fault.
#[derive(Clone, Debug)]
pub struct Deadline {
    /// The time allowed, or `None` if the latency has no bound.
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
    /// Creates the deadline for a protocol that, without faults, needs at most `timers` plus
    /// `delays` message delays.
    pub fn new(scenario: &Scenario, timers: Span, delays: u64) -> Self {
        let delaying_faults = scenario.script.iter().filter(|action| {
            let has_queue = action.args.0.contains_key("capacity");
            let is_duplication = effect(action) == Some(FaultEffect::Duplication);
            effect(action) == Some(FaultEffect::Delay)
                || has_queue
                || is_duplication && scenario.is_fifo()
        });
        Self {
            bound: scenario
                .max_delay()
                .map(|delay| timers + delay.times(delays)),
            first_delay: delaying_faults
                .map(|action| action.at)
                .min()
                .unwrap_or(Time::NEVER),
            last_change: Time::ZERO,
            is_quiet: true,
            is_over: false,
            down: Vec::new(),
        }
    }

    /// Records a change in the faults.
    pub fn changed(&mut self, change: &EnvironmentChange<'_>) {
        (self.last_change, self.is_quiet) = (change.now, change.fault_free);
        self.down = change.down.to_vec();
    }

    /// Records whether the run is over.
    pub const fn observe(&mut self, status: &RunStatus) {
        self.is_over = status.is_over;
    }

    /// Returns whether the run is over and the time allowed has elapsed since the last fault. The
    /// deadline does not pass while the delays of a fault that has ended may persist.
    pub fn has_passed(&self, now: Time) -> bool {
        self.has_elapsed(self.last_change, now) && !(self.is_quiet && self.may_delay(now))
    }

    /// Returns whether the run is over and the time allowed has elapsed since the instant `since`.
    pub fn has_elapsed(&self, since: Time, now: Time) -> bool {
        self.is_over && self.bound.is_some_and(|bound| now.since(since) > bound)
    }

    /// Returns whether a fault has begun whose delays can outlast it.
    pub fn may_delay(&self, now: Time) -> bool {
        self.first_delay <= now
    }
}
