//! Caches near their users: their rules by hand-made numbers, their promises, mistakes and presets.

mod cases;
mod closed_forms;
mod flaws;
mod lessons;
mod presets;
mod properties;
mod refusals;
mod stage;

use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::World;
use quorumscope_testkit::read;
use serde_json::{Value, json};

quorumscope_testkit::register!(quorumscope_cache);

/// A scenario of caches whose messages take ten milliseconds, with some of its fields.
fn scenario(fields: &Value) -> Scenario {
    let mut document = json!({ "protocol": "cache", "latency": { "model": "constant", "ms": 10 } });
    for (name, value) in fields.as_object().into_iter().flatten() {
        document[name] = value.clone();
    }
    read(&document)
}

/// Its run, at the end.
fn run(fields: &Value) -> Box<dyn World> {
    quorumscope_testkit::run(&scenario(fields))
}

/// A get or a put of a client, by hand.
fn ask(at: u64, client: u16, read: bool) -> Value {
    json!({ "at_ms": at, "do": "request", "client": client, "read": read, "key": 0 })
}
