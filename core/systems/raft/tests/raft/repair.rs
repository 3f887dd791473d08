//! Tests that the traffic which repairs a follower's log leaves room for a light load [16, 17].

use super::{run, with};
use quorumscope_engine::declarations::metric::THROUGHPUT;
use quorumscope_testkit::assertions::metric;
use serde_json::{Value, json};

/// Returns a scenario with 5 kB requests that take `percent` of the leader's uplink.
fn load(nodes: u64, percent: u64, requests: u64) -> Value {
    json!({ "nodes": nodes, "latency": { "model": "constant", "ms": 5 },
        "bandwidth_mbit": 10, "until_ms": 40000,
        "workload": { "requests": requests, "arrivals": "even", "request_bytes": 5000,
            "rate_per_s": 250 * percent / 100 / (nodes - 1), "concurrency": 16 } })
}

#[test]
fn a_crashed_follower_gets_only_probes() {
    let world = run(
        &json!({ "nodes": 3, "latency": { "model": "constant", "ms": 5 },
        "bandwidth_mbit": 10, "until_ms": 120_000,
        "workload": { "requests": 250, "request_bytes": 5000 },
        "script": [{ "do": "crash", "node": "follower", "at_ms": 2000 }] }),
    );
    assert_eq!(metric(&*world, "answered"), 250.0);
    assert!(metric(&*world, "bytes_per_answer") < 12_000.0);
}

#[test]
fn a_follower_catches_up_under_the_same_leader() {
    let script = json!({ "script": [{ "do": "time-out", "node": 0 },
        { "do": "crash", "node": 2, "at_ms": 1000 }, { "do": "restart", "node": 2, "at_ms": 11000 },
        { "do": "crash", "node": 1, "at_ms": 16000 }] });
    let world = run(&with(load(3, 32, 1000), &script));
    assert_eq!(metric(&*world, "answered"), 1000.0);
    assert_eq!(metric(&*world, "leaders"), 1.0);
    assert!(metric(&*world, "latency_p99_ms") < 400.0);
}

#[test]
fn a_fault_at_most_doubles_the_bytes_of_a_light_load() {
    let elect = json!({ "do": "time-out", "node": 0 });
    let outage = |node: u16| {
        json!([elect, { "do": "crash", "node": node, "at_ms": 2000 },
            { "do": "restart", "node": node, "at_ms": 7000 }])
    };
    let scripts = [
        outage(0),
        outage(1),
        json!([elect, { "do": "isolate", "node": 1, "at_ms": 2000, "until_ms": 7000 }]),
        json!([elect, { "do": "omit", "per_mille": 50, "at_ms": 2000, "until_ms": 7000 }]),
    ];
    for (nodes, every) in [(3, 0), (5, 0), (7, 0), (3, 20), (5, 20), (7, 20)] {
        let settings = json!({ "settings": { "snapshot_every": every } });
        let healthy = with(load(nodes, 30, 300), &settings);
        let bytes = metric(&*run(&healthy), "bytes_per_answer");
        for script in &scripts {
            let faulty = with(healthy.clone(), &json!({ "script": script }));
            let world = run(&faulty);
            assert_eq!(metric(&*world, "answered"), 300.0, "{faulty}");
            assert!(
                metric(&*world, "bytes_per_answer") < 2.0 * bytes,
                "{faulty}"
            );
        }
    }
}

#[test]
fn a_huge_bandwidth_is_as_fast_as_an_unlimited_one() {
    let median = |bandwidth: Value, bytes: u64| {
        let world = run(&json!({ "bandwidth_mbit": bandwidth,
            "latency": { "model": "uniform", "min_ms": 20, "max_ms": 60 },
            "workload": { "requests": 400, "concurrency": 16, "gap_ms": 0, "request_bytes": bytes } }));
        metric(&*world, "latency_p50_ms")
    };
    for bytes in [0, 1000] {
        assert!(median(json!(100_000), bytes) < 1.03 * median(json!("unlimited"), bytes));
    }
}

#[test]
fn neither_smaller_requests_nor_more_in_flight_lower_the_throughput() {
    let throughput = |bytes: u64, concurrency: u64| {
        let world = run(
            &json!({ "bandwidth_mbit": 1, "latency": { "model": "constant", "ms": 5 },
            "workload": { "requests": 2000, "concurrency": concurrency, "gap_ms": 0,
                "request_bytes": bytes } }),
        );
        metric(&*world, THROUGHPUT.name)
    };
    let by_size = [300, 100, 32, 8, 0].map(|bytes| throughput(bytes, 16));
    assert!(by_size.is_sorted(), "{by_size:?}");
    let by_load = [1, 4, 8, 16, 32].map(|concurrency| throughput(0, concurrency));
    assert!(
        by_load.is_sorted_by(|less, more| 0.98 * less < *more),
        "{by_load:?}"
    );
}
