//! Tests that each deliberate bug of Tendermint violates a property.

use super::{document, preset};
use quorumscope_tendermint::flaw::{self, REMOVABLE};
use quorumscope_testkit::assertions::{assert_flaw_detected, run_flaw_cases};
use quorumscope_testkit::read;
use quorumscope_testkit::short_runs::{act, with};
use serde_json::{Value, json};

fn caught(flaw: &'static str, property: &str, document: Value) {
    assert_flaw_detected(
        REMOVABLE,
        flaw,
        property,
        &read(&with(document, "until_ms", 60_000)),
    );
}

#[test]
fn every_planted_bug_violates_a_property() {
    run_flaw_cases(
        flaw::ALL,
        &[
            (flaw::NO_LOCK, |bug| {
                caught(bug, "agreement", preset("lock"));
            }),
            (flaw::FORGET_LOCK, |bug| {
                caught(bug, "agreement", preset("restart"));
            }),
            (flaw::DECIDES_ON_POLKA, |bug| {
                caught(bug, "agreement", preset("hidden-lock"));
            }),
            (flaw::NEVER_UNLOCKS, |bug| {
                caught(bug, "progress", preset("unlock"));
            }),
            (flaw::LOCK_EXPIRES, |bug| {
                caught(bug, "agreement", preset("lock"));
            }),
            (flaw::IGNORES_VALID_VALUE, |bug| {
                caught(bug, "progress", preset("unlock"));
            }),
            (flaw::TRUSTS_PROPOSER, |bug| {
                caught(bug, "progress", preset("dead-proposer"));
            }),
            (flaw::IGNORES_VALUES, |bug| {
                let script = json!([{ "do": "corrupt", "node": 0, "behaviour": "two-faced" }]);
                caught(bug, "agreement", document(json!({}), script));
            }),
            (flaw::KEEPS_DECISIONS, |bug| {
                let cut_off = json!({ "do": "isolate", "node": 3, "until_ms": 100 });
                let script = json!([cut_off, act(100, "crash", 2)]);
                caught(
                    bug,
                    "progress",
                    with(document(json!({}), script), "workload.requests", 2),
                );
            }),
        ],
    );
}

#[test]
fn a_lock_is_forgotten_only_in_a_restart() {
    let document = with(preset("lock"), "settings.broken", flaw::FORGET_LOCK);
    assert_eq!(super::broken(&*super::recorded(&document)), [""; 0]);
}
