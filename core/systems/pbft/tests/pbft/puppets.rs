//! Tests puppets: Byzantine nodes that hold each message until the user chooses its contents.

use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::fault::FaultInjection;
use quorumscope_engine::model::protocol::{NodeId, value_name};
use quorumscope_engine::scenario::{Scenario, action_from_value};
use quorumscope_engine::world::{World, open};
use quorumscope_explain::report::report;
use serde_json::json;

const PUPPET: &str = r#"{ "nodes": 3, "latency": { "model": "constant", "ms": 1 },
    "workload": { "requests": 1 }, "until_ms": 5000,
    "script": [{ "do": "corrupt", "node": 0, "behaviour": "puppet" }] }"#;

fn started() -> Box<dyn World> {
    let mut world = open(&Scenario::parse(PUPPET).expect("it is a scenario"));
    world.run_until(Time(1000), u64::MAX);
    world
}

fn dictated(world: &dyn World, message: u64, to: NodeId, choice: &str) -> Box<dyn World> {
    let action = json!({ "do": "dictate", "message": message, "to": to, "choice": choice });
    let action = action_from_value(&action, world.scenario(), "").expect("it is an order");
    let at = world.now() + Span(1);
    let actions = vec![FaultInjection { at, ..action }];
    world.fork(actions).expect("the run goes on")
}

#[test]
fn a_puppet_holds_messages_until_the_user_chooses() {
    let mut world = started();
    world.run_until(Time(900_000), u64::MAX);
    assert_eq!(world.stats().total_sent(), 1, "the request alone");
    let awaited = world.awaited();
    assert_eq!(awaited[0].transit.from, NodeId(0));
    assert_eq!(
        awaited[0].choices,
        [
            "genuine",
            "withhold",
            "null-proposal",
            "extra-vote",
            "next-number",
            "far-number"
        ]
    );
}

#[test]
fn two_proposals_dictated_by_hand_split_three_replicas_and_the_recording_replays() {
    let mut world = started();
    while !world.awaited().is_empty() || !world.ended() {
        let told = [(NodeId(1), "genuine"), (NodeId(2), "null-proposal")];
        for awaited in world.awaited() {
            let to = awaited.transit.to;
            let choice = told.iter().find(|(node, _)| *node == to).map(|told| told.1);
            world = dictated(
                world.as_ref(),
                awaited.transit.message.0,
                to,
                choice.unwrap_or("genuine"),
            );
        }
        world.step();
    }
    world.run_until(Time::NEVER, u64::MAX);
    let broken = |world: &dyn World| {
        let properties = world.properties().iter();
        properties
            .filter(|p| !p.holds())
            .map(|p| p.promise.name)
            .collect::<Vec<_>>()
    };
    assert!(broken(world.as_ref()).contains(&"prepared-uniqueness"));
    let recording = world.scenario().to_value();
    let mut replay = open(&Scenario::from_value(&recording).unwrap());
    replay.run_until(Time::NEVER, u64::MAX);
    assert_eq!(report(replay.as_ref()), report(world.as_ref()));
}

/// Two requests with one timestamp each reach two replicas; only one is executed.
#[test]
fn a_puppet_client_can_equivocate() {
    let document = json!({ "latency": { "model": "constant", "ms": 1 },
        "workload": { "requests": 1 }, "until_ms": 5000,
        "script": [{ "do": "corrupt", "node": 4, "behaviour": "puppet" }] });
    let mut world = open(&Scenario::from_value(&document).expect("it is a scenario"));
    while !world.awaited().is_empty() || !world.ended() {
        for awaited in world.awaited() {
            let message = awaited.transit.message.0;
            let to = awaited.transit.to;
            assert_eq!(
                awaited.choices,
                ["genuine", "withhold", "other-request", "unverifiable"]
            );
            let choice = ["withhold", "genuine", "other-request", "genuine"][to.index()];
            world = dictated(world.as_ref(), message, to, choice);
        }
        world.step();
    }
    let named = |node| {
        let executed = world.executed(NodeId(node)).into_iter();
        executed
            .map(|entry| value_name(&entry.ops))
            .collect::<Vec<_>>()
    };
    let first = named(0);
    assert_eq!(first.iter().filter(|name| name.starts_with('c')).count(), 1);
    assert!((1..4).all(|node| named(node) == first));
    assert!(
        world
            .properties()
            .iter()
            .all(quorumscope_engine::check::property::PropertyStatus::holds)
    );
}
