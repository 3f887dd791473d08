//! Generates the scenarios of `soak given --audit`.
//!
//! These scenarios turn the audit on, and have any number of traitors. The audit's two properties
//! must hold in all of them.

use super::{Failure, Plan, any_system, fault_free, first_failure, flaw, generator};
use crate::{SeededRng, pick, some};
use quorumscope_engine::audit;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::scenario::{Scenario, action_from_value};
use quorumscope_systems::attack;
use rand::{RngExt, SeedableRng};

/// Checks `count` scenarios of these systems, starting at seed `from`, and returns the first
/// failure, shrunk.
pub(crate) fn search(
    specs: &[&'static Spec],
    from: u64,
    count: u64,
    threads: u64,
) -> Option<Failure> {
    let generate = |seed| scenario(specs[(seed % specs.len() as u64) as usize], seed);
    first_failure(
        generate,
        |candidate| flaw(Plan::Given, candidate),
        from,
        count,
        threads,
    )
}

/// Generates the scenario for a seed, for a system that offers the audit.
#[must_use]
pub fn scenario(spec: &'static Spec, seed: u64) -> Scenario {
    let mut rng = SeededRng::seed_from_u64(!seed);
    let generated = if generator::has_optimizations(spec) && rng.random_ratio(3, 4) {
        generator::fork(spec, seed)
    } else if rng.random_ratio(1, 4) {
        with_occasion(&mut rng, spec, seed)
    } else if rng.random_ratio(1, 2) {
        // The fault-free generator chooses each of a system's algorithms equally often.
        let mut scenario = fault_free::scenario(spec, seed);
        scenario.until = scenario.until.min(Time::ZERO + Span::from_ms(8_000));
        with_traitors(&mut rng, scenario)
    } else {
        with_traitors(&mut rng, any_system::scenario(spec, seed))
    };
    audit::enabled(&generated).unwrap_or(generated)
}

/// Generates traitors that share one of the system's main attacks, together with the conditions
/// that the attack needs. Random faults would rarely create those conditions.
fn with_occasion(rng: &mut SeededRng, spec: &'static Spec, seed: u64) -> Scenario {
    let servers = rng.random_range(3..=7);
    let behaviour = pick(rng, attack::leading(spec));
    let fault_free = Scenario {
        seed: seed % (1 << 53),
        ..attack::with_servers(&Scenario::of(spec), servers)
    };
    attack::with_traitors(&fault_free, rng.random_range(1..servers).into(), behaviour)
}

/// Makes any number of servers Byzantine, each with a random behaviour.
fn with_traitors(rng: &mut SeededRng, mut scenario: Scenario) -> Scenario {
    let servers = u64::from(scenario.servers());
    let count = rng.random_range(0..=servers);
    for node in some(rng, count, servers) {
        let action = any_system::random_corruption(rng, &scenario, node);
        let action = action_from_value(&action, &scenario, "");
        scenario.script.extend(action);
    }
    scenario
}
