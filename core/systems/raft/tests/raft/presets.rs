//! Tests that each of Raft's presets has its expected outcome, with its own seed and with twenty
//! others.

use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::World;
use quorumscope_raft as raft;
use quorumscope_testkit::assertions::{assert_counterparts, assert_presets, metric, sent};

/// Returns whether all running servers have the same applied state.
fn converged(world: &dyn World) -> bool {
    let up = (0..world.scenario().servers()).map(NodeId);
    let up = up.filter(|node| world.node_status(*node).up);
    let states: Vec<u64> = up.map(|node| world.summary(node).state).collect();
    states.windows(2).all(|pair| pair[0] == pair[1])
}

/// Returns whether the run shows the behaviour that the named preset demonstrates.
fn shows(name: &str, world: &dyn World) -> bool {
    let value = |name| metric(world, name);
    let leads = |node| world.summary(NodeId(node)).leads;
    match name {
        "one-leader-one-log" | "every-fifth-is-lost" => converged(world),
        "raft-failover" | "the-leader-crashes" => {
            leads(1) && converged(world) && value("leaders") == 2.0
        }
        "two-of-five-are-down" => value("leaders") == 1.0 && converged(world),
        "three-of-five-are-down" => value("leaders") == 2.0 && value("elections_lost") > 1.0,
        "all-lose-patience-at-once" => value("leaders") == 0.0 && value("elections_lost") > 20.0,
        "a-little-chance" => value("leaders") >= 1.0,
        "too-impatient" => value("leaders") + value("elections_lost") > 3.0,
        "leaders-of-two-terms" => value("leaders") == 2.0 && converged(world),
        "a-leader-that-was" | "do-i-still-lead" => value("leaders") == 2.0,
        "back-with-a-later-term" => value("leaders") > 1.0 && converged(world),
        "ask-before-you-stand" => value("leaders") == 1.0 && converged(world),
        "a-leader-that-hears-nobody" => value("leaders") >= 2.0 && converged(world),
        "one-server-at-a-time" => converged(world) && world.details(NodeId(4)).log.len() > 10,
        "too-late-for-the-log" => sent(world, "install-snapshot") > 0 && converged(world),
        "three-become-five" => converged(world) && world.details(NodeId(4)).log.len() > 10,
        "the-leader-is-to-go" => leads(1) && value("leaders") == 2.0,
        "removed-leader-still-needed" => leads(1) && value("leaders") == 3.0,
        "election-restriction" => leads(0) && converged(world) && value("elections_lost") == 1.0,
        "a-leader-hands-over" => leads(3) && value("leaders") == 2.0,
        "figure-7" | "figure-7-by-terms" => leads(0) && converged(world),
        "figure-8-overwritten" => leads(4),
        "figure-8-committed" => !leads(4),
        "a-vote-forgotten" => leads(0) && leads(1),
        "a-vote-forgotten-among-four" => !leads(1),
        "an-empty-disk-votes" | "one-who-appoints-itself" | "a-leader-with-two-stories" => true,
        "same-liar-raft-and-pbft" => leads(0) && !converged(world),
        "a-term-far-ahead" => value("leaders") > 5.0,
        "one-server-is-believed" => true,
        other => panic!("nobody says what {other} shows"),
    }
}

#[test]
fn presets_meet_their_expectations_across_seeds() {
    assert_presets(raft::SYSTEM.presets, shows);
}

#[test]
fn presets_and_counterparts_are_found_by_name() {
    assert_counterparts(raft::SYSTEM.presets);
}
