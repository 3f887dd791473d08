//! The Byzantine generals: every strategy of their traitors where there are few, and the formulas.

mod bounds;
mod cases;
mod flaws;
mod formulas;
mod presets;
mod properties;
mod refusals;
mod stage;
mod trying;

use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::{World, open};
use quorumscope_testkit::{finish, read};
use serde_json::{Value, json};

quorumscope_testkit::register!(quorumscope_generals);

/// A scenario of generals whose messages take ten milliseconds, with some of its fields.
fn scenario(fields: &Value) -> Scenario {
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
