//! Describes how the stage shows Raft: as round servers beside their logs, with rings that count a
//! candidate's votes or a leader's copies of an entry.
//!
//! This code draws nothing itself. It reads the nodes' state and returns plain data, which the
//! front ends turn into shapes. The submodules supply the cards, the headline, the message labels,
//! the logs and the rings. This file ties them together in `STAGING`, and holds the helpers that
//! they share.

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
    // The stage already shows the logs, so open the chart of terms below it.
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

/// Returns all servers, including crashed servers.
fn servers<'a>(run: &Run<'a>) -> impl Iterator<Item = &'a Server> + use<'a> {
    run.nodes.iter().map_while(|node| match node {
        Raft::Server(server) => Some(&**server),
        Raft::Client(_) => None,
    })
}

/// Returns the servers whose state the headline reflects.
fn followed_servers<'a>(run: &Run<'a>) -> impl Iterator<Item = &'a Server> + use<'a> {
    let is_followed = followed(run.world);
    servers(run).filter(move |server| is_followed(server.context.id()))
}

fn is_up(run: &Run<'_>, node: NodeId) -> bool {
    run.world.node_status(node).up
}

/// Returns the running leader with the highest term. A traitor counts as leader only in a term that
/// a correct server is in.
fn leader<'a>(run: &Run<'a>) -> Option<&'a Server> {
    let leaders =
        servers(run).filter(|server| server.is_leader() && is_up(run, server.context.id()));
    let is_current =
        |leader: &&Server| followed_servers(run).any(|server| server.term == leader.term);
    leaders.filter(is_current).max_by_key(|server| server.term)
}
