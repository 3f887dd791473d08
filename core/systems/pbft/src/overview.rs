//! What the page's first screen says about this system, and the experiments that it offers.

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

/// Later requests would distract from the two that a lie is about.
fn with_one_request_each(mut scenario: Scenario) -> Scenario {
    scenario.workload.0.insert(REQUESTS.name, Value::Number(1));
    scenario
}

pub(super) const EXPERIMENTS: &[Experiment] = &[
    crash_leader(text!("Crash the primary")),
    Experiment::edit(text!("Let the primary lie"), |it| {
        lying_leader(&ATTACKS, it).map(with_one_request_each)
    })
    .promises("count(sent(kind = pre-prepare, from = 0, sequence = 1)) > 1 and holds(agreement)"),
    Experiment::edit(text!("Add too many traitors"), |it| {
        too_many_traitors(&ATTACKS, it)
    })
    .when(|world| is_violated(world, "agreement"))
    .promises("violated(agreement)"),
    Experiment::edit(text!("Add enough replicas"), |it| {
        enough_servers(&ATTACKS, it)
    })
    .promises("byzantine == before.byzantine and holds and all_answered"),
    Experiment::edit(text!("Play a Byzantine node"), |scenario| {
        Some(played_traitor(&ATTACKS, scenario))
    })
    .promises("awaited > 0"),
];
