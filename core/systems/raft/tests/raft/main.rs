//! Integration tests of Raft: message counts, the paper's figures, properties, flaws and presets.

mod byzantine;
mod cases;
mod figures;
mod flaws;
mod numbers;
mod presets;
mod properties;
mod repair;
mod rings;
mod stage;
mod validation;

use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::{World, open};
use quorumscope_testkit::plain::assert_agree;
use quorumscope_testkit::{finish, read};
use serde_json::{Value, json};

quorumscope_testkit::register!(quorumscope_raft);

/// Returns a Raft scenario with 10 ms latency, overridden by `fields`.
fn scenario(fields: &Value) -> Scenario {
    let mut document = json!({ "protocol": "raft", "latency": { "model": "constant", "ms": 10 } });
    for (name, value) in fields.as_object().into_iter().flatten() {
        document[name] = value.clone();
    }
    read(&document)
}

/// Runs `scenario(fields)` to its end.
fn run(fields: &Value) -> Box<dyn World> {
    let mut world = open(&scenario(fields));
    finish(world.as_mut());
    world
}

/// Overrides the fields of a document; `settings` are merged key by key.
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

#[test]
fn the_plain_simulator_agrees() {
    assert_agree::<quorumscope_raft::Raft>(
        r#"{ "nodes": 5, "clients": 3, "until_ms": 20000, "workload": { "requests": 40 } }"#,
    );
}
