//! Stale-while-revalidate (RFC 5861), unchecked properties, and the reported state.

use super::{request, run};
use quorumscope_engine::analysis::verdict::{Status, verdicts};
use quorumscope_engine::world::World;
use quorumscope_testkit::assertions::sent;
use quorumscope_testkit::inspect::{latencies, state};
use serde_json::{Value, json};

/// Returns a run in which one edge cache, with a TTL of 1 s, fetches key 0 at the start, and the
/// origin then turns slow.
fn slow_origin(mut settings: Value, actions: &[Value]) -> Box<dyn World> {
    settings["ttl_ms"] = json!(1000);
    let slow = json!({ "at_ms": 500, "do": "slow", "from": 0, "to": 1, "extra_ms": 300 });
    let script = [&[request(0, 2, true), slow], actions].concat();
    run(
        &json!({ "cast": { "edges": 1 }, "clients": 2, "settings": settings, "script": script,
        "latency": { "model": "constant", "ms": 20 }, "workload": { "requests": 0, "keys": 1 } }),
    )
}

fn window(ms: u32) -> Value {
    json!({ "stale_while_revalidate_ms": ms })
}

fn status(world: &dyn World, name: &str) -> Status {
    let mut all = world.properties().iter().zip(verdicts(world));
    let found = all.find(|(property, _)| property.promise.name == name);
    found
        .unwrap_or_else(|| panic!("no property {name}"))
        .1
        .status
}

#[test]
fn an_expired_entry_is_served_at_once_and_fetched_once() {
    let gets = [request(1500, 2, true), request(1550, 3, true)];
    let world = slow_origin(window(60_000), &gets);
    assert_eq!(latencies(&*world), [80.0, 40.0, 40.0]);
    assert_eq!(sent(&*world, "fetch"), 2);
    assert_eq!(status(&*world, "one-fetch"), Status::Holds);
    for settings in [json!({}), window(0), window(500)] {
        let world = slow_origin(settings, &gets);
        assert_eq!(latencies(&*world), [80.0, 380.0, 330.0]);
    }
}

#[test]
fn a_get_after_the_window_waits_for_the_background_fetch() {
    let world = slow_origin(
        window(520),
        &[request(1500, 2, true), request(1550, 3, true)],
    );
    assert_eq!(latencies(&*world), [80.0, 40.0, 330.0]);
    assert_eq!(state(&*world, 1)["coalesced"], 1);
}

#[test]
fn the_window_extends_the_staleness_bound_and_no_more() {
    let actions = [
        request(100, 3, false),
        request(5000, 2, true),
        request(5500, 2, true),
    ];
    let world = slow_origin(window(5000), &actions);
    assert_eq!(status(&*world, "fresh"), Status::Violated);
    assert_eq!(status(&*world, "bounded-stale"), Status::Holds);
    let drift = json!({ "do": "drift", "node": 1, "ppm": -500_000 });
    let world = slow_origin(
        window(5000),
        &[drift, request(100, 3, false), request(7000, 2, true)],
    );
    assert_eq!(status(&*world, "bounded-stale"), Status::Violated);
}

#[test]
fn an_invalidated_entry_is_not_served_within_the_window() {
    let mut settings = window(60_000);
    settings["coherence"] = json!("invalidate");
    let world = slow_origin(settings, &[request(100, 3, false), request(1500, 2, true)]);
    assert_eq!(latencies(&*world), [80.0, 380.0, 40.0]);
}

#[test]
fn a_reply_that_is_slower_than_the_ttl_still_refreshes_the_entry() {
    let mut settings = window(60_000);
    settings["fetch_timeout_ms"] = json!(5000);
    let slower = json!({ "at_ms": 600, "do": "slow", "from": 1, "to": 0, "extra_ms": 1000 });
    let world = slow_origin(
        settings,
        &[request(100, 3, false), slower, request(1500, 2, true)],
    );
    assert_eq!(state(&*world, 1)["entries"][0]["version"], 1);
}

#[test]
fn frequent_writes_do_not_hide_a_stale_value() {
    let mut actions: Vec<Value> = (10..170).map(|step| request(step * 10, 3, false)).collect();
    actions.push(json!({ "do": "drift", "node": 1, "ppm": -500_000 }));
    actions.push(request(1700, 2, true));
    let world = slow_origin(json!({}), &actions);
    assert_eq!(status(&*world, "bounded-stale"), Status::Violated);
}

#[test]
fn unchecked_properties_give_a_reason() {
    let world = run(&json!({ "settings": { "coherence": "invalidate" } }));
    for (name, says) in [("bounded-stale", "no bound"), ("converges", "written key")] {
        let status = status(&*world, name);
        assert!(
            status.reason().is_some_and(|why| why.contains(says)),
            "{status:?}"
        );
    }
}

#[test]
fn the_state_of_each_role_is_reported() {
    let world = slow_origin(json!({}), &[request(100, 3, false), request(600, 2, true)]);
    let origin = json!({ "entries": [{ "key": 0, "version": 1, "write": "c3#1" }],
        "waiting_puts": 0, "served": 2 });
    assert_eq!(state(&*world, 0), origin);
    let entry = json!({ "key": 0, "version": 0, "write": null, "age_ms": 620.0,
        "expires_in_ms": 380.0, "expired": false });
    let edge = json!({ "entries": [entry], "fetching": [], "hits": 1, "misses": 1,
        "coalesced": 0, "expired_served": 0 });
    assert_eq!(state(&*world, 1), edge);
    let client = json!({ "succeeded": 2, "failed": 0, "outstanding": 0, "failovers": 0,
        "avoided_edges": [] });
    assert_eq!(state(&*world, 2), client);
}

#[test]
fn a_key_is_cached_again_after_the_origin_loses_its_disk() {
    let wipe = json!({ "at_ms": 500, "do": "restart", "node": 0, "keeps": "nothing" });
    let world = run(&json!({
        "cast": { "edges": 1 }, "clients": 2, "workload": { "requests": 0, "keys": 1 },
        "settings": { "ttl_ms": 1000 },
        "script": [request(0, 3, false), request(100, 2, true), wipe, request(2000, 2, true), request(2200, 2, true)]
    }));
    let edge = state(&*world, 1);
    assert_eq!(edge["entries"][0]["version"], 0);
    assert_eq!(edge["hits"], 1);
}

#[test]
fn a_put_does_not_wait_for_a_released_lease() {
    let crash = json!({ "at_ms": 1000, "do": "crash", "node": 1 });
    let world = run(&json!({
        "cast": { "edges": 2, "clients": 2 }, "workload": { "requests": 0 },
        "settings": { "coherence": "lease" }, "until_ms": 30_000,
        "script": [request(0, 3, true), crash, request(9000, 4, true), request(9500, 4, false)]
    }));
    let (at, _) = world.event_log().requests[4][1].response.unwrap();
    assert_eq!(at.ms(), 10_030.0);
}
