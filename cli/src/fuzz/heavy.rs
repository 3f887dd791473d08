//! Generates valid scenarios that are as expensive as the parser allows, and checks that running
//! them respects the page's memory budget.
//!
//! A heavy scenario starts as a random one. Its cluster size, latency, workload and timers are then
//! pushed towards their extremes, as far as the scenario stays valid.

use crate::soak::{Plan, scenario};
use crate::{SeededRng, pick};
use quorumscope_engine::analysis::budget::Budget;
use quorumscope_engine::analysis::forecast::forecast;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::open;
use quorumscope_systems as systems;
use rand::{RngExt, SeedableRng};
use serde_json::{Value, json};
use std::time::{Duration, Instant};

/// The number of steps between two checks of the memory budget, as on the page.
const CHUNK: u64 = 200;
/// The bytes by which a run may exceed its budget between two checks.
const MAX_OVERSHOOT: usize = 64 << 20;

/// How a heavy run ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HeavyOutcome {
    /// The run finished.
    Ended,
    /// The run exhausted its memory budget.
    Outgrew,
    /// The run reached the step limit.
    Interrupted,
}

/// Generates the heavy scenario for a seed.
#[must_use]
pub fn heavy(number: u64) -> Scenario {
    let mut rng = SeededRng::seed_from_u64(number);
    let mut heavy = scenario(Plan::Given, &systems::known(), number);
    let mut document = heavy.to_value();
    for (pointer, value) in heavy_fields(&mut rng, &heavy) {
        let mut changed = document.clone();
        if let Some(field) = changed.pointer_mut(&pointer) {
            *field = value;
        }
        // Skip changes that make the scenario invalid.
        if let Ok(parsed) = Scenario::from_value(&changed) {
            (document, heavy) = (changed, parsed);
        }
    }
    heavy
}

/// Returns random changes that make a scenario more expensive, as JSON pointers with new values.
fn heavy_fields(rng: &mut SeededRng, scenario: &Scenario) -> Vec<(String, Value)> {
    let mut changes: Vec<(String, Value)> = Vec::new();
    for role in scenario.membership.roles() {
        let (min, max) = role.bounds;
        let count = pick(
            rng,
            &[at_least_one(role.default_count), max / 16, max / 4, max],
        )
        .max(min);
        changes.push((format!("/cast/{}", role.plural), count.into()));
        let shorthand = if role.serves { "/nodes" } else { "/clients" };
        changes.push((shorthand.into(), count.into()));
    }
    let constant = |ms: f64| json!({ "model": "constant", "ms": ms });
    let wide_range = json!({ "model": "uniform", "min_ms": 0, "max_ms": 100_000 });
    let latencies = [constant(0.0), constant(0.001), constant(20.0), wide_range];
    changes.push(("/latency".into(), latencies[rng.random_range(0..4)].clone()));
    changes.push(("/until_ms".into(), pick(rng, &[1e4, 1e6, 1e9]).into()));
    changes.push((
        "/workload/requests".into(),
        pick(rng, &[10, 1000, 1_000_000]).into(),
    ));
    changes.push((
        "/workload/gap_ms".into(),
        pick(rng, &[0.0, 0.001, 400.0]).into(),
    ));
    changes.push((
        "/workload/rate_per_s".into(),
        pick(rng, &[1000, 1_000_000]).into(),
    ));
    // Shorten about a third of the durations among the settings to one microsecond.
    for parameter in scenario
        .spec
        .parameters
        .iter()
        .filter(|parameter| parameter.name.ends_with("_ms"))
    {
        if rng.random_ratio(1, 3) {
            changes.push((format!("/settings/{}", parameter.name), 0.001.into()));
        }
    }
    changes
}

const fn at_least_one(count: u16) -> u16 {
    if count == 0 { 1 } else { count }
}

/// Runs a scenario as the page does, until it ends or reaches the memory budget or step limit. Also
/// returns the longest time spent without yielding.
///
/// # Errors
/// Fails if memory use jumps far beyond the budget between two checks.
pub fn play(
    scenario: &Scenario,
    budget: Budget,
    steps: u64,
) -> Result<(HeavyOutcome, Duration), String> {
    let mut begun = Instant::now();
    // The forecast is timed as the first slice of work.
    let _ = forecast(scenario);
    let mut longest = begun.elapsed();
    begun = Instant::now();
    let mut world = open(scenario);
    world.set_event_limit(budget.events());
    world.record(true);
    for _ in 0..steps.div_ceil(CHUNK) {
        let ended = world.run_until(Time::NEVER, CHUNK);
        longest = longest.max(begun.elapsed());
        begun = Instant::now();
        if ended {
            return Ok((HeavyOutcome::Ended, longest));
        }
        if !budget.has_room_for(world.as_ref()) {
            return if budget.of(budget.bytes() + MAX_OVERSHOOT).is_spent() {
                Err("memory use jumped far beyond the budget".into())
            } else {
                Ok((HeavyOutcome::Outgrew, longest))
            };
        }
    }
    Ok((HeavyOutcome::Interrupted, longest))
}
