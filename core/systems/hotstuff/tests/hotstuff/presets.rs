//! Tests the outcome of each preset, and every figure that the preset states.

use crate::{applications, assert_outcome, log, preset, recorded};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::outcome::figure::Figure;
use quorumscope_engine::world::World;
use quorumscope_explain::outcome;
use quorumscope_hotstuff::SYSTEM;
use quorumscope_testkit::assertions::{assert_counterparts, assert_presets, guarantee, metric};
use quorumscope_testkit::broken;
use quorumscope_testkit::inspect::{latencies, state};
use serde_json::json;

fn run(name: &str) -> Box<dyn World> {
    recorded(&preset(name, &json!({})))
}

#[test]
fn every_preset_meets_its_expectations() {
    assert_presets(SYSTEM.presets, |_, _| true);
    assert_counterparts(SYSTEM.presets);
    for preset in SYSTEM.presets {
        let world = quorumscope_testkit::run(&preset.scenario());
        let correct = (0..4)
            .map(NodeId)
            .filter(|node| world.node_status(*node).honest);
        let view = correct.map(|node| world.summary(node).round).max().unwrap();
        let (least, most) = preset.expects.view;
        assert!((least..=most).contains(&view), "{}: {view}", preset.name);
    }
}

#[test]
fn basic_takes_90_ms_and_32_messages() {
    let world = run("basic");
    assert_eq!(
        (latencies(&*world), world.stats().total_sent()),
        (vec![90.0], 32)
    );
    assert_eq!(
        state(&*world, 2),
        json!({ "view": 2, "leader": 1, "high_qc_view": 1, "locked_view": 1, "voted_view": 1 })
    );
    assert_outcome(&*world, "normal", "The request was answered");
}

#[test]
fn the_opening_run_follows_each_request_with_three_empty_blocks() {
    let world = run("chained");
    assert_eq!(log(&*world, 2)[..5], ["1:c4#1", "2:", "3:", "4:", "5:c4#2"]);
    assert_eq!(metric(&*world, "orphaned"), 0.0);
}

#[test]
fn a_stale_leader_is_refused_and_view_3_decides() {
    let world = run("stale-leader");
    let refusals = [(1040, 0, 1), (1040, 2, 1), (1040, 3, 1)];
    assert_eq!(applications(&*world, "refuse"), refusals);
    assert_eq!(log(&*world, 3), ["1:c4#1", "3:"]);
    assert_outcome(&*world, "tolerated", "Replica 1 proposed a block in view 2");
    let without = json!({ "settings": { "broken": "no-lock" } });
    assert_eq!(
        broken(&*recorded(&preset("stale-leader", &without))),
        ["agreement"]
    );
}

#[test]
fn broken_locks_let_0_and_3_disagree() {
    let world = run("broken-locks");
    assert_eq!([&log(&*world, 0)[0], &log(&*world, 3)[0]], ["1:c4#1", "2:"]);
    assert_outcome(&*world, "violated", "only traitors are in both");
    let quorums = [[0, 1, 2], [1, 2, 3]].map(|voters| voters.map(NodeId).to_vec());
    assert_eq!(
        outcome::explain_blocking(&*world).unwrap().quorums(),
        Some(&quorums)
    );
}

#[test]
fn a_lone_qc_is_orphaned() {
    let world = run("lone-qc");
    assert_eq!(state(&*world, 0)["high_qc_view"], 1);
    assert_eq!(log(&*world, 2), ["2:c5#1", "3:c4#1"]);
    assert_eq!(metric(&*world, "orphaned"), 1.0);
    let without = json!({ "settings": { "broken": "commits-early" } });
    assert_eq!(
        broken(&*recorded(&preset("lone-qc", &without))),
        ["agreement"]
    );
}

#[test]
fn a_hidden_lock_costs_a_view_only_with_two_phases() {
    let three = run("hidden-lock");
    assert_eq!(latencies(&*three), [1110.0]);
    assert_eq!(applications(&*three, "refuse"), []);
    let two = recorded(&preset(
        "hidden-lock",
        &json!({ "settings": { "phases": 2 } }),
    ));
    assert_eq!(latencies(&*two), [3100.0]);
    assert_eq!(applications(&*two, "refuse"), [(1040, 0, 1)]);
    assert!(!guarantee(&*two, "progress").is_guaranteed());
    assert_outcome(&*two, "tolerated", "led view 2 without knowing of a lock");
}

#[test]
fn the_pipeline_answers_in_every_view() {
    assert_eq!(latencies(&*run("pipeline")), [90.0, 110.0, 130.0, 150.0]);
}

#[test]
fn a_dead_leader_is_replaced_in_view_5() {
    let world = run("dead-leader");
    assert_eq!(applications(&*world, "next-view")[0], (1020, 3, 5));
    assert_eq!(log(&*world, 1), ["5:c4#1"]);
    assert_eq!(latencies(&*world), [1110.0]);
    assert_outcome(&*world, "tolerated", "gave up on replica 0 as their leader");
}

#[test]
fn three_leaders_in_a_row_certify_but_never_commit() {
    let world = run("never-four");
    assert_eq!(state(&*world, 0)["high_qc_view"], 14);
    assert!((0..3).all(|node| log(&*world, node).is_empty()));
    assert!(!applications(&*world, "gap").is_empty());
    assert!(!guarantee(&*world, "progress").is_guaranteed());
    assert_outcome(&*world, "stuck", "four views in a row");
    for settings in [json!({ "views_per_leader": 4 }), json!({ "phases": 2 })] {
        let world = recorded(&preset("never-four", &json!({ "settings": settings })));
        assert_eq!(latencies(&*world).len(), 1, "{settings}");
    }
}

#[test]
fn the_forking_attack_orphans_blocks_2_and_3() {
    let world = run("forking");
    assert_eq!(applications(&*world, "fork")[0], (70, 3, 4));
    assert_eq!(log(&*world, 0)[..3], ["1:c4#1", "4:", "5:c5#1"]);
    assert_eq!(applications(&*world, "refuse"), []);
    // The forking leader orphans two blocks in each of its three turns.
    assert_eq!(metric(&*world, "orphaned"), 6.0);
    assert_outcome(
        &*world,
        "tolerated",
        "built the block of view 4 on an older QC",
    );
}

#[test]
fn two_equivocators_let_2_and_3_disagree() {
    let world = run("fork");
    assert_eq!([&log(&*world, 2)[0], &log(&*world, 3)[0]], ["1:c4#1", "1:"]);
    assert_eq!(world.properties()[0].witnesses[0].at.ms(), 80.0);
    assert_outcome(&*world, "violated", "Replica 2 executed m1 at height 1");
    let quorums = [[0, 1, 2], [0, 1, 3]].map(|voters| voters.map(NodeId).to_vec());
    assert_eq!(
        outcome::explain_blocking(&*world).unwrap().quorums(),
        Some(&quorums)
    );
}

#[test]
fn a_timeout_that_ties_with_a_repeated_request_is_told_at_its_full_length() {
    let slow = json!({ "latency": { "model": "constant", "ms": 600 } });
    assert_timeout(&*recorded(&preset("basic", &slow)), "timeout, 1 s");
}

/// Asserts the timeout that the picture of a needless change of leader shows.
#[track_caller]
fn assert_timeout(world: &dyn World, title: &str) {
    assert_outcome(world, "timeout-too-short", "was replaced");
    let outcome = outcome::explain_blocking(world).expect("an outcome");
    assert!(
        matches!(outcome.figure(), Some(Figure::Timeline(timeline)) if timeline.deadline_title == title),
        "{outcome:?}"
    );
}

#[test]
fn a_timeout_is_blamed_on_the_leader_whose_turn_it_is() {
    for at in [900, 1500] {
        let after = |mut action: serde_json::Value| {
            action["at_ms"] = at.into();
            recorded(&json!({ "protocol": "hotstuff", "script": [action] }))
        };
        let slow = after(json!({ "do": "slow", "extra_ms": 1500, "until_ms": 5000 }));
        assert_timeout(&*slow, "timeout, 1 s");
        for node in 0..4 {
            let crash = after(json!({ "do": "crash", "node": node }));
            assert_outcome(&*crash, "tolerated", "");
        }
    }
}

#[test]
fn a_slowed_leader_is_not_blamed_for_its_own_timer() {
    let slow = json!({ "at_ms": 1489, "do": "slow", "from": 2, "extra_ms": 1000 });
    let world = recorded(&json!({ "protocol": "hotstuff", "seed": 941, "script": [slow] }));
    assert_outcome(&*world, "timeout-too-short", "from replica 2 were delayed");
    assert!(
        !outcome::explain_blocking(&*world)
            .unwrap()
            .text()
            .contains("itself")
    );
}
