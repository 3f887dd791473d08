//! Random runs under heavy contention: the guarantees hold, and every request is served.

use super::entry_times;
use proptest::prelude::*;
use quorumscope_mutex::SPEC;
use quorumscope_testkit::assertions::{assert_guarantees_in, metric};
use quorumscope_testkit::channels::{ANY, SimpleRng, with};
use quorumscope_testkit::{read, run};
use serde_json::{Value, json};

/// Each algorithm, with the number of its nodes that never request by themselves.
const ALGORITHMS: [(&str, u64); 6] = [
    ("central", 1),
    ("token-ring", 0),
    ("lamport", 0),
    ("ricart-agrawala", 0),
    ("maekawa", 0),
    ("lease", 2),
];

fn contended(algorithm: &str, nodes: u64, seed: u64) -> Value {
    json!({ "protocol": "mutex", "seed": seed, "nodes": nodes, "until_ms": 1000 + 300 * nodes,
        "latency": { "model": "uniform", "min_ms": 1, "max_ms": 30 },
        "settings": { "algorithm": algorithm, "entries": 3, "gap_ms": 20, "hold_ms": 20, "lease_ms": 51 } })
}

fn assert_guarantees_under_faults(cases: u32) {
    let scenarios = (0..1u64 << 50).prop_map(|seed| {
        let mut dice = SimpleRng(seed);
        let nodes = 3 + dice.below(5);
        let (algorithm, _) = dice.pick(&ALGORITHMS);
        let kinds: Vec<&str> = SPEC.kinds.iter().map(|kind| kind.name).collect();
        let fifo = dice.below(3) > 0;
        let mut script = dice.faults(nodes, &kinds, ANY, 4);
        // The last node may be the server, which requests only by script.
        script.push(json!({ "at_ms": dice.below(200), "do": "acquire", "node": nodes - 1 }));
        let faults = json!({ "fifo": fifo, "script": script });
        read(&with(contended(algorithm, nodes, seed), &faults))
    });
    assert_guarantees_in(SPEC, scenarios, cases, &[]);
}

/// Asserts that all nodes take turns, judging by the reported entry times instead of the verdicts.
fn assert_all_take_turns(sizes: impl Iterator<Item = u64>) {
    for (seed, nodes) in (0..).zip(sizes) {
        for (algorithm, servers) in ALGORITHMS {
            let document = contended(algorithm, nodes, seed);
            let world = run(&read(&document));
            let mut times = Vec::from_iter(entry_times(&*world).into_iter().map(|(_, ms)| ms));
            times.sort_by(f64::total_cmp);
            assert_eq!(times.len() as u64, 3 * (nodes - servers), "{document}");
            assert!(
                times.windows(2).all(|pair| pair[1] - pair[0] > 20.0),
                "{document}"
            );
            assert_eq!(metric(&*world, "most_inside"), 1.0, "{document}");
        }
    }
}

#[test]
fn guaranteed_properties_hold_under_dense_faults() {
    assert_guarantees_under_faults(600);
}

#[test]
fn all_nodes_take_turns() {
    assert_all_take_turns((3..18).chain([64]));
}

#[test]
#[ignore = "slow tier"]
fn soak() {
    assert_guarantees_under_faults(8000);
    assert_all_take_turns((3..14).cycle().take(400));
}
