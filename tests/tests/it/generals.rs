//! The Byzantine generals: every strategy of their traitors where there are few, and the formulas.

mod bounds;
mod cases;
mod flaws;
mod formulas;
mod presets;
mod properties;
mod refusals;
mod trying;

use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::engine::world::{World, open};
use quorumscope_tests::{finish, read, systems};
use serde_json::{Value, json};

/// A scenario of generals whose messages take ten milliseconds, with some of its fields.
fn scenario(fields: &Value) -> Scenario {
    let _ = systems();
    let latency = json!({ "model": "constant", "ms": 10 });
    let mut document = json!({ "protocol": "generals", "latency": latency });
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
