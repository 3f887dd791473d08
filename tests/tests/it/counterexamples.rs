//! Tests of the counterexample search: real violations, no false positives, and shrinking.

use quorumscope_engine::model::parameter::Value as Setting;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_exploration::search::{
    Counterexample, Coverage, FaultClass, FaultModel, Finding, RUNS_PER_TRIAL, Search, Shrinking,
    Trial,
};
use quorumscope_systems::LISTED;
use quorumscope_tests::expected::expected;
use quorumscope_tests::{broken, read, run};
use serde_json::{Value, json};

fn search(document: &Value) -> Search {
    Search::from_value(document).expect("a valid search")
}

fn explore(search: &Search, trials: u64) -> Result<Counterexample, Coverage> {
    search.run(trials * RUNS_PER_TRIAL)
}

fn found(document: &Value) -> Counterexample {
    explore(&search(document), 200).unwrap_or_else(|_| panic!("none for {document}"))
}

fn violates(scenario: &Scenario, example: &Counterexample) -> bool {
    broken(&*run(scenario)).contains(&example.property.name)
}

#[test]
fn quorums_that_need_not_intersect_are_caught_and_the_run_is_minimal() {
    let scenario = json!({ "protocol": "store", "settings": { "r": 1, "w": 1 } });
    assert_eq!(broken(&*run(&read(&scenario))), [""; 0]);
    let example = found(&json!({ "scenario": scenario, "property": "fresh" }));
    let small = read(&example.scenario.canonical());
    assert!(violates(&small, &example));
    assert_eq!((small.servers(), small.settings.number("w")), (2, Some(1)));
    assert!(small.script.len() <= 2, "{}", small.canonical());
    for index in 0..small.script.len() {
        let mut fewer = small.clone();
        fewer.script.remove(index);
        assert!(!violates(&fewer, &example), "action {index} can go");
    }
    let requests = small.workload.number("requests").unwrap();
    let mut fewer = small.clone();
    (fewer.workload.0).insert("requests", Setting::Number((requests - 1).max(0)));
    assert!(requests == 0 || !violates(&fewer, &example));
    assert!(example.reason.unwrap().contains("R + W"));
    assert!(found(&json!({ "scenario": scenario })).reason.is_some());
}

#[test]
fn the_steps_are_in_order_and_end_with_the_violation() {
    let scenario = json!({ "protocol": "raft", "settings": { "broken": "half-is-enough" } });
    let example = found(&json!({ "scenario": scenario }));
    assert!(example.steps.is_sorted_by_key(|step| step.at));
    assert!(example.steps.len() > example.scenario.script.len() + 1);
    let last = example.steps.last().unwrap();
    assert!(last.text.starts_with("Violation of ") && last.at == example.at);
    assert!(example.steps.iter().all(|step| !step.text.contains('{')));
    let note = example.scenario.notes().pop().unwrap();
    assert!(note.pause && note.at == example.at && note.text.ends_with(&last.text));
    let mut correct = example.scenario.clone();
    correct.settings = correct.spec.with(&correct.settings, "broken", None);
    assert!(violates(&example.scenario, &example) && !violates(&correct, &example));
}

#[test]
fn a_missing_response_is_waited_for_beyond_the_end_of_the_scenario() {
    let scenario = json!({ "until_ms": 3000, "settings": { "broken": "trusts-primary" } });
    let example = found(&json!({ "scenario": scenario }));
    assert_eq!(example.property.name, "progress");
    assert!(violates(&example.scenario, &example));
}

#[test]
#[ignore = "slow tier"]
fn no_correct_protocol_has_a_counterexample_within_its_fault_model() {
    for system in LISTED {
        let mut search = search(&json!({ "scenario": { "protocol": system.name } }));
        let expected = expected(system.name);
        search.guaranteed_only = expected.probabilistic_safety;
        let mut coverage = Coverage::default();
        // Only later trials have clock faults and membership changes.
        for number in (0..6).chain((65..85).step_by(2)) {
            let finding = Trial::new(&search, number).finish(RUNS_PER_TRIAL, &mut coverage);
            assert_eq!(finding.map(|found| found.scenario.canonical()), None);
        }
        assert_eq!(coverage.runs, 16 * RUNS_PER_TRIAL);
        for (class, runs) in FaultClass::ALL.iter().zip(&coverage.faults) {
            let is_allowed = search.faults.limit(*class) > 0;
            assert_eq!(*runs > 0, is_allowed, "{}: {class:?}", system.name);
        }
        let elects = expected.search_changes_leader;
        assert!(!elects || coverage.leader_changes > 0, "{}", system.name);
    }
}

#[test]
fn the_default_model_is_what_the_system_tolerates() {
    let limits = |document: Value| {
        let model = FaultModel::tolerated(&read(&document));
        [FaultClass::Crashes, FaultClass::Byzantine, FaultClass::Loss]
            .map(|class| model.limit(class))
    };
    assert_eq!(limits(json!({ "nodes": 7 })), [2, 2, 1]);
    assert_eq!(limits(json!({ "protocol": "raft" })), [2, 0, 1]);
    assert_eq!(limits(json!({ "protocol": "generals" })), [1, 1, 0]);
}

#[test]
fn more_faults_than_tolerated_break_a_correct_protocol() {
    let example = found(&json!({ "faults": { "byzantine": 2 }, "property": "agreement" }));
    assert!(example.reason.is_some() && violates(&example.scenario, &example));
    let amnesia = json!({ "scenario": { "protocol": "raft" }, "faults": { "state-loss": 3 } });
    let needed = FaultModel::needed(&found(&amnesia).scenario);
    assert!(needed.limit(FaultClass::StateLoss) > 0);
}

#[test]
fn a_script_beyond_the_model_is_left_out() {
    let byzantine = |node| json!({ "do": "corrupt", "node": node, "behaviour": "two-faced" });
    let search = search(&json!({ "scenario": { "script": [byzantine(0), byzantine(1)] } }));
    assert!(!search.keeps_script() && explore(&search, 4).is_err());
}

#[test]
fn a_restarted_node_no_longer_counts_as_down() {
    let down = |restart: u64| {
        let script = json!([{ "do": "crash", "node": 0 }, { "at_ms": 50, "do": "crash", "node": 1 },
            { "at_ms": restart, "do": "restart", "node": 0 }]);
        FaultModel::needed(&read(&json!({ "script": script }))).limit(FaultClass::Crashes)
    };
    assert_eq!((down(20), down(80)), (1, 2));
}

#[test]
fn crashes_include_those_in_the_middle_of_a_multicast() {
    let scenario = json!({ "protocol": "broadcast", "settings": { "also_check": "agreement" } });
    let mut search = search(&json!({ "scenario": scenario, "property": "agreement" }));
    search.faults = FaultModel::default();
    search.faults.set(FaultClass::Crashes, 1);
    let small = explore(&search, 20).unwrap().scenario;
    assert!(small.script.iter().any(|action| action.fault.name == "cut"));
    assert_eq!(FaultModel::needed(&small), search.faults);
}

#[test]
#[ignore = "slow tier"]
fn a_run_of_any_size_can_be_searched() {
    for system in LISTED {
        let mut scenario = read(&json!({ "protocol": system.name, "until_ms": 0 }));
        for (index, role) in scenario.spec.roles.iter().enumerate() {
            scenario.membership = scenario.membership.with(index, role.bounds.0);
        }
        for until in [0, 500] {
            let mut document = scenario.canonical();
            document["until_ms"] = until.into();
            if let Ok(search) = Search::from_value(&json!({ "scenario": document })) {
                let reason = explore(&search, 3).ok().map(|example| example.reason);
                assert_ne!(reason, Some(None), "{document}");
            }
        }
    }
}

#[test]
fn nodes_are_removed_with_their_regions() {
    let latency =
        json!({ "model": "regions", "places": ["virginia", "tokyo"], "of": [0, 0, 1, 1] });
    let settings = json!({ "broken": "own-only" });
    let scenario = json!({ "protocol": "logical", "settings": settings, "latency": latency });
    assert_eq!(
        found(&json!({ "scenario": scenario })).scenario.servers(),
        2
    );
}

#[test]
fn a_removed_rule_adds_the_faults_that_it_guards_against() {
    let scenario = read(&json!({ "protocol": "detector", "settings": { "broken": "wall-clock" } }));
    let search = Search::new(&scenario);
    assert_eq!(search.faults.limit(FaultClass::Clocks), 0);
    let example = explore(
        &search.against(registry::system("detector").removable()),
        20,
    )
    .unwrap();
    let needed = FaultModel::needed(&example.scenario);
    assert_eq!(needed.limit(FaultClass::Clocks), 1);
}

#[test]
fn any_violation_counts_in_a_system_that_guarantees_nothing() {
    let mut search = Search::new(&read(&json!({ "protocol": "nakamoto" })));
    assert_eq!(search.faults, FaultModel::default());
    search.faults.set(FaultClass::Partitions, 1);
    let example = explore(&search, 64).unwrap();
    assert!(violates(&example.scenario, &example));
}

#[test]
fn a_stopped_clock_is_no_violation_of_liveness() {
    let slow = |at: u64| json!({ "at_ms": at, "do": "drift", "node": 3, "ppm": -500_000 });
    let script = json!([{ "do": "crash", "node": 0 },
        { "do": "isolate", "node": 1, "until_ms": 4200 }, slow(0), slow(2200)]);
    let document = json!({ "until_ms": 29_300, "workload": { "requests": 1 }, "script": script });
    let world = run(&read(&document));
    assert!(world.event_log().requests[4][0].response.is_none());
    assert_eq!(broken(&*world), [""; 0]);
}

#[test]
#[ignore = "slow tier"]
fn rules_are_found_from_their_setups() {
    let systems = LISTED.iter().map(|listed| listed.name);
    for system in systems.filter(|system| expected(system).quick_counterexamples) {
        for rule in registry::system(system).removable() {
            let mut scenario = serde_json::from_str(rule.setup).unwrap_or_else(|_| json!({}));
            scenario["protocol"] = system.into();
            scenario["settings"]["broken"] = rule.name.into();
            let search = search(&json!({ "scenario": scenario, "property": rule.property }));
            let example = explore(&search, 1000).unwrap_or_else(|_| panic!("{rule:?}"));
            let mut correct = example.scenario.clone();
            correct.settings = correct.spec.with(&correct.settings, "broken", None);
            assert!(violates(&example.scenario, &example), "{rule:?}");
            assert!(!violates(&correct, &example), "{rule:?}");
        }
    }
}

/// Sets up a search as the CLI and the page do, but without the stored counterexamples.
fn against(document: &Value) -> Search {
    let scenario = read(document);
    let rules = registry::system(scenario.spec.name).removable().iter();
    let rules: Vec<_> = rules.map(|rule| rule.counterexample("")).collect();
    Search::new(&scenario).against(&rules)
}

fn without(system: &str, rule: &str) -> Search {
    against(&json!({ "protocol": system, "settings": { "broken": rule } }))
}

fn has_only_simple_faults(scenario: &Scenario) -> bool {
    let needed = FaultModel::needed(scenario);
    needed.limit(FaultClass::Clocks) + needed.limit(FaultClass::Membership) == 0
}

#[test]
#[ignore = "slow tier"]
fn every_rule_is_found_from_the_default_scenario() {
    for system in LISTED {
        for rule in registry::system(system.name).removable() {
            let search = without(system.name, rule.name);
            let name = rule.name;
            let example = explore(&search, 1000).expect(name);
            let mut correct = example.scenario.clone();
            correct.settings = correct.spec.with(&correct.settings, "broken", None);
            assert!(violates(&example.scenario, &example), "{name}");
            assert!(!violates(&correct, &example), "{name}");
            let complex = expected(system.name).rules_with_complex_faults;
            let is_complex = complex.iter().any(|listed| listed == name);
            assert_ne!(has_only_simple_faults(&correct), is_complex, "{name}");
        }
    }
}

#[test]
fn the_election_restriction_fails_within_three_elections() {
    let example = explore(&without("raft", "election-restriction"), 64).unwrap();
    assert!(has_only_simple_faults(&example.scenario));
    assert_eq!(example.scenario.servers(), 3);
    let last = &example.steps.last().unwrap().text;
    assert!(last.contains("leader of term 3 "), "{last}");
}

#[test]
fn a_setup_changes_only_defaults() {
    let settings = json!({ "broken": "reads-at-once", "reads": "local" });
    let search = against(&json!({ "protocol": "raft", "clients": 3, "settings": settings }));
    assert_eq!(search.scenario.canonical()["settings"], settings);
    let description = search.describe_setup().unwrap();
    assert!(
        description.ends_with("sets workload.reads_per_mille = 500."),
        "{description}"
    );
    assert_eq!(without("paxos", "forget-promise").describe_setup(), None);
}

fn shrinking(search: &Search, scenario: &Value, property: &str) -> Shrinking {
    assert!(broken(&*run(&read(scenario))).contains(&property));
    let finding = json!({ "run": 0, "scenario": scenario, "property": property });
    Shrinking::new(search, &Finding::from_value(&finding).expect("a finding"))
}

#[test]
fn an_allowed_violation_does_not_hide_that_of_a_guarantee() {
    // Best-effort broadcast guarantees no order, but does guarantee integrity.
    let scenario = json!({ "protocol": "broadcast",
        "settings": { "broken": "no-dedup", "algorithm": "best-effort", "also_check": "fifo-order" },
        "script": [{ "do": "slow", "extra_ms": 500, "until_ms": 50 }] });
    let mut shrinking = shrinking(&against(&scenario), &scenario, "fifo-order");
    assert!(shrinking.allowance().is_some());
    while shrinking.step() {}
    assert_eq!(shrinking.allowance(), None);
    assert_eq!(shrinking.counterexample().property.name, "integrity");
}

#[test]
fn shrinking_replaces_a_clock_fault_by_the_timeout_that_it_causes() {
    let scenario = json!({ "protocol": "raft", "nodes": 3, "until_ms": 3500,
        "settings": { "broken": "beat-truncates", "timeouts_ms": [4000, 4000, 4000] },
        "script": [{ "do": "drift", "node": 0, "ppm": 3_000_000 }] });
    let mut shrinking = shrinking(&against(&scenario), &scenario, "committed-stays");
    while shrinking.step() {}
    assert!(has_only_simple_faults(shrinking.best()));
    assert_eq!(shrinking.run(), 0);
}
