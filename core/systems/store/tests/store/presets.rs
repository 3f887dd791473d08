//! Each preset has its expected outcome, with its own seed and twenty others.

use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::World;
use quorumscope_store as store;
use quorumscope_testkit::assertions::{assert_counterparts, assert_presets, failed, metric, sent};

/// Whether all regular replicas have the same state.
fn converged(world: &dyn World, replicas: u16) -> bool {
    let state = |node| world.summary(NodeId(node)).state;
    (1..replicas).all(|node| state(node) == state(0))
}

/// Whether a run has the outcome that its preset describes.
fn has_expected_outcome(name: &str, world: &dyn World) -> bool {
    let value = |name| metric(world, name);
    let siblings = || world.visuals().state(NodeId(0))["keys"][0]["siblings"].clone();
    match name {
        "write-then-read" | "majority-answers" | "written-back" => {
            value("failed") + value("stale") == 0.0
        }
        "one-copy-is-enough" | "read-after-restart" => value("stale") > 0.0,
        "every-copy-must-have-it" => value("failed") > 0.0,
        "it-will-be-there-soon" => converged(world, 3),
        "back-from-the-past" | "buried-write" | "skewed-timestamps" => value("stale") > 0.0,
        "siblings" => siblings() == true && converged(world, 3),
        "siblings-reconciled" => siblings() == false && converged(world, 3),
        "now-you-see-it" => value("stale") == 0.0,
        "neither-written-nor-not" => value("failed") > 0.0,
        "cut-three-of-five" => failed(world, 5) == 0 && failed(world, 6) > 0,
        "cut-one-of-five" => value("failed") == 0.0 && value("stale") > 0.0,
        "cut-three-of-four" => failed(world, 4) > 0 && failed(world, 5) > 0,
        "two-sides-write" => value("failed") == 0.0 && converged(world, 2) && !converged(world, 3),
        "stand-ins" => value("failed") == 0.0 && sent(world, "hint") > 0 && converged(world, 3),
        // At least one round trip to Virginia.
        "near-and-far" => value("latency_p50_ms") > 80.0,
        "dies-with-the-primary" | "outlives-the-primary" | "two-primaries" => {
            world.summary(NodeId(1)).round > 0
        }
        other => panic!("nobody says what {other} shows"),
    }
}

#[test]
fn every_preset_has_its_expected_outcome() {
    assert_presets(store::SYSTEM.presets, has_expected_outcome);
}

#[test]
fn presets_are_found_by_name_and_have_counterparts() {
    assert_counterparts(store::SYSTEM.presets);
}
