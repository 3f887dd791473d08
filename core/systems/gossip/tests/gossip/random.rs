//! Random runs of gossip: the guarantees hold for every data type and way of spreading.

use proptest::prelude::*;
use quorumscope_engine::scenario::Scenario;
use quorumscope_gossip::SPEC;
use quorumscope_testkit::assertions::{assert_guarantees, assert_guarantees_in};
use quorumscope_testkit::channels::{ANY, SimpleRng};
use quorumscope_testkit::read;
use serde_json::json;

const SPREADS: [&str; 4] = ["push", "pull", "push-pull", "rumour"];
const DATA_TYPES: [(&str, &[&str]); 6] = [
    ("g-counter", &["increment"]),
    ("pn-counter", &["increment", "decrement"]),
    ("lww-register", &["assign"]),
    ("mv-register", &["assign"]),
    ("or-set", &["add", "remove"]),
    ("naive-set", &["add", "remove"]),
];

/// Generates a scenario with concurrent updates and faults, all in the first few rounds.
fn dense(seed: u64) -> Scenario {
    let mut rng = SimpleRng(seed);
    let n = 2 + rng.below(5);
    let spread = rng.pick(&SPREADS);
    let (data_type, operations) = rng.pick(&DATA_TYPES);
    let mut script = rng.faults(n, &[spread, "reply", "known"], ANY, 3);
    for _ in 0..rng.below(12) {
        let (name, value) = if data_type.ends_with("counter") {
            ("amount", json!(1 + rng.below(9)))
        } else {
            ("value", json!(rng.pick(&["A", "milk", "7"])))
        };
        let mut update = json!({ "at_ms": rng.below(300), "do": "update", "node": rng.below(n),
            "op": rng.pick(operations), name: value });
        if data_type == "lww-register" && rng.below(2) == 0 {
            update["timestamp"] = rng.below(4).into();
        }
        script.push(update);
    }
    let settings = json!({ "spread": spread, "data_type": data_type, "period_ms": 50 });
    read(
        &json!({ "protocol": "gossip", "seed": seed, "nodes": n, "fifo": rng.below(2) > 0,
        "latency": { "model": "uniform", "min_ms": 1, "max_ms": rng.pick(&[20, 90]) },
        "settings": settings, "script": script, "until_ms": 2400 }),
    )
}

fn soak(cases: u32) {
    assert_guarantees_in(SPEC, (0..1u64 << 50).prop_map(dense), cases, &[]);
}

#[test]
fn guaranteed_properties_hold() {
    soak(600);
}

#[test]
#[ignore = "slow"]
fn guaranteed_properties_hold_in_many_runs() {
    assert_guarantees(SPEC, 600);
    soak(8000);
}
