//! Implements three extensions that change who leads or who votes.
//!
//! - *Leadership transfer* [37]: the leader stops accepting requests, waits until a chosen follower
//!   has its whole log, and then tells that follower to start an election.
//! - *Membership change* [38]: the leader appends the new configuration to the log. It either
//!   passes through joint consensus, or adds or removes a single server.
//! - *CheckQuorum* [36]: a leader that no longer hears from a quorum steps down.
//!
//! The first two start with an operator's command, in `on_command`.
//!
//! Numbers in brackets refer to the rules in `docs/systems/raft.md`.

use super::leader::{MIN_TIMER, Transferee};
use super::members::Configuration;
use super::{Role, Server};
use crate::message::Msg;
use crate::{Raft, Timer, flaw, rules, term_label};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::protocol::{Command, Moment, NodeId, Out};
use quorumscope_engine::skips;
use std::rc::Rc;

impl Server {
    /// Handles an operator's command: a leadership transfer or a membership change.
    pub(crate) fn on_command(&mut self, command: &Command, moment: &Moment, out: &mut Out<Raft>) {
        let timeout = self.context.settings.election.0;
        match command {
            Command::TransferLeadership(transferee) => {
                if let Role::Leader(leader_state) = &mut self.role
                    && leader_state.others.contains(transferee)
                {
                    leader_state.transferee = Some(Transferee {
                        node: *transferee,
                        deadline: moment.monotonic().saturating_add_unsigned(timeout.0),
                        timeout_now_sent: false,
                    });
                    self.maybe_send_timeout_now(out);
                }
            }
            Command::Members(nodes) => self.propose_configuration(nodes, moment, out),
        }
    }

    /// Sends TimeoutNow to the target of a leadership transfer, once that server's log is up to
    /// date [37].
    pub(crate) fn maybe_send_timeout_now(&mut self, out: &mut Out<Raft>) {
        let Role::Leader(leader_state) = &mut self.role else {
            return;
        };
        if let Some(transferee) = leader_state
            .transferee
            .as_mut()
            .filter(|transferee| !transferee.timeout_now_sent)
            && leader_state.peers[transferee.node.index()].match_index == self.log.last_index()
        {
            transferee.timeout_now_sent = true;
            out.record_rule(rules::TRANSFER_LEADERSHIP, term_label(self.term));
            out.send(transferee.node, Msg::TimeoutNow { term: self.term });
        }
    }

    /// Starts a membership change to `nodes` [38]. The change is refused while another is in
    /// progress, or before an entry of the current term has committed.
    fn propose_configuration(
        &mut self,
        nodes: &Rc<[NodeId]>,
        moment: &Moment,
        out: &mut Out<Raft>,
    ) {
        if !self.is_leader() {
            return;
        }
        let (config_index, now) = self.configurations[self.configurations.len() - 1].clone();
        let in_progress = now.next.is_some() || config_index > self.commit_index;
        // Until an entry of this term commits, an earlier leader's membership change could still
        // commit (raft-dev, July 2015).
        let no_commit_in_term = self.log.term(self.commit_index) != Some(self.term)
            && !skips!(
                self.context,
                flaw::CHANGES_AT_ONCE,
                !in_progress,
                [term = self.term, old = &*now.current, new = &**nodes]
            );
        if (in_progress || no_commit_in_term) && !self.context.flawed(flaw::CHANGES_EARLY) {
            out.record_rule(rules::NO_CHANGE, term_label(self.term));
            return;
        }
        let members = if self.context.settings.joint {
            Configuration {
                next: Some(Rc::clone(nodes)),
                ..(*now).clone()
            }
        } else {
            match single_server_change(&now, nodes) {
                Some(next) => next,
                None => {
                    out.record_rule(rules::ONE_BY_ONE, term_label(self.term));
                    return;
                }
            }
        };
        self.append_configuration(members, moment, out);
    }

    /// Appends a configuration entry and replicates it.
    fn append_configuration(
        &mut self,
        members: Configuration,
        moment: &Moment,
        out: &mut Out<Raft>,
    ) {
        out.record_rule(rules::CHANGE, self.next_label());
        self.append_entry(Rc::new([]), Some(Rc::new(members)), out);
        let others = self.other_members();
        if let Role::Leader(leader_state) = &mut self.role {
            // An added server has had no chance to reply, so its timeout starts now [36].
            for added in others
                .iter()
                .filter(|node| !leader_state.others.contains(node))
            {
                leader_state.peers[added.index()].last_reply_at = moment.monotonic();
            }
            leader_state.others = others;
        }
        self.broadcast_append(moment, out);
        self.advance_commit_index(moment, out);
    }

    /// Continues a membership change once its latest configuration has committed. The leader leaves
    /// joint consensus, or steps down if it has been removed.
    pub(crate) fn advance_reconfiguration(&mut self, moment: &Moment, out: &mut Out<Raft>) {
        let (config_index, members) = self.configurations[self.configurations.len() - 1].clone();
        // Index 0 holds the initial configuration, which is no change.
        if config_index == 0 || config_index > self.commit_index || !self.is_leader() {
            return;
        }
        if let Some(next) = &members.next {
            let members = Configuration {
                current: Rc::clone(next),
                next: None,
                quorum_override: members.quorum_override,
            };
            return self.append_configuration(members, moment, out);
        }
        if !members.contains(self.context.id()) {
            // Broadcast the commit index first, since there will be no leader for a while.
            self.broadcast_append(moment, out);
            out.record_rule(rules::LEAVE, term_label(self.term));
            self.become_follower(None, moment, out);
        }
    }

    /// Steps down if no quorum has replied within the minimum election timeout, and otherwise
    /// schedules the next check [36]. The server keeps its term and vote.
    pub(crate) fn check_quorum(&mut self, moment: &Moment, out: &mut Out<Raft>) {
        let me = self.context.id();
        let now = moment.monotonic();
        let timeout = self.context.settings.election.0;
        let Role::Leader(leader_state) = &self.role else {
            return;
        };
        let members = self.members();
        // For a follower that has never replied, the silence counts from the election.
        let silence = |node: NodeId| now.abs_diff(leader_state.peers[node.index()].last_reply_at);
        // Find how long it will be until less than a quorum has replied recently enough.
        let remaining = members.quorum_value(|node| {
            if node == me {
                timeout.0
            } else {
                timeout.0.saturating_sub(silence(node))
            }
        });
        if remaining == 0 {
            out.record_rule(rules::CHECK_QUORUM, term_label(self.term));
            return self.become_follower(None, moment, out);
        }
        out.set_timer(Timer::CheckQuorum, Span(remaining).max(MIN_TIMER));
    }
}

/// Returns the member sets and quorum sizes that liveness depends on: the newest committed
/// configuration, and any later configuration in any log.
///
/// Returns `None` if that is just the initial configuration, with all servers as members.
pub(crate) fn configurations(nodes: &[Raft]) -> Option<Vec<(Rc<[NodeId]>, usize)>> {
    let servers = nodes.iter().map_while(|node| match node {
        Raft::Server(server) => Some(server),
        Raft::Client(_) => None,
    });
    let most_advanced = servers.clone().max_by_key(|server| server.commit_index)?;
    let mut newest_first = most_advanced.configurations.iter().rev();
    let (committed_index, committed) =
        newest_first.find(|(index, _)| *index <= most_advanced.commit_index)?;
    let all_configurations = servers.flat_map(|server| &server.configurations);
    let later = all_configurations.filter(|(index, _)| index > committed_index);
    let mut in_use = vec![committed];
    for (_, members) in later {
        if !in_use.contains(&members) {
            in_use.push(members);
        }
    }
    let initial = &most_advanced.context.settings.members;
    let is_initial = in_use == [initial]
        && initial.current.len() == usize::from(most_advanced.context.membership.servers());
    let groups = in_use.into_iter().flat_map(|members| {
        let groups = members.groups();
        groups.map(move |group| (Rc::clone(group), members.quorum_size(group)))
    });
    (!is_initial).then(|| groups.collect())
}

/// Returns the configuration with `nodes` as members, or `None` unless that adds or removes exactly
/// one server.
fn single_server_change(
    configuration: &Configuration,
    nodes: &Rc<[NodeId]>,
) -> Option<Configuration> {
    let added = nodes
        .iter()
        .filter(|node| !configuration.current.contains(node))
        .count();
    let removed = configuration
        .current
        .iter()
        .filter(|node| !nodes.contains(node))
        .count();
    (added + removed == 1).then(|| Configuration {
        current: Rc::clone(nodes),
        ..configuration.clone()
    })
}
