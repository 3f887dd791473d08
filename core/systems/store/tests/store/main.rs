//! Tests of the store: rules, properties, planted bugs and presets.

mod cases;
mod closed_forms;
mod flaws;
mod presets;
mod properties;
mod stage;
mod validation;

use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::{World, open};
use quorumscope_testkit::plain::assert_agree;
use quorumscope_testkit::{finish, read};
use serde_json::{Value, json};

quorumscope_testkit::register!(quorumscope_store);

/// A store scenario with 10 ms latency, overridden by `fields`.
fn scenario(fields: &Value) -> Scenario {
    let mut document = json!({ "protocol": "store", "latency": { "model": "constant", "ms": 10 } });
    for (name, value) in fields.as_object().into_iter().flatten() {
        document[name] = value.clone();
    }
    read(&document)
}

/// Runs such a scenario to its end.
fn run(fields: &Value) -> Box<dyn World> {
    let mut world = open(&scenario(fields));
    finish(world.as_mut());
    world
}

#[test]
fn the_plain_simulator_agrees() {
    assert_agree::<quorumscope_store::Store>(
        r#"{ "clients": 3, "until_ms": 20000, "workload": { "requests": 40 } }"#,
    );
}
