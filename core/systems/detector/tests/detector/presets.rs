//! Tests that each preset meets its expectations and shows its effect, with its own seed and twenty
//! others.

use quorumscope_detector as detector;
use quorumscope_engine::world::World;
use quorumscope_testkit::assertions::{assert_counterparts, assert_presets, metric};

/// Returns whether the run has the behaviour that the named preset demonstrates.
fn shows(name: &str, world: &dyn World) -> bool {
    let value = |name| metric(world, name);
    match name {
        "crashed-or-slow" => value("detection_mean_ms") < 270.0 && value("mistakes") == 1.0,
        "silence-is-noticed" => (150.0..=330.0).contains(&value("detection_mean_ms")),
        "heartbeats-stop" => value("detection_mean_ms") == 230.0 && value("mistakes") == 0.0,
        "heartbeats-late" => value("mistakes") == 1.0,
        "too-nervous" => value("mistakes") > 50.0,
        "too-patient" => value("mistakes") == 0.0 && value("detection_mean_ms") > 1500.0,
        "slow-not-dead" | "no-second-opinion" | "each-buries-the-other" => value("mistakes") > 0.0,
        "patience-that-grows" => (1.0..150.0).contains(&value("mistakes")),
        "phi-learns" => value("detection_mean_ms") < 190.0,
        "phi-poisoned" => value("detection_mean_ms") > 1000.0,
        "phi-ignores-outage" => (value("detection_mean_ms") - 1521.2).abs() < 0.1,
        "phi-acceptable-pause" => (value("detection_mean_ms") - 4521.2).abs() < 0.1,
        "second-opinion" => value("mistakes") == 0.0,
        other => panic!("nobody says what {other} shows"),
    }
}

#[test]
fn every_preset_meets_its_expectations_across_seeds() {
    assert_presets(detector::SYSTEM.presets, shows);
}

#[test]
fn presets_are_found_by_name_and_have_counterparts() {
    assert_counterparts(detector::SYSTEM.presets);
}
