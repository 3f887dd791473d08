//! Integration tests of the caching system: worked examples, properties, planted bugs and presets.

mod cases;
mod closed_forms;
mod flaws;
mod presets;
mod properties;
mod stage;
mod validation;

use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::World;
use quorumscope_testkit::plain::assert_agree;
use quorumscope_testkit::read;
use serde_json::{Value, json};

quorumscope_testkit::register!(quorumscope_cache);

/// Returns a cache scenario with 10 ms latency, overridden by `fields`.
fn scenario(fields: &Value) -> Scenario {
    let mut document = json!({ "protocol": "cache", "latency": { "model": "constant", "ms": 10 } });
    for (name, value) in fields.as_object().into_iter().flatten() {
        document[name] = value.clone();
    }
    read(&document)
}

/// Runs `scenario(fields)` to its end.
fn run(fields: &Value) -> Box<dyn World> {
    quorumscope_testkit::run(&scenario(fields))
}

/// Returns a script action for a GET or PUT of key 0.
fn request(at: u64, client: u16, read: bool) -> Value {
    json!({ "at_ms": at, "do": "request", "client": client, "read": read, "key": 0 })
}

#[test]
fn the_plain_simulator_agrees() {
    assert_agree::<quorumscope_cache::Cache>(
        r#"{ "clients": 3, "until_ms": 20000, "workload": { "requests": 40 } }"#,
    );
}
