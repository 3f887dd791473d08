//! Tests of the guarantees that remain under faults, and of the warnings' wording.

use quorumscope_engine::base::time::Time;
use quorumscope_engine::check::assumptions::*;
use quorumscope_engine::check::property::Guarantee;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::open;
use serde_json::{Value, json};

/// Returns the fault assumptions of a scenario's run at time `ms`.
fn assumptions(document: &Value, ms: u64) -> FaultAssumptions {
    let scenario = Scenario::parse(&document.to_string()).expect("a scenario");
    let mut world = open(&scenario);
    world.run_until(Time(ms * 1000), u64::MAX);
    FaultAssumptions::of(world.as_ref())
}

fn warnings(assumed: &FaultAssumptions) -> String {
    assumed.warnings().join(" ")
}

fn byzantine(behaviour: &str, nodes: &[u16]) -> Vec<Value> {
    let turn = |node| json!({ "do": "corrupt", "node": node, "behaviour": behaviour });
    nodes.iter().map(turn).collect()
}

#[test]
fn a_fault_free_run_has_all_guarantees() {
    let assumed = assumptions(&json!({}), 100);
    assert_eq!(assumed.progress(), LivenessExpectation::Guaranteed);
    assert_eq!(warnings(&assumed), "");
}

#[test]
fn liveness_is_not_guaranteed_without_a_connected_quorum() {
    let cut = json!({ "script": [{ "at_ms": 50, "do": "partition", "groups": [[0, 1], [2, 3]],
        "until_ms": 150 }] });
    assert_eq!(
        assumptions(&cut, 40).progress(),
        LivenessExpectation::Guaranteed
    );
    let during = assumptions(&cut, 100);
    assert_eq!(
        (during.progress(), during.largest_connected),
        (LivenessExpectation::NotWhilePartitioned, 2)
    );
    assert!(warnings(&during).contains("No quorum of 3 is fully connected"));
    assert_eq!(
        assumptions(&cut, 200).progress(),
        LivenessExpectation::Guaranteed
    );
    let lost = json!({ "script": [{ "at_ms": 50, "do": "omit" }] });
    assert_eq!(
        assumptions(&lost, 100).progress(),
        LivenessExpectation::NotWhilePartitioned
    );
    let minority = json!({ "script": [{ "at_ms": 50, "do": "partition",
        "groups": [[0, 1, 2], [3]] }] });
    assert_eq!(
        assumptions(&minority, 100).progress(),
        LivenessExpectation::Guaranteed
    );
    // A node in neither group reaches both sides, but there is still no fully connected quorum.
    let bridge = json!({ "nodes": 5, "script": [{ "at_ms": 50, "do": "partition",
        "groups": [[0, 1], [2, 3]] }] });
    assert_eq!(assumptions(&bridge, 100).largest_connected, 3);
}

#[test]
fn silent_byzantine_nodes_affect_only_liveness() {
    let script = byzantine("silent", &[2, 3]);
    let assumed = assumptions(&json!({ "script": script }), 100);
    assert!(assumed.safe());
    assert!(warnings(&assumed).starts_with("Too few replicas are correct and available"));
    assert!(!warnings(&assumed).contains("different"));
    let nobody = assumptions(
        &json!({ "script": byzantine("silent", &[0, 1, 2, 3]) }),
        100,
    );
    assert!(warnings(&nobody).ends_with("a quorum needs 3: nothing can be committed."));
}

#[test]
fn warnings_distinguish_small_quorums_byzantine_nodes_and_state_loss() {
    let small = assumptions(&json!({ "nodes": 6, "quorum": 3 }), 100);
    let apart = "Two quorums of 3 out of 6 need not intersect: correct replicas may execute different requests.";
    assert_eq!(warnings(&small), apart);
    let script = byzantine("double-vote", &[3]);
    let one = assumptions(&json!({ "nodes": 5, "quorum": 3, "script": script }), 100);
    assert!(warnings(&one).contains(
        "of 3 out of 5 may overlap in a single replica, which may be the Byzantine one: correct"
    ));
    let script = byzantine("two-faced", &[0, 1]);
    let two = assumptions(&json!({ "script": script }), 100);
    assert!(warnings(&two).starts_with(
        "With 2 Byzantine nodes among 4, two quorums may overlap only in Byzantine nodes"
    ));
    let forget =
        |node: u16| json!({ "at_ms": 50, "do": "restart", "node": node, "keeps": "nothing" });
    let script: Vec<Value> = (0..4).map(forget).collect();
    let all = assumptions(&json!({ "script": script }), 100);
    assert_eq!((all.active_byzantine, all.state_loss_count), (0, 4));
    assert!(warnings(&all).starts_with("With 4 replicas out of 4 having lost persistent state"));
}

#[test]
fn systems_without_quorums_get_no_quorum_warnings() {
    let script = byzantine("withhold", &[2, 3]);
    let scenario = Scenario::parse(&json!({ "script": script }).to_string()).expect("a scenario");
    let mut assumptions = FaultAssumptions::with_byzantine(&scenario, 4);
    assert_ne!(assumptions.warnings(), [""; 0]);
    assumptions.uses_quorums = false;
    assert_eq!(assumptions.warnings(), [""; 0]);
    assert!(
        assumptions.agreement().is_guaranteed() && assumptions.liveness_guarantee().is_guaranteed()
    );
}

#[test]
fn corruption_at_one_node_is_too_much_for_a_small_quorum_and_blames_no_other_node() {
    let answer = &quorumscope_engine::check::common_properties::ANSWER;
    let mut tested = Vec::new();
    for system in quorumscope_systems::ALL {
        let document = |quorum: u32| {
            json!({ "protocol": system.spec.name, "nodes": 4, "quorum": quorum, "script": [
                { "do": "omit", "node": 3, "cause": "corruption", "checksum": false }] })
        };
        let is_corrupted = Scenario::from_value(&document(1)).is_ok_and(|scenario| {
            scenario.quorums().is_some() && scenario.script[0].delivers_corruption(scenario.spec)
        });
        if !is_corrupted {
            continue;
        }
        tested.push(system.spec.name);
        let small = assumptions(&document(1), 1000).guarantee(answer);
        let why = small.why_not().unwrap();
        assert!(why.starts_with("A node's messages are corrupted"), "{why}");
        let usual = assumptions(&document(3), 1000).guarantee(answer);
        assert_eq!(usual, Guarantee::Promised, "{}", system.spec.name);
    }
    assert!(
        tested.contains(&"pbft") && tested.contains(&"hotstuff"),
        "{tested:?}"
    );
}

#[test]
fn undetected_corruption_on_all_links_voids_guarantees() {
    let noise = |more: Value| {
        let mut action = json!({ "at_ms": 50, "do": "omit", "cause": "corruption", "per_mille": 1000, "until_ms": 90 });
        for (name, value) in more.as_object().expect("fields") {
            action[name] = value.clone();
        }
        assumptions(&json!({ "script": [action] }), 100)
    };
    let answer = &quorumscope_engine::check::common_properties::ANSWER;
    let corrupted = noise(json!({ "checksum": false }));
    assert!(
        matches!(corrupted.guarantee(answer), Guarantee::Never(_)),
        "{corrupted:?}"
    );
    assert!(warnings(&corrupted).contains("no checksum detects it"));
    for harmless in [
        json!({}),
        json!({ "checksum": true }),
        json!({ "checksum": false, "node": 3 }),
    ] {
        assert_eq!(noise(harmless).guarantee(answer), Guarantee::Promised);
    }
}
