//! Tests gossip against `docs/systems/gossip.md`: its presets, rules, closed forms and properties.

mod data_types;
mod epidemics;
mod random;
mod stage;
mod values;

use quorumscope_engine::world::World;
use quorumscope_explain::outcome::{self, OutcomeKind};
use quorumscope_gossip::SYSTEM;
use quorumscope_testkit::assertions::assert_presets;
use quorumscope_testkit::channels::{preset, rejected_field, verdict_letters, with};
use quorumscope_testkit::plain::assert_agree;
use quorumscope_testkit::{read, replicas, run};
use serde_json::{Value, json};

quorumscope_testkit::register!(quorumscope_gossip);

/// Runs a preset to its end, with some fields replaced. `name` omits the prefix `gossip-`.
fn varied(name: &str, fields: &Value) -> Box<dyn World> {
    run(&read(&with(
        preset(&format!("gossip-{name}")).to_value(),
        fields,
    )))
}

/// Returns the given field of each node's state.
fn states(world: &dyn World, field: &str) -> Value {
    replicas(world)
        .map(|node| world.visuals().state(node)[field].take())
        .collect()
}

fn call(ms: u64, node: u64, to: u64) -> Value {
    json!({ "at_ms": ms, "do": "gossip", "node": node, "to": to })
}

fn witness(world: &dyn World, property: usize) -> &str {
    &world.properties()[property].witnesses[0].says
}

#[test]
fn every_preset_has_its_verdicts() {
    assert_presets(SYSTEM.presets, |name, world| {
        verdict_letters(world).starts_with(match name {
            "gossip-push" | "gossip-pull" | "gossip-thousand" => "HHHN",
            "gossip-rumour" => "HHvN",
            "gossip-counter" | "gossip-overdraft" | "gossip-residue" => "HHnN",
            "gossip-naive-set" => "vNnN",
            "gossip-beside-raft" => "H",
            _ => "HNnH",
        })
    });
}

#[test]
fn bad_input_names_its_field() {
    let rejected = |fields| rejected_field(&with(json!({ "protocol": "gossip" }), &fields));
    for nodes in [1, 1025] {
        assert_eq!(rejected(json!({ "nodes": nodes })), "nodes");
    }
    for (name, value) in [
        ("k", json!(0)),
        ("k", json!(21)),
        ("period_ms", json!(0.5)),
        ("spread", json!("flood")),
    ] {
        assert_eq!(
            rejected(json!({ "settings": { name: value } })),
            format!("settings.{name}")
        );
    }
    for (data_type, name, value) in [
        ("g-counter", "op", json!("decrement")),
        ("g-counter", "amount", json!(0)),
        ("pn-counter", "value", json!("A")),
        ("lww-register", "op", json!("add")),
        ("or-set", "amount", json!(2)),
        ("or-set", "value", json!("more than sixteen characters")),
        ("g-counter", "value", json!(5)),
        ("mv-register", "timestamp", json!(1)),
    ] {
        let script = json!([{ "do": "update", "node": 0, name: value }]);
        let fields = json!({ "settings": { "data_type": data_type }, "script": script });
        assert_eq!(rejected(fields), format!("script[0].{name}"));
    }
    assert_eq!(
        rejected(json!({ "script": [call(0, 1, 1)] })),
        "script[0].to"
    );
}

#[test]
fn the_plain_simulator_agrees() {
    assert_agree::<quorumscope_gossip::Node>("{}");
}

#[test]
fn an_update_that_is_lost_with_its_only_holder_is_not_delivered() {
    for (at, kind, says) in [
        (1, OutcomeKind::Stuck, "0 of 15 live nodes"),
        (500, OutcomeKind::Tolerated, "15 of 15 live nodes"),
    ] {
        let script = json!([{ "at_ms": at, "do": "crash", "node": 0 }]);
        let world = run(&read(&json!({ "protocol": "gossip", "script": script })));
        let outcome = outcome::explain_blocking(&*world).unwrap();
        assert_eq!(outcome.kind(), kind, "{}", outcome.text());
        assert!(outcome.text().contains(says), "{}", outcome.text());
    }
}
