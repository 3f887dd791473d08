//! What the page's first screen says about this system, and the experiments that it offers.

use quorumscope_engine::declarations::experiment::Experiment;
use quorumscope_engine::declarations::overview::{Overview, Topic};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text;
use serde_json::{Value, json};

pub(super) const OVERVIEW: Overview = Overview {
    violations: &[
        ("connected", text!("Broken ring")),
        ("ideal-ring", text!("Ring not repaired")),
        ("correct-lookup", text!("Wrong owner")),
    ],
    ..Overview::of(Topic::PeerToPeer)
};

pub(super) const EXPERIMENTS: &[Experiment] = &[
    Experiment::inject(text!("Look up another key"), |scenario| {
        let turn = scenario.script.len() as i64;
        let size = 1 << scenario.settings.number("bits").unwrap_or(6);
        Some(
            json!({ "do": "lookup", "node": turn * 7 % i64::from(scenario.servers()), "key": turn * 37 % size }),
        )
    }).promises("answered == before.answered + 1"),
    Experiment::rerun(text!("Crash a node"), |scenario| {
        let node = distant_node(scenario);
        let mut script = scenario.to_value()["script"].take();
        let actions = script.as_array_mut()?;
        if actions.iter().any(|it| it["do"] == "crash" || it["do"] == "join") {
            return None;
        }
        actions.insert(0, json!({ "do": "crash", "node": node }));
        Some(json!({ "script": script }))
    }).promises("rule(name = dead-node) and answered == before.answered"),
    Experiment::rerun(text!("Let a node join"), |scenario| {
        let node = distant_node(scenario);
        Some(
            json!({ "settings": { "outside": [node], "stabilize_ms": 500 }, "script": [{ "do": "join", "node": node }] }),
        )
    }).promises("rule(name = join) and rule(name = closer-successor) and holds(ideal-ring)"),
];

/// A node two thirds of the way through the node numbers; the opening lookup passes it.
fn distant_node(scenario: &Scenario) -> Value {
    (scenario.servers() * 2 / 3).into()
}
