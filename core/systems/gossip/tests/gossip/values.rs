//! Tests numbers and texts as values, scripted timestamps, the multi-value register, and
//! `right-value`.

use super::{call, states, witness};
use quorumscope_engine::drawing::stage::Row;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::World;
use quorumscope_gossip::SPEC;
use quorumscope_testkit::channels::{verdict_letters, with};
use quorumscope_testkit::{read, run};
use serde_json::{Value, json};

/// Runs a script to its end, on two nodes that do nothing by themselves.
fn scripted(data_type: &str, broken: &str, script: &[Value]) -> Box<dyn World> {
    run(&read(
        &json!({ "protocol": "gossip", "nodes": 2, "script": script,
        "latency": { "model": "constant", "ms": 10 },
        "settings": { "data_type": data_type, "broken": broken, "spread": "push",
            "period_ms": 0, "updates": 0 } }),
    ))
}

fn update(ms: u64, node: u64, op: &str, value: impl Into<Value>) -> Value {
    json!({ "at_ms": ms, "do": "update", "node": node, "op": op, "value": value.into() })
}

fn assign_at(ms: u64, node: u64, value: u64, timestamp: u64) -> Value {
    with(
        update(ms, node, "assign", value),
        &json!({ "timestamp": timestamp }),
    )
}

/// Reproduces the symptom of basho/riak_dt, pull request 78.
#[test]
fn nodes_that_agree_on_a_removed_element_violate_right_value() {
    let script = [
        update(0, 0, "add", "A"),
        call(20, 0, 1),
        update(40, 1, "add", "B"),
        update(60, 0, "remove", "A"),
        call(80, 1, 0),
        call(100, 0, 1),
    ];
    let world = &*scripted("or-set", "no-tombstones", &script);
    assert_eq!(verdict_letters(world), "hnnv");
    assert_eq!(
        witness(world, 3),
        "node 0 has the value {A,B}, but the updates that it has seen give {B}"
    );
    let rows = world.visuals().card(NodeId(0)).rows;
    assert!(matches!(&rows[0], Row::Value(_, note) if note.full == "should be {B}"));
    assert_eq!(
        verdict_letters(&*scripted("or-set", "none", &script)),
        "HNnH"
    );
}

#[test]
fn a_register_that_keeps_the_lower_timestamp_violates_right_value() {
    let script = [
        update(0, 0, "assign", "A"),
        update(0, 1, "assign", "B"),
        call(20, 1, 0),
    ];
    let world = &*scripted("lww-register", "no-tie-break", &script);
    assert_eq!(verdict_letters(world), "hnnv");
    assert!(witness(world, 3).ends_with("value A, but the updates that it has seen give B"));
}

/// Shapiro et al., figure 7.
#[test]
fn the_higher_given_timestamp_wins() {
    let mut script = vec![
        assign_at(0, 1, 5, 1),
        assign_at(20, 0, 8, 2),
        call(40, 0, 1),
        call(60, 1, 0),
    ];
    let world = &*scripted("lww-register", "none", &script);
    assert_eq!(states(world, "value"), json!([8, 8]));
    assert_eq!(states(world, "timestamp"), json!([[2, 0], [2, 0]]));
    script.extend([assign_at(80, 1, 9, 1), update(80, 0, "assign", 3)]);
    let world = &*scripted("lww-register", "none", &script);
    assert_eq!(
        states(world, "value"),
        json!([3, 8]),
        "a slow clock loses its write"
    );
    assert_eq!(states(world, "timestamp"), json!([[3, 0], [2, 0]]));
    assert_eq!(verdict_letters(world), "HNnH");
}

/// Shapiro et al., figure 9.
#[test]
fn a_multi_value_register_keeps_concurrent_assignments_until_one_has_seen_them() {
    let mut script = vec![
        update(0, 0, "assign", "A"),
        update(20, 1, "assign", "B"),
        call(40, 0, 1),
        call(60, 1, 0),
    ];
    let world = &*scripted("mv-register", "none", &script);
    assert_eq!(states(world, "value"), json!([["A", "B"], ["A", "B"]]));
    assert_eq!(states(world, "tags")[0], json!(["0.1", "1.1"]));
    script.extend([
        update(80, 0, "assign", "C"),
        call(100, 1, 0),
        call(120, 0, 1),
    ]);
    let world = &*scripted("mv-register", "none", &script);
    assert_eq!(states(world, "value"), json!([["C"], ["C"]]));
    assert_eq!(verdict_letters(world), "HNnH");
}

#[test]
fn a_set_holds_words_and_numbers_and_sentences_name_them() {
    let elements = [
        json!("milk"),
        json!(10),
        json!("9"),
        json!("007"),
        json!("b"),
        json!("eggs"),
    ];
    let mut script = Vec::from(elements.map(|element| update(0, 0, "add", element)));
    script.extend([
        call(20, 0, 1),
        update(40, 0, "remove", "milk"),
        update(40, 0, "remove", "eggs"),
        update(40, 1, "add", "milk"),
        call(60, 0, 1),
    ]);
    let world = &*scripted("or-set", "none", &script);
    assert_eq!(
        states(world, "value"),
        json!([["007", "B", 9, 10], ["007", "B", "milk", 9, 10]])
    );
    assert_eq!(verdict_letters(world), "HNnH");
    let name = (SPEC.value_name)(world.summary(NodeId(1)).state);
    assert_eq!(name.as_deref(), Some("{007, B, milk, 9, 10}"));
}

#[test]
fn a_card_has_short_forms_of_long_values() {
    let script = ["eggs", "wholemeal bread"].map(|element| update(0, 0, "add", element));
    let card = scripted("or-set", "none", &script)
        .visuals()
        .card(NodeId(0));
    let [Row::Value(value, _), Row::Cells(tags)] = &card.rows[..] else {
        panic!("{card:?}");
    };
    assert_eq!(value.full, "{eggs, wholemeal bread}");
    assert!(format!("{value:?}").contains("{eggs, …}"));
    assert_eq!(tags.cells[1].text.full, "whole… 0.2");
}
