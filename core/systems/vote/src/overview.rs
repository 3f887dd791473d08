//! What the page's first screen says about this system, and the experiments that it offers.

mod accounts;
pub(crate) mod voting;

use crate::kinds;
pub(super) use accounts::ACCOUNTS;
use quorumscope_engine::declarations::experiment::{Experiment, on_spare};
use quorumscope_engine::declarations::overview::{Bound, Phase};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text;
use serde_json::json;

pub(super) const PHASES: &[Phase] = &[
    Phase::new(
        text!("Report"),
        &[kinds::REPORT_0.name, kinds::REPORT_1.name],
    ),
    Phase::new(
        text!("Propose"),
        &[
            kinds::PROPOSE_0.name,
            kinds::PROPOSE_1.name,
            kinds::PROPOSE_NONE.name,
        ],
    ),
];

pub(super) fn bound(scenario: &Scenario) -> Option<Bound> {
    let n = u32::from(scenario.membership.count(0));
    Some(Bound::quorum("voters", n / 2 + 1, n))
}

pub(super) const EXPERIMENTS: &[Experiment] = &[
    Experiment::rerun(text!("Break ties with a coin"), |_| {
        Some(json!({ "settings": { "coin": true } }))
    })
    .promises("rule(name = toss) and decided >= servers - down"),
    Experiment::rerun(text!("Remove all faults"), |_| {
        Some(json!({ "script": [] }))
    })
    .promises("max(delivered.latency_ms) == min(delivered.latency_ms) and decided == servers"),
    Experiment::inject(text!("Crash a process"), |scenario| {
        on_spare(scenario, "crash", 0)
    })
    .when(|world| world.in_flight_count() > 0)
    .promises("lost(to = target, reason = crashed) and holds(agreement)"),
];
