//! Byzantine behaviours that replace a node's strategy, with a selfish miner as the example.

use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::{World, open};
use quorumscope_testkit::{finish, read};
use serde_json::{Value, json};

/// Miner 1 turns selfish at 200 ms, and finds a block before and after that.
fn world_with(faults: &[Value]) -> Box<dyn World> {
    let mut script = vec![
        json!({ "at_ms": 0, "do": "mine", "node": 1 }),
        json!({ "at_ms": 200, "do": "corrupt", "node": 1, "behaviour": "selfish" }),
        json!({ "at_ms": 400, "do": "mine", "node": 1 }),
    ];
    script.extend_from_slice(faults);
    open(&read(
        &json!({ "protocol": "nakamoto", "settings": { "block_ms": 0 }, "script": script }),
    ))
}

fn assert_withholds_only_the_second_block(world: &mut dyn World) {
    finish(world);
    let visuals = world.visuals();
    assert_eq!(visuals.state(NodeId(0))["chain"], json!(["1.1"]));
    assert_eq!(visuals.state(NodeId(1))["withheld"], 1);
}

#[test]
fn a_strategy_reaches_a_crashed_node_and_survives_any_restart() {
    for crash_ms in [150, 250] {
        for keeps in ["everything", "nothing"] {
            assert_withholds_only_the_second_block(&mut *world_with(&[
                json!({ "at_ms": crash_ms, "do": "crash", "node": 1 }),
                json!({ "at_ms": 300, "do": "restart", "node": 1, "keeps": keeps }),
            ]));
        }
    }
}

#[test]
fn loading_an_earlier_snapshot_restores_the_correct_strategy() {
    let mut world = world_with(&[]);
    let start = world.save();
    assert_withholds_only_the_second_block(&mut *world);
    world.load(&start);
    assert_withholds_only_the_second_block(&mut *world);
}
