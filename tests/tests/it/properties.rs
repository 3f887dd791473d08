//! In thousands of random scenarios, properties hold within the fault bounds and are violated
//! beyond them.
//!
//! `quorumscope soak` runs more of the same scenarios, with the same seeds.

use quorumscope::soak::{Plan, flaw, scenario, search, shrink};
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::declarations::comparable::family;
use quorumscope_engine::fault::actions;
use quorumscope_engine::fault::{Fault, FaultInjection};
use quorumscope_engine::network::latency;
use quorumscope_engine::scenario::Scenario;
use quorumscope_systems as systems;
use quorumscope_testkit::expected::expected;
use quorumscope_tests::sample;
use quorumscope_tests::{broken, read, run};
use serde_json::json;
use std::collections::BTreeSet;

const THREADS: u64 = 2;

/// Fails with the first failing scenario, shrunk.
fn assert_no_failure(plan: Plan, count: u64) {
    if let Some(failure) = search(plan, &[], 0, sample::count(sample::MIXED, count), THREADS) {
        panic!(
            "{plan:?} {}: {}\n{}",
            failure.seed, failure.description, failure.document
        );
    }
}

#[test]
#[ignore = "slow tier"]
fn safety_holds_with_at_most_f_byzantine_or_amnesic_replicas() {
    assert_no_failure(Plan::Safety, 4_000);
}

#[test]
fn once_faults_end_every_request_is_answered() {
    assert_no_failure(Plan::Liveness, 2_000);
}

#[test]
fn safety_and_liveness_draw_each_system_of_the_family() {
    let all = systems::known();
    let relatives = family(systems::first().name);
    for plan in [Plan::Safety, Plan::Liveness] {
        let drawn = (0..relatives.len() as u64).map(|seed| scenario(plan, &all, seed).spec.name);
        assert_eq!(Vec::from_iter(drawn), relatives);
        let failure = search(plan, &all, 0, 300, THREADS);
        assert!(failure.is_none(), "{plan:?}: {failure:?}");
    }
}

#[test]
fn a_byzantine_quorum_intersection_almost_always_violates_agreement() {
    let broken = (0..200).filter(|&seed| {
        let drawn = scenario(Plan::Beyond, &[], seed);
        flaw(Plan::Beyond, &drawn).is_some()
    });
    let sizes: Vec<u16> = broken
        .map(|seed| scenario(Plan::Beyond, &[], seed).servers())
        .collect();
    assert!(sizes.len() >= 180, "{} of 200", sizes.len());
    for n in 3..=10 {
        assert!(sizes.contains(&n), "never with {n} replicas");
    }
}

#[test]
fn every_fault_behaviour_and_latency_is_drawn() {
    let drawn: Vec<Scenario> = (0..2000)
        .map(|seed| scenario(Plan::Safety, &[], seed))
        .collect();
    let script_actions = || drawn.iter().flat_map(|scenario| &scenario.script);
    let named = |name: fn(&FaultInjection) -> Option<&'static str>| -> BTreeSet<&str> {
        script_actions().filter_map(name).collect()
    };
    let fits = |fault: &&&Fault| (fault.applies_to)(systems::first());
    let all_faults: BTreeSet<_> = actions::ALL
        .iter()
        .filter(fits)
        .map(|fault| fault.name)
        .collect();
    assert_eq!(named(|action| Some(action.fault.name)), all_faults);
    let all_behaviours: BTreeSet<_> = systems::first().behaviours.iter().map(|b| b.name).collect();
    assert_eq!(
        named(|action| action.args.name("behaviour")),
        all_behaviours
    );
    let all_disks = BTreeSet::from(["everything", "stale", "checkpoint", "nothing"]);
    assert_eq!(named(|action| action.args.name("keeps")), all_disks);
    let model = |scenario: &Scenario| scenario.to_value()["latency"]["model"].to_string();
    let models: BTreeSet<String> = drawn.iter().map(model).collect();
    assert_eq!(models.len(), latency::MODELS.len());
    let sizes: BTreeSet<u16> = drawn.iter().map(Scenario::servers).collect();
    assert_eq!(sizes, (1..=16).collect());
}

#[test]
fn a_seed_determines_the_scenario() {
    for plan in [Plan::Safety, Plan::Liveness, Plan::Beyond] {
        assert_eq!(scenario(plan, &[], 7), scenario(plan, &[], 7));
        assert_ne!(scenario(plan, &[], 7), scenario(plan, &[], 8));
    }
}

#[test]
fn a_failing_scenario_is_shrunk() {
    let byzantine = |node| json!({ "do": "corrupt", "node": node, "behaviour": "two-faced" });
    let whole = read(
        &json!({ "clients": 2, "workload": { "requests": 40 }, "script": [
        { "do": "duplicate" }, byzantine(0), { "at_ms": 5000, "do": "heal" }, byzantine(1),
        { "at_ms": 900, "do": "crash", "node": 4 } ] }),
    );
    let disagrees = |scenario: &Scenario| broken(run(scenario).as_ref()).contains(&"agreement");
    assert!(disagrees(&whole));
    let small = shrink(&whole, disagrees);
    assert!(disagrees(&small));
    let requests = small.workload.number("requests");
    assert_eq!((small.script.len(), requests), (2, Some(1)));
}

#[test]
#[ignore = "slow tier"]
fn guaranteed_properties_hold_in_every_system() {
    let all = quorumscope_tests::systems();
    let count = 600 * all.len() as u64;
    if let Some(failure) = search(
        Plan::Given,
        &all,
        0,
        sample::count(sample::MIXED, count),
        THREADS,
    ) {
        panic!(
            "{}: {}\n{}",
            failure.seed, failure.description, failure.document
        );
    }
    // The search proves nothing about a system in whose scenarios nothing is guaranteed.
    let mut untested = BTreeSet::from_iter(all.iter().map(|spec| spec.name));
    for seed in 0..count / 10 {
        let drawn = scenario(Plan::Given, &all, seed);
        if untested.contains(drawn.spec.name) {
            let world = run(&drawn);
            let assumptions = FaultAssumptions::of(world.as_ref());
            let mut properties = world.properties().iter();
            if properties.any(|property| assumptions.guarantee(property.promise).is_guaranteed()) {
                untested.remove(drawn.spec.name);
            }
        }
    }
    // Theory guarantees nothing where safety is only likely.
    let names = all.iter().map(|spec| spec.name);
    let only_likely = names.filter(|name| expected(name).probabilistic_safety);
    assert_eq!(untested, only_likely.collect());
}

#[test]
fn a_seed_determines_the_scenario_of_any_system() {
    let all = quorumscope_tests::systems();
    for seed in 0..200 {
        let drawn = scenario(Plan::Given, &all, seed);
        assert_eq!(drawn, scenario(Plan::Given, &all, seed));
        assert_eq!(Scenario::from_value(&drawn.to_value()), Ok(drawn));
    }
    let drawn = |seed| scenario(Plan::Given, &all, seed).spec.name;
    let names: BTreeSet<&str> = (0..all.len() as u64).map(drawn).collect();
    assert_eq!(names.len(), all.len());
}

#[test]
fn state_loss_still_counts_after_a_clean_restart() {
    let restart = |at, keeps| json!({ "at_ms": at, "do": "restart", "node": 0, "keeps": keeps });
    let forgot = |script: serde_json::Value| {
        let world = run(&read(&json!({ "script": script })));
        FaultAssumptions::of(world.as_ref()).state_loss_count
    };
    assert_eq!(forgot(json!([restart(100, "everything")])), 0);
    let both = json!([restart(100, "nothing"), restart(900, "everything")]);
    assert_eq!(forgot(both), 1);
    let silent = json!({ "at_ms": 900, "do": "corrupt", "node": 0, "behaviour": "silent" });
    assert_eq!(forgot(json!([restart(100, "nothing"), silent])), 1);
}
