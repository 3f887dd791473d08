//! A run that no session shows.

use quorumscope_engine::base::time::Time;
use quorumscope_engine::replay::trials::Trials;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::World;

/// A scenario's run up to an instant, made in slices; `None` if it exceeds the budget of events.
pub async fn run(scenario: &Scenario, end: Time, budget: u64) -> Option<Box<dyn World>> {
    Trials::with_budget(budget)
        .run_until(scenario, end, &|_| false)
        .await
}
