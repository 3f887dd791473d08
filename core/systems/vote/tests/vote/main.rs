//! Integration tests of asynchronous consensus, including the non-terminating FLP schedule.

mod cases;
mod flaws;
mod presets;
mod properties;
mod schedules;
mod stage;

use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::{World, open};
use quorumscope_testkit::{finish, read};
use serde_json::{Value, json};

quorumscope_testkit::register!(quorumscope_vote);

/// Builds a scenario with a latency of 10 ms, and then applies `fields`.
fn scenario(fields: &Value) -> Scenario {
    let latency = json!({ "model": "constant", "ms": 10 });
    let mut document = json!({ "protocol": "vote", "latency": latency });
    for (name, value) in fields.as_object().into_iter().flatten() {
        document[name] = value.clone();
    }
    read(&document)
}

/// Runs the scenario with these `fields` to its end.
fn run(fields: &Value) -> Box<dyn World> {
    let mut world = open(&scenario(fields));
    finish(world.as_mut());
    world
}

/// Returns the common decision, if all processes have decided.
fn outcome(world: &dyn World) -> Option<u64> {
    let nodes =
        (0..world.scenario().membership.total()).map(quorumscope_engine::model::protocol::NodeId);
    let states: Vec<u64> = nodes.map(|node| world.summary(node).state).collect();
    (states[0] > 0 && states.iter().all(|state| *state == states[0])).then(|| states[0] - 1)
}
