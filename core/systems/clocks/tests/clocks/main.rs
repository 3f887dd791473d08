//! Integration tests of clock synchronization: clock errors, properties, planted bugs and presets.

mod cases;
mod errors;
mod flaws;
mod presets;
mod properties;
mod stage;

use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::{World, open};
use quorumscope_testkit::inspect::state;
use quorumscope_testkit::{finish, read};
use serde_json::{Value, json};

quorumscope_testkit::register!(quorumscope_clocks);

/// Returns a clocks scenario with 10 ms latency, overridden by `fields`.
fn scenario(fields: &Value) -> Scenario {
    let latency = json!({ "model": "constant", "ms": 10 });
    let mut document = json!({ "protocol": "clocks", "latency": latency, "until_ms": 3000 });
    for (name, value) in fields.as_object().into_iter().flatten() {
        document[name] = value.clone();
    }
    read(&document)
}

/// Runs the scenario that `fields` describes to its end.
fn run(fields: &Value) -> Box<dyn World> {
    let mut world = open(&scenario(fields));
    finish(world.as_mut());
    world
}

/// Returns how far a node's clock is ahead of true time, in milliseconds.
fn offset_ms(world: &dyn World, node: u16) -> f64 {
    let added = world.details(NodeId(node));
    let added: i64 = added
        .fact("added to its clock, µs")
        .expect("a clock")
        .parse()
        .expect("a number");
    (world.node_status(NodeId(node)).ahead + added) as f64 / 1000.0
}
