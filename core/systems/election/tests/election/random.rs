//! Random runs of elections: the guarantees hold, and the checkers agree with the nodes' states.

use super::ALGORITHMS;
use super::costs::permutation;
use proptest::prelude::*;
use quorumscope_election::SPEC;
use quorumscope_engine::scenario::Scenario;
use quorumscope_testkit::assertions::{assert_guarantees, assert_guarantees_in, metric};
use quorumscope_testkit::channels::{ANY, SimpleRng};
use quorumscope_testkit::short_runs::act;
use quorumscope_testkit::{read, replicas, run};
use serde_json::{Value, json};

/// Returns a random scenario with overlapping elections and crashes, the shortest safe timeouts,
/// and up to `faults` other faults.
fn dense(seed: u64, faults: u64) -> Scenario {
    let mut rng = SimpleRng(seed);
    let n = 2 + rng.below(6);
    let mut script = rng.faults(n, &["election", "coordinator", "ok", "ack"], ANY, faults);
    for _ in 0..rng.below(7) {
        script.push(act(
            rng.below(300),
            rng.pick(&["elect", "elect", "crash"]),
            rng.below(n) as u16,
        ));
    }
    let settings = json!({ "algorithm": rng.pick(&ALGORITHMS), "ids": permutation(n, rng.below(5040)),
        "starters": rng.below(3), "timeout_ms": 41, "wait_ms": 82, "probe_ms": rng.pick(&[0, 30, 200]) });
    read(
        &json!({ "protocol": "election", "seed": seed, "nodes": n, "fifo": rng.below(4) > 0,
        "latency": { "model": "uniform", "min_ms": 1, "max_ms": 20 },
        "settings": settings, "script": script, "until_ms": 400 + rng.below(1000) }),
    )
}

fn soak(cases: u32) {
    let scenarios = (0..1u64 << 50).prop_map(|seed| dense(seed, seed % 3));
    assert_guarantees_in(SPEC, scenarios, cases, &[]);
}

#[test]
fn guaranteed_properties_hold() {
    soak(1500);
}

#[test]
#[ignore = "slow"]
fn guaranteed_properties_hold_in_many_runs() {
    assert_guarantees(SPEC, 1200);
    soak(15_000);
}

#[test]
fn the_checkers_agree_with_the_states() {
    let mut outcomes = [0; 2];
    for seed in 0..300 {
        let world = &*run(&dense(seed, 4));
        let live = replicas(world).filter(|replica| world.node_status(*replica).up);
        let live: Vec<Value> = live.map(|node| world.visuals().state(node)).collect();
        let leaders = live
            .iter()
            .filter(|state| state["leader"] == state["identifier"])
            .count();
        assert_eq!(metric(world, "leaders"), leaders as f64, "{seed}");
        assert!(leaders < 2 || !world.properties()[0].holds(), "{seed}");
        let highest = live
            .iter()
            .filter_map(|state| state["identifier"].as_u64())
            .max();
        let agree = live.iter().all(|state| state["leader"].as_u64() == highest);
        if world.properties()[1].checked {
            assert_eq!(world.properties()[1].holds(), agree, "{seed}");
            outcomes[usize::from(agree)] += 1;
        }
    }
    assert!(outcomes.iter().all(|count| *count > 10), "{outcomes:?}");
}
