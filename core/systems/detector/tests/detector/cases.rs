//! Tests of defaults, Akka's additions to phi accrual, and properties that a run cannot confirm.

use super::run;
use quorumscope_engine::analysis::verdict::verdicts;
use quorumscope_engine::world::World;
use quorumscope_testkit::assertions::{guarantee, metric, sent};
use quorumscope_testkit::inspect::state;
use serde_json::json;

/// Returns the statuses of completeness, accuracy and eventual accuracy.
fn statuses(world: &dyn World) -> Vec<&'static str> {
    let all = verdicts(world);
    all.iter().map(|verdict| verdict.status.name()).collect()
}

#[test]
fn swim_with_its_defaults_suspects_nobody() {
    let cut = json!([{ "do": "cut", "from": 0, "to": 1 }]);
    for (nodes, script) in [(2, json!([])), (4, json!([])), (30, json!([])), (4, cut)] {
        let document = json!({ "protocol": "detector", "nodes": nodes, "script": script,
            "settings": { "mode": "swim" } });
        let world = quorumscope_testkit::run(&quorumscope_testkit::read(&document));
        assert_eq!(metric(&*world, "mistakes"), 0.0);
        assert_eq!(statuses(&*world), ["not-checked", "holds", "holds"]);
        assert_eq!(sent(&*world, "ping-request") == 0, script == json!([]));
    }
}

#[test]
fn an_outage_delays_detection_only_while_it_is_in_the_history() {
    for (skip, pause, seconds) in [(false, 0, 32.0), (true, 0, 1.52), (true, 3000, 4.52)] {
        let world = run(&json!({ "nodes": 2, "until_ms": 120_000,
            "latency": { "model": "constant", "ms": 10 },
            "settings": { "mode": "phi", "beat_ms": 1000, "timeout_ms": 3000, "min_sigma_ms": 100,
                "skip_outages": skip, "pause_ms": pause },
            "script": [{ "at_ms": 20_050, "do": "silence", "node": 1, "until_ms": 50_050 },
                { "at_ms": 60_050, "do": "crash", "node": 1 }] }));
        let found = metric(&*world, "detection_mean_ms") / 1000.0;
        assert!((found / seconds - 1.0).abs() < 0.02, "{found}");
        let peer = &state(&*world, 0)["peers"][0];
        assert_eq!(peer["mean_interval_ms"] == 1000.0, skip);
        assert_eq!(peer["deviation_ms"] == 100.0, skip);
    }
}

#[test]
fn only_a_central_monitor_suspects_and_nobody_detects_its_crash() {
    for (crashed, suspects, completeness) in
        [(2, json!([2]), "holds"), (0, json!([]), "not-checked")]
    {
        let world = run(&json!({ "nodes": 3, "until_ms": 2000,
            "settings": { "central": true },
            "script": [{ "at_ms": 450, "do": "crash", "node": crashed }] }));
        assert_eq!(state(&*world, 0)["suspects"], suspects);
        assert_eq!(state(&*world, 1)["suspects"], json!([]));
        assert_eq!(statuses(&*world)[0], completeness);
    }
}

#[test]
fn the_state_names_the_suspects() {
    let crash = json!([{ "at_ms": 1000, "do": "crash", "node": 1 }]);
    let world = run(&json!({ "nodes": 2, "script": crash }));
    let peer = json!({ "node": 1, "suspected": true, "timeout_ms": 250.0 });
    assert_eq!(
        state(&*world, 0),
        json!({ "suspects": [1], "peers": [peer] })
    );
    let world = run(&json!({ "settings": { "mode": "swim" }, "script": [
        { "at_ms": 1000, "do": "crash", "node": 1 }, { "at_ms": 3000, "do": "restart", "node": 1 }] }));
    assert_eq!(state(&*world, 1)["incarnation"], 1);
    assert_eq!(state(&*world, 0)["peers"][0]["incarnation"], 1);
}

#[test]
fn eventual_accuracy_does_not_hold_beside_lasting_false_positives() {
    let split = json!({ "do": "partition", "groups": [[0, 1], [2, 3]] });
    for fields in [
        json!({ "script": [split] }),
        json!({ "settings": { "timeout_ms": 90 } }),
    ] {
        let world = run(&fields);
        assert_eq!(statuses(&*world)[2], "not-checked");
        assert!(!guarantee(&*world, "eventual-accuracy").is_guaranteed());
    }
}

#[test]
fn every_detector_is_accurate_again_after_a_partition() {
    for mode in ["fixed", "adaptive", "phi", "swim"] {
        let world = run(
            &json!({ "until_ms": 20_000, "settings": { "mode": mode }, "script": [
            { "at_ms": 1000, "do": "partition", "groups": [[0, 1], [2, 3]], "until_ms": 4000 }] }),
        );
        assert_eq!(statuses(&*world)[1..], ["violated", "holds"], "{mode}");
    }
}

#[test]
fn completeness_holds_only_once_every_live_node_suspects() {
    let unbounded = json!({ "model": "exponential", "min_ms": 10, "mean_ms": 5 });
    let crash = json!({ "at_ms": 1000, "do": "crash", "node": 1 });
    let restart = json!({ "at_ms": 4900, "do": "restart", "node": 0 });
    for (fields, status) in [
        (json!({ "latency": unbounded, "script": [crash] }), "holds"),
        (
            json!({ "latency": unbounded, "script": [crash], "until_ms": 1100 }),
            "not-checked",
        ),
        (json!({ "script": [crash, restart] }), "not-checked"),
    ] {
        assert_eq!(statuses(&*run(&fields))[0], status, "{fields}");
    }
}

#[test]
fn a_timeout_must_cover_the_interval_and_the_variation_of_the_delay() {
    for ((min, max), beat, timeout, expected) in [
        ((4000, 15_000), 100_000, 111_000, [true, true]),
        ((4000, 15_000), 100_000, 110_000, [false, false]),
        ((40, 40), 100, 100, [true, true]),
        ((0, 0), 100, 100, [false, false]),
        ((300, 310), 100, 310, [true, true]),
        // Only the first heartbeat is late.
        ((300, 310), 100, 110, [false, true]),
    ] {
        let latency = json!({ "model": "uniform", "min_ms": min, "max_ms": max });
        let fields = json!({ "latency": latency, "until_ms": 200 * beat,
            "settings": { "beat_ms": beat, "timeout_ms": timeout } });
        let world = run(&fields);
        let found = ["accuracy", "eventual-accuracy"]
            .map(|property| guarantee(&*world, property).is_guaranteed());
        assert_eq!(found, expected, "{fields}");
        let statuses = statuses(&*world);
        assert_eq!(statuses[1] == "holds", expected[0], "{fields}");
        assert!(statuses[2] == "holds" || !expected[1], "{fields}");
    }
}

#[test]
fn a_growing_queue_does_not_change_why_accuracy_is_not_guaranteed() {
    let reason_at = |until: u32| {
        let world = run(&json!({ "processing_ms": 5, "until_ms": until,
            "script": [{ "at_ms": 1000, "do": "weaken", "node": 2, "per_mille": 50 }] }));
        let guarantee = guarantee(&*world, "accuracy");
        guarantee.why_not().expect("a reason").to_owned()
    };
    assert_eq!(reason_at(2000), reason_at(20_000));
}
