//! Integration tests of the failure detectors: detection time, false positives and properties.

mod cases;
mod flaws;
mod presets;
mod properties;
mod stage;
mod times;

use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::{World, open};
use quorumscope_testkit::{finish, read};
use serde_json::{Value, json};

quorumscope_testkit::register!(quorumscope_detector);

/// Returns a detector scenario with 40 ms latency, overridden by `fields`.
fn scenario(fields: &Value) -> Scenario {
    let latency = json!({ "model": "constant", "ms": 40 });
    let mut document = json!({ "protocol": "detector", "latency": latency, "until_ms": 5000 });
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
