//! Tests the verdicts of runs that do not decide, and the final states of processes.

use super::run;
use quorumscope_engine::analysis::verdict::{Status, verdicts};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::registry::presets::find;
use quorumscope_engine::world::World;
use quorumscope_testkit::broken;
use serde_json::json;

const VALIDITY: usize = 1;
const TERMINATION: usize = 2;

fn reason(world: &dyn World, property: usize) -> String {
    let status = verdicts(world).remove(property).status;
    status.reason().unwrap_or_default().to_owned()
}

#[test]
fn a_run_that_never_decides_shows_no_property_to_hold() {
    let world = quorumscope_testkit::run(&find("four-slow-links").unwrap().scenario());
    for verdict in verdicts(&*world) {
        assert_eq!(verdict.status.name(), "not-checked");
    }
    let why = reason(&*world, TERMINATION);
    assert!(why.contains("3 processes have not decided"), "{why}");
    assert!(why.contains("FLP"), "{why}");
    assert!(world.visuals().state(NodeId(0))["decision"].is_null());
}

#[test]
fn a_blocked_run_names_its_cause() {
    let crash = |node: u16| json!({ "do": "crash", "node": node });
    let cut = json!({ "do": "cut", "to": 0, "until_ms": 500 });
    for (script, says) in [
        (json!([crash(1), crash(2)]), "only one is up"),
        (json!([cut]), "never retransmits"),
    ] {
        let why = reason(&*run(&json!({ "script": script })), TERMINATION);
        assert!(why.contains(says), "{why}");
    }
}

#[test]
fn termination_is_about_correct_processes_and_validity_about_all_inputs() {
    let slow = json!({ "do": "corrupt", "node": 0, "behaviour": "delay", "delay_ms": 1 });
    for seed in 0..20 {
        let latency = json!({ "model": "uniform", "min_ms": 1, "max_ms": 50 });
        let world = run(&json!({ "seed": seed, "latency": latency, "script": [slow] }));
        assert_eq!(broken(&*world), [""; 0]);
        assert_eq!(verdicts(&*world)[TERMINATION].status, Status::Holds);
        assert!(reason(&*world, VALIDITY).contains("differ"));
    }
}

#[test]
fn equal_inputs_are_decided_in_the_first_round() {
    let world = run(&json!({ "settings": { "starts": [0, 1, 2] } }));
    for verdict in verdicts(&*world) {
        assert_eq!(verdict.status, Status::Holds);
    }
    // A process takes part in one more round after its decision.
    assert_eq!(
        world.visuals().state(NodeId(0)),
        json!({ "initial_value": 1, "estimate": 1, "decision": 1, "round": 2, "phase": null })
    );
}

/// Without latency the first round takes no time, so every process pauses from 0 to 1 ms.
#[test]
fn a_process_that_restarts_during_its_pause_still_decides() {
    let world = run(&json!({ "latency": { "model": "constant", "ms": 0 },
        "script": [{ "at_ms": 0.5, "do": "restart", "node": 0 }] }));
    assert_eq!(world.visuals().state(NodeId(0))["decision"], 0);
    assert_eq!(verdicts(&*world)[TERMINATION].status, Status::Holds);
}

#[test]
fn a_process_that_is_corrupted_by_reference_need_not_decide() {
    let world = run(&json!({ "until_ms": 3000, "script": [
        { "do": "crash", "node": 2 },
        { "at_ms": 500, "do": "corrupt", "node": "crashed", "behaviour": "silent" },
        { "at_ms": 600, "do": "restart", "node": 2 }] }));
    assert!(world.properties()[TERMINATION].is_satisfied());
}
