//! Helpers for testing protocols that end within a few message delays: atomic commit and Paxos.
//!
//! The helpers build scenario documents and actions, read reports, and generate faults early enough
//! to affect such a short run.

use crate::read;
use proptest::prelude::*;
use proptest::sample::{select, subsequence};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::registry::presets::find;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::{World, open};
use serde_json::{Value, json};
use std::collections::BTreeSet;

/// Returns a scenario of three seconds whose messages take 10 ms.
pub fn document(protocol: &str, settings: Value, script: Value) -> Value {
    let mut document = json!({ "protocol": protocol, "until_ms": 3000,
        "latency": { "model": "constant", "ms": 10 } });
    (document["settings"], document["script"]) = (settings, script);
    document
}

/// Returns the scenario document of a preset.
pub fn preset(name: &str) -> Value {
    find(name).expect(name).scenario().to_value()
}

/// Returns the document with the field at a dotted path, such as `settings.acks`, set to `value`.
pub fn with(mut document: Value, path: &str, value: impl Into<Value>) -> Value {
    *path
        .split('.')
        .fold(&mut document, |object, key| &mut object[key]) = value.into();
    document
}

/// Returns a script action at one node.
pub fn act(at_ms: u64, action: &str, node: u16) -> Value {
    json!({ "at_ms": at_ms, "do": action, "node": node })
}

/// Returns a restart that loses the last writes to the disk.
pub fn stale(at_ms: u64, node: u16, lost_writes: u32) -> Value {
    json!({ "at_ms": at_ms, "do": "restart", "node": node, "keeps": "stale",
        "lost_writes": lost_writes })
}

/// Returns a restart with an empty disk.
pub fn wipe(at_ms: u64, node: u16) -> Value {
    with(act(at_ms, "restart", node), "keeps", "nothing")
}

/// Returns an action that drops the messages of a kind that are sent in one millisecond.
pub fn drop_at(at_ms: u64, kind: &str) -> Value {
    json!({ "at_ms": at_ms, "until_ms": at_ms + 1, "do": "cut", "kinds": [kind] })
}

/// Returns one field of the `state` of each node with these roles in a report.
pub fn states(report: &Value, roles: &[&str], field: &str) -> Value {
    let nodes = roles.iter().filter_map(|role| report[role].as_array());
    let field = |node: &Value| node["state"].get(field).expect(field).clone();
    nodes.flatten().map(field).collect()
}

/// Returns the values of the named metrics in a report.
pub fn metrics(report: &Value, names: &[&str]) -> Value {
    let value = |name: &&str| report["metrics"].get(name).expect(name).clone();
    names.iter().map(value).collect()
}

/// Returns the status of a property in a report, and whether the property is guaranteed.
pub fn verdict<'a>(report: &'a Value, property: &str) -> (&'a str, bool) {
    let mut entries = report["properties"].as_array().into_iter().flatten();
    let found = entries
        .find(|entry| entry["name"] == property)
        .expect(property);
    let status = found["status"].as_str().expect("a status");
    (status, found["guaranteed"] == true)
}

/// Returns the path of the field for which the parser rejects a document.
pub fn refused_field(document: &Value) -> String {
    let problem = Scenario::from_value(document).err();
    problem.expect("a refusal").path.clone()
}

/// Runs a scenario document until `ms`, recording every event.
pub fn at(document: &Value, ms: u64) -> Box<dyn World> {
    let mut world = open(&read(document));
    world.record(true);
    world.run_until(Time(ms * 1000), u64::MAX);
    world
}

/// Checks that a node's card shows all of these texts at time `ms`.
#[track_caller]
pub fn assert_card(document: &Value, ms: u64, node: u16, texts: &[&str]) {
    let card = at(document, ms).visuals().card(NodeId(node)).spoken();
    for text in texts {
        assert!(card.contains(text), "no {text:?} at {ms} ms in: {card}");
    }
}

/// Returns the values shown in the run's `Headline` at time `ms`.
pub fn figures(document: &Value, ms: u64) -> Vec<String> {
    let figures = at(document, ms).visuals().headline().figures.into_iter();
    figures.map(|figure| figure.value.full).collect()
}

/// Returns the headline's alert at time `ms`.
pub fn alert(document: &Value, ms: u64) -> Option<String> {
    let alert = at(document, ms).visuals().headline().alert;
    alert.map(|alert| alert.full)
}

/// Returns the distinct labels of the messages in flight at time `ms`, in alphabetical order.
pub fn labels(document: &Value, ms: u64) -> Vec<String> {
    let world = at(document, ms);
    let mut labels = BTreeSet::new();
    world.in_flight(&mut |flight| {
        labels.insert(world.visuals().label(&flight.transit).text.full);
    });
    Vec::from_iter(labels)
}

/// Generates a time in the first 300 ms. At least half of the times are in the first 60 ms.
pub fn early() -> BoxedStrategy<u64> {
    prop_oneof![0..60u64, 0..300u64].boxed()
}

/// Generates an early crash, or an early restart with an intact disk.
pub fn early_crash(nodes: u16) -> BoxedStrategy<Value> {
    let parts = (early(), select(vec!["crash", "restart"]), 0..nodes);
    parts
        .prop_map(|(at, action, node)| act(at, action, node))
        .boxed()
}

/// Generates an early fault that leaves disks intact. A network fault lasts less than 300 ms.
pub fn early_fault(nodes: u16) -> BoxedStrategy<Value> {
    let side = subsequence(Vec::from_iter(0..nodes), 1..usize::from(nodes));
    let halves = side.prop_map(move |side| {
        let rest = Vec::from_iter((0..nodes).filter(|node| !side.contains(node)));
        json!({ "do": "partition", "groups": [side, rest] })
    });
    let of_node = (0..nodes, 1..200u32).prop_flat_map(|(node, ms)| {
        select(vec![
            json!({ "do": "cut", "from": node }),
            json!({ "do": "cut", "to": node }),
            json!({ "do": "omit", "node": node, "per_mille": 500 }),
            json!({ "do": "slow", "from": node, "extra_ms": ms }),
            json!({ "do": "reorder", "spread_ms": ms }),
            json!({ "do": "duplicate", "per_mille": 700 }),
        ])
    });
    let network = (prop_oneof![1 => halves, 5 => of_node], early(), 1..300u64);
    prop_oneof![
        4 => network.prop_map(|(fault, at, ms)| with(with(fault, "at_ms", at), "until_ms", at + ms)),
        3 => early_crash(nodes),
        1 => (early(), 0..nodes).prop_map(|(at, node)| act(at, "time-out", node)),
    ]
    .boxed()
}

/// Turns generated documents into scenarios with any seed, latencies of up to 20 ms, and possibly
/// FIFO channels.
pub fn jittered(documents: impl Strategy<Value = Value>) -> impl Strategy<Value = Scenario> {
    (documents, any::<u32>(), any::<bool>()).prop_map(|(mut document, seed, fifo)| {
        document["latency"] = json!({ "model": "uniform", "min_ms": 1, "max_ms": 20 });
        read(&with(with(document, "seed", seed), "fifo", fifo))
    })
}
