//! Tests that a single Byzantine server is enough to break Raft.

use super::run;
use quorumscope_engine::world::World;
use quorumscope_testkit::assertions::metric;
use quorumscope_testkit::broken;
use serde_json::{Value, json};

fn time_out(at: u64, node: u16) -> Value {
    json!({ "at_ms": at, "do": "time-out", "node": node })
}

/// Runs a cluster with one Byzantine server and only scripted election timeouts.
fn run_with_byzantine(nodes: u16, node: u16, lie: &str, mut script: Vec<Value>) -> Box<dyn World> {
    let mut corrupt = json!({ "do": "corrupt", "node": node, "behaviour": lie });
    if ["usurp", "false-log"].contains(&lie) {
        corrupt["every_ms"] = json!(100_000);
    }
    script.push(corrupt);
    run(
        &json!({ "nodes": nodes, "until_ms": 3000, "workload": { "requests": 0 }, "script": script,
        "settings": { "election_min_ms": 100_000, "election_max_ms": 100_000 } }),
    )
}

#[test]
fn an_illegitimate_leader_deletes_committed_entries() {
    for lie in ["usurp", "false-log"] {
        let cut = json!({ "at_ms": 100, "until_ms": 500, "do": "partition", "groups": [[0, 1, 2, 3], [4]] });
        let script = vec![
            time_out(1, 0),
            cut,
            json!({ "at_ms": 200, "do": "request" }),
            time_out(510, 4),
            time_out(600, 4),
        ];
        let broken = broken(&*run_with_byzantine(5, 4, lie, script));
        assert!(broken.contains(&"committed-stays"), "{lie}: {broken:?}");
    }
}

#[test]
fn double_voting_elects_two_leaders_in_an_odd_cluster() {
    let cut = json!({ "do": "cut", "from": 0, "to": 1, "both": true });
    let script = || vec![cut.clone(), time_out(100, 0), time_out(100, 1)];
    assert!(
        broken(&*run_with_byzantine(3, 2, "votes-for-all", script())).contains(&"election-safety")
    );
    assert!(
        !broken(&*run_with_byzantine(4, 2, "votes-for-all", script())).contains(&"election-safety")
    );
}

#[test]
fn false_acks_violate_leader_completeness() {
    // Server 1 lacks the entry, but the Byzantine server that acknowledged it still votes for
    // server 1.
    let script = vec![
        time_out(1, 0),
        json!({ "at_ms": 100, "do": "cut", "from": 0, "to": 1, "both": true }),
        json!({ "at_ms": 200, "do": "request" }),
        json!({ "at_ms": 400, "do": "crash", "node": 0 }),
        time_out(500, 1),
    ];
    assert!(
        broken(&*run_with_byzantine(3, 2, "yes-to-all", script)).contains(&"leader-completeness")
    );
}

#[test]
fn a_heartbeat_only_leader_is_safe_but_not_live() {
    let world = run_with_byzantine(
        5,
        0,
        "beats-only",
        vec![time_out(1, 0), json!({ "at_ms": 200, "do": "request" })],
    );
    assert_eq!(broken(&*world), [""; 0]);
    assert_eq!(metric(&*world, "answered"), 0.0);
}

#[test]
fn a_truthful_traitor_may_be_the_first_to_execute_a_request() {
    for lie in ["delay", "votes-for-all", "yes-to-all"] {
        let script = vec![time_out(1, 0), json!({ "at_ms": 1210, "do": "request" })];
        let world = run_with_byzantine(3, 0, lie, script);
        assert_eq!(metric(&*world, "answered"), 1.0, "{lie}");
        assert!(!broken(&*world).contains(&"answer"), "{lie}");
    }
}
