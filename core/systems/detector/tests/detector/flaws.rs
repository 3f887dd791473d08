//! Tests that each planted bug of the failure detectors violates a property.

use super::scenario;
use quorumscope_detector::flaw;
use quorumscope_detector::flaw::REMOVABLE;
use quorumscope_testkit::assertions::{assert_flaw_detected, run_flaw_cases};
use serde_json::{Value, json};

fn assert_violates(flaw: &'static str, property: &str, fields: &Value) {
    assert_flaw_detected(REMOVABLE, flaw, property, &scenario(fields));
}

fn accepting_old_heartbeats_violates_completeness(flaw: &'static str) {
    assert_violates(
        flaw,
        "completeness",
        &json!({ "nodes": 2, "until_ms": 2000, "settings": { "beat_ms": 10 }, "script": [
            { "do": "duplicate", "within_ms": 5000 },
            { "at_ms": 1000, "do": "crash", "node": 1 }] }),
    );
}

fn skipping_indirect_probes_violates_accuracy(flaw: &'static str) {
    assert_violates(
        flaw,
        "accuracy",
        &json!({ "settings": { "mode": "swim", "beat_ms": 500, "ack_ms": 100 },
            "script": [{ "at_ms": 1000, "do": "cut", "from": 0, "to": 1 }] }),
    );
}

fn accepting_old_acks_violates_completeness(flaw: &'static str) {
    // Every ack is duplicated with a delay; with this seed, one arrives in each period after the
    // crash.
    let fields = json!({ "seed": 331, "nodes": 2, "until_ms": 1450, "latency": { "model": "constant", "ms": 1 },
        "settings": { "mode": "swim", "beat_ms": 50, "ack_ms": 5 }, "script": [
            { "do": "duplicate", "within_ms": 1000, "kinds": ["ack"] },
            { "at_ms": 1000, "do": "crash", "node": 1 }] });
    assert_violates(flaw, "completeness", &fields);
}

fn refuting_in_the_same_incarnation_violates_eventual_accuracy(flaw: &'static str) {
    assert_violates(
        flaw,
        "eventual-accuracy",
        &json!({ "until_ms": 12_000, "settings": { "mode": "swim", "ack_ms": 90 },
            "script": [{ "at_ms": 1000, "do": "crash", "node": 1 },
                { "at_ms": 6000, "do": "restart", "node": 1 }] }),
    );
}

fn wall_clock_timeouts_violate_accuracy(flaw: &'static str) {
    // The clock jumps between the last heartbeat and the next timeout check.
    let ahead = json!({ "at_ms": 1060, "do": "set-clock", "node": 0, "offset_ms": 60_000 });
    let fields = json!({ "script": [ahead] });
    assert_violates(flaw, "accuracy", &fields);
}

fn a_missing_initial_timeout_violates_completeness(flaw: &'static str) {
    assert_violates(
        flaw,
        "completeness",
        &json!({ "until_ms": 20_000, "settings": { "mode": "phi" },
            "script": [{ "at_ms": 50, "do": "crash", "node": 1 }] }),
    );
}

fn a_missing_minimum_deviation_violates_accuracy(flaw: &'static str) {
    let fields = json!({ "settings": { "mode": "phi" },
        "latency": { "model": "uniform", "min_ms": 10, "max_ms": 10.1 } });
    assert_violates(flaw, "accuracy", &fields);
}

#[test]
fn every_planted_bug_is_caught() {
    run_flaw_cases(
        flaw::ALL,
        &[
            (
                flaw::OLD_BEATS,
                accepting_old_heartbeats_violates_completeness,
            ),
            (
                flaw::ASKS_NOBODY,
                skipping_indirect_probes_violates_accuracy,
            ),
            (flaw::OLD_ACKS, accepting_old_acks_violates_completeness),
            (
                flaw::OLD_INCARNATION,
                refuting_in_the_same_incarnation_violates_eventual_accuracy,
            ),
            (flaw::WALL_CLOCK, wall_clock_timeouts_violate_accuracy),
            (
                flaw::FIRST_GAP,
                a_missing_initial_timeout_violates_completeness,
            ),
            (
                flaw::NO_DEVIATION,
                a_missing_minimum_deviation_violates_accuracy,
            ),
        ],
    );
}
