//! Tests the presets, rules, costs and properties of Chord that `docs/systems/chord.md` describes.

mod lookups;
mod maintenance;
mod membership;
mod random;
mod stage;

use quorumscope_chord::SYSTEM;
use quorumscope_engine::world::World;
use quorumscope_testkit::assertions::assert_presets;
use quorumscope_testkit::channels::{preset, rejected_field, verdict_letters, with};
use quorumscope_testkit::plain::assert_agree;
use quorumscope_testkit::{read, replicas, run};
use serde_json::{Value, json};

quorumscope_testkit::register!(quorumscope_chord);

/// Runs a preset to its end, with some fields replaced.
fn varied(name: &str, fields: &Value) -> Box<dyn World> {
    run(&read(&with(preset(name).to_value(), fields)))
}

/// Returns the state of the node with this identifier.
fn state(world: &dyn World, id: u64) -> Value {
    let mut all = replicas(world).map(|node| world.visuals().state(node));
    all.find(|state| state["identifier"] == id)
        .expect("an identifier")
}

fn action(ms: u64, name: &str, id: u64) -> Value {
    json!({ "at_ms": ms, "do": name, "node": format!("N{id}") })
}

fn lookup(ms: u64, id: u64, key: u64) -> Value {
    with(action(ms, "lookup", id), &json!({ "key": key }))
}

fn witness(world: &dyn World, property: usize) -> &str {
    &world.properties()[property].witnesses[0].says
}

#[test]
fn every_preset_stays_within_the_guarantees() {
    assert_presets(SYSTEM.presets, |name, world| {
        verdict_letters(world)
            == match name {
                "chord-failures" => "HHH",
                "chord-lookup" | "chord-no-fingers" | "chord-exam" => "HNH",
                _ => "HNN",
            }
    });
}

#[test]
fn bad_input_names_its_field() {
    let base = json!({ "protocol": "chord", "nodes": 3 });
    for (name, value) in [
        ("bits", json!(17)),
        ("ids", json!([1, 2])),
        ("ids", json!([1, 2, 1])),
        ("ids", json!([1, 2, 64])),
        ("keys", json!([64])),
        ("outside", json!([0, 1, 2])),
        ("successors", json!(21)),
        ("routing", json!("flooding")),
        ("timeout_ms", json!(0)),
        ("stabilize_ms", json!(0.5)),
    ] {
        let document = with(base.clone(), &json!({ "settings": { name: value } }));
        assert_eq!(rejected_field(&document), format!("settings.{name}"));
    }
    for (fields, path) in [
        (json!({ "nodes": 257 }), "nodes"),
        (
            json!({ "nodes": 9, "settings": { "bits": 3 } }),
            "settings.bits",
        ),
        (
            json!({ "script": [{ "do": "lookup", "node": 0, "key": 64 }] }),
            "script[0].key",
        ),
        (
            json!({ "script": [{ "do": "join", "node": 1, "via": 1 }] }),
            "script[0].via",
        ),
    ] {
        assert_eq!(rejected_field(&with(base.clone(), &fields)), path);
    }
}

#[test]
fn the_plain_simulator_agrees() {
    assert_agree::<quorumscope_chord::Node>("{}");
}
