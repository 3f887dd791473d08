//! Random runs of broadcast: the guarantees hold, and the checkers agree with the definitions.

use super::{ALGORITHMS, ids};
use proptest::prelude::*;
use quorumscope_broadcast::SPEC;
use quorumscope_engine::world::World;
use quorumscope_testkit::assertions::{assert_guarantees, assert_guarantees_in};
use quorumscope_testkit::channels::{ANY, DELAYS, DISKS_INTACT, SimpleRng, with};
use quorumscope_testkit::{broken, read, replicas, run};
use serde_json::{Value, json};
use std::collections::BTreeSet;

/// Returns a random scenario with any algorithm, and with faults in the first 300 ms.
fn dense(seed: u64, sorts: u64) -> Value {
    let mut dice = SimpleRng(seed);
    let nodes = 2 + dice.below(4);
    let settings = json!({ "algorithm": dice.pick(&ALGORITHMS), "relay": dice.below(2) == 0, "messages": 3, "gap_ms": 40 });
    json!({ "protocol": "broadcast", "seed": seed, "nodes": nodes, "fifo": dice.below(2) == 0, "settings": settings,
        "latency": { "model": "uniform", "min_ms": 1, "max_ms": 80 },
        "script": dice.faults(nodes, &["data", "relay", "submit", "ordered", "ack"], sorts, 5) })
}

#[test]
fn guaranteed_properties_hold() {
    assert_guarantees(SPEC, 600);
}

#[test]
fn guaranteed_properties_hold_under_dense_faults() {
    let scenarios = (0..1u64 << 50).prop_map(|seed| read(&dense(seed, ANY)));
    assert_guarantees_in(SPEC, scenarios, 1000, &[]);
}

#[test]
fn delays_keep_no_message_from_any_node() {
    for seed in 0..150 {
        let document = dense(seed, DELAYS);
        let world = run(&read(&document));
        for state in replicas(&*world).map(|node| world.visuals().state(node)) {
            assert_eq!(
                ids(&state["delivered"]).len(),
                3 * world.nodes(),
                "{document}"
            );
            assert_eq!(state["held"], json!([]), "{document}");
        }
    }
}

/// Returns whether the nodes' final states violate a property, judged directly by its definition.
fn violates(world: &dyn World, property: &str) -> bool {
    let states: Vec<Value> = replicas(world)
        .map(|node| world.visuals().state(node))
        .collect();
    let logs: Vec<Vec<String>> = states
        .iter()
        .map(|state| ids(&state["delivered"]))
        .collect();
    let place = |log: &[String], id: &String| log.iter().position(|entry| entry == id);
    let correct = replicas(world).filter(|node| world.node_status(*node).crashes == 0);
    let correct: Vec<usize> = correct.map(|node| node.0.into()).collect();
    let is_missed = |id: &String| correct.iter().any(|node| !logs[*node].contains(id));
    // List each broadcast with its origin, and with the messages that must precede it.
    let mut broadcasts = Vec::new();
    for (origin, state) in states.iter().enumerate() {
        for (count, seen) in (1..).zip(state["sent_after"].as_array().expect("a list")) {
            let mut past: Vec<String> = (1..count).map(|k| format!("{origin}.{k}")).collect();
            if property == "causal-order" {
                past.extend_from_slice(&logs[origin][..seen.as_u64().expect("a count") as usize]);
            }
            broadcasts.push((origin, format!("{origin}.{count}"), past));
        }
    }
    match property {
        "validity" => {
            (broadcasts.iter()).any(|(origin, id, _)| correct.contains(origin) && is_missed(id))
        }
        "agreement" => correct.iter().flat_map(|node| &logs[*node]).any(is_missed),
        "uniform-agreement" => logs.iter().flatten().any(is_missed),
        "total-order" => logs.iter().any(|one| {
            (logs.iter()).any(|other| !one.iter().filter_map(|id| place(other, id)).is_sorted())
        }),
        _ => broadcasts.iter().any(|(_, id, past)| {
            let mut before = logs.iter().filter_map(|log| Some(&log[..place(log, id)?]));
            before.any(|before| past.iter().any(|earlier| !before.contains(earlier)))
        }),
    }
}

#[test]
fn the_checkers_agree_with_a_brute_force_check_of_the_states() {
    let mut outcomes = BTreeSet::new();
    for property in [
        "validity",
        "agreement",
        "uniform-agreement",
        "fifo-order",
        "causal-order",
        "total-order",
    ] {
        for seed in 0..200 {
            let document = with(
                dense(seed, DISKS_INTACT),
                &json!({ "settings": { "also_check": property } }),
            );
            let world = run(&read(&document));
            let expected = violates(&*world, property);
            assert_eq!(broken(&*world).contains(&property), expected, "{document}");
            outcomes.insert((property, expected));
        }
    }
    assert_eq!(
        outcomes.len(),
        12,
        "each property both holds and is violated"
    );
}
