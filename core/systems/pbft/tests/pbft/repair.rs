//! Tests pBFT's costs on realistic networks: against measured latencies, and when repairing faults
//! over a limited uplink.

use quorumscope_testkit::report_on;
use serde_json::{Value, json};

fn metric(report: &Value, name: &str) -> f64 {
    report["metrics"][name].as_f64().expect("it is measured")
}

/// The measurements are from AWS, in the data sets of the repository `Delphi-BFT/tool`.
#[test]
fn latencies_match_those_of_bft_smart() {
    let report = report_on(&json!({
        "latency": { "model": "regions", "places": ["oregon", "ireland", "sao-paulo", "sydney"] },
        "clients": 4, "workload": { "requests": 1 },
        "settings": { "reply_quorum": true, "view_timeout_ms": 2000 }
    }));
    for (client, measured) in [353.9, 415.9, 414.5, 437.6].into_iter().enumerate() {
        let latency = report["clients"][client]["requests"][0]["latency_ms"].as_f64();
        assert!(
            latency.is_some_and(|latency| (latency / measured - 1.0).abs() < 0.01),
            "{latency:?} for {measured}"
        );
    }
}

#[test]
fn large_requests_do_not_prolong_a_failover() {
    let report = report_on(&json!({
        "nodes": 7, "bandwidth_mbit": 10, "until_ms": 60000,
        "workload": { "requests": 20, "request_bytes": 20000 },
        "script": [{ "do": "crash", "node": 0, "at_ms": 5500 }]
    }));
    assert_eq!(report["metrics"]["answered"], 20);
    assert_eq!(report["replicas"][1]["view"], 1);
    assert!(metric(&report, "latency_p99_ms") < 2100.0);
}

/// The load takes 30 % of the primary's uplink.
#[test]
fn a_light_load_is_served_despite_a_fault_with_at_most_twice_the_bytes() {
    let faults = [
        json!([{ "do": "crash", "node": 0, "at_ms": 5500 }]),
        json!([{ "do": "crash", "node": 2, "at_ms": 5500 }]),
        json!([{ "do": "crash", "node": 0, "at_ms": 2000 },
            { "do": "restart", "node": 0, "at_ms": 9000 }]),
        json!([{ "do": "crash", "node": 2, "at_ms": 2000 },
            { "do": "restart", "node": 2, "at_ms": 9000 }]),
        json!([{ "do": "isolate", "node": 2, "at_ms": 2000, "until_ms": 9000 }]),
        json!([{ "do": "corrupt", "node": 0, "behaviour": "silent", "at_ms": 4000 }]),
    ];
    for (nodes, concurrency) in [(4, 1), (4, 16), (7, 16), (16, 16)] {
        let bytes = |script: Value| {
            let report = report_on(&json!({
                "nodes": nodes, "bandwidth_mbit": 10, "until_ms": 40000, "script": script,
                "workload": { "requests": 40, "request_bytes": 187_500 / (nodes - 1) - 256,
                    "concurrency": concurrency, "arrivals": "poisson", "rate_per_s": 2 }
            }));
            assert_eq!(report["metrics"]["answered"], 40, "{nodes}: {script}");
            metric(&report, "bytes_per_answer")
        };
        let fault_free = bytes(json!([]));
        for fault in &faults {
            let ratio = bytes(fault.clone()) / fault_free;
            assert!(ratio < 2.0, "{ratio} with {nodes} replicas: {fault}");
        }
    }
}

#[test]
fn a_new_view_that_is_still_queued_is_not_sent_again_and_again() {
    let report = report_on(&json!({
        "nodes": 16, "bandwidth_mbit": 2, "until_ms": 40000,
        "workload": { "requests": 40, "request_bytes": 2244, "concurrency": 4,
            "arrivals": "poisson", "rate_per_s": 2 },
        "script": [{ "do": "crash", "node": 0, "at_ms": 5500 }]
    }));
    assert_eq!(report["metrics"]["answered"], 40);
}
