//! Tests that a checker which cannot decide a case at once either returns to it later, or does not
//! claim that the property holds.

use quorumscope_tests::report_on;
use quorumscope_tests::short_runs::{act, verdict};
use serde_json::{Value, json};

fn status(mut document: Value, property: &str) -> String {
    document["latency"] = json!({ "model": "constant", "ms": 20 });
    verdict(&report_on(&document), property).0.into()
}

/// Returns a Raft scenario with a partition whose sides each have a quorum. The side of server 2 is
/// a term ahead.
fn split_raft(actions: &[Value]) -> Value {
    let partition = json!({ "do": "partition", "groups": [[0, 1], [2, 3, 4]] });
    let script = [&[partition], actions].concat();
    json!({ "protocol": "raft", "nodes": 5, "quorum": 2, "workload": { "requests": 0 },
        "settings": { "terms": [0, 0, 1, 1, 1], "tell_commits": true,
            "election_min_ms": 5000, "election_max_ms": 10_000 },
        "script": script, "until_ms": 1000 })
}

#[test]
fn a_fork_counts_although_the_first_node_to_execute_has_turned_byzantine() {
    let treason = json!({ "at_ms": 300, "do": "corrupt", "node": 0, "behaviour": "silent" });
    let run = split_raft(&[act(10, "time-out", 0), treason, act(400, "time-out", 2)]);
    assert_eq!(status(run, "state-machine-safety"), "violated");
}

#[test]
fn a_commit_counts_although_a_later_term_has_committed_first() {
    let run = split_raft(&[act(10, "time-out", 2), act(400, "time-out", 0)]);
    assert_eq!(status(run, "leader-completeness"), "violated");
}

#[test]
fn a_rollback_of_the_origin_does_not_make_a_stale_entry_fresh() {
    let read = |at_ms| json!({ "at_ms": at_ms, "do": "read", "client": 2 });
    let write = |at_ms| json!({ "at_ms": at_ms, "do": "write", "client": 3 });
    let run = json!({ "protocol": "cache", "cast": { "edges": 1 }, "clients": 2, "until_ms": 1200,
        "workload": { "requests": 0, "keys": 1 },
        "settings": { "broken": "hits-renew", "ttl_ms": 400 },
        "script": [read(0), read(300), write(400), write(460),
            { "at_ms": 550, "do": "restart", "node": 0, "keeps": "stale", "lost_writes": 1 },
            read(600), read(900)] });
    assert_ne!(status(run, "bounded-stale"), "holds");
}

#[test]
fn a_ring_that_breaks_just_after_a_departure_is_not_called_connected() {
    let run = json!({ "protocol": "chord", "nodes": 8, "settings": { "successors": 1 },
        "script": [act(990, "leave", 0), act(995, "crash", 4)], "until_ms": 1000 });
    assert_ne!(status(run, "connected"), "holds");
}

#[test]
fn a_read_of_an_invented_state_is_not_called_linearizable() {
    let liar =
        |node| json!({ "at_ms": 300, "do": "corrupt", "node": node, "behaviour": "corrupt-reply" });
    let run = json!({ "settings": { "read_only": true }, "workload": { "requests": 1 },
        "script": [liar(1), liar(2), liar(3), { "at_ms": 400, "do": "read" }] });
    assert_ne!(status(run, "reads"), "holds");
}
