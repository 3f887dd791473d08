//! Tests mutual exclusion against `docs/systems/mutex.md`: its presets, costs and inputs.

mod faults;
mod random;
mod requests;
mod stage;

use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::World;
use quorumscope_mutex::SYSTEM;
use quorumscope_mutex::flaw::REMOVABLE;
use quorumscope_testkit::assertions::{
    assert_counterparts, assert_flaw_detected, assert_presets, metric, sent,
};
use quorumscope_testkit::channels::{at, preset, rejected_field, verdict_letters, with};
use quorumscope_testkit::plain::assert_agree;
use quorumscope_testkit::{read, replicas, run};
use serde_json::{Value, json};

quorumscope_testkit::register!(quorumscope_mutex);

/// Builds a scenario whose nodes act only by script, and whose messages take 10 ms.
fn scripted(algorithm: &str, nodes: u16, script: &[Value]) -> Value {
    json!({ "protocol": "mutex", "nodes": nodes, "latency": { "model": "constant", "ms": 10 },
        "until_ms": 1000, "settings": { "algorithm": algorithm, "entries": 0 }, "script": script })
}

fn play(algorithm: &str, nodes: u16, script: &[Value]) -> Box<dyn World> {
    run(&read(&scripted(algorithm, nodes, script)))
}

fn action(what: &str, node: u16, ms: u64) -> Value {
    json!({ "at_ms": ms, "do": what, "node": node })
}

fn acquire(node: u16, ms: u64) -> Value {
    action("acquire", node, ms)
}

fn state(world: &dyn World, node: u16) -> Value {
    world.visuals().state(NodeId(node))
}

/// Returns every entry as its node and its time in ms, ordered by node.
fn entry_times(world: &dyn World) -> Vec<(u16, f64)> {
    let of = |NodeId(node)| {
        let times: Vec<f64> = serde_json::from_value(state(world, node)["entered_ms"].take())
            .expect("a list of times");
        times.into_iter().map(move |time| (node, time))
    };
    replicas(world).flat_map(of).collect()
}

/// Returns the entries as `node@ms`, followed by one verdict letter each for mutual exclusion,
/// progress, fairness and fenced writes.
fn outcome(world: &dyn World) -> String {
    let entries = entry_times(world)
        .into_iter()
        .map(|(node, ms)| format!("{node}@{ms}"));
    Vec::from_iter(entries.chain([verdict_letters(world)])).join(" ")
}

#[test]
fn presets_have_their_worked_results() {
    for (name, expected) in [
        ("central", "1@20 2@90 HHnn"),
        ("token-ring", "2@150 5@50 HHnn"),
        ("lamport", "0@20 1@80 HHHn"),
        ("no-fifo", "0@50 1@20 vhvn"),
        ("ricart-agrawala", "0@20 2@80 HHHn"),
        ("maekawa", "0@45 3@115 HHnn"),
        ("deadlock", "hvnn"),
        ("paused-client", "0@20 1@320 vHnH"),
    ] {
        assert_eq!(
            outcome(&*run(&preset(&format!("mutex-{name}")))),
            expected,
            "{name}"
        );
    }
    assert_presets(SYSTEM.presets, |name, world| {
        (metric(world, "waiting") > 0.0) == (name == "mutex-deadlock")
    });
    assert_counterparts(SYSTEM.presets);
}

#[test]
fn states_show_queues_grants_and_writes() {
    for (name, ms, node, expected) in [
        (
            "central",
            30,
            3,
            json!({ "status": "released", "queue": [2], "granted_to": 1 }),
        ),
        (
            "lamport",
            30,
            1,
            json!({ "status": "wanted", "queue": [0, 1], "granted_to": null }),
        ),
        (
            "ricart-agrawala",
            30,
            0,
            json!({ "status": "held", "queue": [2] }),
        ),
        ("maekawa", 34, 2, json!({ "queue": [0], "granted_to": 3 })),
        ("maekawa", 35, 2, json!({ "queue": [3], "granted_to": 0 })),
        (
            "paused-client",
            530,
            2,
            json!({ "accepted": [2], "rejected": [1] }),
        ),
    ] {
        let found = state(&*at(&format!("mutex-{name}"), ms), node);
        assert_eq!(with(found.clone(), &expected), found, "{name}");
    }
}

#[test]
fn costs_equal_the_closed_forms() {
    for (algorithm, messages, handover) in [
        ("central", 3.0, 20.0),
        ("lease", 4.0, 20.0),
        ("lamport", 24.0, 10.0),
        ("ricart-agrawala", 16.0, 10.0),
        ("maekawa", 12.0, 20.0),
    ] {
        let alone = play(algorithm, 9, &[acquire(0, 0)]);
        for (form, expected) in SYSTEM.closed_forms.iter().zip([messages, 20.0]) {
            assert_eq!(metric(&*alone, form.metric), expected, "{algorithm}");
            assert_eq!(
                (form.predict)(alone.scenario()),
                Some(expected),
                "{algorithm}"
            );
        }
        let both = play(algorithm, 9, &[acquire(0, 0), acquire(4, 25)]);
        assert_eq!(
            entry_times(&*both),
            [(0, 20.0), (4, 70.0 + handover)],
            "{algorithm}"
        );
        assert_eq!((SYSTEM.closed_forms[1].predict)(both.scenario()), None);
    }
}

#[test]
fn each_removed_rule_violates_its_property() {
    for rule in REMOVABLE {
        let stored = serde_json::from_str(rule.counterexample).expect("JSON");
        let restored = with(stored, &json!({ "settings": { "broken": "none" } }));
        assert_flaw_detected(REMOVABLE, rule.name, rule.property, &read(&restored));
    }
}

#[test]
fn a_request_is_ignored_unless_the_node_is_released() {
    let script = [0, 5, 30, 100].map(|ms| acquire(0, ms));
    assert_eq!(outcome(&*play("central", 3, &script)), "0@20 0@120 HHnn");
}

#[test]
fn the_first_holder_of_the_token_enters_at_once() {
    assert_eq!(
        outcome(&*play("token-ring", 3, &[acquire(0, 0)])),
        "0@0 HHnn"
    );
}

#[test]
fn a_voter_inquires_once_and_fails_a_request_that_loses_first_place() {
    let script = [(1, 0, 30), (2, 1, 20), (3, 2, 10)]
        .map(|(node, ms, timestamp)| with(acquire(node, ms), &json!({ "timestamp": timestamp })));
    let star = json!({ "settings": { "voting_sets": [[0], [0, 1], [0, 2], [0, 3]] } });
    let world = run(&read(&with(scripted("maekawa", 4, &script), &star)));
    assert_eq!(
        ["inquire", "failed", "relinquish"].map(|kind| sent(&*world, kind)),
        [1, 1, 0]
    );
    assert_eq!(outcome(&*world), "1@20 2@160 3@90 HHnn");
}

#[test]
fn bad_input_names_its_field() {
    for sets in [
        json!([[0, 1], [1, 2]]),
        json!([[1], [1], [1, 2]]),
        json!([[0, 1], [1], [2]]),
    ] {
        let document = with(
            scripted("maekawa", 3, &[]),
            &json!({ "settings": { "voting_sets": sets } }),
        );
        assert_eq!(rejected_field(&document), "settings.voting_sets");
    }
    let instant = json!({ "latency": { "model": "constant", "ms": 0 } });
    assert_eq!(
        rejected_field(&with(scripted("token-ring", 3, &[]), &instant)),
        "latency"
    );
    assert_eq!(
        rejected_field(&scripted("lease", 4, &[acquire(2, 0)])),
        "script[0].node"
    );
}

#[test]
fn the_plain_simulator_agrees() {
    assert_agree::<quorumscope_mutex::Node>(r#"{ "settings": { "entries": 10 } }"#);
}
