//! Tests what clients send and when, their histories, and the metrics.

use crate::search::{ECHO, PRIMARY, SET};
use crate::{SCRIPTED, call, document, error};
use quorumscope_testkit::report_on;
use quorumscope_testkit::short_runs::{act, metrics, states, with};
use serde_json::{Value, json};

/// Returns one field of each entry in a client's history.
fn column(report: &Value, client: usize, pointer: &str) -> Value {
    let histories = states(report, &["clients"], "history");
    let entries = histories[client].as_array().into_iter().flatten();
    entries
        .map(|entry| entry.pointer(pointer).cloned())
        .collect()
}

#[test]
fn probes_follow_the_requests_and_only_their_updates_count_as_operations() {
    let workload = json!({ "type": "broadcast", "requests": 2, "reads_per_mille": 0 });
    let report = report_on(&with(
        document("broadcast", SET, 2500, &[]),
        "workload",
        workload,
    ));
    assert_eq!(
        column(&report, 1, "/at_ms"),
        json!([0, 220, 1240, 1740, 2240])
    );
    assert_eq!(
        column(&report, 1, "/request/message"),
        json!([2, 5, null, 11, null])
    );
    assert_eq!(
        metrics(&report, &["messages_per_op", "latency_mean_ms"]),
        json!([4, 20])
    );
}

#[test]
fn probes_of_a_store_write_new_values_and_swap_the_one_read_last() {
    let mut document = document("lin-kv", PRIMARY, 2900, &[]);
    document["clients"] = 1.into();
    let report = report_on(&document);
    let types = json!(["read", "write", "read", "cas"]);
    assert_eq!(column(&report, 0, "/request/type"), types);
    let requests = column(&report, 0, "/request");
    assert_eq!(requests[3]["from"], requests[1]["value"]);
    assert_ne!(requests[3]["to"], requests[1]["value"]);
    document["workload"]["probes"] = "reads".into();
    let types = column(&report_on(&document), 0, "/request/type");
    assert_eq!(types, json!(["read", "read"]));
}

#[test]
fn the_error_code_decides_the_outcome() {
    let replies = [
        json!({}),
        error(11),
        error(30),
        error(500),
        error(0),
        error(13),
        error(1000),
        Value::Null,
    ];
    let script = replies.map(|reply| call(10, 0, json!({ "type": "ask" }), reply));
    let report = report_on(&document("echo", SCRIPTED, 100, &script));
    assert_eq!(
        column(&report, 0, "/outcome"),
        json!([
            "ok", "fail", "fail", "unknown", "unknown", "unknown", "unknown", "unknown"
        ])
    );
}

#[test]
fn a_reply_after_the_timeout_is_ignored() {
    let report = report_on(&with(
        document("echo", ECHO, 1500, &[]),
        "settings",
        json!({ "timeout_ms": 15 }),
    ));
    assert_eq!(column(&report, 0, "/reply"), json!([null]));
}

#[test]
fn a_restarted_client_probes_again() {
    let report = report_on(&document("echo", ECHO, 3000, &[act(1500, "restart", 3)]));
    assert_eq!(column(&report, 0, "/at_ms"), json!([1000, 2500]));
}

#[test]
fn a_client_repeats_acquire_and_releases_100_ms_after_the_grant() {
    let report = report_on(&document("mutex", PRIMARY, 1900, &[]));
    assert_eq!(column(&report, 0, "/at_ms"), json!([1000, 1120]));
    assert_eq!(
        column(&report, 1, "/request/type"),
        json!(["acquire", "acquire", "release"])
    );
    assert_eq!(column(&report, 1, "/outcome"), json!(["fail", "ok", "ok"]));
}
