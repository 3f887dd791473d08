//! What the page's first screen shows of this system, and the experiments that it offers.

mod accounts;

use crate::spec::settings;
pub(super) use accounts::ACCOUNTS;
use quorumscope_engine::declarations::experiment::{
    Experiment, has_time_left, is_at_start, last_uncrashed,
};
use quorumscope_engine::declarations::opening::{Opening, OpeningPanel};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text;
use serde_json::{Value, json};

pub(super) const OPENING: Opening = Opening {
    preset: Some("gossip-push"),
    speed: Some(200.0),
    thumbnail_ms: 1230,
    panel: OpeningPanel::SpaceTime,
    settings: &[
        "nodes",
        settings::SPREAD.name,
        settings::DATA_TYPE.name,
        settings::K.name,
        settings::PERIOD_MS.name,
    ],
};

pub(super) const EXPERIMENTS: &[Experiment] = &[
    Experiment::inject(text!("Make another update"), |scenario| {
        Some(json!({ "do": "update", "node": last_uncrashed(scenario)? }))
    })
    .when(has_time_left)
    .promises(
        "sum(report(\"nodes.*.state.seen\")) > before.sum(report(\"nodes.*.state.seen\")) + 1",
    ),
    Experiment::inject(text!("Partition the network"), |scenario| {
        let half = scenario.servers() / 2;
        let all = scenario.servers();
        let groups = [0..half, half..all].map(Value::from_iter);
        (has_rounds(scenario) && scenario.script.is_empty())
            .then(|| json!({ "do": "partition", "groups": groups }))
    })
    .when(is_at_start)
    .promises("residue >= 0.5"),
    Experiment::rerun(text!("Let nodes lose interest"), |scenario| {
        has_rounds(scenario).then(|| json!({ "settings": { "spread": "rumour", "k": 1 } }))
    })
    .promises("rule(name = lose-interest) and residue > 0 and traffic < before.traffic"),
    Experiment::rerun(text!("Use 1,000 nodes"), |scenario| {
        (has_rounds(scenario) && scenario.script.is_empty()).then(|| json!({ "nodes": 1000 }))
    })
    .promises("servers == 1000 and (rounds < 2 * before.rounds or rule(name = lose-interest))"),
    Experiment::inject(text!("Make another call"), |scenario| {
        (!has_rounds(scenario))
            .then(|| json!({ "do": "gossip", "node": scenario.servers() - 1, "to": 0 }))
    })
    .promises("count(delivered(to = 0)) > before.count(delivered(to = 0))"),
    Experiment::rerun(text!("Gossip in rounds"), |scenario| {
        (!has_rounds(scenario)).then(|| json!({ "settings": { "period_ms": 200 } }))
    })
    .promises("rule(name = random-call) and residue == 0"),
];

/// Returns whether nodes gossip periodically, and not only when the script tells them to.
fn has_rounds(scenario: &Scenario) -> bool {
    scenario
        .settings
        .span(settings::PERIOD_MS.name)
        .is_some_and(|span| span.0 > 0)
}
