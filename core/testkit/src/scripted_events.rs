//! Scripted runs of logical clocks, for the tests of that system and of its exports.

use crate::channels::recorded;
use crate::read;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::World;
use serde_json::{Value, json};

/// Returns a scenario with three nodes, 10 ms of latency, and only the scripted events.
pub fn document(script: &Value) -> Value {
    json!({ "protocol": "logical", "nodes": 3, "latency": { "model": "constant", "ms": 10 },
        "settings": { "events": 0 }, "script": script })
}

/// Runs `document(script)` and records every event.
pub fn scripted(script: &Value) -> Box<dyn World> {
    recorded(&read(&document(script)))
}

/// Returns a run with five local events and three messages.
pub fn eleven_events() -> Box<dyn World> {
    scripted(&json!([
        { "at_ms": 0, "do": "event", "node": 0 },
        { "at_ms": 2, "do": "event", "node": 0, "to": 2 },
        { "at_ms": 4, "do": "event", "node": 0 },
        { "at_ms": 0, "do": "event", "node": 1 },
        { "at_ms": 2, "do": "event", "node": 1 },
        { "at_ms": 4, "do": "event", "node": 1, "to": 0 },
        { "at_ms": 15, "do": "event", "node": 2, "to": 1 },
        { "at_ms": 17, "do": "event", "node": 2 },
    ]))
}

/// Returns the events that the states of all nodes list.
pub fn events(world: &dyn World) -> Vec<Value> {
    let states = (0..world.nodes() as u16).map(|node| world.visuals().state(NodeId(node)));
    let lists = states.filter_map(|state| state["events"].as_array().cloned());
    lists.flatten().collect()
}
