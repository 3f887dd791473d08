//! Simulates a run in the background, without a session to show it.

use quorumscope_engine::base::time::Time;
use quorumscope_engine::replay::trials::Trials;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::World;

/// Runs a scenario up to `end`, in slices. Returns `None` if the run exceeds the `budget` of
/// events.
pub async fn run(scenario: &Scenario, end: Time, budget: u64) -> Option<Box<dyn World>> {
    Trials::with_budget(budget)
        .run_until(scenario, end, &|_| false)
        .await
}
