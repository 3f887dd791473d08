//! Executes a run of a search in slices, so that the caller can show progress or give up.

use super::MAX_STEPS;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::{World, open};
use std::fmt;
use std::rc::Rc;

/// The number of simulation steps in one slice.
const SLICE: u64 = 10_000;
/// The number of steps in one slice of a user's program, whose steps can take long.
const PROGRAM_SLICE: u64 = 4;

/// A run in progress. It ends with its scenario, or after [`MAX_STEPS`].
pub(super) struct SlicedRun {
    world: Box<dyn World>,
    steps_left: u64,
}

impl SlicedRun {
    pub(super) fn new(scenario: &Scenario, records: bool) -> Self {
        let mut world = open(scenario);
        world.record(records);
        Self {
            world,
            steps_left: MAX_STEPS,
        }
    }

    /// Executes one slice. Returns `true` once the run is over.
    pub(super) fn advance(&mut self) -> bool {
        let steps = if self.world.scenario().spec.is_programmable() {
            PROGRAM_SLICE.min(self.steps_left)
        } else {
            SLICE.min(self.steps_left)
        };
        self.steps_left -= steps;
        self.world.run_until(Time::NEVER, steps) || self.steps_left == 0
    }

    /// Returns the run so far.
    pub(super) fn world(&self) -> &dyn World {
        &*self.world
    }

    pub(super) fn into_world(self) -> Rc<dyn World> {
        self.world.into()
    }
}

impl fmt::Debug for SlicedRun {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("SlicedRun").finish_non_exhaustive()
    }
}
