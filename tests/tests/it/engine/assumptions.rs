//! Tests of the guarantees that remain under faults, and of the warnings' wording.

use quorumscope_core::engine::base::time::Time;
use quorumscope_core::engine::check::assumptions::*;
use quorumscope_core::engine::check::property::Guarantee;
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::engine::world::open;
use serde_json::{Value, json};

/// What theory says of a run of this scenario after so many milliseconds.
fn assumptions(document: &Value, ms: u64) -> FaultAssumptions {
    let scenario = Scenario::parse(&document.to_string()).expect("a scenario");
    let mut world = open(&scenario);
    world.run_until(Time(ms * 1000), u64::MAX);
    FaultAssumptions::of(world.as_ref())
}

fn says(theory: &FaultAssumptions) -> String {
    theory.warnings().join(" ")
}

fn traitors(behaviour: &str, nodes: &[u16]) -> Vec<Value> {
    let turn = |node| json!({ "do": "corrupt", "node": node, "behaviour": behaviour });
    nodes.iter().map(turn).collect()
}

#[test]
fn all_is_promised_where_nothing_is_wrong() {
    let theory = assumptions(&json!({}), 100);
    assert_eq!(theory.progress(), LivenessExpectation::Promised);
    assert_eq!(says(&theory), "");
}

#[test]
fn progress_is_not_promised_while_the_network_is_cut() {
    let cut = json!({ "script": [{ "at_ms": 50, "do": "partition", "groups": [[0, 1], [2, 3]],
        "until_ms": 150 }] });
    assert_eq!(
        assumptions(&cut, 40).progress(),
        LivenessExpectation::Promised
    );
    let during = assumptions(&cut, 100);
    assert_eq!(
        (during.progress(), during.together),
        (LivenessExpectation::NotWhileCut, 2)
    );
    assert!(says(&during).contains("at most 2 of 4 replicas reach one another"));
    assert_eq!(
        assumptions(&cut, 200).progress(),
        LivenessExpectation::Promised
    );
    let lost = json!({ "script": [{ "at_ms": 50, "do": "omit" }] });
    assert_eq!(
        assumptions(&lost, 100).progress(),
        LivenessExpectation::NotWhileCut
    );
    let minority = json!({ "script": [{ "at_ms": 50, "do": "partition",
        "groups": [[0, 1, 2], [3]] }] });
    assert_eq!(
        assumptions(&minority, 100).progress(),
        LivenessExpectation::Promised
    );
    // One in no group reaches both sides, and still there is no quorum that all reach one another.
    let bridge = json!({ "nodes": 5, "script": [{ "at_ms": 50, "do": "partition",
        "groups": [[0, 1], [2, 3]] }] });
    assert_eq!(assumptions(&bridge, 100).together, 3);
}

#[test]
fn silent_traitors_endanger_progress_and_nothing_else() {
    let script = traitors("silent", &[2, 3]);
    let theory = assumptions(&json!({ "script": script }), 100);
    assert!(theory.safe());
    assert!(says(&theory).starts_with("Only 2 of 4 replicas are correct and available"));
    assert!(!says(&theory).contains("different"));
    let nobody = assumptions(&json!({ "script": traitors("silent", &[0, 1, 2, 3]) }), 100);
    assert!(says(&nobody).ends_with("a quorum needs 3: nothing can be committed."));
}

#[test]
fn a_small_quorum_treason_and_amnesia_are_told_apart() {
    let small = assumptions(&json!({ "nodes": 6, "quorum": 3 }), 100);
    let apart = "Two quorums of 3 out of 6 need not intersect: correct replicas may execute different requests.";
    assert_eq!(says(&small), apart);
    let script = traitors("double-vote", &[3]);
    let one = assumptions(&json!({ "nodes": 5, "quorum": 3, "script": script }), 100);
    assert!(says(&one).contains(
        "of 3 out of 5 may overlap in a single replica, which may be the Byzantine one: correct"
    ));
    let script = traitors("two-faced", &[0, 1]);
    let two = assumptions(&json!({ "script": script }), 100);
    assert!(says(&two).starts_with(
        "With 2 Byzantine nodes among 4, two quorums may overlap only in Byzantine nodes"
    ));
    let forget =
        |node: u16| json!({ "at_ms": 50, "do": "restart", "node": node, "keeps": "nothing" });
    let script: Vec<Value> = (0..4).map(forget).collect();
    let all = assumptions(&json!({ "script": script }), 100);
    assert_eq!((all.liars, all.forgetful), (0, 4));
    assert!(says(&all).starts_with("With 4 replicas out of 4 having lost persistent state"));
}

#[test]
fn where_nothing_is_decided_by_votes_nothing_is_said_of_them() {
    let script = traitors("withhold", &[2, 3]);
    let scenario = Scenario::parse(&json!({ "script": script }).to_string()).expect("a scenario");
    let mut assumptions = FaultAssumptions::with_liars(&scenario, 4);
    assert_ne!(assumptions.warnings(), [""; 0]);
    assumptions.by_votes = false;
    assert_eq!(assumptions.warnings(), [""; 0]);
    assert!(assumptions.agreement().promised() && assumptions.progress_given().promised());
}

#[test]
fn nothing_is_promised_where_any_message_may_be_damaged_and_nobody_can_tell() {
    let noise = |more: Value| {
        let mut order = json!({ "at_ms": 50, "do": "omit", "cause": "corruption", "until_ms": 60 });
        for (name, value) in more.as_object().expect("fields") {
            order[name] = value.clone();
        }
        assumptions(&json!({ "script": [order] }), 100)
    };
    let answer = &quorumscope_core::engine::check::common_properties::ANSWER;
    let spoilt = noise(json!({ "checksum": false }));
    assert!(
        matches!(spoilt.gives(answer), Guarantee::Never(_)),
        "{spoilt:?}"
    );
    assert!(says(&spoilt).contains("no checksum detects it"));
    for harmless in [
        json!({}),
        json!({ "checksum": true }),
        json!({ "checksum": false, "node": 3 }),
    ] {
        assert_eq!(noise(harmless).gives(answer), Guarantee::Promised);
    }
}
