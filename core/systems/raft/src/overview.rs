//! Declares how the page introduces Raft: the phases of a request, and the one-click experiments
//! such as "Crash the leader".
//!
//! The submodules hold the step-by-step explanation of a failover (`accounts`), the set-up for each
//! attack (`attacks`), and the rules for displaying votes (`voting`).

mod accounts;
mod attacks;

use crate::kinds;
pub(super) use accounts::ACCOUNTS;
pub(super) use attacks::ATTACKS;
use quorumscope_engine::declarations::experiment::Experiment;
use quorumscope_engine::declarations::overview::{Bound, Occurs, Phase};
use quorumscope_engine::fault::names;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text;
use quorumscope_engine::world::World;
use serde_json::json;
pub(crate) mod voting;

pub(super) const PHASES: &[Phase] = &[
    Phase::new(text!("Request"), &[kinds::REQUEST.name]),
    Phase::new(text!("Replicate"), &[kinds::APPEND.name]),
    Phase::new(text!("Acknowledge"), &[kinds::APPENDED.name]),
    Phase::new(text!("Reply"), &[kinds::REPLY.name]),
    Phase::new(
        text!("Election"),
        &[kinds::REQUEST_VOTE.name, kinds::VOTE.name],
    )
    .occurs(Occurs::LeaderChange),
];

/// Returns the fault bound that the page shows: how many of the servers a quorum needs.
pub(super) fn bound(scenario: &Scenario) -> Option<Bound> {
    let votes = scenario.quorums()?;
    Some(Bound::quorum("servers", votes.quorum, votes.n))
}

/// Completes an experiment that harms the leader. The experiment is offered only while there is an
/// unharmed leader, and promises that another server is elected, unless this fault is the third
/// among five servers.
const fn of_leader(experiment: Experiment) -> Experiment {
    experiment.when(has_unharmed_leader).promises(
        "elected(time_ms > at_ms, node != target) and count(elected) > before.count(elected) \
            or down > 1 and down + blocked_links > 2 and lost(to = target, time_ms > at_ms) \
            and not elected(time_ms > at_ms)",
    )
}

pub(super) const EXPERIMENTS: &[Experiment] = &[
    of_leader(Experiment::inject(text!("Crash the leader"), |_| {
        Some(json!({ "do": "crash", "node": "leader" }))
    })),
    of_leader(Experiment::inject(text!("Cut off the leader"), |_| {
        Some(json!({ "do": "isolate", "node": "leader" }))
    })),
    Experiment::inject(text!("Send a request"), |_| {
        Some(json!({ "do": "request" }))
    })
    .promises("answered == before.answered + 1"),
];

/// Returns whether a running leader can reach a majority, and the script is not about to crash or
/// isolate it.
fn has_unharmed_leader(world: &dyn World) -> bool {
    let scenario = world.scenario();
    let servers = (0..scenario.servers()).map(NodeId);
    let mut leaders = servers.filter(|node| world.summary(*node).leads);
    leaders.any(|node| {
        let is_doomed = scenario.script.iter().any(|action| {
            matches!(action.fault.name, names::CRASH | names::ISOLATE)
                && action.at >= world.now()
                && action.args.node("node") == Some(node)
        });
        let reachable = (0..scenario.servers()).filter(|to| !world.severed(node, NodeId(*to)));
        let is_cut_off = 2 * reachable.count() <= scenario.servers().into();
        world.node_status(node).up && !is_doomed && !is_cut_off
    })
}
