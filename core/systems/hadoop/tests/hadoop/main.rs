//! Tests of Hadoop: rules, properties, planted bugs and presets.

mod cases;
mod charts;
mod exact;
mod flaws;
mod presets;
mod properties;
mod rules;
mod stage;
mod texts;
mod validation;

use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::EventKind;
use quorumscope_engine::world::{World, open};
use quorumscope_testkit::assertions::{metric, sent};
use quorumscope_testkit::plain::assert_agree;
use quorumscope_testkit::{finish, read};
use serde_json::{Value, json};

quorumscope_testkit::register!(quorumscope_hadoop);

/// Returns a scenario with these fields and a latency of 5 ms.
fn scenario(fields: &Value) -> Scenario {
    let mut document = json!({ "protocol": "hadoop", "latency": { "model": "constant", "ms": 5 } });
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

/// Returns the times at which the named rule fired, in milliseconds.
fn rule_times(world: &dyn World, name: &str) -> Vec<f64> {
    let events = world.event_log().events.iter();
    let matching = events
        .filter(|event| matches!(event.kind, EventKind::RuleApplied(rule, _) if rule.name == name));
    matching.map(|event| event.at.ms()).collect()
}

#[test]
fn the_plain_simulator_agrees() {
    assert_agree::<quorumscope_hadoop::Hadoop>(
        r#"{ "cast": { "workers": 9 }, "until_ms": 120000, "settings": { "blocks": 40, "reduces": 4 } }"#,
    );
}
