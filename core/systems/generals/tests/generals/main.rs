//! Integration tests of the Byzantine generals.

mod adversary_search;
mod audit;
mod bounds;
mod cases;
mod flaws;
mod formulas;
mod presets;
mod properties;
mod stage;
mod validation;
mod withdrawn;

use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::{World, open};
use quorumscope_testkit::plain::assert_agree;
use quorumscope_testkit::{finish, read};
use serde_json::{Value, json};

quorumscope_testkit::register!(quorumscope_generals);

/// A scenario with 10 ms latency, overridden by `fields`.
fn scenario(fields: &Value) -> Scenario {
    let latency = json!({ "model": "constant", "ms": 10 });
    let mut document = json!({ "protocol": "generals", "latency": latency });
    for (name, value) in fields.as_object().into_iter().flatten() {
        document[name] = value.clone();
    }
    read(&document)
}

/// Runs the scenario with these `fields` to its end.
fn run(fields: &Value) -> Box<dyn World> {
    let mut world = open(&scenario(fields));
    finish(world.as_mut());
    world
}

#[test]
fn the_plain_simulator_agrees() {
    assert_agree::<quorumscope_generals::General>(r#"{ "nodes": 7 }"#);
}
