//! The rows of the scaling benchmark that measure particular settings and faults.

use super::{busy, row};
use quorumscope_tests::channels::with;
use serde_json::{Value, json};

/// Returns a Raft scenario that injects `fault` ten times a second, each time for `share` percent
/// of the run.
fn overlapping(fault: &Value, share: u64, seconds: u64) -> Value {
    let times = |at: u64| json!({ "at_ms": at, "until_ms": at + seconds * 10 * share });
    let script: Value = (0..seconds * 10)
        .map(|step| with(times(step * 100), fault))
        .collect();
    json!({ "protocol": "raft", "until_ms": seconds * 1000, "script": script })
}

pub(super) fn rows() {
    row("raft without snapshots", |seconds| {
        let mut document = busy("raft", seconds);
        document["settings"] = json!({});
        document
    });
    row("paxos, stable proposer", |seconds| {
        let mut document = busy("paxos", seconds);
        let script = document["script"].as_array_mut().expect("a script");
        script.retain(|action| action["do"] != "restart" || action["node"] != 3);
        document
    });
    // The backlog reaches hours into the future.
    row("raft, overloaded", |seconds| {
        let until = seconds * 8000;
        json!({ "protocol": "raft", "processing_ms": 1000, "until_ms": until })
    });
    // Compare 10,000 blocks with 100,000.
    for behaviour in ["selfish", "double-spend"] {
        row(&format!("nakamoto, {behaviour}"), |seconds| {
            json!({ "protocol": "nakamoto", "until_ms": seconds * 100_000,
                "settings": { "power": [3, 3, 3, 3, 8] },
                "script": [{ "do": "corrupt", "node": 4, "behaviour": behaviour }] })
        });
    }
    let slow = json!({ "do": "slow", "extra_ms": 0.001 });
    let cut = json!({ "do": "cut", "from": 0, "to": 1 });
    let isolate = json!({ "do": "isolate", "node": 0 });
    row("overlapping delays", |seconds| {
        overlapping(&slow, 100, seconds)
    });
    row("overlapping cuts", |seconds| {
        overlapping(&cut, 100, seconds)
    });
    row("overlapping partitions", |seconds| {
        overlapping(&isolate, 100, seconds)
    });
    row("overlapping, ending", |seconds| {
        overlapping(&slow, 50, seconds)
    });
}
