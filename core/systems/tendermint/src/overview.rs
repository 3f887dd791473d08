//! Declares how the page introduces Tendermint: the phases of a request, and the one-click
//! experiments such as "Crash the proposer".
//!
//! The submodules hold the step-by-step explanation of a failed round (`accounts`), the set-up for
//! each attack (`attacks`), and the rules for displaying votes (`voting`).

mod accounts;
mod attacks;

use crate::kinds;
pub(crate) use accounts::ACCOUNTS;
pub(crate) use attacks::ATTACKS;
use quorumscope_bft::overview::{
    crash_leader, enough_servers, lying_leader, played_traitor, too_many_traitors,
};
use quorumscope_engine::declarations::experiment::{
    Experiment, has_leader, has_requests_left, is_violated,
};
use quorumscope_engine::declarations::overview::Phase;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::text;
use quorumscope_engine::world::World;
pub(crate) mod voting;

pub(super) const PHASES: &[Phase] = &[
    Phase::new(text!("Request"), &[kinds::REQUEST.name]),
    Phase::new(text!("phase" | "Propose"), &[kinds::PROPOSAL.name]),
    Phase::new(text!("phase" | "Prevote"), &[kinds::PREVOTE.name]),
    Phase::new(text!("phase" | "Precommit"), &[kinds::PRECOMMIT.name]),
    Phase::new(text!("Reply"), &[kinds::REPLY.name]),
];

/// The one-click experiments. Each changes the scenario, and `promises` states what the resulting
/// run must show.
pub(crate) const EXPERIMENTS: &[Experiment] = &[
    crash_leader(text!("Crash the proposer"))
        .when(|world| is_about_to_propose(world) && has_requests_left(world))
        .promises(
            "down == before.down + 1 and lost(to = target, reason = crashed) \
            and (byzantine + down > 1 or max_round > 0 and all_answered)",
        ),
    Experiment::edit(text!("Let the proposer lie"), |scenario| {
        lying_leader(&ATTACKS, scenario)
    })
    .promises("count(sent(kind = proposal, from = 0, sequence = 1)) > 1 and holds(agreement)"),
    Experiment::edit(text!("Add too many traitors"), |scenario| {
        too_many_traitors(&ATTACKS, scenario)
    })
    .when(|world| is_violated(world, "agreement"))
    .promises("violated(agreement)"),
    Experiment::edit(text!("Add enough validators"), |scenario| {
        enough_servers(&ATTACKS, scenario)
    })
    .promises("byzantine == before.byzantine and holds and all_answered"),
    Experiment::edit(text!("Play a Byzantine node"), |scenario| {
        Some(played_traitor(&ATTACKS, scenario))
    })
    .promises("awaited > 0"),
];

/// Returns whether the next proposer is running and has not proposed yet, so that its crash would
/// cost a round.
fn is_about_to_propose(world: &dyn World) -> bool {
    let servers = (0..world.scenario().servers()).map(NodeId);
    let running = servers.filter(|node| world.node_status(*node).up);
    let mut summaries = running.map(|node| world.summary(node));
    has_leader(world) && summaries.all(|summary| !summary.leads || summary.phase == "idle")
}
