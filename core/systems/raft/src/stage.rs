//! The visualization of Raft: round servers with rings of votes and of copies, beside their logs.

mod cards;
pub(crate) mod conclusion;
mod headline;
mod labels;
pub(crate) mod logs;
mod rings;
mod state;

use super::Raft;
use super::server::Server;
use crate::spec::settings;
use quorumscope_engine::declarations::opening::{Opening, OpeningPanel};
use quorumscope_engine::drawing::stage::{Observer, Staging};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::shared::stage::{followed, ring};
pub(crate) use rings::RINGS;

pub(super) const STAGING: Staging<Raft> = Staging {
    arrangement: |run| ring(run.membership(), 182, 118),
    headline: headline::headline,
    card: cards::card,
    label: labels::label,
    state: state::state,
    ..Staging::DEFAULT
};

pub(crate) const OPENING: Opening = Opening {
    preset: Some("raft-failover"),
    speed: Some(70.0),
    thumbnail_ms: 1160,
    // The stage has the logs already, so the chart below it is that of the terms.
    panel: OpeningPanel::Chart(1),
    settings: &[
        "servers",
        "loss",
        "latency",
        settings::ELECTION_MIN_MS.name,
        settings::ELECTION_MAX_MS.name,
        settings::HEARTBEAT_MS.name,
    ],
};

type Run<'a> = Observer<'a, Raft>;

/// All servers, crashed ones included.
fn servers<'a>(run: &Run<'a>) -> impl Iterator<Item = &'a Server> + use<'a> {
    run.nodes.iter().map_while(|node| match node {
        Raft::Server(server) => Some(&**server),
        Raft::Client(_) => None,
    })
}

/// The servers that the headline follows.
fn followed_servers<'a>(run: &Run<'a>) -> impl Iterator<Item = &'a Server> + use<'a> {
    let is_followed = followed(run.world);
    servers(run).filter(move |server| is_followed(server.context.id()))
}

fn is_up(run: &Run<'_>, node: NodeId) -> bool {
    run.world.node_status(node).up
}

/// The running leader with the highest term. A traitor leads only in a correct server's term.
fn leader<'a>(run: &Run<'a>) -> Option<&'a Server> {
    let leaders =
        servers(run).filter(|server| server.is_leader() && is_up(run, server.context.id()));
    let is_current = |leader: &&Server| followed_servers(run).any(|it| it.term == leader.term);
    leaders.filter(is_current).max_by_key(|server| server.term)
}
