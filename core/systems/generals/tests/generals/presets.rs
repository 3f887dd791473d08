//! Each preset has its expected outcome, with its own seed and with twenty others.

use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::World;
use quorumscope_generals as generals;
use quorumscope_testkit::assertions::{assert_counterparts, assert_presets, metric};

fn obey(world: &dyn World, nodes: &[u16], order: &str) -> bool {
    nodes
        .iter()
        .all(|node| world.summary(NodeId(*node)).phase == order)
}

/// Whether the run has the behaviour that the named preset demonstrates.
fn shows(name: &str, world: &dyn World) -> bool {
    match name {
        "three-generals-liar" => obey(world, &[1], "RETREAT"),
        "three-generals-traitor" | "sealed-orders" => obey(world, &[1, 2], "RETREAT"),
        "three-different-orders" => obey(world, &[1, 2, 3], "RETREAT"),
        "four-generals-liar" => obey(world, &[1, 2], "ATTACK"),
        "four-generals-traitor" => obey(world, &[1, 2, 3], "ATTACK"),
        "tie-for-the-commander" => obey(world, &[1], "ATTACK"),
        "tie-for-a-traitor" => obey(world, &[1], "ATTACK") && obey(world, &[2], "RETREAT"),
        "last-round-surprise" => obey(world, &[1], "RETREAT") && obey(world, &[2], "ATTACK"),
        "no-surprise" => obey(world, &[1, 2], "RETREAT"),
        "a-king-too-few" => metric(world, "fooled") > 0.0,
        "seven-generals" | "a-loyal-king" | "each-commands-in-turn" => {
            metric(world, "fooled") == 0.0
        }
        "you-are-the-traitor" => !world.awaited().is_empty(),
        other => panic!("nobody says what {other} shows"),
    }
}

#[test]
fn presets_meet_their_expectations_across_seeds() {
    assert_presets(generals::SYSTEM.presets, shows);
}

#[test]
fn presets_and_counterparts_are_found_by_name() {
    assert_counterparts(generals::SYSTEM.presets);
}
