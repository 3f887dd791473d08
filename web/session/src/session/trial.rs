//! Runs a scenario for a short while apart from any session, to see what it comes to.

use quorumscope_engine::base::time::Time;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::{World, open};

/// The steps of a trial run between two looks at it, and the most looks. Every change of the run pays
/// for the trials of its buttons, so they are short.
const SLICE: u64 = 20;
const MAX_SLICES: u32 = 500;

/// Returns whether a run comes to a `wanted` state, or is too long to find that out.
pub fn comes_to(run: &Scenario, wanted: &dyn Fn(&dyn World) -> bool) -> bool {
    let mut world = open(run);
    let mut is_over = false;
    for _ in 0..MAX_SLICES {
        let is_there = wanted(&*world);
        if is_there || is_over {
            return is_there;
        }
        is_over = world.run_until(Time::NEVER, SLICE);
    }
    true
}
