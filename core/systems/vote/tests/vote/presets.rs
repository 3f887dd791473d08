//! Each preset keeps its promise, with its own seed and with twenty others.

use super::outcome;
use quorumscope_engine::world::World;
use quorumscope_testkit::judge::{hold_to_counterparts, hold_to_presets};
use quorumscope_vote as vote;

/// Whether a run shows what its preset is about.
fn shows(name: &str, world: &dyn World) -> bool {
    match name {
        "a-vote" | "four-slow-links-healed" | "a-coin-ends-it" => outcome(world).is_some(),
        "four-slow-links" => outcome(world).is_none(),
        other => panic!("nobody says what {other} shows"),
    }
}

#[test]
fn every_preset_keeps_its_promise_with_its_own_seed_and_twenty_others() {
    hold_to_presets(vote::SYSTEM.presets, shows);
}

#[test]
fn presets_are_found_by_name_and_have_two_sides() {
    hold_to_counterparts(vote::SYSTEM.presets);
}
