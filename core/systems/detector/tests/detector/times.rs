//! Times and messages, as the formulas have them.

use super::run;
use quorumscope_engine::analysis::chart::Source;
use quorumscope_engine::analysis::chart::sweep::Sweeping;
use quorumscope_testkit::judge::metric;
use serde_json::json;

#[test]
fn a_crash_is_noticed_when_the_time_since_the_last_beat_is_over() {
    for (crash, noticed) in [(1000.0, 190.0), (1000.001, 289.999), (1050.0, 240.0)] {
        let world = run(&json!({ "nodes": 2,
            "script": [{ "at_ms": crash, "do": "crash", "node": 1 }] }));
        let found = metric(&*world, "detection_mean_ms");
        assert!((found - noticed).abs() < 0.0015, "{crash}: {found}");
        assert_eq!(metric(&*world, "mistakes"), 0.0);
    }
}

#[test]
fn who_never_was_there_is_suspected_after_one_timeout() {
    let world = run(&json!({ "nodes": 2, "script": [{ "do": "crash", "node": 1 }] }));
    assert_eq!(metric(&*world, "detection_mean_ms"), 250.0);
}

#[test]
fn each_beat_more_of_patience_makes_mistakes_ten_times_as_rare() {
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
fn late_beats_are_taken_for_crashes_as_often_as_chance_has_it() {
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
fn a_probe_costs_two_messages_a_node_and_a_few_more_where_one_is_silent() {
    let sent = |script: serde_json::Value, k: u32| {
        let settings = json!({ "mode": "swim", "beat_ms": 1000, "ack_ms": 200, "k": k });
        let world = |until: u32| {
            let fields =
                json!({ "nodes": 6, "settings": settings, "script": script, "until_ms": until });
            run(&fields).stats().total_sent()
        };
        // Between the 10th and the 15th period each has asked each other once.
        world(14_999) - world(9_999)
    };
    assert_eq!(sent(json!([]), 3), 5 * 12);
    let crash = json!([{ "at_ms": 5000, "do": "crash", "node": 5 }]);
    assert_eq!(sent(crash, 3), 5 * (12 + 6 - 3));
    // In two of each five periods a message has to pass the link that is cut: a ping, and an ack.
    let cut = json!([{ "at_ms": 5000, "do": "cut", "from": 0, "to": 1 }]);
    assert_eq!(sent(cut, 3), 3 * 12 + (11 + 12) + (12 + 12));
}

#[test]
fn the_curve_stays_while_the_timeout_is_turned() {
    let of = |timeout: u32| super::scenario(&json!({ "settings": { "timeout_ms": timeout } }));
    let mut charts = quorumscope_engine::registry::charts_of("detector").iter();
    let Some(Source::Sweep(sweep)) = charts.find_map(|chart| match chart.plot {
        Source::Sweep(_) => Some(chart.plot),
        _ => None,
    }) else {
        panic!("no curve");
    };
    let mut runs = Sweeping::new(sweep, &of(150));
    assert!(runs.follow(&of(250)) && runs.is_of(&of(250)));
    let shorter = super::scenario(&json!({ "settings": { "beat_ms": 50 } }));
    assert!(!runs.follow(&shorter));
}
