//! Executes one run of a sweep in slices, up to a limit.

use quorumscope_engine::base::time::Time;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::{World, open};

/// The number of simulation steps in one slice.
const SLICE: u64 = 2_000;
/// The number of steps in one slice of a user's program, whose steps can take long.
const PROGRAM_SLICE: u64 = 4;
/// A run that exceeds this many events is stopped, and measured up to that point.
pub const MAX_EVENTS: u64 = 3_000_000;

/// A run in progress, whose events are not recorded.
pub struct Execution {
    world: Box<dyn World>,
    ended: bool,
}

impl Execution {
    /// Starts a run.
    #[must_use]
    pub fn new(scenario: &Scenario) -> Self {
        let mut world = open(scenario);
        world.record(false);
        Self {
            world,
            ended: false,
        }
    }

    /// Executes one slice. Returns `true` once the run has ended or is cut short.
    pub fn advance(&mut self) -> bool {
        let steps = if self.world.scenario().spec.is_programmable() {
            PROGRAM_SLICE
        } else {
            SLICE
        };
        self.ended = self.world.run_until(Time::NEVER, steps);
        self.ended || self.is_cut_short()
    }

    /// Returns whether the run exceeded [`MAX_EVENTS`] before its end.
    #[must_use]
    pub fn is_cut_short(&self) -> bool {
        !self.ended && self.world.events() > MAX_EVENTS
    }

    /// Returns the run so far.
    #[must_use]
    pub fn world(&self) -> &dyn World {
        &*self.world
    }
}
