//! Heavy scenarios by number: all that the reader accepts, at its most expensive.

use crate::soak::{Plan, scenario};
use crate::{SeededRng, pick};
use quorumscope_core::analysis::budget::Budget;
use quorumscope_core::analysis::forecast::forecast;
use quorumscope_core::engine::base::time::Time;
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::engine::world::open;
use quorumscope_core::systems;
use rand::{RngExt, SeedableRng};
use serde_json::{Value, json};
use std::time::{Duration, Instant};

/// So many steps lie between two looks at the budget, as on a page.
const CHUNK: u64 = 200;
/// What a run may take beyond its budget until that is noticed, in bytes.
const BETWEEN_LOOKS: usize = 64 << 20;

/// How a heavy run came out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// It came to its end.
    Ended,
    /// It stopped for want of memory.
    Outgrew,
    /// It went as many steps as it was to go.
    Interrupted,
}

/// The heavy scenario of this number.
#[must_use]
pub fn heavy(number: u64) -> Scenario {
    let mut rng = SeededRng::seed_from_u64(number);
    let mut heavy = scenario(Plan::Given, &systems::known(), number);
    let mut document = heavy.to_value();
    for (place, value) in burdens(&mut rng, &heavy) {
        let mut changed = document.clone();
        if let Some(field) = changed.pointer_mut(&place) {
            *field = value;
        }
        // What does not go together is left as it was.
        if let Ok(read) = Scenario::from_value(&changed) {
            (document, heavy) = (changed, read);
        }
    }
    heavy
}

/// What makes a scenario heavier: fields of its document, and what they become.
fn burdens(rng: &mut SeededRng, scenario: &Scenario) -> Vec<(String, Value)> {
    let mut burdens: Vec<(String, Value)> = Vec::new();
    for role in scenario.cast.roles() {
        let (least, most) = role.bounds;
        let count = pick(rng, &[usual(role.usual), most / 16, most / 4, most]).max(least);
        burdens.push((format!("/cast/{}", role.plural), count.into()));
        let short = if role.serves { "/nodes" } else { "/clients" };
        burdens.push((short.into(), count.into()));
    }
    let constant = |ms: f64| json!({ "model": "constant", "ms": ms });
    let wide = json!({ "model": "uniform", "min_ms": 0, "max_ms": 100_000 });
    let latencies = [constant(0.0), constant(0.001), constant(20.0), wide];
    burdens.push(("/latency".into(), latencies[rng.random_range(0..4)].clone()));
    burdens.push(("/until_ms".into(), pick(rng, &[1e4, 1e6, 1e9]).into()));
    burdens.push((
        "/workload/requests".into(),
        pick(rng, &[10, 1000, 1_000_000]).into(),
    ));
    burdens.push((
        "/workload/gap_ms".into(),
        pick(rng, &[0.0, 0.001, 400.0]).into(),
    ));
    burdens.push((
        "/workload/rate_per_s".into(),
        pick(rng, &[1000, 1_000_000]).into(),
    ));
    for knob in scenario
        .spec
        .knobs
        .iter()
        .filter(|knob| knob.name.ends_with("_ms"))
    {
        if rng.random_ratio(1, 3) {
            burdens.push((format!("/settings/{}", knob.name), 0.001.into()));
        }
    }
    burdens
}

const fn usual(count: u16) -> u16 {
    if count == 0 { 1 } else { count }
}

/// Plays a run as a page does: to its end, as far as the budget reaches, or so many steps. Beside
/// how it came out is the longest time in which nobody else had a turn.
///
/// # Errors
/// Says by how much the run went over its budget before that was noticed.
pub fn play(
    scenario: &Scenario,
    budget: Budget,
    steps: u64,
) -> Result<(Outcome, Duration), String> {
    let mut begun = Instant::now();
    let _ = forecast(scenario);
    let mut longest = begun.elapsed();
    begun = Instant::now();
    let mut world = open(scenario);
    world.remember(budget.events());
    world.record(true);
    for _ in 0..steps.div_ceil(CHUNK) {
        let ended = world.run_until(Time::NEVER, CHUNK);
        longest = longest.max(begun.elapsed());
        begun = Instant::now();
        if ended {
            return Ok((Outcome::Ended, longest));
        }
        if !budget.has_room_for(world.as_ref()) {
            return match budget.of(budget.bytes() + BETWEEN_LOOKS).is_spent() {
                true => Err("memory use jumped far beyond the budget".into()),
                false => Ok((Outcome::Outgrew, longest)),
            };
        }
    }
    Ok((Outcome::Interrupted, longest))
}
