//! Runs a scenario briefly, outside any session, to find out whether it reaches some state.

use quorumscope_engine::base::time::Time;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::{World, open};

/// The number of steps between two checks of a trial run, which is checked at most `MAX_SLICES`
/// times. Trials are short because every change of the run repeats the trials behind its buttons.
const SLICE: u64 = 20;
const MAX_SLICES: u32 = 500;

/// Returns whether a run reaches a `wanted` state. A run that is too long to find this out also
/// yields true.
pub fn comes_to(run: &Scenario, wanted: &dyn Fn(&dyn World) -> bool) -> bool {
    let mut world = open(run);
    let mut is_over = false;
    for _ in 0..MAX_SLICES {
        let is_reached = wanted(&*world);
        if is_reached || is_over {
            return is_reached;
        }
        is_over = world.run_until(Time::NEVER, SLICE);
    }
    true
}
