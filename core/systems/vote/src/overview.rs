//! What the page's first screen says about this system, and the experiments that it offers.

mod accounts;
pub(crate) mod voting;

pub(super) use accounts::ACCOUNTS;

use quorumscope_engine::declarations::experiment::{Experiment, on_spare};
use quorumscope_engine::declarations::overview::{Bound, Brief, Overview, Phase, Topic};
use quorumscope_engine::text;
use serde_json::json;

pub(super) const OVERVIEW: Overview = Overview {
    figures: Some(["rounds", "messages"]),
    phases: &[
        Phase::new(text!("Report"), &["report-0", "report-1"]),
        Phase::new(
            text!("Propose"),
            &["propose-0", "propose-1", "propose-none"],
        ),
    ],
    votings: voting::ALL,
    briefs: &[
        Brief::new(
            &["report-0", "report-1"],
            text!("the processes exchange their values in round {round}."),
        ),
        Brief::new(
            &["propose-0", "propose-1", "propose-none"],
            text!("each says whether it saw a majority."),
        ),
    ],
    bound: |scenario| {
        let n = u32::from(scenario.membership.count(0));
        Some(Bound::quorum("voters", n / 2 + 1, n))
    },
    ..Overview::of(Topic::Consensus)
};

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
