//! The experiments that the page offers for Chord, and the account that explains its opening
//! lookup.

mod accounts;

use crate::spec::settings;
pub(super) use accounts::ACCOUNTS;
use quorumscope_engine::declarations::experiment::{Experiment, is_at_start};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text;
use serde_json::{Value, json};

pub(super) const EXPERIMENTS: &[Experiment] = &[
    Experiment::inject(text!("Look up another key"), |scenario| {
        // The multipliers 7 and 37 vary the node and the key from one added lookup to the next.
        let turn = scenario.script.len() as i64;
        let size = 1 << scenario.settings.number(settings::BITS.name).unwrap_or(6);
        Some(
            json!({ "do": "lookup", "node": turn * 7 % i64::from(scenario.servers()), "key": turn * 37 % size }),
        )
    }).promises("answered == before.answered + 1"),
    Experiment::inject(text!("Crash a node"), |scenario| {
        let mut script = scenario.script.iter();
        let is_changed = script.any(|action| matches!(action.fault.name, "crash" | "join"));
        (!is_changed).then(|| json!({ "do": "crash", "node": distant_node(scenario) }))
    }).when(is_at_start).promises("rule(name = dead-node) and answered == before.answered"),
    Experiment::rerun(text!("Let a node join"), |scenario| {
        let node = distant_node(scenario);
        Some(
            json!({ "settings": { "outside": [node], "stabilize_ms": 500 }, "script": [{ "do": "join", "node": node }] }),
        )
    }).promises("rule(name = join) and rule(name = closer-successor) and holds(ideal-ring)"),
];

/// Returns the node two thirds of the way through the node numbers. The opening preset's lookup
/// passes through this node.
fn distant_node(scenario: &Scenario) -> Value {
    (scenario.servers() * 2 / 3).into()
}
