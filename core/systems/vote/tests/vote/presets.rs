//! Each preset has its expected outcome, with its own seed and with twenty others.

use super::outcome;
use quorumscope_engine::world::World;
use quorumscope_testkit::assertions::{assert_counterparts, assert_presets};
use quorumscope_vote as vote;

/// Returns whether the run has the behaviour that the named preset demonstrates.
fn shows(name: &str, world: &dyn World) -> bool {
    match name {
        "a-vote" | "four-slow-links-healed" | "a-coin-ends-it" => outcome(world).is_some(),
        "four-slow-links" => outcome(world).is_none(),
        other => panic!("nobody says what {other} shows"),
    }
}

#[test]
fn presets_meet_their_expectations_across_seeds() {
    assert_presets(vote::SYSTEM.presets, shows);
}

#[test]
fn presets_and_counterparts_are_found_by_name() {
    assert_counterparts(vote::SYSTEM.presets);
}
