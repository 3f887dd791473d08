//! Tests that a property catches each planted bug.

use crate::{document, preset};
use quorumscope_engine::scenario::Scenario;
use quorumscope_hotstuff::flaw;
use quorumscope_testkit::assertions::{FlawCase, assert_flaw_detected, run_flaw_cases};
use quorumscope_testkit::{broken, read, run};
use serde_json::{Value, json};

fn detect(flaw: &'static str, property: &str, document: &Value) {
    assert_flaw_detected(flaw::REMOVABLE, flaw, property, &read(document));
}

/// Replica 1 alone sees QCs for the blocks of views 1, 2 and 5. Replica 3 holds one for the
/// conflicting block of view 3, which is newer than the others' locks.
fn ignores_gaps(flaw: &'static str) {
    let script = json!([
        { "do": "corrupt", "node": 2, "behaviour": "fork" },
        { "at_ms": 65, "do": "cut", "from": 3, "until_ms": 3500 },
        { "at_ms": 3105, "do": "isolate", "node": 1 }]);
    let fields =
        json!({ "settings": { "views_per_leader": 1 }, "script": script, "until_ms": 200_000 });
    detect(flaw, "agreement", &document(&fields));
}

/// Both blocks of an equivocating leader are certified, and replicas lock on different ones for good.
fn votes_twice(flaw: &'static str) {
    let scenario = |seed: u64| {
        json!({ "protocol": "hotstuff", "seed": seed, "settings": { "variant": "basic" },
            "workload": { "requests": 1 },
            "script": [{ "do": "corrupt", "node": 0, "behaviour": "equivocate" }] })
    };
    let is_caught = |document: &Value| {
        let flaw = Some(flaw);
        !broken(&*run(&Scenario {
            flaw,
            ..read(document)
        }))
        .is_empty()
    };
    let found = (1..50).map(scenario).find(is_caught);
    detect(flaw, "progress", &found.expect("a seed"));
}

fn forgets_lock(flaw: &'static str) {
    let mut document = preset("stale-leader", &json!({}));
    let script = document["script"].as_array_mut().expect("a script");
    script.extend([2, 3].map(|node| json!({ "at_ms": 500, "do": "restart", "node": node })));
    detect(flaw, "agreement", &document);
}

/// Replica 0 alone locks on the first block, a conflicting one is certified, and its leader crashes.
fn never_unlocks(flaw: &'static str) {
    let script = json!([
        { "do": "cut", "kinds": ["commit"], "until_ms": 1500 },
        { "do": "corrupt", "node": 1, "behaviour": "fork" },
        { "at_ms": 1500, "do": "crash", "node": 1 }]);
    let fields =
        json!({ "settings": { "variant": "basic" }, "script": script, "until_ms": 60_000 });
    detect(flaw, "progress", &document(&fields));
}

fn never_repeats(flaw: &'static str) {
    let script = json!([{ "do": "crash", "node": 0 },
        { "do": "cut", "kinds": ["timeout"], "until_ms": 1500 }]);
    detect(
        flaw,
        "progress",
        &document(&json!({ "script": script, "until_ms": 60_000 })),
    );
}

const CASES: &[FlawCase] = &[
    (flaw::NO_LOCK, |bug| {
        detect(bug, "agreement", &preset("stale-leader", &json!({})));
    }),
    (flaw::COMMITS_EARLY, |bug| {
        detect(bug, "agreement", &preset("lone-qc", &json!({})));
    }),
    (flaw::IGNORES_GAPS, ignores_gaps),
    (flaw::VOTES_TWICE, votes_twice),
    (flaw::FORGETS_LOCK, forgets_lock),
    (flaw::NEVER_UNLOCKS, never_unlocks),
    (flaw::NEVER_REPEATS, never_repeats),
    (flaw::SKIPS_ANCESTORS, |bug| {
        detect(bug, "order", &preset("stale-leader", &json!({})));
    }),
    (flaw::EXECUTES_TWICE, |bug| {
        detect(bug, "exactly-once", &preset("chained", &json!({})));
    }),
];

#[test]
fn every_planted_bug_is_caught() {
    run_flaw_cases(flaw::ALL, CASES);
}

#[test]
fn the_removed_rules_matter_in_chained_hotstuff_too() {
    let settings = json!({ "variant": "chained" });
    detect(
        flaw::COMMITS_EARLY,
        "agreement",
        &preset("lone-qc", &json!({ "settings": settings })),
    );
    // Only replica 0 commits the first block, with the proposal of view 4.
    let script = json!([{ "at_ms": 65, "do": "isolate", "node": 0 },
        { "do": "corrupt", "node": 1, "behaviour": "fork", "depth": 5 }]);
    detect(
        flaw::NO_LOCK,
        "agreement",
        &document(&json!({ "script": script })),
    );
}

#[test]
fn a_stored_counterexample_needs_its_removed_rule() {
    for rule in flaw::REMOVABLE {
        let mut stored: Value = serde_json::from_str(rule.counterexample).unwrap();
        stored["settings"]["broken"] = "none".into();
        detect(rule.name, rule.property, &stored);
    }
}
