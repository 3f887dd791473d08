//! The visualization of Raft: a ring of servers with their logs, terms, votes and election timers.

mod cards;
pub(crate) mod conclusion;
mod headline;
mod labels;
mod state;

pub(super) use cards::principal;

use super::Raft;
use super::server::Server;
use quorumscope_engine::declarations::opening::{Opening, Panel};
use quorumscope_engine::model::extensions::Extensions;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::stage::{Hue, Observer, Staging};
use quorumscope_engine::shared::stage::{followed, ring};
use quorumscope_engine::text;

pub(super) const STAGING: Staging<Raft> = Staging {
    arrangement: |run| ring(run.membership(), 182, 118),
    headline: headline::headline,
    card: cards::card,
    label: labels::label,
    state: state::state,
    ..Staging::DEFAULT
};

/// Raft's display and narration options. A server's status card has a third row only if the cluster
/// configuration can change.
pub(super) const EXTENSIONS: &Extensions = &Extensions::NONE
    .with_votings()
    .members_setting(Some("voters"))
    .labels_positions(true)
    .value_hue(|_, _, it| (it.label.view > 0).then(|| Hue::nth(it.label.view.into())))
    .phrases(crate::spec::PHRASES)
    .summary_rows(|card| card.rows.len())
    .elected(Some(text!("{Who} becomes leader of term {round}.")))
    .applied_no_op(Some(text!(
        "{Who} {who:applies|apply} the committed entry at index {slot}, which changes no data."
    )));

pub(crate) const OPENING: Opening = Opening {
    preset: Some("raft-failover"),
    speed: Some(70.0),
    thumbnail_ms: 1160,
    panel: Panel::Chart(0),
    settings: &[
        "servers",
        "loss",
        "latency",
        "election_min_ms",
        "election_max_ms",
        "heartbeat_ms",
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
