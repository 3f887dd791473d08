//! Failure detectors: how soon they notice, how often they are wrong, and what they promise.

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

/// A scenario of monitors whose messages take forty milliseconds, with some of its fields.
fn scenario(fields: &Value) -> Scenario {
    let latency = json!({ "model": "constant", "ms": 40 });
    let mut document = json!({ "protocol": "detector", "latency": latency, "until_ms": 5000 });
    for (name, value) in fields.as_object().into_iter().flatten() {
        document[name] = value.clone();
    }
    read(&document)
}

/// Its run, at the end.
fn run(fields: &Value) -> Box<dyn World> {
    let mut world = open(&scenario(fields));
    finish(world.as_mut());
    world
}
