//! Tests what Tendermint's gossip and catching up cost when bandwidth is limited.

use quorumscope_testkit::assertions::metric;
use quorumscope_testkit::{read, run};
use serde_json::json;

#[test]
fn blocks_that_take_longer_than_the_gossip_interval_are_decided_in_round_0() {
    let document = json!({ "protocol": "tendermint", "nodes": 16, "bandwidth_mbit": 100,
        "until_ms": 60_000, "workload": { "requests": 10, "request_bytes": 2_000_000 },
        "settings": { "propose_timeout_ms": 3000, "vote_timeout_ms": 1000,
            "timeout_step_ms": 500 } });
    let world = run(&read(&document));
    assert_eq!(metric(&*world, "answered"), 10.0);
    assert_eq!(metric(&*world, "max_round"), 0.0);
    assert!(metric(&*world, "latency_mean_ms") < 3000.0);
}
