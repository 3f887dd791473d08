//! What forking leaders gain.

use crate::{applications, document, recorded};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::World;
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
        let views = Vec::from_iter(world.executed(NodeId(0)).iter().map(|it| it.view).take(6));
        assert_eq!(views, committed);
        assert_eq!(applications(&*world, "refuse"), []);
    }
}
