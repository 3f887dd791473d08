//! A store with several copies: its rules by hand-made numbers, its promises, its mistakes and its presets.

mod cases;
mod closed_forms;
mod flaws;
mod lessons;
mod presets;
mod properties;
mod refusals;

use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::engine::world::{World, open};
use quorumscope_tests::{finish, read, systems};
use serde_json::{Value, json};

/// A scenario of a store whose messages take ten milliseconds, with some of its fields.
fn scenario(fields: &Value) -> Scenario {
    let _ = systems();
    let mut document = json!({ "protocol": "store", "latency": { "model": "constant", "ms": 10 } });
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
