//! A message that arrives exactly at its deadline is in time, in every system with a stated bound.

use quorumscope_engine::check::property::Guarantee;
use quorumscope_engine::trace::EventKind;
use quorumscope_engine::world::{World, open};
use quorumscope_tests::assertions::guarantee;
use quorumscope_tests::{finish, read};
use serde_json::{Value, json};

/// The cases of a message that arrives at its deadline. Each has a timeout's name, the milliseconds
/// that the awaited message takes, and the scenario.
const TIES: &[(&str, u32, &str)] = &[
    (
        "timeout_ms",
        20,
        r#"{ "protocol": "election", "nodes": 4, "settings": { "probe_ms": 0 } }"#,
    ),
    (
        "wait_ms",
        150,
        r#"{ "protocol": "election", "nodes": 2, "settings": { "probe_ms": 0 } }"#,
    ),
    (
        "timeout_ms",
        20,
        r#"{ "protocol": "election", "nodes": 4, "settings": { "algorithm": "ring-list", "probe_ms": 0 } }"#,
    ),
    (
        "timeout_ms",
        20,
        r#"{ "protocol": "election", "nodes": 3, "settings": { "algorithm": "chang-roberts", "probe_ms": 300 } }"#,
    ),
    ("timeout_ms", 20, r#"{ "protocol": "commit" }"#),
    ("doubt_ms", 20, r#"{ "protocol": "commit" }"#),
    ("dawn_ms", 40, r#"{ "protocol": "armies" }"#),
    (
        "timeout_ms",
        20,
        r#"{ "protocol": "commit", "settings": { "phases": 3 } }"#,
    ),
    (
        "retry_ms",
        40,
        r#"{ "protocol": "paxos", "settings": { "backoff_ms": 0, "starters": 1 } }"#,
    ),
    ("view_timeout_ms", 30, r#"{ "protocol": "hotstuff" }"#),
    ("client_timeout_ms", 90, r#"{ "protocol": "hotstuff" }"#),
    ("timeout_ms", 20, r#"{ "protocol": "chord" }"#),
    (
        "period_ms",
        40,
        r#"{ "protocol": "clocks", "settings": { "mode": "berkeley" } }"#,
    ),
    (
        "timeout_ms",
        100,
        r#"{ "protocol": "detector", "settings": { "beat_ms": 100 } }"#,
    ),
    (
        "ack_ms",
        20,
        r#"{ "protocol": "detector", "settings": { "mode": "swim" } }"#,
    ),
    (
        "beat_ms",
        20,
        r#"{ "protocol": "detector", "nodes": 2, "settings": { "mode": "swim", "ack_ms": 10 } }"#,
    ),
    (
        "timeout_ms",
        20,
        r#"{ "protocol": "store", "workload": { "reads_per_mille": 1000 } }"#,
    ),
    ("timeout_ms", 40, r#"{ "protocol": "cache" }"#),
    ("fetch_timeout_ms", 20, r#"{ "protocol": "cache" }"#),
    (
        "lease_ms",
        70,
        r#"{ "protocol": "mutex", "settings": { "algorithm": "lease", "entries": 0 }, "script": [{ "do": "acquire", "node": 0 }] }"#,
    ),
    (
        "timeout_ms",
        50,
        r#"{ "protocol": "service", "cast": { "clients": 1 }, "workload": { "work_ms": 10 }, "settings": { "attempts": 2 } }"#,
    ),
    ("probe_ms", 20, r#"{ "protocol": "service" }"#),
    ("ack_ms", 20, r#"{ "protocol": "hadoop" }"#),
];

/// The cases of a stated bound. Each has a timeout's name, the least value with which a property is
/// guaranteed, that property, and the scenario.
const BOUNDS: &[(&str, u32, &str, &str)] = &[
    ("dawn_ms", 40, "agreement", r#"{ "protocol": "armies" }"#),
    (
        "timeout_ms",
        20,
        "one-leader",
        r#"{ "protocol": "election" }"#,
    ),
    (
        "wait_ms",
        170,
        "one-leader",
        r#"{ "protocol": "election" }"#,
    ),
    (
        "timeout_ms",
        20,
        "non-triviality",
        r#"{ "protocol": "commit" }"#,
    ),
    (
        "doubt_ms",
        10,
        "non-triviality",
        r#"{ "protocol": "commit" }"#,
    ),
    (
        "doubt_ms",
        60,
        "agreement",
        r#"{ "protocol": "commit", "settings": { "phases": 3, "timeout_ms": 20 } }"#,
    ),
    (
        "retry_ms",
        40,
        "progress",
        r#"{ "protocol": "paxos", "settings": { "backoff_ms": 0, "starters": 1 } }"#,
    ),
    ("timeout_ms", 20, "connected", r#"{ "protocol": "chord" }"#),
    (
        "period_ms",
        40,
        "close",
        r#"{ "protocol": "clocks", "settings": { "mode": "berkeley", "slew": false } }"#,
    ),
    (
        "timeout_ms",
        100,
        "accuracy",
        r#"{ "protocol": "detector", "settings": { "beat_ms": 100 } }"#,
    ),
    (
        "beat_ms",
        20,
        "accuracy",
        r#"{ "protocol": "detector", "settings": { "mode": "swim", "ack_ms": 10 } }"#,
    ),
    ("timeout_ms", 40, "available", r#"{ "protocol": "store" }"#),
    (
        "lease_ms",
        60,
        "mutual-exclusion",
        r#"{ "protocol": "mutex", "settings": { "algorithm": "lease" } }"#,
    ),
];

/// Runs and records a scenario with this timeout, and with every message taking 10 ms.
fn run_with(scenario: &str, setting: &str, ms: f64) -> Box<dyn World> {
    let mut document: Value = serde_json::from_str(scenario).expect("JSON");
    document["latency"] = json!({ "model": "constant", "ms": 10 });
    document["until_ms"] = 1995.into();
    document["settings"][setting] = ms.into();
    let mut world = open(&read(&document));
    world.record(true);
    finish(world.as_mut());
    world
}

/// Counts the messages of each kind that were sent, the rules that fired, and the requests that
/// failed.
fn counts(world: &dyn World) -> (Vec<u64>, usize, usize) {
    let log = world.event_log();
    let rules = log
        .events
        .iter()
        .filter(|event| matches!(event.kind, EventKind::RuleApplied(..)));
    let failed = log
        .requests
        .iter()
        .flat_map(|request| request.iter())
        .filter(|request| request.failed.is_some());
    (world.stats().sent.to_vec(), rules.count(), failed.count())
}

#[test]
fn a_message_at_its_deadline_is_in_time_and_a_later_one_is_not() {
    for &(setting, ms, scenario) in TIES {
        let [shorter, exact, longer] = [-0.002, 0.0, 0.002]
            .map(|extra| counts(&*run_with(scenario, setting, f64::from(ms) + extra)));
        assert_eq!(exact, longer, "{setting} in {scenario}");
        assert_ne!(exact, shorter, "{setting} in {scenario}");
    }
}

#[test]
fn guarantees_begin_at_the_bound_and_hold_there() {
    for &(setting, ms, property, scenario) in BOUNDS {
        let [shorter, exact] =
            [-0.002, 0.0].map(|extra| run_with(scenario, setting, f64::from(ms) + extra));
        let is_guaranteed = |world| matches!(guarantee(world, property), Guarantee::Promised);
        assert!(!is_guaranteed(&*shorter), "{setting} in {scenario}");
        assert!(is_guaranteed(&*exact), "{setting} in {scenario}");
        let status = exact
            .properties()
            .iter()
            .find(|status| status.promise.name == property);
        assert!(status.unwrap().holds(), "{setting} in {scenario}");
    }
}
