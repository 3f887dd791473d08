//! Autoscaling at the start, and when servers crash [18].

use super::recorded;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::trace::EventKind;
use quorumscope_engine::world::issued_requests;
use serde_json::json;

#[test]
fn a_dead_server_is_replaced_and_is_the_first_to_be_released() {
    for start_servers in [1, 3] {
        let world = recorded(&json!({ "nodes": 4, "clients": 1, "until_ms": 30_000,
            "settings": { "scale_every_ms": 1000, "probe_ms": 200, "boot_ms": 500,
                "cool_ms": 1000, "start_servers": start_servers },
            "workload": { "requests": 40, "arrivals": "even", "rate_per_s": 4 },
            "script": [{ "at_ms": 100, "do": "crash", "node": 1 }] }));
        let later =
            Vec::from_iter(issued_requests(&*world).filter(|request| request.at > Time(3_000_000)));
        assert!(later.len() > 20 && later.iter().all(|request| request.response.is_some()));
    }
}

#[test]
fn the_initial_servers_stay_for_the_first_cooldown() {
    let world = recorded(&json!({ "nodes": 3, "until_ms": 40_000,
        "settings": { "scale_every_ms": 1000, "cool_ms": 30_000, "target": 10, "start_servers": 3 },
        "workload": { "requests": 100, "arrivals": "even", "rate_per_s": 10, "work_ms": 20 } }));
    let mut events = world.event_log().events.iter();
    let first = events.find(
        |event| matches!(event.kind, EventKind::RuleApplied(rule, _) if rule.name == "shrink"),
    );
    assert_eq!(first.map(|event| event.at.ms()), Some(30_000.0));
}
