//! Traitors are judged by what they do, and headlines follow the correct nodes.

use quorumscope_engine::scenario::{Scenario, action_from_value};
use quorumscope_systems as systems;
use quorumscope_systems::attack::with_traitors;
use quorumscope_tests::sample;
use quorumscope_tests::{broken, read, run};
use serde_json::{Value, json};

/// Returns the properties that break only because some servers are labelled as traitors, although
/// those servers delay nothing.
fn broken_by_labels(scenario: &Scenario) -> Vec<String> {
    let n = scenario.servers();
    if scenario.spec.behaviour("delay").is_none()
        || n > 10
        || scenario
            .script
            .iter()
            .any(|action| action.fault.name == "corrupt")
    {
        return Vec::new();
    }
    let usual = broken(&*run(scenario));
    let mut found = Vec::new();
    // After a fork, the labels decide which of two results is the correct one.
    if usual.contains(&"agreement") {
        return found;
    }
    for (nodes, at_ms) in [
        (0..1, 0),
        (0..n - 1, 0),
        (1..n, 0),
        (0..n, 0),
        (0..1, 700),
        (1..n, 700),
    ] {
        let mut labelled = scenario.clone();
        labelled.script.extend(nodes.clone().filter_map(|node| {
            let action = json!({ "at_ms": at_ms, "do": "corrupt", "node": node,
                "behaviour": "delay", "delay_ms": 0 });
            // Not every role can be Byzantine.
            action_from_value(&action, scenario, "").ok()
        }));
        let new = broken(&*run(&labelled))
            .into_iter()
            .filter(|property| !usual.contains(property));
        found.extend(new.map(|property| format!("{property} with {nodes:?} from {at_ms} ms")));
    }
    found
}

#[test]
#[ignore = "slow tier"]
fn traitors_that_do_not_deviate_break_nothing() {
    let defaults = systems::ALL
        .iter()
        .map(|system| (system.spec.name, Scenario::of(system.spec)));
    let presets = sample::presets()
        .into_iter()
        .map(|preset| (preset.name, preset.scenario()));
    let all = defaults
        .chain(presets)
        .map(|(name, scenario)| (name, broken_by_labels(&scenario)));
    let found = Vec::from_iter(all.filter(|result| !result.1.is_empty()));
    assert!(found.is_empty(), "{found:?}");
}

#[test]
fn traitors_that_vote_and_reply_truly_break_nothing() {
    for (system, behaviour) in [
        ("pbft", "hiding-view-change"),
        ("pbft", "lying-state"),
        ("pbft", "replay"),
        ("tendermint", "amnesia"),
        ("hotstuff", "replay"),
    ] {
        for f in 2..=4 {
            let traitor = |node| json!({ "do": "corrupt", "node": node, "behaviour": behaviour });
            let script = Vec::from_iter((0..f).map(traitor));
            let document = json!({ "protocol": system, "nodes": 4, "script": script });
            assert_eq!(broken(&*run(&read(&document))), [""; 0], "{document}");
        }
    }
}

#[test]
fn early_timeouts_of_two_traitors_force_a_view_change() {
    let scenario = with_traitors(&Scenario::default(), 2, "false-view-change");
    assert_eq!(broken(&*run(&scenario)), ["unmoved"]);
}

#[test]
fn only_a_false_reply_of_a_byzantine_leader_is_a_violation() {
    for (leader, follower) in [
        ("huge-terms", "delay"),
        ("votes-for-all", "two-stories"),
        ("votes-for-all", "false-answer"),
        ("false-answer", "delay"),
    ] {
        let world = run(&read(&json!({ "protocol": "raft", "nodes": 3,
            "latency": { "model": "constant", "ms": 20 },
            "until_ms": 4000, "workload": { "requests": 0 }, "script": [
                { "at_ms": 1500, "do": "corrupt", "node": "leader", "behaviour": leader },
                { "at_ms": 1500, "do": "corrupt", "node": "follower", "behaviour": follower },
                { "at_ms": 2000, "do": "write", "value": 8 }] })));
        assert_eq!(
            broken(&*world).contains(&"answer"),
            leader == "false-answer",
            "{leader} and {follower}"
        );
    }
}

#[test]
fn a_headline_shows_the_round_of_the_correct_nodes() {
    let round = |document: Value| {
        let world = run(&read(&document));
        world.visuals().headline().figures[0].value.full.clone()
    };
    let silent = |node| json!({ "do": "corrupt", "node": node, "behaviour": "silent" });
    assert_eq!(round(json!({ "script": [silent(0), silent(1)] })), "0 → 1");
    let script = [silent(0), json!({ "do": "isolate", "node": 0 })];
    assert_eq!(round(json!({ "protocol": "raft", "script": script })), "1");
}

#[test]
fn idle_traitors_may_outvote_the_loyal_generals() {
    let idle = |node| json!({ "do": "corrupt", "node": node, "behaviour": "delay", "delay_ms": 0 });
    let script = [0, 1, 2].map(idle);
    let document = json!({ "protocol": "generals", "nodes": 5, "script": script,
        "settings": { "algorithm": "king2", "starts": [0, 1, 2] } });
    assert_eq!(broken(&*run(&read(&document))), [""; 0]);
}
