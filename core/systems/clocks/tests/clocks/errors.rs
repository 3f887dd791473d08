//! Tests that clock errors match their closed forms.

use super::{offset_ms, run};
use quorumscope_testkit::assertions::metric;
use serde_json::json;

#[test]
fn the_error_is_half_the_delay_asymmetry() {
    // A 10 ms request and a 50 ms reply leave the clock 20 ms behind; the reverse, 20 ms ahead.
    for (mode, from, expected) in [
        ("cristian", 0, -20.0),
        ("cristian", 1, 20.0),
        ("ntp", 0, -20.0),
    ] {
        let slow = json!({ "do": "slow", "from": from, "extra_ms": 40 });
        let world = run(&json!({ "cast": { "servers": 1, "nodes": 1 },
            "settings": { "mode": mode, "slew": false }, "script": [slow] }));
        assert_eq!(offset_ms(&*world, 1), expected, "{mode}");
    }
}

#[test]
fn only_ntp_cancels_server_processing_time() {
    for (mode, expected) in [("cristian", 15.0), ("ntp", 0.0)] {
        let settings = json!({ "mode": mode, "slew": false, "process_ms": 30 });
        let world = run(&json!({ "cast": { "servers": 1, "nodes": 1 }, "settings": settings }));
        assert_eq!(offset_ms(&*world, 1), expected, "{mode}");
    }
}

#[test]
fn berkeley_converges_with_three_messages_per_node() {
    let set = |node: u16, ms: i64| json!({ "do": "set-clock", "node": node, "offset_ms": ms });
    let world = run(
        &json!({ "cast": { "servers": 1, "nodes": 2 }, "until_ms": 900,
        "settings": { "mode": "berkeley", "slew": false, "spread_ms": 0 },
        "script": [set(1, 25_000), set(2, -10_000)] }),
    );
    for node in 0..3 {
        assert_eq!(offset_ms(&*world, node), 5000.0);
    }
    assert_eq!(metric(&*world, "apart_ms"), 0.0);
    assert_eq!(world.stats().total_sent(), 6);
}

#[test]
fn skew_grows_with_the_difference_in_drift() {
    let drift = |node: u16, ppm: i64| json!({ "do": "drift", "node": node, "ppm": ppm });
    let world = run(
        &json!({ "cast": { "servers": 1, "nodes": 2 }, "until_ms": 86_400_000,
        "settings": { "mode": "none", "spread_ms": 0 }, "script": [drift(1, 50), drift(2, -50)] }),
    );
    let apart = metric(&*world, "apart_ms");
    assert!((apart - 8640.0).abs() < 0.01, "{apart}");
}

#[test]
fn slewing_corrects_at_500_ppm() {
    let ahead = json!({ "at_ms": 1500, "do": "set-clock", "node": 1, "offset_ms": 100 });
    let after = |until: u32| {
        let membership = json!({ "servers": 1, "nodes": 1 });
        offset_ms(
            &*run(&json!({ "cast": membership, "until_ms": until, "script": [ahead] })),
            1,
        )
    };
    let early = after(50_000);
    let late = after(150_000);
    assert!((early - late - 50.0).abs() < 1.0, "{early} to {late}");
    assert!(after(260_000).abs() < 0.1);
}
