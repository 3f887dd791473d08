//! Raft: its numbers, its figures, its promises, its mistakes and its presets.

mod cases;
mod figures;
mod flaws;
mod lessons;
mod lies;
mod numbers;
mod presets;
mod properties;
mod refusals;
mod stage;

use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::{World, open};
use quorumscope_testkit::{finish, read};
use serde_json::{Value, json};

quorumscope_testkit::register!(quorumscope_raft);

/// A scenario of Raft whose messages take ten milliseconds, with some of its fields.
fn scenario(fields: &Value) -> Scenario {
    let mut document = json!({ "protocol": "raft", "latency": { "model": "constant", "ms": 10 } });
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

/// A document with fields in place of those of another; settings are set one by one.
fn with(mut all: Value, more: &Value) -> Value {
    for (name, value) in more.as_object().into_iter().flatten() {
        if name == "settings" {
            for (name, value) in value.as_object().into_iter().flatten() {
                all["settings"][name] = value.clone();
            }
        } else {
            all[name] = value.clone();
        }
    }
    all
}
