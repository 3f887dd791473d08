//! Tests exam diagrams with known timestamps, named events, multicast, arrival times and verdicts.

use quorumscope_engine::analysis::verdict::{Status, verdicts};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::registry::presets::find;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::EventKind;
use quorumscope_engine::world::World;
use quorumscope_testkit::assertions::metric;
use quorumscope_testkit::channels::recorded;
use quorumscope_testkit::read;
use quorumscope_testkit::scripted_events::{document, eleven_events, events, scripted};
use serde_json::{Value, json};

/// Lists the name and timestamps of each event, node by node.
pub(super) fn named(world: &dyn World) -> String {
    let words = |event: &Value| {
        let name = event["name"].as_str().unwrap_or("?");
        format!("{name} {} {}", event["lamport"], event["vector"])
    };
    let all: Vec<String> = events(world).iter().map(words).collect();
    all.join("; ")
}

/// Returns the recipient and time of each delivery.
fn arrivals(world: &dyn World) -> Vec<(u16, f64)> {
    let events = world.event_log().events.iter();
    let delivered = events.filter(|event| matches!(event.kind, EventKind::Delivered(_)));
    (delivered.map(|event| (event.node.0, event.at.ms()))).collect()
}

#[test]
fn the_state_has_the_clocks_and_the_events_of_a_node() {
    let state = eleven_events().visuals().state(NodeId(1));
    assert_eq!(state["vector"], json!([2, 4, 2]));
    assert_eq!(state["lamport"], 5);
    assert_eq!(state["event_count"], 4);
    let send = json!({ "number": 3, "name": null, "kind": "send", "lamport": 3,
        "vector": [0, 3, 0] });
    assert_eq!(state["events"][2], send);
}

#[test]
fn metrics_count_every_event_and_every_pair() {
    let document = json!({ "protocol": "logical", "settings": { "events": 200 } });
    let world = recorded(&read(&document));
    let logs = (0..4).flat_map(|node| world.details(NodeId(node)).log);
    let all: Vec<_> = logs.collect();
    let mut counts = [1097.0, 0.0, 0.0, 0.0];
    for (place, one) in all.iter().enumerate() {
        for other in &all[..place] {
            let mut entries = one.votes[0].1.iter().zip(&other.votes[0].1);
            if entries.clone().all(|(a, b)| a <= b) || entries.all(|(a, b)| a >= b) {
                counts[1] += 1.0;
            } else {
                counts[2] += 1.0;
                counts[3] += f64::from(u8::from(one.round != other.round));
            }
        }
    }
    let names = ["events", "ordered", "concurrent", "misleading"];
    assert_eq!(names.map(|name| metric(&*world, name)), counts);
}

#[test]
fn a_multicast_is_one_event() {
    let world = scripted(&json!([
        { "do": "event", "node": 0, "name": "a", "recipients": [2, 1], "received_as": "c,b" }
    ]));
    assert_eq!(named(&*world), "a 1 [1,0,0]; b 2 [1,1,0]; c 2 [1,0,1]");
}

#[test]
fn messages_arrive_when_the_script_says_unless_they_are_lost() {
    let send = |arrives: Value| json!({ "at_ms": 5, "do": "event", "node": 0, "recipients": [1, 2], "arrives_ms": arrives });
    let with = |fault: Value| arrivals(&*scripted(&json!([fault, send(json!([40, 6]))])));
    let alone = |arrives: Value| arrivals(&*scripted(&json!([send(arrives)])));
    assert_eq!(alone(json!(5)), [(1, 5.0), (2, 5.0)]);
    assert_eq!(alone(json!([9000, 7])), [(2, 7.0), (1, 9000.0)]);
    for fault in [
        json!({ "do": "slow", "extra_ms": 5000 }),
        json!({ "do": "corrupt", "node": 0, "behaviour": "delay", "delay_ms": 500 }),
    ] {
        assert_eq!(with(fault), [(2, 6.0), (1, 40.0)]);
    }
    assert_eq!(with(json!({ "do": "cut", "to": 2 })), [(1, 40.0)]);
}

#[test]
fn conflicting_values_are_rejected_with_their_path() {
    for (mut action, field) in [
        (json!({ "to": 1, "recipients": [2] }), "recipients"),
        (json!({ "recipients": [0, 1] }), "recipients"),
        (json!({ "arrives_ms": 20 }), "arrives_ms"),
        (json!({ "to": 1, "arrives_ms": 9 }), "arrives_ms"),
        (json!({ "to": 1, "arrives_ms": [20, 30] }), "arrives_ms"),
        (json!({ "to": 0, "message_name": "m" }), "message_name"),
        (json!({ "to": 1, "received_as": "a,b" }), "received_as"),
        (
            json!({ "recipients": [1, 2], "received_as": "a," }),
            "received_as",
        ),
        (json!({ "name": "a".repeat(17) }), "name"),
        (json!({ "name": "a\nb" }), "name"),
    ] {
        (action["do"], action["node"], action["at_ms"]) = ("event".into(), 0.into(), 10.into());
        let problem = Scenario::from_value(&document(&json!([action]))).unwrap_err();
        assert_eq!(problem.path, format!("script[0].{field}"), "{action}");
    }
}

#[test]
fn cards_name_the_latest_event() {
    let world = recorded(&find("named-events").unwrap().scenario());
    let last = |node| world.visuals().card(NodeId(node)).rows[1].spoken();
    assert_eq!([0, 2].map(last), ["b: sent", "f: received"]);
}

#[test]
fn what_follows_a_byzantine_send_is_not_checked() {
    let statuses = |to: u16| {
        let world = scripted(&json!([
            { "do": "corrupt", "node": 0, "behaviour": "delay", "delay_ms": 5 },
            { "at_ms": 1, "do": "event", "node": 1 - to, "to": to },
        ]));
        let all = verdicts(&*world).into_iter();
        all.map(|verdict| verdict.status).collect::<Vec<_>>()
    };
    assert_eq!(statuses(0), [Status::Holds, Status::Holds]);
    for status in statuses(1) {
        assert!(status.reason().unwrap().contains("Byzantine"));
    }
}
