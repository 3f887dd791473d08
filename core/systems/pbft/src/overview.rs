//! Declares how the page introduces pBFT: the phases of a request, and the one-click experiments
//! such as "Crash the primary".
//!
//! The submodules hold the step-by-step explanations of runs (`accounts` and `twins`), the set-up
//! for each attack (`attacks`), and the rules for displaying votes (`voting`).

mod accounts;
mod attacks;
mod twins;

use crate::kinds;
pub(super) use accounts::ACCOUNTS;
pub(super) use attacks::ATTACKS;
use quorumscope_bft::overview::{
    crash_leader, enough_servers, lying_leader, played_traitor, too_many_traitors,
};
use quorumscope_engine::declarations::experiment::{Experiment, is_violated};
use quorumscope_engine::declarations::overview::{Occurs, Phase};
use quorumscope_engine::model::parameter::Value;
use quorumscope_engine::model::workload::REQUESTS;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text;
pub(crate) mod voting;

/// The phases that the page shows, each with the kinds of message that belong to it.
pub(super) const PHASES: &[Phase] = &[
    Phase::new(text!("Request"), &[kinds::REQUEST.name]),
    Phase::new(text!("Pre-prepare"), &[kinds::PRE_PREPARE.name]),
    Phase::new(text!("phase" | "Prepare"), &[kinds::PREPARE.name]),
    Phase::new(text!("phase" | "Commit"), &[kinds::COMMIT.name]),
    Phase::new(text!("Reply"), &[kinds::REPLY.name]),
    Phase::new(
        text!("View change"),
        &[kinds::VIEW_CHANGE.name, kinds::NEW_VIEW.name],
    )
    .occurs(Occurs::LeaderChange),
];

/// Limits each client to one request. Later requests would distract from the two that a lie is
/// about.
fn with_one_request_each(mut scenario: Scenario) -> Scenario {
    scenario.workload.0.insert(REQUESTS.name, Value::Number(1));
    scenario
}

/// The one-click experiments. Each edits the scenario, and `promises` states what the resulting run
/// must show.
pub(super) const EXPERIMENTS: &[Experiment] = &[
    crash_leader(text!("Crash the primary")),
    Experiment::edit(text!("Let the primary lie"), |scenario| {
        lying_leader(&ATTACKS, scenario).map(with_one_request_each)
    })
    .promises("count(sent(kind = pre-prepare, from = 0, sequence = 1)) > 1 and holds(agreement)"),
    Experiment::edit(text!("Add too many traitors"), |scenario| {
        too_many_traitors(&ATTACKS, scenario)
    })
    .when(|world| is_violated(world, "agreement"))
    .promises("violated(agreement)"),
    Experiment::edit(text!("Add enough replicas"), |scenario| {
        enough_servers(&ATTACKS, scenario)
    })
    .promises("byzantine == before.byzantine and holds and all_answered"),
    Experiment::edit(text!("Play a Byzantine node"), |scenario| {
        Some(played_traitor(&ATTACKS, scenario))
    })
    .promises("awaited > 0"),
];
