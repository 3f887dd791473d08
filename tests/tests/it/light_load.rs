//! With limited bandwidth, repair traffic does not stop a cluster that has capacity to spare.

use quorumscope::soak::light_load::{check, scenario};
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::model::workload::has_sizes;
use quorumscope_systems::known;
use quorumscope_tests::sample;
use quorumscope_tests::{broken, read, run};
use serde_json::json;
use std::ops::Range;

fn with_sizes() -> impl Iterator<Item = &'static Spec> {
    known().into_iter().filter(|spec| has_sizes(spec.workload))
}

fn assert_served(seeds: Range<u64>) {
    let drawn = seeds.flat_map(|seed| with_sizes().map(move |spec| scenario(spec, seed)));
    let failures =
        Vec::from_iter(drawn.filter_map(|scenario| {
            Some(format!("{}\t{}", check(&scenario)?, scenario.canonical()))
        }));
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
#[ignore = "slow tier"]
fn a_light_load_is_served_despite_a_tolerated_fault() {
    assert_served(0..24);
}

#[test]
#[ignore = "slow tier"]
fn many_light_loads_are_served_despite_a_tolerated_fault() {
    assert_served(sample::seeds(sample::MIXED, 24..200));
}

#[test]
fn a_queue_of_repair_traffic_does_not_switch_the_liveness_check_off() {
    // Catching up delays a message by more than the election timeouts allow.
    let scenario = read(
        &json!({ "protocol": "raft", "nodes": 3, "bandwidth_mbit": 1,
        "latency": { "model": "constant", "ms": 60 }, "until_ms": 40_000,
        "workload": { "requests": 100, "gap_ms": 0, "request_bytes": 900 },
        "script": [{ "do": "crash", "node": 2 }, { "do": "restart", "node": 2, "at_ms": 20_000 }] }),
    );
    let world = run(&scenario);
    let mut properties = world.properties().iter();
    let progress = properties
        .find(|property| property.promise.name == "progress")
        .unwrap();
    assert!(progress.checked && progress.holds());
    assert!(
        FaultAssumptions::of(&*world)
            .guarantee(progress.promise)
            .is_guaranteed()
    );
}

#[test]
fn real_overload_does_not_violate_liveness() {
    for spec in with_sizes() {
        for mut document in [
            json!({ "processing_ms": 200 }),
            json!({ "bandwidth_mbit": 0.001 }),
            json!({ "bandwidth_mbit": 1, "workload": { "request_bytes": 1_000_000 } }),
            json!({ "processing_ms": 2, "until_ms": 20_000, "settings": { "client_timeout_ms": 1 } }),
        ] {
            document["protocol"] = spec.name.into();
            document["until_ms"] = document["until_ms"].as_u64().unwrap_or(100_000).into();
            assert!(broken(&*run(&read(&document))).is_empty(), "{document}");
        }
    }
}
