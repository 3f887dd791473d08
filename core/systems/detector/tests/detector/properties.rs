//! Tests that guaranteed properties hold in random scenarios.

use super::scenario;
use proptest::prelude::*;
use quorumscope_detector as detector;
use quorumscope_testkit::arbitrary::scenarios_of;
use quorumscope_testkit::assertions::assert_guarantees_in;
use serde_json::json;

#[test]
fn guaranteed_properties_hold() {
    let modes = prop::sample::select(vec!["fixed", "adaptive", "phi", "swim"]);
    let crashing = (modes, 2..7, 0..3000, 0..1000).prop_map(|(mode, nodes, at, seed)| {
        scenario(&json!({ "seed": seed, "nodes": nodes, "until_ms": 12_000,
            "latency": { "model": "uniform", "min_ms": 20, "max_ms": 60 },
            "settings": { "mode": mode }, "script": [{ "at_ms": at, "do": "crash", "node": 1 }] }))
    });
    let scenarios = prop_oneof![3 => scenarios_of(detector::SPEC), 1 => crashing];
    assert_guarantees_in(detector::SPEC, scenarios, 130, &[]);
}
