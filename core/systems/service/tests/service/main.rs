//! Tests of the service: rules, properties, planted bugs and presets.

mod autoscaling;
mod cases;
mod charts;
mod closed_forms;
mod flaws;
mod presets;
mod properties;
mod rpc;
mod rules;
mod stage;
mod validation;

use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::{World, open};
use quorumscope_testkit::assertions::{metric, sent};
use quorumscope_testkit::inspect::latencies;
use quorumscope_testkit::plain::assert_agree;
use quorumscope_testkit::{finish, read};
use serde_json::{Value, json};

quorumscope_testkit::register!(quorumscope_service);

/// Returns a service scenario with these fields and a latency of 1 ms.
fn scenario(fields: &Value) -> Scenario {
    let mut document =
        json!({ "protocol": "service", "latency": { "model": "constant", "ms": 1 } });
    for (name, value) in fields.as_object().into_iter().flatten() {
        document[name] = value.clone();
    }
    read(&document)
}

/// Runs `scenario(fields)` to its end, recording all events.
fn recorded(fields: &Value) -> Box<dyn World> {
    let mut world = open(&scenario(fields));
    world.record(true);
    finish(world.as_mut());
    world
}

/// Returns the times of the matching events, in milliseconds.
fn event_times(world: &dyn World, predicate: impl Fn(&Event) -> bool) -> Vec<f64> {
    let events = world.event_log().events.iter();
    events
        .filter(|event| predicate(event))
        .map(|event| event.at.ms())
        .collect()
}

/// Returns the times at which the named rule fired, in milliseconds.
fn rule_times(world: &dyn World, name: &str) -> Vec<f64> {
    event_times(
        world,
        |event| matches!(event.kind, EventKind::RuleApplied(rule, _) if rule.name == name),
    )
}

/// Returns the times at which messages of this kind were sent, in milliseconds.
fn send_times(world: &dyn World, kind: &str) -> Vec<f64> {
    let kinds = world.kinds();
    event_times(
        world,
        |event| matches!(event.kind, EventKind::Sent { kind: index, .. } if kinds[usize::from(index)].name == kind),
    )
}

/// Returns whether two numbers agree within a relative tolerance.
fn near(actual: f64, expected: f64, tolerance: f64) -> bool {
    (actual - expected).abs() <= expected * tolerance
}

#[test]
fn the_plain_simulator_agrees() {
    assert_agree::<quorumscope_service::Service>(
        r#"{ "until_ms": 20000, "workload": { "requests": 2000, "arrivals": "poisson", "rate_per_s": 200 } }"#,
    );
}
