//! Tests that no guaranteed property is violated in random runs.

use super::*;
use quorumscope_chord::SPEC;
use quorumscope_testkit::assertions::assert_guarantees;
use quorumscope_testkit::channels::SimpleRng;
use quorumscope_testkit::sample;

/// Returns a random scenario with joins, crashes, restarts and lookups in quick succession,
/// followed by time to stabilize.
fn churn(seed: u64) -> Value {
    let mut rng = SimpleRng(seed);
    let successors = 1 + rng.below(3);
    let outside = rng.below(5);
    let members = successors + 1 + rng.below(5);
    let nodes = members + outside;
    let window = rng.pick(&[100, 400, 1500]);
    let mut script = Vec::new();
    for node in members..nodes {
        script.push(json!({ "at_ms": rng.below(window), "do": "join", "node": node, "via": rng.below(node) }));
    }
    for _ in 0..rng.below(10) {
        let name = rng.pick(&["crash", "restart", "stabilize", "lookup", "lookup"]);
        let mut action =
            json!({ "at_ms": rng.below(2 * window), "do": name, "node": rng.below(nodes) });
        if name == "lookup" {
            action["key"] = rng.below(16).into();
        }
        script.push(action);
    }
    if rng.below(4) == 0 {
        script.push(
            json!({ "do": "duplicate", "per_mille": 300, "within_ms": 200, "until_ms": window }),
        );
    }
    let stride = 2 * rng.below(8) + 1;
    json!({ "protocol": "chord", "seed": seed, "nodes": nodes, "script": script,
        "latency": { "model": "uniform", "min_ms": 1, "max_ms": 14 },
        "until_ms": 2 * window + 1000 + 3 * (nodes + successors) * 130,
        "settings": { "bits": 4, "ids": Value::from_iter((0..nodes).map(|node| node * stride % 16)),
            "outside": Value::from_iter(members..nodes), "successors": successors, "keys": [0, 5, 10],
            "routing": rng.pick(&["iterative", "recursive"]), "lookups": rng.below(2),
            "stabilize_ms": 100, "timeout_ms": 30 } })
}

fn soak(seeds: std::ops::Range<u64>) {
    let mut guaranteed = [0; 3];
    for document in seeds.clone().map(churn) {
        let letters = verdict_letters(&*run(&read(&document)));
        assert!(!letters.contains('V'), "{letters}: {document}");
        for (count, letter) in guaranteed.iter_mut().zip(letters.chars()) {
            *count += usize::from(letter == 'H');
        }
    }
    let least = seeds.count() / 10;
    assert!(
        guaranteed.iter().all(|count| *count > least),
        "{guaranteed:?}"
    );
}

#[test]
fn guarantees_hold_under_churn() {
    soak(0..150);
}

#[test]
#[ignore = "slow tier"]
fn guarantees_hold_in_a_soak() {
    soak(sample::seeds(SPEC.name, 150..3000));
    assert_guarantees(SPEC, 200);
}

#[test]
fn departures_and_returns_under_churn_violate_no_guarantee() {
    for seed in 0..60 {
        let mut document = churn(seed);
        let mut rng = SimpleRng(!seed);
        let nodes = document["nodes"].as_u64().expect("a count");
        let script = document["script"].as_array_mut().expect("a script");
        script.extend(
            ["leave", "leave", "leave", "join", "join"].map(
                |name| json!({ "at_ms": rng.below(400), "do": name, "node": rng.below(nodes) }),
            ),
        );
        let letters = verdict_letters(&*run(&read(&document)));
        assert!(!letters.contains('V'), "{letters}: {document}");
    }
}
