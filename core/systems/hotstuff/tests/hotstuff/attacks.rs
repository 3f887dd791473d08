//! Tests what forking leaders and lying replicas can achieve.

use crate::{applications, assert_outcome, document, recorded};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::World;
use quorumscope_testkit::broken;
use serde_json::json;

fn forked(n: u32, views_per_leader: u32, traitors: &[u32]) -> Box<dyn World> {
    let fork = |node| json!({ "do": "corrupt", "node": node, "behaviour": "fork" });
    recorded(&document(
        &json!({ "nodes": n, "clients": 8, "workload": { "requests": 3, "gap_ms": 0 },
        "settings": { "views_per_leader": views_per_leader }, "script": Vec::from_iter(traitors.iter().map(fork)) }),
    ))
}

#[test]
fn forking_leaders_orphan_only_the_blocks_of_correct_ones() {
    for (n, k, traitors, committed) in [
        (7, 1, &[5, 6][..], [1, 2, 3, 6, 7, 8]),
        (7, 1, &[4, 6], [1, 2, 5, 7, 8, 9]),
        (4, 4, &[1], [1, 2, 5, 6, 7, 8]),
    ] {
        let world = forked(n, k, traitors);
        let views = Vec::from_iter(
            world
                .executed(NodeId(0))
                .iter()
                .map(|entry| entry.view)
                .take(6),
        );
        assert_eq!(views, committed);
        assert_eq!(applications(&*world, "refuse"), []);
    }
}

#[test]
fn replies_of_two_traitors_are_a_violation_only_if_they_are_false() {
    for (behaviour, is_false) in [("replay", false), ("corrupt-reply", true)] {
        let script =
            [0, 1].map(|node| json!({ "do": "corrupt", "node": node, "behaviour": behaviour }));
        let world = recorded(&document(
            &json!({ "script": script, "workload": { "requests": 5 },
            "latency": { "model": "uniform", "min_ms": 1, "max_ms": 60 } }),
        ));
        assert_eq!(broken(&*world).contains(&"answer"), is_false);
    }
}

#[test]
fn a_second_vote_after_a_lost_disk_is_told_as_that() {
    let world = recorded(&document(
        &json!({ "workload": { "requests": 5, "gap_ms": 400 },
        "latency": { "model": "uniform", "min_ms": 20, "max_ms": 60 },
        "script": [{ "at_ms": 1283, "do": "crash", "node": 0 },
            { "at_ms": 3459, "do": "restart", "node": 0, "keeps": "nothing" }] }),
    ));
    assert_outcome(
        &*world,
        "tolerated",
        "Replica 0 lost its state between the two votes.",
    );
}
