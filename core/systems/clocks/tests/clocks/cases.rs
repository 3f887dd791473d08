//! Tests textbook exercises and the rules of RFC 5905 against their published results.

use super::{offset_ms, run, state};
use quorumscope_engine::analysis::verdict::{Status, verdicts};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::World;
use quorumscope_testkit::assertions::{guarantee, metric};
use quorumscope_testkit::broken;
use quorumscope_testkit::inspect::alert;
use serde_json::{Value, json};

fn set(node: u16, ms: i64) -> Value {
    json!({ "do": "set-clock", "node": node, "offset_ms": ms })
}

fn why_bound_is_unchecked(world: &dyn World) -> String {
    let status = verdicts(world).swap_remove(0).status;
    status.reason().unwrap_or_default().to_owned()
}

#[test]
fn ntp_does_not_take_the_first_reply_for_a_majority() {
    let slow = |from: u16| json!({ "do": "slow", "extra_ms": 20, "from": from });
    let world = run(
        &json!({ "cast": { "servers": 3, "nodes": 1 }, "until_ms": 20_000,
        "settings": { "spread_ms": 0, "mode": "ntp" },
        "script": [set(0, 60_000), slow(1), slow(2)] }),
    );
    let node = state(&*world, 3);
    assert!(node["worst_error_ms"].as_f64().unwrap() <= 10.0);
    let falsetickers = [0, 1, 2].map(|server| node["servers"][server]["falseticker"].clone());
    assert_eq!(falsetickers, [true, false, false]);
    for seed in 0..20 {
        let world = run(&json!({ "cast": { "servers": 4, "nodes": 1 }, "seed": seed,
            "latency": { "model": "uniform", "min_ms": 20, "max_ms": 60 },
            "settings": { "spread_ms": 0, "mode": "ntp" }, "script": [set(0, 60_000)] }));
        assert!(state(&*world, 4)["worst_error_ms"].as_f64().unwrap() <= 20.0);
    }
}

#[test]
fn ntp_says_why_it_never_sets_a_clock() {
    let crash = json!({ "do": "crash", "node": 0 });
    let slow = json!({ "do": "slow", "extra_ms": 600 });
    for (fault, status, why) in [
        (set(0, 60_000), "servers-disagree", "agrees on the time"),
        (crash, "no-majority", "replies in time"),
        (slow, "no-reply", "within the sync interval"),
    ] {
        let world = run(&json!({ "cast": { "servers": 2, "nodes": 1 },
            "settings": { "mode": "ntp" }, "script": [fault] }));
        let node = state(&*world, 2);
        assert_eq!(
            (&node["status"], &node["set_to"]),
            (&json!(status), &Value::Null)
        );
        assert!(alert(&*world).ends_with(why), "{}", alert(&*world));
        assert!(why_bound_is_unchecked(&*world).starts_with("NTP has never"));
    }
}

#[test]
fn a_server_that_is_silent_for_eight_polls_has_no_vote() {
    let status = |until: u32| {
        let world = run(
            &json!({ "cast": { "servers": 2, "nodes": 1 }, "until_ms": until,
            "settings": { "mode": "ntp" }, "script": [{ "at_ms": 500, "do": "crash", "node": 0 }] }),
        );
        state(&*world, 2)["status"].clone()
    };
    assert_eq!([7500, 8500].map(status), ["synchronized", "no-majority"]);
}

#[test]
fn ntp_prefers_the_newest_of_equally_fast_samples() {
    for mode in ["ntp", "cristian"] {
        let world = run(
            &json!({ "cast": { "servers": 1, "nodes": 1 }, "until_ms": 700_000,
            "latency": { "model": "constant", "ms": 1 },
            "settings": { "spread_ms": 0, "slew": false, "mode": mode, "period_ms": 64_000 },
            "script": [{ "do": "drift", "node": 1, "ppm": -15 }] }),
        );
        let worst = metric(&*world, "worst_error_ms");
        assert!((worst - 0.96).abs() < 0.005, "{mode}: {worst}");
        assert_eq!(broken(&*world), [""; 0]);
    }
}

#[test]
fn the_error_bound_of_ntp_covers_the_age_of_its_samples() {
    for seed in 0..12 {
        let servers = 1 + seed % 3;
        let world = run(
            &json!({ "cast": { "servers": servers, "nodes": 1 }, "seed": seed,
            "until_ms": 3_000_000, "latency": { "model": "exponential", "min_ms": 0.1, "mean_ms": 3 },
            "settings": { "slew": false, "mode": "ntp", "period_ms": 64_000 },
            "script": [{ "do": "drift", "node": servers, "ppm": -15 }] }),
        );
        assert_eq!(verdicts(&*world)[0].status, Status::Holds, "{seed}");
    }
}

#[test]
fn berkeley_keeps_its_average_while_a_clock_is_slewed() {
    let restart = json!({ "at_ms": 2700, "do": "restart", "node": 1 });
    let twice = json!({ "do": "duplicate", "within_ms": 3000 });
    for (ahead, fault) in [(1, None), (0, None), (1, Some(restart)), (1, Some(twice))] {
        let script: Vec<Value> = [set(ahead, 1_500_000), set(2, -600_000)]
            .into_iter()
            .chain(fault)
            .collect();
        let world = run(
            &json!({ "cast": { "servers": 1, "nodes": 2 }, "until_ms": 20_000,
            "settings": { "spread_ms": 0, "mode": "berkeley" }, "script": script }),
        );
        for node in 0..3 {
            let remaining = state(&*world, node)["slew_remaining_ms"].as_f64().unwrap();
            let goal = offset_ms(&*world, node) - remaining;
            assert!(
                (goal - 300_000.0).abs() < 0.001,
                "{node}: {goal} with {script:?}"
            );
        }
        assert_eq!(state(&*world, ahead)["status"], "slewing");
        assert_eq!(verdicts(&*world)[2].status.name(), "not-checked");
        assert!(why_bound_is_unchecked(&*world).contains("external time source"));
    }
}

#[test]
fn late_adjustments_do_not_add_up() {
    let late = json!({ "do": "slow", "kinds": ["adjust"], "extra_ms": 1700 });
    let world = run(
        &json!({ "cast": { "servers": 1, "nodes": 2 }, "until_ms": 40_000,
        "settings": { "spread_ms": 0, "mode": "berkeley", "slew": false },
        "script": [set(1, 25_000), set(2, -10_000), late] }),
    );
    assert_eq!(metric(&*world, "worst_error_ms"), 25_000.0);
    assert!(metric(&*world, "apart_ms") < 10.0);
}

#[test]
fn a_short_sync_interval_does_not_stop_slewing() {
    let world = run(
        &json!({ "cast": { "servers": 1, "nodes": 1 }, "until_ms": 10_050,
        "settings": { "spread_ms": 0, "period_ms": 50 }, "script": [set(1, 100)] }),
    );
    assert_eq!(offset_ms(&*world, 1), 95.0);
}

#[test]
fn the_worst_error_is_that_of_the_whole_run() {
    let at =
        |ms: u32, by: i64| json!({ "at_ms": ms, "do": "set-clock", "node": 0, "offset_ms": by });
    let world =
        run(&json!({ "settings": { "spread_ms": 0 }, "script": [at(300, 700), at(400, -700)] }));
    let errors = ["worst_error_ms", "error_ms"].map(|name| metric(&*world, name));
    assert_eq!(errors, [700.0, 0.0]);
    assert!(!guarantee(&*world, "bound").is_guaranteed());
}

#[test]
fn a_restart_keeps_a_clock_that_is_on_time() {
    let restart = json!({ "at_ms": 1500, "do": "restart", "node": 1 });
    let world = run(&json!({ "until_ms": 1505, "script": [restart] }));
    assert_eq!(offset_ms(&*world, 1), 0.0);
}

#[test]
fn cristian_gives_the_answers_of_the_textbook() {
    for (min, bound) in [(0, 10), (8, 2)] {
        let world = run(
            &json!({ "cast": { "servers": 1, "nodes": 1 }, "until_ms": 67.5, "settings":
            { "round_trips": "22, 25, 20", "min_delay_ms": min, "time_of_day": "10:54:28.285" } }),
        );
        let node = state(&*world, 1);
        assert_eq!([&node["set_to"], &node["time_of_day"]], ["10:54:28.352"; 2]);
        assert_eq!(node["round_trip_ms"], 20.0);
        assert_eq!(node["error_bound_ms"], f64::from(bound));
        assert_eq!(verdicts(&*world)[0].status, Status::Holds);
        let card = world.visuals().card(NodeId(1)).spoken();
        let shown = card.contains("set to 10:54:28.352") && card.contains(&format!("± {bound} ms"));
        assert!(shown, "{card}");
    }
}

#[test]
fn a_minimum_delay_that_is_wrong_violates_the_bound() {
    let slow = json!({ "do": "slow", "from": 0, "extra_ms": 40 });
    let world = run(&json!({ "settings": { "min_delay_ms": 15 }, "script": [slow] }));
    assert_eq!(broken(&*world), ["bound"]);
    assert!(!guarantee(&*world, "bound").is_guaranteed());
}

#[test]
fn unreadable_times_are_refused_with_their_path() {
    let times = ["24:00", "10:60", "10", "10:54:28.1234", "-1:00", "1:2:3:4"];
    let trips = ["22 ms", ",", "-3", "60001", "99999999999999999999"];
    for (name, texts) in [("time_of_day", &times[..]), ("round_trips", &trips[..])] {
        for text in texts {
            let document = json!({ "protocol": "clocks", "settings": { name: text } });
            let problem = Scenario::from_value(&document).unwrap_err();
            assert_eq!(problem.path, format!("settings.{name}"), "{text}");
        }
    }
}
