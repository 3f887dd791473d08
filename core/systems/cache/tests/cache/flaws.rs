//! Each planted bug of the caching system violates a property.

use super::{request, scenario};
use quorumscope_cache::flaw;
use quorumscope_cache::flaw::REMOVABLE;
use quorumscope_testkit::assertions::{assert_flaw_detected, run_flaw_cases};
use serde_json::{Value, json};

fn slow(kind: &str, extra: u64, until: u64) -> Value {
    json!({ "do": "slow", "from": 0, "to": 1, "kinds": [kind], "extra_ms": extra, "until_ms": until })
}

/// Returns a scenario with one edge cache, and two clients that send only scripted requests.
fn single_edge(settings: &Value, script: &Value) -> Value {
    json!({ "cast": { "edges": 1 }, "clients": 2, "workload": { "requests": 0 },
        "settings": settings, "script": script })
}

fn starting_the_ttl_at_the_reply_violates_bounded_staleness(flaw: &'static str) {
    let settings = json!({ "ttl_ms": 500, "fetch_timeout_ms": 900, "timeout_ms": 2000 });
    let script = json!([
        slow("fetched", 400, 50),
        request(0, 2, true),
        request(30, 3, false),
        request(760, 2, true)
    ]);
    assert_flaw_detected(
        REMOVABLE,
        flaw,
        "bounded-stale",
        &scenario(&single_edge(&settings, &script)),
    );
}

fn renewing_on_hits_violates_bounded_staleness(flaw: &'static str) {
    let mut script = vec![request(0, 2, true), request(350, 3, false)];
    script.extend([300, 360].map(|at| request(at, 2, true)));
    let mut flawed = script.clone();
    flawed.extend((1..8).map(|k| request(360 + k * 300, 2, true)));
    let settings = json!({ "ttl_ms": 400 });
    assert_flaw_detected(
        REMOVABLE,
        flaw,
        "bounded-stale",
        &scenario(&single_edge(&settings, &flawed.into())),
    );
}

fn caching_an_invalidated_reply_causes_a_stale_read(flaw: &'static str) {
    let settings = json!({ "coherence": "lease" });
    let script = json!([
        slow("fetched", 300, 50),
        request(0, 2, true),
        request(50, 3, false),
        request(600, 2, true)
    ]);
    assert_flaw_detected(
        REMOVABLE,
        flaw,
        "fresh",
        &scenario(&single_edge(&settings, &script)),
    );
}

fn fetching_on_every_miss_violates_coalescing(flaw: &'static str) {
    let script = json!([request(0, 2, true), request(5, 3, true)]);
    assert_flaw_detected(
        REMOVABLE,
        flaw,
        "one-fetch",
        &scenario(&single_edge(&json!({}), &script)),
    );
}

fn keeping_entries_across_a_restart_causes_a_stale_read(flaw: &'static str) {
    let settings = json!({ "coherence": "invalidate", "timeout_ms": 300, "retry_ms": 100 });
    let script = json!([request(0, 2, true), { "at_ms": 100, "do": "crash", "node": 1 }, request(200, 3, false),
        { "at_ms": 400, "do": "restart", "node": 1 }, request(3000, 2, true)]);
    assert_flaw_detected(
        REMOVABLE,
        flaw,
        "fresh",
        &scenario(&single_edge(&settings, &script)),
    );
}

fn acknowledging_before_leases_end_causes_a_stale_read(flaw: &'static str) {
    let settings = json!({ "coherence": "lease", "lease_ms": 2000 });
    let script = json!([
        request(0, 2, true),
        slow("invalidate", 500, 400),
        request(100, 3, false),
        request(200, 2, true)
    ]);
    assert_flaw_detected(
        REMOVABLE,
        flaw,
        "fresh",
        &scenario(&single_edge(&settings, &script)),
    );
}

#[test]
fn every_planted_bug_is_caught() {
    run_flaw_cases(
        flaw::ALL,
        &[
            (
                flaw::AGE_FROM_ANSWER,
                starting_the_ttl_at_the_reply_violates_bounded_staleness,
            ),
            (
                flaw::HITS_RENEW,
                renewing_on_hits_violates_bounded_staleness,
            ),
            (
                flaw::KEEPS_OVERTAKEN,
                caching_an_invalidated_reply_causes_a_stale_read,
            ),
            (flaw::HERD, fetching_on_every_miss_violates_coalescing),
            (
                flaw::WAKES_WARM,
                keeping_entries_across_a_restart_causes_a_stale_read,
            ),
            (
                flaw::EARLY_ACK,
                acknowledging_before_leases_end_causes_a_stale_read,
            ),
        ],
    );
}
