//! Integration tests of HotStuff: the figures of its presets and formulas, its rules, planted bugs,
//! audit and stage.

mod attacks;
mod audit;
mod counts;
mod flaws;
mod guarantees;
mod illustration;
mod pacemaker;
mod presets;
mod repair;
mod rules;
mod stage;

use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::registry::presets::find;
use quorumscope_engine::trace::EventKind;
use quorumscope_engine::world::{World, open};
use quorumscope_explain::outcome;
use quorumscope_testkit::{finish, read};
use serde_json::{Value, json};

quorumscope_testkit::register!(quorumscope_hotstuff);

/// A document with these fields; by default, one request and a constant delay of 10 ms.
fn document(fields: &Value) -> Value {
    let base = json!({ "protocol": "hotstuff", "latency": { "model": "constant", "ms": 10 },
        "workload": { "requests": 1 } });
    merged(base, fields)
}

/// The document of a preset, with these fields changed.
fn preset(name: &str, fields: &Value) -> Value {
    let preset = find(&format!("hotstuff-{name}")).expect("a preset");
    merged(serde_json::from_str(preset.document).expect("JSON"), fields)
}

fn merged(mut document: Value, fields: &Value) -> Value {
    for (name, value) in fields.as_object().expect("an object") {
        match value.as_object().filter(|_| name != "latency") {
            Some(inner) => inner
                .iter()
                .for_each(|(key, field)| document[name][key] = field.clone()),
            None => document[name] = value.clone(),
        }
    }
    document
}

/// The whole run of a document, with its events.
fn recorded(document: &Value) -> Box<dyn World> {
    let mut world = open(&read(document));
    world.record(true);
    finish(&mut *world);
    world
}

/// The view and the requests of each block that a replica has executed: `1:c4#1`, or `2:` if empty.
fn log(world: &dyn World, node: u16) -> Vec<String> {
    let entries = world.executed(NodeId(node)).into_iter().map(|entry| {
        let ops = Vec::from_iter(entry.ops.iter().map(ToString::to_string));
        format!("{}:{}", entry.view, ops.join(","))
    });
    entries.collect()
}

/// The time in milliseconds, the node and the label's view of each application of a rule.
fn applications(world: &dyn World, name: &str) -> Vec<(u64, u16, u32)> {
    let all = world
        .event_log()
        .events
        .iter()
        .filter_map(|event| match event.kind {
            EventKind::RuleApplied(rule, label) if rule.name == name => {
                Some((event.at.0 / 1000, event.node.0, label.view))
            }
            _ => None,
        });
    all.collect()
}

#[track_caller]
fn assert_outcome(world: &dyn World, kind: &str, part: &str) {
    let outcome = outcome::explain_blocking(world).expect("an outcome");
    let found = outcome.kind().name();
    let says = outcome.text();
    assert!(found == kind && says.contains(part), "{found}: {says}");
}
