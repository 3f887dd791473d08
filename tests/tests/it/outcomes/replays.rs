//! Tries to refute the outcomes of random scenarios with other runs.

use super::with_latency;
use quorumscope_core::analysis::outcome::{self, Cause, Outcome, OutcomeKind, timeouts};
use quorumscope_core::engine::base::rng::{Rng, Stream};
use quorumscope_core::engine::base::time::{Span, Time};
use quorumscope_core::engine::model::spec::Spec;
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::engine::world::{World, issued_requests};
use quorumscope_core::systems::{self, attack, declared};
use quorumscope_testkit::run;
use serde_json::json;

const SCENARIOS: usize = 500;

/// The main settings at random, and up to two further faults.
fn scenario(spec: &'static Spec, seed: u64) -> Option<Scenario> {
    let mut counter = 0;
    let mut below = |count: usize| {
        counter += 1;
        (Rng::new(seed, Stream::Workload).draw(0, 0, counter) % count as u64) as usize
    };
    let mut base = Scenario {
        seed,
        ..Scenario::of(spec)
    };
    let attacks = attack::leading(spec);
    if declared::explains_outcomes(spec.name) && !attacks.is_empty() {
        base = attack::with_traitors(
            &attack::with_servers(&base, 4 + below(4) as u16),
            below(3),
            attacks[below(attacks.len())],
        );
    }
    let mut document =
        with_latency(&base, Span::from_ms([40, 40, 40, 100, 300][below(5)])).to_value();
    let n = usize::from(base.servers());
    for _ in 0..below(3) {
        let (node, at) = (below(n), [0, 50, 170, 500, 1200][below(5)]);
        let mut action = match below(7) {
            0 => json!({ "do": "isolate", "node": node }),
            1 => {
                json!({ "do": "partition", "groups": [Vec::from_iter(0..n / 2), Vec::from_iter(n / 2..n)] })
            }
            2 => json!({ "do": "cut", "from": node, "to": (node + 1) % n }),
            3 => json!({ "do": "slow", "from": node, "extra_ms": 600 }),
            4 => json!({ "do": "omit", "per_mille": 200 }),
            _ => json!({ "do": "crash", "node": node }),
        };
        action["at_ms"] = at.into();
        if action["do"] != "crash" && below(2) == 0 {
            action["until_ms"] = (at + 4000).into();
        }
        document["script"].as_array_mut()?.push(action);
    }
    Scenario::from_value(&document).ok()
}

fn responses(world: &dyn World) -> usize {
    issued_requests(world)
        .filter(|it| it.answered.is_some())
        .count()
}

fn waits(world: &dyn World) -> bool {
    issued_requests(world).any(|it| it.answered.is_none() && it.failed.is_none())
}

fn is_refuted(world: &dyn World, outcome: &Outcome) -> bool {
    let scenario = world.scenario();
    let run_on = |it: &Scenario| {
        run(&Scenario {
            until: Time(it.until.0 * 100),
            ..it.clone()
        })
    };
    let is_wrong_kind = match outcome.kind() {
        OutcomeKind::OutOfTime => waits(world) && responses(&*run_on(scenario)) == responses(world),
        OutcomeKind::NoQuorum | OutcomeKind::Stuck => waits(world) && !waits(&*run_on(scenario)),
        OutcomeKind::TimeoutTooShort => {
            let patient = timeouts::scaled(scenario, declared::timeouts(scenario.spec.name), 50);
            outcome::kind_of(&*run_on(&patient)) == outcome.kind()
        }
        OutcomeKind::Violated | OutcomeKind::RequestsFailed => false,
        _ => waits(world),
    };
    let stays = |other: Box<dyn World>| {
        outcome::kind_of(&*other) == outcome.kind()
            && outcome::violation(&*other).map(|it| it.0)
                == outcome::violation(world).map(|it| it.0)
            && waits(&*other) == waits(world)
    };
    is_wrong_kind
        || !outcome.causes().is_empty()
            && stays(run(
                &outcome::without(scenario, outcome.causes()).expect("valid")
            ))
}

/// Whether the run fails, and goes well without one action, or without all, that its causes omit.
fn lacks_cause(scenario: &Scenario, outcome: &Outcome) -> bool {
    let goes_well = |dropped: std::ops::Range<usize>| {
        let mut other = scenario.clone();
        other.script.drain(dropped);
        outcome::kind_of(&*run(&other)) > OutcomeKind::Recovered
    };
    let all = 0..scenario.script.len();
    let mut omitted = all
        .clone()
        .filter(|it| !outcome.causes().contains(&Cause::Action(*it)));
    outcome.kind() <= OutcomeKind::Recovered
        && (omitted.any(|it| goes_well(it..it + 1))
            || outcome.causes().is_empty() && goes_well(all))
}

#[test]
#[ignore = "slow tier"]
fn other_runs_rarely_refute_an_outcome_or_find_a_cause_that_it_lacks() {
    let all = systems::ALL.iter().map(|it| it.spec);
    let weighted = all.flat_map(|it| {
        vec![
            it;
            if declared::explains_outcomes(it.name) {
                4
            } else {
                1
            }
        ]
    });
    let scenarios = weighted
        .cycle()
        .zip(1..)
        .filter_map(|(spec, seed)| scenario(spec, seed));
    let (mut refuted, mut incomplete, mut failures) = (Vec::new(), Vec::new(), 0);
    for scenario in scenarios.take(SCENARIOS) {
        let world = run(&scenario);
        let outcome = outcome::of(&*world).expect("every ended run has an outcome");
        let case = || format!("{} {}", scenario.canonical(), outcome.says());
        failures += usize::from(outcome.kind() <= OutcomeKind::Recovered);
        refuted.extend(is_refuted(&*world, &outcome).then(case));
        incomplete.extend(lacks_cause(&scenario, &outcome).then(case));
    }
    println!("{failures} failures; refuted: {refuted:#?}; without their cause: {incomplete:#?}");
    assert!(
        failures > SCENARIOS / 5
            && refuted.len() * 200 < SCENARIOS
            && incomplete.len() * 20 < SCENARIOS
    );
}
