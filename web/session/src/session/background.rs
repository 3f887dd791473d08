//! A run that no session shows.

use quorumscope_engine::base::time::Time;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::World;
use quorumscope_explain::outcome::trials::Trials;

/// A scenario's run up to an instant, made in slices; `None` if it exceeds the budget of events.
pub(crate) async fn run(scenario: &Scenario, end: Time, budget: u64) -> Option<Box<dyn World>> {
    Trials::with_budget(budget)
        .run_until(scenario, end, &|_| false)
        .await
}
