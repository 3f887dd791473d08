//! Tests the pacemaker in whole runs, and the liveness that it gives.

use crate::{applications, assert_outcome, document, log, recorded};
use quorumscope_engine::trace::EventKind;
use quorumscope_engine::world::World;
use quorumscope_testkit::assertions::guarantee;
use quorumscope_testkit::inspect::latencies;
use serde_json::{Value, json};

fn run(fields: &Value) -> Box<dyn World> {
    recorded(&document(fields))
}

/// The longest view timer that was set, in milliseconds.
fn longest_timeout(world: &dyn World) -> Option<u64> {
    let spans = world
        .event_log()
        .events
        .iter()
        .filter_map(|event| match event.kind {
            EventKind::TimerSet {
                timer: "view",
                until,
            } => Some(until.since(event.at).0 / 1000),
            _ => None,
        });
    spans.max()
}

#[test]
fn rolling_restarts_do_not_keep_every_timer_from_expiring() {
    let restarts = (0..26)
        .map(|turn| json!({ "at_ms": 3500 + 1000 * turn, "do": "restart", "node": turn % 4 }));
    let loss = json!({ "do": "cut", "kinds": ["vote"], "until_ms": 3200 });
    let world =
        run(&json!({ "script": Vec::from_iter(restarts.chain([loss])), "until_ms": 30_000 }));
    let found = latencies(&*world);
    assert!(matches!(found[..], [..8000.0]), "{found:?}");
}

#[test]
fn a_request_that_one_replica_holds_is_served_after_one_timeout() {
    let cuts = [0, 1, 2].map(|to| json!({ "do": "cut", "from": 4, "to": to }));
    for variant in ["chained", "basic"] {
        let world = run(&json!({ "script": cuts, "settings": { "variant": variant } }));
        assert_eq!(latencies(&*world), [1100.0], "{variant}");
        assert_eq!(applications(&*world, "next-view"), []);
    }
}

#[test]
fn a_leader_that_crashes_while_sending_costs_one_doubling_and_no_other_turn() {
    let world = run(&json!({ "clients": 2, "script": [
        { "do": "cut", "from": 0, "to": 3, "at_ms": 65, "until_ms": 75 },
        { "do": "cut", "from": 0, "kinds": ["vote"], "at_ms": 65, "until_ms": 75 },
        { "do": "crash", "node": 0, "at_ms": 71 }] }));
    let entered = applications(&*world, "next-view");
    assert_eq!(
        Vec::from_iter(entered.iter().map(|application| application.2)),
        [5; 3]
    );
    assert!(longest_timeout(&*world) <= Some(2000));
    assert_eq!(latencies(&*world).len(), 2);
    assert_outcome(&*world, "tolerated", "gave up on replica 0 as their leader");
}

#[test]
fn a_dead_leader_fails_two_views_but_doubles_the_timeout_once() {
    let world =
        run(&json!({ "workload": { "requests": 8 }, "script": [{ "do": "crash", "node": 1 }] }));
    let slow = Vec::from_iter(
        latencies(&*world)
            .into_iter()
            .filter(|latency| *latency > 100.0),
    );
    assert_eq!(
        (slow, longest_timeout(&*world)),
        (vec![2120.0; 3], Some(2000))
    );
    assert_outcome(
        &*world,
        "tolerated",
        "their leader, and replica 2 took over",
    );
}

#[test]
fn a_traitor_cannot_take_the_turn_of_its_successor() {
    let world = run(
        &json!({ "nodes": 5, "settings": { "views_per_leader": 1 }, "script": [
        { "do": "corrupt", "node": 0, "behaviour": "fork", "depth": 1 },
        { "do": "cut", "from": 0, "to": 4 },
        { "do": "cut", "from": 0, "kinds": ["vote", "timeout", "new-view"] }] }),
    );
    assert_eq!(log(&*world, 4), ["2:c5#1"]);
    assert!(guarantee(&*world, "progress").is_guaranteed());
}

#[test]
fn liveness_is_guaranteed_exactly_with_four_correct_views_in_a_row() {
    for (n, k, faulty, is_live) in [
        (4, 1, &[0][..], false),
        (4, 2, &[0], true),
        (5, 1, &[0], true),
        (7, 1, &[0, 2], true),
        (7, 1, &[0, 3], false),
    ] {
        for fault in [
            json!({ "do": "crash" }),
            json!({ "do": "isolate" }),
            json!({ "do": "corrupt", "behaviour": "withhold" }),
        ] {
            let script = faulty
                .iter()
                .map(|node| crate::merged(fault.clone(), &json!({ "node": node })));
            let fields = json!({ "nodes": n, "settings": { "views_per_leader": k }, "script": Vec::from_iter(script) });
            let world = run(&fields);
            let found = (
                guarantee(&*world, "progress").is_guaranteed(),
                latencies(&*world).len() == 1,
            );
            assert_eq!(found, (is_live, is_live), "{fields}");
        }
    }
}

#[test]
fn a_run_that_ends_too_early_names_the_leader_that_is_awaited() {
    let crash = |node| json!({ "do": "crash", "node": node });
    let silent = json!({ "do": "corrupt", "node": 0, "behaviour": "silent" });
    for (script, until_ms, part) in [
        (json!([silent]), 900, "replica 0, which is a traitor."),
        (json!([crash(0)]), 900, "replica 0, which is down."),
        (
            json!([crash(0), crash(1)]),
            2900,
            "replica 1, which is down; each failed",
        ),
        (
            json!([crash(0)]),
            1050,
            "their leader, replica 1; each failed",
        ),
    ] {
        let world = run(&json!({ "nodes": 7, "script": script, "until_ms": until_ms }));
        assert_outcome(&*world, "out-of-time", part);
    }
}
