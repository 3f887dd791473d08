//! Builds the headline above the stage.
//!
//! The headline shows the highest term, the highest commit index and the quorum size. If the
//! cluster cannot make progress, it adds an alert that names the cause, such as a crashed leader or
//! a missing quorum.

use super::{Run, followed_servers, is_up, leader, servers};
use crate::outcome::electorates;
use crate::server::Server;
use crate::server::members::Configuration;
use quorumscope_engine::analysis::voters::{lacks_quorum, shortage};
use quorumscope_engine::drawing::stage::{Headline, HeadlineMetric, Text};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::shared::stage::Connectivity;
use quorumscope_engine::t;

/// Returns the headline for the present instant. The quorum is that of the leader's configuration
/// or, without a leader, that of the most up-to-date log.
pub(super) fn headline(run: &Run<'_>) -> Headline {
    let term = followed_servers(run)
        .map(|server| server.term)
        .max()
        .unwrap_or(0);
    let commit = followed_servers(run)
        .map(|server| server.commit_index)
        .max()
        .unwrap_or(0);
    let mut headline = Headline {
        title: Text::from(t!("Raft consensus")).or("Raft"),
        figures: vec![
            HeadlineMetric::new(t!("term"), term.to_string()),
            HeadlineMetric::new(t!("commit index"), commit.to_string()),
        ],
        alert: None,
    };
    let newest = || {
        followed_servers(run).max_by_key(|server| (server.log.last_term(), server.log.last_index()))
    };
    if let Some(members) = leader(run).or_else(newest).map(Server::members) {
        // During a membership change the quorum matters most, so it comes before the commit index.
        let position = if members.next.is_some() { 1 } else { 2 };
        headline.figures.insert(position, quorum(members));
        headline.alert = no_quorum(run, members).or_else(|| no_leader(run, members, term));
    }
    headline
}

/// Returns the figure for the quorum, which covers both configurations during joint consensus.
fn quorum(members: &Configuration) -> HeadlineMetric {
    let of = |group: &[NodeId]| {
        let needed = members.quorum_size(group);
        let all = group.len();
        t!("{needed} of {all}", needed, all)
    };
    match &members.next {
        Some(next) => HeadlineMetric::new(
            t!("joint quorum"),
            format!("{} + {}", of(&members.current), of(next)),
        ),
        None => HeadlineMetric::new(t!("quorum"), of(&members.current)),
    }
}

/// Returns an alert if some configuration lacks a quorum.
fn no_quorum(run: &Run<'_>, members: &Configuration) -> Option<Text> {
    let lacks_a_quorum = members
        .groups()
        .any(|group| lacks_quorum(run.world, group, members.quorum_size(group)));
    lacks_a_quorum.then(|| shortage(run.world, electorates(run.world), None))?
}

/// Returns an alert if there is no working leader although a quorum is connected. The initial
/// election does not count as a stall.
fn no_leader(run: &Run<'_>, members: &Configuration, term: u32) -> Option<Text> {
    let name = |server: &Server| run.membership().short(server.context.id());
    if let Some(leader) = leader(run) {
        let network = Connectivity::of(run.world);
        if members.has_quorum(|node| network.connected(leader.context.id(), node)) {
            return None;
        }
        let reason = t!("Leader {name} cannot reach a quorum", name = name(leader));
        return Some(Text::from(reason).or(t!("Leader cut off")));
    }
    // The last term known to have had a leader.
    let last_log_term = followed_servers(run)
        .map(|server| server.log.last_term())
        .max()?;
    let crashed = |server: &&Server| server.is_leader() && !is_up(run, server.context.id());
    let reason = match servers(run)
        .filter(crashed)
        .find(|server| server.term >= last_log_term)
    {
        Some(server) => t!("Leader {name} has crashed", name = name(server)),
        None => {
            // The first term after the last leader, or after the start, is an ordinary election.
            // Only a later term shows that an election has failed.
            let initial =
                servers(run).map(|server| server.context.settings.term_of(server.context.id()));
            let has_failed_election = term > last_log_term.max(initial.max()?).saturating_add(1);
            has_failed_election.then(|| t!("No leader is elected in term {term}", term))?
        }
    };
    Some(Text::from(reason).or(t!("No leader")))
}
