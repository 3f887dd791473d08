//! A run that no session shows.

use quorumscope_core::analysis::outcome::trials::Trials;
use quorumscope_core::engine::base::time::Time;
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::engine::world::World;

/// A scenario's run up to an instant, made in slices; `None` if it exceeds the budget of events.
pub(crate) async fn run(scenario: &Scenario, end: Time, budget: u64) -> Option<Box<dyn World>> {
    Trials::with_budget(budget)
        .run_until(scenario, end, &|_| false)
        .await
}
