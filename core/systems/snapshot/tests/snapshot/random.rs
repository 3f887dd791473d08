//! Random runs of snapshots: the guarantees hold, and the checkers agree with the states and the cuts.

use super::order;
use proptest::prelude::*;
use quorumscope_engine::analysis::cuts::{Crossing, Cuts};
use quorumscope_engine::trace::EventKind;
use quorumscope_engine::world::World;
use quorumscope_snapshot::SPEC;
use quorumscope_testkit::assertions::{assert_guarantees, assert_guarantees_in, metric};
use quorumscope_testkit::channels::{ANY, DELAYS, SimpleRng, recorded, with};
use quorumscope_testkit::{broken, read, replicas};
use serde_json::{Value, json};
use std::collections::BTreeSet;

/// Generates a scenario with a random algorithm and topology, and with faults and two snapshot
/// initiations in the first 300 ms.
fn dense(seed: u64, sorts: u64, ids: u64) -> Value {
    let mut dice = SimpleRng(seed);
    let nodes = 2 + dice.below(4);
    let mut script = dice.faults(nodes, &["transfer", "marker", "record"], sorts, 5);
    for _ in 0..2 {
        let initiation = order(dice.below(300), "snapshot", dice.below(nodes) as u16);
        script.push(with(initiation, &json!({ "id": 1 + dice.below(ids) })));
    }
    let settings = json!({ "algorithm": dice.pick(&["chandy-lamport", "chandy-lamport", "naive"]),
        "topology": dice.pick(&["complete", "ring"]), "transfers": 10, "gap_ms": 25, "snapshot_ms": 0 });
    json!({ "protocol": "snapshot", "seed": seed, "nodes": nodes, "fifo": dice.below(3) > 0,
        "latency": { "model": "uniform", "min_ms": 1, "max_ms": 80 }, "settings": settings, "script": script })
}

#[test]
fn guaranteed_properties_hold() {
    assert_guarantees(SPEC, 200);
}

#[test]
fn guaranteed_properties_hold_under_dense_faults() {
    let scenarios = (0..1u64 << 50).prop_map(|seed| read(&dense(seed, ANY, 3)));
    assert_guarantees_in(SPEC, scenarios, 800, &[]);
}

/// Adds up all numbers in a JSON value.
fn sum(value: &Value) -> u64 {
    let list = || value.as_array().into_iter().flatten().map(sum).sum();
    value.as_u64().unwrap_or_else(list)
}

/// Returns the money in the transfers that cross the cut in the direction `how`.
fn crossing(world: &dyn World, how: Crossing) -> u64 {
    let events = &world.event_log().events;
    let cuts = Cuts::of(events, world.scenario());
    let amounts = events.iter().map(|event| match &event.kind {
        EventKind::Delivered(transit) if cuts.crossing(transit.message) == Some(how) => {
            transit.label.digest
        }
        _ => 0,
    });
    amounts.sum()
}

#[test]
fn the_verdicts_the_states_and_the_crossings_agree() {
    let mut outcomes = BTreeSet::new();
    for seed in 0..300 {
        let document = dense(seed, DELAYS, 1);
        let world = recorded(&read(&document));
        let states = || replicas(&*world).map(|node| world.visuals().state(node));
        let part = |name: &str| {
            states()
                .map(|state| sum(&state["snapshots"][0][name]))
                .sum::<u64>()
        };
        let balances = part("balance");
        let channels = part("channels");
        let total = 100 * world.nodes() as u64;
        assert_eq!(
            states().map(|state| sum(&state["balance"])).sum::<u64>(),
            total
        );
        assert_eq!(
            metric(&*world, "recorded_total"),
            (balances + channels) as f64
        );

        let [forward, backward] =
            [Crossing::Forward, Crossing::Backward].map(|how| crossing(&*world, how));
        assert_eq!(balances + forward, total + backward, "{document}");
        let expected = [backward > 0, balances + channels != total, false];
        let violated = ["consistent-cut", "conservation", "termination"]
            .map(|property| broken(&*world).contains(&property));
        assert_eq!(violated, expected, "{document}");
        if document["fifo"] == true && document["settings"]["algorithm"] != "naive" {
            assert_eq!((forward, backward), (channels, 0), "{document}");
        }
        outcomes.insert(expected);
    }
    assert!(outcomes.len() >= 3, "{outcomes:?}");
}
