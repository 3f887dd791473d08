//! Echo, a system from outside the core, works like a built-in one.

use quorumscope_export::link;
use quorumscope_export::report::report;
use quorumscope_systems::add;
use quorumscope_tests::{broken, read, report_on, run};
use serde_json::{Value, json};

/// An Echo client uses the servers round robin, and retries at the other one on a timeout.
#[test]
fn a_system_from_outside_the_core_runs_by_its_name() {
    add(quorumscope_echo::SYSTEM);
    let fault_free = report_on(&json!({ "protocol": "echo", "workload": { "requests": 4 } }));
    let answers = |report: &Value| -> Vec<usize> {
        let nodes = report["servers"].as_array().into_iter().flatten();
        nodes
            .map(|node| node["executed"].as_array().map_or(0, Vec::len))
            .collect()
    };
    assert_eq!(answers(&fault_free), [2, 2]);
    assert_eq!(
        fault_free["messages"]["sent"],
        json!({ "ping": 4, "pong": 4 })
    );
    let fixed = read(&json!({ "protocol": "echo", "settings": { "in_turn": false } }));
    assert_eq!(answers(&report(run(&fixed).as_ref())), [5, 0]);
    let crashed = report_on(&json!({
        "protocol": "echo", "script": [{ "do": "crash", "node": 0 }],
    }));
    assert_eq!(answers(&crashed), [0, 5]);
    assert_eq!(crashed["metrics"]["answered"], 5);
}

#[test]
fn a_query_link_sets_system_settings_and_byzantine_nodes() {
    add(quorumscope_echo::SYSTEM);
    let text = "?protocol=echo&n=3&clients=2&timeout_ms=50&in_turn=false&f=1&behaviour=wrong-echo";
    let (scenario, _) = link::open(text).expect("a good link");
    let meant = read(&json!({
        "protocol": "echo", "nodes": 3, "clients": 2,
        "settings": { "timeout_ms": 50, "in_turn": false },
        "script": [{ "do": "corrupt", "node": 0, "behaviour": "wrong-echo" }],
    }));
    assert_eq!(scenario, meant);
    assert_eq!(broken(run(&scenario).as_ref()), ["true-echo"]);
    let (short, _) = link::open("?protocol=echo&timeout=50").expect("a good link");
    let (long, _) = link::open("?protocol=echo&timeout_ms=50").expect("a good link");
    assert_eq!(short, long);
    for refused in [
        "?protocol=echo&quorum=2",
        "?protocol=echo&in_turn=often",
        "?protocol=ech",
    ] {
        assert!(link::open(refused).is_err(), "{refused}");
    }
}
