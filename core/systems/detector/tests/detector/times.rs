//! Tests that detection times, false positive rates and message counts match their closed forms.

use super::run;
use quorumscope_engine::declarations::chart::ChartSource;
use quorumscope_engine::registry;
use quorumscope_exploration::chart::Sweeping;
use quorumscope_testkit::assertions::metric;
use serde_json::json;

#[test]
fn a_crash_is_detected_one_timeout_after_the_last_heartbeat() {
    for (crash, noticed) in [(1000.0, 190.0), (1000.001, 289.999), (1050.0, 240.0)] {
        let world = run(&json!({ "nodes": 2,
            "script": [{ "at_ms": crash, "do": "crash", "node": 1 }] }));
        let found = metric(&*world, "detection_mean_ms");
        assert!((found - noticed).abs() < 0.0015, "{crash}: {found}");
        assert_eq!(metric(&*world, "mistakes"), 0.0);
    }
}

#[test]
fn a_node_that_never_starts_is_suspected_after_one_timeout() {
    let world = run(&json!({ "nodes": 2, "script": [{ "do": "crash", "node": 1 }] }));
    assert_eq!(metric(&*world, "detection_mean_ms"), 250.0);
}

#[test]
fn each_extra_interval_makes_false_positives_ten_times_rarer() {
    for (timeout, hourly) in [(150, 3240.0), (250, 324.0)] {
        let world = run(&json!({ "nodes": 2, "until_ms": 36_000_000,
            "settings": { "timeout_ms": timeout },
            "script": [{ "do": "omit", "per_mille": 100 }] }));
        let found = metric(&*world, "mistakes_per_hour");
        assert!(
            (found / hourly - 1.0).abs() < 0.05,
            "{timeout}: {found}, not {hourly}"
        );
    }
}

#[test]
fn jitter_causes_false_positives_at_the_predicted_rate() {
    for (timeout, per_beat) in [
        (100, 0.5),
        (110, 0.28125),
        (120, 0.125),
        (130, 0.03125),
        (140, 0.0),
    ] {
        let world = run(&json!({ "nodes": 2, "until_ms": 1_000_000,
            "latency": { "model": "uniform", "min_ms": 20, "max_ms": 60 },
            "settings": { "timeout_ms": timeout } }));
        let found = metric(&*world, "mistakes") / 20_000.0;
        assert!(
            (found - per_beat).abs() < 0.012,
            "{timeout}: {found}, not {per_beat}"
        );
    }
}

#[test]
fn swim_costs_two_messages_per_node_plus_indirect_probes() {
    let sent = |script: serde_json::Value, k: u32| {
        let settings = json!({ "mode": "swim", "beat_ms": 1000, "ack_ms": 200, "k": k });
        let world = |until: u32| {
            let fields =
                json!({ "nodes": 6, "settings": settings, "script": script, "until_ms": until });
            run(&fields).stats().total_sent()
        };
        // In these five periods, every node probes every peer once.
        world(14_999) - world(9_999)
    };
    assert_eq!(sent(json!([]), 3), 5 * 12);
    let crash = json!([{ "at_ms": 5000, "do": "crash", "node": 5 }]);
    assert_eq!(sent(crash, 3), 5 * (12 + 6 - 3));
    // In two of every five probe periods, a message must cross the cut link: once a ping, once an
    // ack.
    let cut = json!([{ "at_ms": 5000, "do": "cut", "from": 0, "to": 1 }]);
    assert_eq!(sent(cut, 3), 3 * 12 + (11 + 12) + (12 + 12));
}

#[test]
fn changing_the_timeout_does_not_restart_the_sweep() {
    let of = |timeout: u32| super::scenario(&json!({ "settings": { "timeout_ms": timeout } }));
    let mut charts = registry::system("detector").charts().iter();
    let Some(ChartSource::Sweep(sweep)) = charts.find_map(|chart| match chart.plot {
        ChartSource::Sweep(_) => Some(chart.plot),
        _ => None,
    }) else {
        panic!("no curve");
    };
    let mut runs = Sweeping::new(sweep, &of(150));
    assert!(runs.follow(&of(250)) && runs.is_of(&of(250)));
    let shorter = super::scenario(&json!({ "settings": { "beat_ms": 50 } }));
    assert!(!runs.follow(&shorter));
}
