//! Supplies the page's first screen for HotStuff: the phases of a request, and the experiments on
//! offer.
//!
//! The submodules hold the written account of a run, the set-up that each attack needs, and the
//! steps in which votes are counted.

mod accounts;
mod attacks;

use crate::kinds;
pub(super) use accounts::ACCOUNTS;
pub(crate) use attacks::ATTACKS;
use quorumscope_bft::overview::{
    crash_leader, enough_servers, lying_leader, played_traitor, too_many_traitors,
};
use quorumscope_engine::declarations::experiment::{Experiment, is_violated};
use quorumscope_engine::declarations::overview::{Occurs, Phase};
use quorumscope_engine::text;
pub(crate) mod voting;

// In chained HotStuff, the phases of a block begin with the proposals of successive blocks.
pub(super) const PHASES: &[Phase] = &[
    Phase::new(text!("Request"), &[kinds::REQUEST.name]),
    Phase::new(
        text!("phase" | "Prepare"),
        &[kinds::PREPARE.name, kinds::PROPOSAL.name],
    ),
    Phase::new(
        text!("Pre-commit"),
        &[kinds::PRE_COMMIT.name, kinds::PROPOSAL.name],
    ),
    Phase::new(
        text!("phase" | "Commit"),
        &[kinds::COMMIT.name, kinds::PROPOSAL.name],
    ),
    Phase::new(
        text!("phase" | "Decide"),
        &[kinds::DECIDE.name, kinds::PROPOSAL.name],
    ),
    Phase::new(text!("Reply"), &[kinds::REPLY.name]),
    Phase::new(text!("View change"), &[kinds::TIMEOUT.name]).occurs(Occurs::LeaderChange),
];

pub(crate) const EXPERIMENTS: &[Experiment] = &[
    crash_leader(text!("Crash the leader")),
    Experiment::edit(text!("Let the leader lie"), |scenario| lying_leader(&ATTACKS, scenario))
        .promises("count(sent(kind = proposal, from = 0, sequence = 1)) + count(sent(kind = prepare, from = 0, sequence = 1)) > 1 and holds(agreement)"),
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
