//! Tests the worked examples of the data types, their removable rules, and restarts.

use super::{call, states, varied, witness};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_testkit::channels::verdict_letters;
use quorumscope_testkit::short_runs::{act, stale, wipe};
use serde_json::json;

#[test]
fn all_nodes_reach_the_states_of_the_worked_examples() {
    for (name, state) in [
        (
            "counter",
            json!({ "value": 2, "seen": 2, "increments": { "0": 1, "1": 1 }, "decrements": {} }),
        ),
        (
            "overdraft",
            json!({ "value": -6, "seen": 3, "increments": { "0": 10 }, "decrements": { "0": 8, "1": 8 } }),
        ),
        (
            "register",
            json!({ "value": "B", "seen": 2, "timestamp": [1, 1] }),
        ),
    ] {
        let world = varied(name, &json!({}));
        for node in 0..3 {
            assert_eq!(world.visuals().state(NodeId(node)), state, "{name}");
        }
    }
}

#[test]
fn a_concurrent_add_wins_in_an_or_set_and_splits_a_naive_one() {
    let naive = &*varied("naive-set", &json!({}));
    assert_eq!(states(naive, "value"), json!([["A"], ["A"], []]));
    assert_eq!(
        witness(naive, 0),
        "node 0 and node 2 have seen the same updates, but have the values {A} and {}"
    );
    let tagged = &*varied("or-set", &json!({}));
    assert_eq!(states(tagged, "value"), json!([["A"], ["A"], ["A"]]));
    assert_eq!(states(tagged, "tags"), json!([["1.1"], ["1.1"], ["1.1"]]));
    assert_eq!(states(tagged, "tombstones"), json!([["0.1"], [], ["0.1"]]));
    assert_eq!(
        states(&*varied("tombstones", &json!({})), "value"),
        json!([[], [], []])
    );
}

#[test]
fn each_removed_rule_breaks_its_preset() {
    for (name, rule, property, values, ending) in [
        (
            "counter",
            "one-entry",
            1,
            json!([1, 1, 1]),
            "counts 1, but the updates that it has seen add up to 2",
        ),
        (
            "counter",
            "sum-merge",
            1,
            json!([3, 4, 2]),
            "counts 3, but the updates that it has seen add up to 2",
        ),
        (
            "register",
            "no-tie-break",
            0,
            json!(["A", "B", "B"]),
            "B and A",
        ),
        (
            "tombstones",
            "no-tombstones",
            0,
            json!([["A"], ["A"], []]),
            "{} and {A}",
        ),
    ] {
        let world = &*varied(name, &json!({ "settings": { "broken": rule } }));
        assert_eq!(states(world, "value"), values, "{rule}");
        assert!(witness(world, property).ends_with(ending), "{rule}");
    }
}

#[test]
fn a_higher_counter_beats_a_higher_node_and_a_later_time() {
    let late = json!({ "at_ms": 50, "do": "update", "node": 1, "value": "B" });
    let script = [
        act(0, "update", 0),
        act(1, "update", 0),
        late,
        call(100, 1, 0),
    ];
    let world = &*varied("register", &json!({ "script": script }));
    assert_eq!(states(world, "value"), json!(["A", "A", null]));
    assert_eq!(states(world, "timestamp"), json!([[2, 0], [2, 0], null]));
}

#[test]
fn initial_updates_come_first_and_an_update_without_effect_counts() {
    let script = [0, 2].map(|node| json!({ "do": "update", "node": node, "op": "remove" }));
    let world = &*varied(
        "or-set",
        &json!({ "settings": { "updates": 2 }, "script": script }),
    );
    assert_eq!(states(world, "value"), json!([[], ["A"], []]));
    assert_eq!(states(world, "seen"), json!([2, 1, 1]));
}

#[test]
fn a_node_that_loses_its_own_entry_loses_increments() {
    for (restart, value, verdicts) in [
        (act(200, "restart", 0), 4, "HHnN"),
        (stale(200, 0, 1), 3, "hvnn"),
        (wipe(200, 0), 2, "hvnn"),
    ] {
        let mut script = vec![call(100, 0, 1), restart, call(400, 0, 1)];
        script.extend([0, 1, 300, 301].map(|ms| act(ms, "update", 0)));
        let world = &*varied("counter", &json!({ "script": script }));
        assert_eq!(states(world, "value"), json!([value, value, 0]));
        assert_eq!(verdict_letters(world), verdicts);
    }
}
