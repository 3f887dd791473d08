//! Tests that guaranteed properties hold in random scenarios.

use super::scenario;
use proptest::prelude::*;
use quorumscope_clocks as clocks;
use quorumscope_testkit::arbitrary::scenarios_of;
use quorumscope_testkit::assertions::assert_guarantees_in;
use serde_json::json;

#[test]
fn guaranteed_properties_hold() {
    let modes = prop::sample::select(vec!["cristian", "ntp", "berkeley"]);
    let stepping = (modes, 1..=5, 0..300, 0..1000).prop_map(|(mode, servers, slowest, seed)| {
        scenario(
            &json!({ "seed": seed, "cast": { "servers": servers }, "until_ms": 12_000,
            "latency": { "model": "uniform", "min_ms": 0, "max_ms": slowest },
            "settings": { "mode": mode, "slew": false } }),
        )
    });
    let scenarios = prop_oneof![3 => scenarios_of(clocks::SPEC), 1 => stepping];
    assert_guarantees_in(clocks::SPEC, scenarios, 140, &[]);
}
