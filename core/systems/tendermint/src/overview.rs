//! What the page's first screen says about this system, and the experiments that it offers.

mod accounts;
mod attacks;

pub(crate) use accounts::ACCOUNTS;
pub(crate) use attacks::ATTACKS;
pub(crate) mod voting;

use quorumscope_bft::overview::{crash_leader, enough_servers, lying_leader, too_many_traitors};
use quorumscope_engine::declarations::experiment::{Experiment, has_leader, has_requests_left};
use quorumscope_engine::declarations::overview::{Bound, Brief, Overview, Phase, Speech, Topic};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::text;
use quorumscope_engine::world::World;

pub(crate) const OVERVIEW: Overview = Overview {
    figures: None,
    demos: &[],
    phases: &[
        Phase::new(text!("Request"), &["request"]),
        Phase::new(text!("phase" | "Propose"), &["proposal"]),
        Phase::new(text!("phase" | "Prevote"), &["prevote"]),
        Phase::new(text!("phase" | "Precommit"), &["precommit"]),
        Phase::new(text!("Reply"), &["reply"]),
    ],
    votings: voting::ALL,
    briefs: &[
        Brief::REQUEST,
        Brief::of(
            Speech::Proposal,
            &["proposal"],
            text!("the proposer offers {first|a value}."),
        ),
        Brief::of(
            Speech::Vote,
            &["prevote"],
            text!("{who:a validator votes|validators vote} for {first|nil}."),
        ),
        Brief::of(
            Speech::Confirmation,
            &["precommit"],
            text!("{who:a validator locks|validators lock} {first|no value}."),
        ),
        Brief::new(
            &["reply"],
            text!("{who:a validator sends|validators send} the result."),
        ),
    ],
    bound: |scenario| Some(Bound::byzantine(scenario, 3, 1)),
    violations: &[
        ("exactly-once", text!("Duplicate execution")),
        ("answer", text!("Wrong reply")),
    ],
    ..Overview::of(Topic::Consensus)
};

pub(crate) const EXPERIMENTS: &[Experiment] = &[
    crash_leader(text!("Crash the proposer"))
        .when(|world| is_about_to_propose(world) && has_requests_left(world))
        .promises(
            "down == before.down + 1 and lost(to = target, reason = crashed) \
            and (byzantine + down > 1 or max_round > 0 and all_answered)",
        ),
    Experiment::edit(text!("Let the proposer lie"), |it| {
        lying_leader(&ATTACKS, it)
    })
    .promises("count(sent(kind = proposal, from = 0, sequence = 1)) > 1 and holds(agreement)"),
    Experiment::edit(text!("Add too many traitors"), |it| {
        too_many_traitors(&ATTACKS, it)
    })
    .promises("violated(agreement)"),
    Experiment::edit(text!("Add enough validators"), |it| {
        enough_servers(&ATTACKS, it)
    })
    .promises("byzantine == before.byzantine and holds and all_answered"),
    Experiment::edit(text!("Play a Byzantine node"), |scenario| {
        Some(ATTACKS.with_only_traitors(scenario, 1, "puppet"))
    })
    .promises("awaited > 0"),
];

/// Whether the next proposer runs and has not proposed yet, so that its crash costs a round.
fn is_about_to_propose(world: &dyn World) -> bool {
    let servers = (0..world.scenario().servers()).map(NodeId);
    let running = servers.filter(|node| world.node_status(*node).up);
    let mut summaries = running.map(|node| world.summary(node));
    has_leader(world) && summaries.all(|summary| !summary.leads || summary.phase == "idle")
}
