//! A vote that may never end: every order of its messages, and the schedule of Fischer, Lynch and Paterson.

mod cases;
mod flaws;
mod orders;
mod presets;
mod properties;
mod stage;

use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::{World, open};
use quorumscope_testkit::{finish, read};
use serde_json::{Value, json};

quorumscope_testkit::register!(quorumscope_vote);

/// A scenario of voters whose messages take ten milliseconds, with some of its fields.
fn scenario(fields: &Value) -> Scenario {
    let latency = json!({ "model": "constant", "ms": 10 });
    let mut document = json!({ "protocol": "vote", "latency": latency });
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

/// What voters decided, if all did.
fn outcome(world: &dyn World) -> Option<u64> {
    let nodes = (0..world.scenario().cast.total()).map(quorumscope_engine::model::protocol::NodeId);
    let states: Vec<u64> = nodes.map(|node| world.sketch(node).state).collect();
    (states[0] > 0 && states.iter().all(|state| *state == states[0])).then(|| states[0] - 1)
}
