//! Who is wrong by how much, as the formulas have it.

use super::{off, run};
use quorumscope_testkit::judge::metric;
use serde_json::json;

#[test]
fn half_of_both_ways_is_wrong_by_half_of_their_difference() {
    // 10 ms there and 50 back: 20 behind, and the other way round 20 ahead.
    for (mode, from, wrong) in [
        ("cristian", 0, -20.0),
        ("cristian", 1, 20.0),
        ("ntp", 0, -20.0),
    ] {
        let slow = json!({ "do": "slow", "from": from, "extra_ms": 40 });
        let world = run(&json!({ "cast": { "servers": 1, "nodes": 1 },
            "settings": { "mode": mode, "slew": false }, "script": [slow] }));
        assert_eq!(off(&*world, 1), wrong, "{mode}");
    }
}

#[test]
fn what_a_server_needs_drops_out_where_it_says_when_it_was_asked() {
    for (mode, wrong) in [("cristian", 15.0), ("ntp", 0.0)] {
        let settings = json!({ "mode": mode, "slew": false, "process_ms": 30 });
        let world = run(&json!({ "cast": { "servers": 1, "nodes": 1 }, "settings": settings }));
        assert_eq!(off(&*world, 1), wrong, "{mode}");
    }
}

#[test]
fn all_clocks_come_to_the_average_and_it_takes_three_messages_for_each() {
    let set = |node: u16, ms: i64| json!({ "do": "set-clock", "node": node, "offset_ms": ms });
    let world = run(
        &json!({ "cast": { "servers": 1, "nodes": 2 }, "until_ms": 900,
        "settings": { "mode": "berkeley", "slew": false, "spread_ms": 0 },
        "script": [set(1, 25_000), set(2, -10_000)] }),
    );
    for node in 0..3 {
        assert_eq!(off(&*world, node), 5000.0);
    }
    assert_eq!(metric(&*world, "apart_ms"), 0.0);
    assert_eq!(world.stats().total_sent(), 6);
}

#[test]
fn two_clocks_part_by_the_difference_of_their_speeds() {
    let drift = |node: u16, ppm: i64| json!({ "do": "drift", "node": node, "ppm": ppm });
    let world = run(
        &json!({ "cast": { "servers": 1, "nodes": 2 }, "until_ms": 86_400_000,
        "settings": { "mode": "none", "spread_ms": 0 }, "script": [drift(1, 50), drift(2, -50)] }),
    );
    let apart = metric(&*world, "apart_ms");
    assert!((apart - 8640.0).abs() < 0.01, "{apart}");
}

#[test]
fn a_clock_that_may_not_go_back_loses_a_two_thousandth_part() {
    let ahead = json!({ "at_ms": 1500, "do": "set-clock", "node": 1, "offset_ms": 100 });
    let after = |until: u32| {
        let cast = json!({ "servers": 1, "nodes": 1 });
        off(
            &*run(&json!({ "cast": cast, "until_ms": until, "script": [ahead] })),
            1,
        )
    };
    let (early, late) = (after(50_000), after(150_000));
    assert!((early - late - 50.0).abs() < 1.0, "{early} to {late}");
    assert!(after(260_000).abs() < 0.1);
}
