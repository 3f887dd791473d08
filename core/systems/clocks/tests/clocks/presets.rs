//! Tests that each preset meets its expectations and shows its effect, with its own seed and twenty
//! others.

use super::{offset_ms, state};
use quorumscope_clocks as clocks;
use quorumscope_engine::world::World;
use quorumscope_testkit::assertions::{assert_counterparts, assert_presets, metric};

/// Returns whether the run has the behaviour that the named preset demonstrates.
fn shows(name: &str, world: &dyn World) -> bool {
    let value = |name| metric(world, name);
    let set_within = |bound: f64| {
        let state = state(world, 1);
        state["set_to"] == "10:54:28.352" && state["error_bound_ms"] == bound
    };
    match name {
        "cristian-three-round-trips" => set_within(10.0),
        "cristian-minimum-delay" => set_within(2.0),
        "drift-and-resync" => (10.0..80.0).contains(&value("error_ms")),
        "drifting-apart" => (value("apart_ms") - 120.0).abs() < 1.0,
        "cristian-fair" => value("error_ms") < 0.01,
        "cristian-lopsided" => (1..5).all(|node| offset_ms(world, node) == -20.0),
        "ntp-filter" => value("error_ms") < 60.0,
        "nobody-knows-the-time" => value("apart_ms") < 1.0 && value("error_ms") > 5.0,
        "one-false-clock" => value("apart_ms") < 1.0 && value("error_ms") < 600.0,
        "step-back" => offset_ms(world, 1).abs() < 1.0,
        "slowed-down" => (200.0..300.0).contains(&offset_ms(world, 1)),
        other => panic!("nobody says what {other} shows"),
    }
}

#[test]
fn every_preset_meets_its_expectations_across_seeds() {
    assert_presets(clocks::SYSTEM.presets, shows);
}

#[test]
fn presets_are_found_by_name_and_have_counterparts() {
    assert_counterparts(clocks::SYSTEM.presets);
}
