//! Published cases and variations: recovery after an outage, lost jobs, and the reported state.

use super::scenario;
use quorumscope_engine::analysis::verdict::{Status, Verdict, verdicts};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::{World, open};
use quorumscope_testkit::finish;
use quorumscope_testkit::inspect::state;
use serde_json::{Value, json};

fn run(fields: &Value) -> Box<dyn World> {
    quorumscope_testkit::run(&scenario(fields))
}

fn verdict(world: &dyn World, name: &str) -> Verdict {
    let mut all = world.properties().iter().zip(verdicts(world));
    let found = all.find(|(property, _)| property.promise.name == name);
    found.unwrap_or_else(|| panic!("no property {name}")).1
}

fn even(rate: u32, work_ms: f64) -> Value {
    json!({ "requests": 1_000_000, "arrivals": "even", "rate_per_s": rate, "work_ms": work_ms })
}

/// Returns the example of Bronson et al.: a capacity of 300 requests per second, and an outage of
/// 10 s.
fn outage(rate: u32, attempts: u32, mut fault: Value, until: u32) -> Value {
    fault["at_ms"] = json!(2000);
    fault["until_ms"] = json!(12_000);
    json!({ "cast": { "servers": 1 }, "clients": 8, "workload": even(rate, 3.333),
        "settings": { "attempts": attempts }, "script": [fault], "until_ms": until })
}

fn stopped() -> Value {
    json!({ "do": "weaken", "node": 1, "per_mille": 1 })
}

#[test]
fn a_retry_storm_above_80_percent_load_violates_recovery() {
    let storm = verdict(&*run(&outage(280, 2, stopped(), 300_000)), "recovery");
    assert_eq!(storm.status, Status::Violated);
    assert!(!storm.given.is_guaranteed());
    let early = verdict(&*run(&outage(280, 2, stopped(), 20_000)), "recovery");
    let why = early.status.reason();
    assert!(why.is_some_and(|why| why.contains("has until")), "{why:?}");
}

#[test]
fn a_steady_load_above_80_percent_recovers_without_retries() {
    let steady = verdict(&*run(&outage(255, 1, stopped(), 75_000)), "recovery");
    assert_eq!(steady.status, Status::Holds);
    assert!(steady.given.is_guaranteed());
}

#[test]
fn work_in_transit_is_part_of_the_backlog() {
    let held = |from: u16, to: u16| json!({ "do": "cut", "from": from, "to": to, "hold": true });
    let slowed = |extra: u32| json!({ "do": "slow", "from": 0, "to": 1, "extra_ms": extra });
    for (rate, fault, until) in [
        (140, held(0, 1), 20_000),
        (140, held(0, 1), 30_000),
        (140, stopped(), 20_000),
        (200, slowed(10_000), 45_000),
        (200, slowed(20_000), 55_000),
    ] {
        let fields = outage(rate, 1, fault, until);
        let mut world = open(&scenario(&fields));
        for at in (1000..until).step_by(1000) {
            world.run_until(Time::ZERO + Span::from_ms(at.into()), u64::MAX);
            let status = verdict(&*world, "recovery").status;
            assert_ne!(status, Status::Violated, "at {at}: {fields}");
        }
        finish(world.as_mut());
        let status = verdict(&*world, "recovery").status;
        assert_eq!(status, Status::Holds, "{fields}");
    }
}

#[test]
fn a_backlog_at_one_server_drains_at_the_speed_of_that_server() {
    let world = run(&json!({ "workload": even(50, 10.0), "until_ms": 25_000,
        "settings": { "policy": "fan-out" },
        "script": [{ "at_ms": 1000, "until_ms": 11_000, "do": "weaken", "node": 1, "per_mille": 1 }] }));
    assert_eq!(verdict(&*world, "recovery").status, Status::Holds);
}

#[test]
fn a_queue_limit_beyond_the_timeout_prevents_no_storm() {
    let mut fields = outage(200, 2, stopped(), 100);
    fields["settings"]["queue"] = json!(5000);
    assert!(!verdict(&*run(&fields), "recovery").given.is_guaranteed());
}

#[test]
fn an_unchecked_property_gives_a_reason() {
    let world = run(&json!({ "workload": even(500, 10.0), "until_ms": 1000 }));
    for (name, expected) in [
        ("recovery", "capacity"),
        ("no-single-point", "one server fewer"),
    ] {
        let status = verdict(&*world, name).status;
        assert!(
            status.reason().is_some_and(|why| why.contains(expected)),
            "{status:?}"
        );
    }
    let status = verdict(&*run(&json!({})), "no-single-point").status;
    assert!(status.reason().is_some_and(|why| why.contains("No crash")));
}

/// Returns how many requests each of three servers processes from 4.1 s to 7.1 s.
fn shares(settings: &Value, script: &Value) -> [u64; 3] {
    let mut world = open(&scenario(&json!({ "cast": { "servers": 3 },
        "workload": even(200, 10.0), "settings": settings, "script": script })));
    let mut done = |at| {
        world.run_until(Time::ZERO + Span::from_ms(at), u64::MAX);
        [1, 2, 3].map(|server| world.summary(NodeId(server)).done)
    };
    let before = done(4100);
    let after = done(7100);
    [0, 1, 2].map(|index| after[index] - before[index])
}

#[test]
fn lost_jobs_do_not_keep_a_server_unused() {
    let during = |mut fault: Value| {
        fault["at_ms"] = json!(1000);
        fault["until_ms"] = json!(3000);
        json!([fault])
    };
    let crash = json!([{ "at_ms": 1000, "do": "crash", "node": 1 },
        { "at_ms": 3000, "do": "restart", "node": 1 }]);
    let scripts = [
        crash,
        during(json!({ "do": "cut", "from": 0, "to": 1 })),
        during(json!({ "do": "cut", "from": 1, "to": 0 })),
        during(json!({ "do": "silence", "node": 1 })),
    ];
    for policy in ["least-loaded", "fastest", "two-choices", "central"] {
        let plain = json!({ "policy": policy });
        let retrying = json!({ "policy": policy, "attempts": 8, "backoff_ms": 60_000 });
        for settings in [plain, retrying] {
            for script in &scripts {
                let shares = shares(&settings, script);
                let even = shares.iter().all(|share| (170..=235).contains(share));
                assert!(even, "{shares:?} with {settings} and {script}");
            }
        }
    }
}

#[test]
fn the_central_queue_moves_on_without_a_further_message() {
    let request = |at: u32| json!({ "at_ms": at, "do": "request", "client": 2 });
    let world = run(&json!({ "cast": { "servers": 1, "clients": 1 },
        "workload": { "requests": 0 }, "settings": { "policy": "central" },
        "script": [{ "do": "omit", "kinds": ["result"], "until_ms": 100 }, request(0), request(500)] }));
    assert_eq!(super::latencies(&*world), [514.0]);
}

#[test]
fn autoscaling_starts_a_server_again_that_crashed_while_booting() {
    let world = run(
        &json!({ "cast": { "servers": 2 }, "workload": even(90, 1.0),
        "settings": { "scale_every_ms": 1000 }, "until_ms": 9000,
        "script": [{ "at_ms": 1500, "do": "crash", "node": 2 },
            { "at_ms": 2000, "do": "restart", "node": 2 }] }),
    );
    assert_eq!(state(&*world, 0)["servers"][1]["status"], "in-rotation");
}

#[test]
fn a_part_that_one_server_processes_twice_violates_done_once() {
    let world = run(&json!({ "cast": { "servers": 2, "clients": 1 },
        "workload": { "requests": 1 }, "settings": { "policy": "fan-out", "attempts": 2 },
        "script": [{ "do": "crash", "node": 2 }] }));
    assert_eq!(verdict(&*world, "done-once").status, Status::Violated);
}

#[test]
fn the_state_of_each_role_is_reported() {
    let world = run(
        &json!({ "cast": { "servers": 2, "providers": 1, "clients": 1 },
        "workload": { "requests": 4 }, "script": [{ "do": "crash", "node": 2 }] }),
    );
    let server = |id: u16| json!({ "id": id, "status": "in-rotation", "outstanding": 0 });
    let mut balancer = state(&*world, 0);
    // The run ends at the client's timeout, one hop before the load balancer's.
    assert_eq!(balancer["servers"][1]["outstanding"], 1);
    balancer["servers"][1]["outstanding"] = json!(0);
    let expected = json!({ "servers": [server(1), server(2)], "queue_length": 0, "responses": 2,
        "rejected": 0, "hedged": 0, "ignored_results": 0 });
    assert_eq!(balancer, expected);
    let expected = json!({ "busy_cores": 0, "queue_length": 0, "backlog_ms": 0.0, "processed": 2,
        "rejected": 0, "queue_timeouts": 0, "outstanding_calls": 0, "circuit_breakers": ["closed"],
        "balance": 0, "recorded_calls": 0 });
    assert_eq!(state(&*world, 1), expected);
    let expected = json!({ "busy_cores": 0, "queue_length": 0, "processed": 2 });
    assert_eq!(state(&*world, 3), expected);
    let expected = json!({ "target": 0, "succeeded": 2, "fallbacks": 0, "failed": 2,
        "outstanding": 0, "retries": 0, "ignored_responses": 0 });
    assert_eq!(state(&*world, 4), expected);
}
