//! Implements the leader, which appends commands, replicates its log and advances the commit index
//! [10, 12-15].
//!
//! A client's command enters in `on_client_request`, which appends it to the log and sends it to
//! the followers. `on_append_reply` records how far each follower's log matches, or steps back to
//! an earlier index after a rejection. `advance_commit_index` commits an entry of the leader's own
//! term once a quorum stores it, and that also commits all earlier entries.
//!
//! A single timer drives both heartbeats and retransmissions. `progress.rs` decides which entries
//! each message carries.
//!
//! Numbers in brackets refer to the rules in `docs/systems/raft.md`.

use super::members::Configuration;
use super::progress::{CHEAP_REPEATS, Extent, FollowerProgress, Occasion, Payload, SMALL_BACKLOG};
use super::reads::PendingRead;
use super::{Role, Server};
use crate::history::ElectionEvent;
use crate::message::{AppendEntries, AppendEntriesReply, Msg};
use crate::{Raft, Timer, flaw, rules, term_label};
use litemap::LiteMap;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::protocol::{Claim, Label, Moment, NodeId, Op, Out, To};
use quorumscope_engine::model::sizes::RECORD;
use quorumscope_engine::skips;
use std::rc::Rc;

/// The shortest delay for which the leader sets a timer.
pub(crate) const MIN_TIMER: Span = Span::from_ms(1);

/// A leader's volatile state, which is reinitialised after each election.
#[derive(Clone, Debug)]
pub(crate) struct LeaderState {
    pub(crate) term: u32,
    /// The members of the configuration other than the leader.
    pub(crate) others: Rc<[NodeId]>,
    /// Replication progress, indexed by node ID.
    pub(crate) peers: Vec<FollowerProgress>,
    /// The sequence number of the last RPC sent in this term.
    pub(crate) last_rpc: u32,
    /// ReadIndex reads that await confirmation of leadership [32].
    pub(crate) reads: Vec<PendingRead>,
    /// The number of each client's last command appended in this term.
    last_appended: LiteMap<u32, u32>,
    pub(crate) transferee: Option<Transferee>,
}

/// The target of a leadership transfer [37].
#[derive(Clone, Copy, Debug)]
pub(crate) struct Transferee {
    pub(crate) node: NodeId,
    /// The time at which the transfer expires and the leader accepts requests again, by the
    /// monotonic clock.
    pub(crate) deadline: i64,
    pub(crate) timeout_now_sent: bool,
}

impl Server {
    /// Returns the address of all other members of the configuration. `To::Role(0)` means all other
    /// servers.
    pub(crate) fn broadcast_target(&self) -> To {
        let members = self.members();
        if members.next.is_none()
            && members.current.len() == usize::from(self.context.membership.servers())
        {
            return To::Role(0);
        }
        To::These(self.other_members())
    }

    pub(crate) fn other_members(&self) -> Rc<[NodeId]> {
        let me = self.context.id();
        let members = self.members().all().into_iter();
        members.filter(|node| *node != me).collect()
    }

    /// Takes over as leader after winning an election [4].
    ///
    /// With the setting `no_op`, the leader appends a no-op entry, which is the first entry of its
    /// term to commit [15].
    pub(crate) fn become_leader(&mut self, moment: &Moment, out: &mut Out<Raft>) {
        let me = self.context.id();
        let now = moment.monotonic();
        debug_assert!(
            matches!(self.role, Role::Candidate(_)) && self.voted_for == Some(me),
            "only a candidate that voted for itself becomes leader"
        );
        let term = self.term;
        out.note(ElectionEvent::CandidacyEnded { term, won: true }.encode());
        out.note(ElectionEvent::BecameLeader { term }.encode());
        out.record_rule(rules::BECOME_LEADER, term_label(self.term));
        out.claim(Claim::Entered {
            round: self.term,
            leader: Some(me),
        });
        out.cancel_timer(Timer::Election);
        self.leader = Some(me);
        let peer = FollowerProgress::new(self.extent(), now);
        self.role = Role::Leader(Box::new(LeaderState {
            term: self.term,
            others: self.other_members(),
            peers: vec![peer; self.context.membership.servers().into()],
            last_rpc: 0,
            reads: Vec::new(),
            last_appended: LiteMap::new(),
            transferee: None,
        }));
        let settings = Rc::clone(&self.context.settings);
        if settings.no_op {
            out.record_rule(rules::APPEND_NO_OP, self.next_label());
            self.append_entry(Rc::new([]), None, out);
        }
        self.broadcast_append(moment, out);
        out.set_timer(Timer::Heartbeat, settings.tick_interval());
        if settings.check_quorum {
            out.set_timer(Timer::CheckQuorum, settings.election.0);
        }
        self.advance_commit_index(moment, out);
    }

    /// Returns the term and index of the next entry, for the trace.
    pub(crate) fn next_label(&self) -> Label {
        Label {
            view: self.term,
            sequence: self.log.last_index() + 1,
            digest: 0,
        }
    }

    /// Appends an entry of the current term to the leader's log [10]. `members` is the new
    /// configuration, if the entry changes the membership.
    pub(crate) fn append_entry(
        &mut self,
        ops: Rc<[Op]>,
        members: Option<Rc<Configuration>>,
        out: &mut Out<Raft>,
    ) {
        debug_assert!(
            matches!(&self.role, Role::Leader(state) if state.term == self.term),
            "only the leader of the current term creates entries"
        );
        let index = self.log.last_index() + 1;
        if let Some(members) = &members {
            self.configurations.push((index, Rc::clone(members)));
        }
        self.log.push(self.term, ops, members);
        self.claim_appended(index, out);
    }

    /// Handles a client's request [30, 31].
    ///
    /// A server that does not lead redirects the client. The leader answers a duplicate from its
    /// stored result, and appends a new command to its log.
    pub(crate) fn on_client_request(
        &mut self,
        from: NodeId,
        op: Op,
        moment: &Moment,
        out: &mut Out<Raft>,
    ) {
        // Non-members and pre-candidates do not name a leader, because their knowledge may stay
        // stale and cause a redirect loop.
        let hint_is_fresh = self.is_member() && !matches!(self.role, Role::PreCandidate(_));
        let leader = self.leader.filter(|_| hint_is_fresh);
        let leader_state = match &mut self.role {
            Role::Leader(leader_state)
                if leader_state
                    .transferee
                    .is_none_or(|transferee| moment.monotonic() > transferee.deadline) =>
            {
                leader_state
            }
            role => {
                // During a leadership transfer, requests are rejected without a leader hint.
                let leader = leader.filter(|_| !matches!(role, Role::Leader(_)));
                out.record_rule(rules::REDIRECT, crate::label(op));
                return out.send(from, Msg::Redirect(op, leader));
            }
        };
        // Any leadership transfer has expired by now.
        leader_state.transferee = None;
        if let Some(result) = self.machine.cached_result(op) {
            out.record_rule(rules::DUPLICATE_REQUEST, crate::label(op));
            return out.send(from, Msg::Reply(op, result));
        }
        if op.read && self.context.settings.reads != crate::spec::Reads::Log {
            return self.read(op, moment, out);
        }
        let last_appended = leader_state
            .last_appended
            .get(&op.session())
            .copied()
            .unwrap_or(0);
        // A duplicate of an appended command gets its reply when the original commits.
        if last_appended >= op.number || self.machine.has_executed(op) {
            return;
        }
        leader_state.last_appended.insert(op.session(), op.number);
        let others = Rc::clone(&leader_state.others);
        out.record_rule(rules::APPEND, self.next_label());
        self.append_entry(Rc::new([op]), None, out);
        self.send_append(others, Occasion::Command, moment, out);
        self.advance_commit_index(moment, out);
    }

    /// Sends AppendEntries to all followers [10].
    pub(crate) fn broadcast_append(&mut self, moment: &Moment, out: &mut Out<Raft>) {
        let Role::Leader(leader_state) = &self.role else {
            return;
        };
        let others = Rc::clone(&leader_state.others);
        self.send_append(others, Occasion::Update, moment, out);
    }

    /// Returns the sizes of the log and snapshot, from which `FollowerProgress` decides what to
    /// send.
    fn extent(&self) -> Extent {
        // Compute the bytes needed to repeat a small backlog to every follower `CHEAP_REPEATS`
        // times.
        let repeats =
            CHEAP_REPEATS * SMALL_BACKLOG * u64::from(self.context.membership.servers() - 1);
        Extent {
            snapshot_index: self.log.snapshot_index(),
            snapshot_bytes: RECORD * self.snapshot.machine.records(),
            last_index: self.log.last_index(),
            entry_bytes: RECORD + self.context.settings.request_bytes,
            is_repeating_costly: self.context.transmission_time(repeats)
                > self.context.settings.heartbeat,
        }
    }

    /// Sends AppendEntries to the followers in `to`. A follower whose next entry is compacted gets
    /// InstallSnapshot instead.
    fn send_append(
        &mut self,
        to: Rc<[NodeId]>,
        occasion: Occasion,
        moment: &Moment,
        out: &mut Out<Raft>,
    ) {
        let all_followers = self.broadcast_target();
        let extent = self.extent();
        let Role::Leader(leader_state) = &mut self.role else {
            return;
        };
        leader_state.last_rpc += 1;
        let term = leader_state.term;
        let number = leader_state.last_rpc;
        let now = moment.monotonic();
        let settings = &self.context.settings;
        let send = |node: &NodeId| {
            leader_state.peers[node.index()].send(occasion, extent, number, now, settings)
        };
        let payloads: Vec<Payload> = to.iter().map(send).collect();
        let message = |payload| match payload {
            Payload::Entries {
                before,
                last,
                pipelined,
            } => Msg::AppendEntries(AppendEntries {
                term,
                prev_log_index: before,
                prev_log_term: self.log.term(before).unwrap_or(0),
                log: self.log.upto(last),
                leader_commit: self.commit_index,
                number,
                pipelined,
            }),
            Payload::Snapshot => Msg::InstallSnapshot {
                term,
                snapshot: Rc::clone(&self.snapshot),
                number,
            },
        };
        // If all recipients need the same entries, send a single multicast.
        if let [first @ Payload::Entries { .. }, rest @ ..] = &payloads[..]
            && rest.iter().all(|payload| payload == first)
        {
            let recipients = if to.len() == leader_state.others.len() {
                all_followers
            } else {
                To::These(to)
            };
            return out.send_to(recipients, message(*first));
        }
        for (node, payload) in to.iter().zip(payloads) {
            if payload == Payload::Snapshot {
                out.record_rule(rules::SEND_SNAPSHOT, self.log.label(extent.snapshot_index));
            }
            out.send(*node, message(payload));
        }
    }

    /// Sends the retransmissions and heartbeats that are due [10].
    pub(crate) fn on_heartbeat_timer(&mut self, moment: &Moment, out: &mut Out<Raft>) {
        let Role::Leader(leader_state) = &self.role else {
            return;
        };
        let settings = Rc::clone(&self.context.settings);
        let now = moment.monotonic();
        let peer = |node: &NodeId| &leader_state.peers[node.index()];
        // Include deadlines within `MIN_TIMER`: on a fast clock, a shorter timer may round to zero.
        let soon = now.saturating_add_unsigned(MIN_TIMER.0);
        let retransmit = |node: &&NodeId| peer(node).retransmit_at(&settings) <= soon;
        let idle = |node: &&NodeId| peer(node).heartbeat_at(&settings) <= soon && !retransmit(node);
        let others = leader_state.others.iter();
        let retransmit: Vec<NodeId> = others.clone().filter(retransmit).copied().collect();
        let idle: Vec<NodeId> = others.filter(idle).copied().collect();
        if !retransmit.is_empty() {
            self.send_append(retransmit.into(), Occasion::Update, moment, out);
        }
        if !idle.is_empty() {
            self.send_append(idle.into(), Occasion::Heartbeat, moment, out);
        }
        out.set_timer(Timer::Heartbeat, self.next_heartbeat_delay(now));
    }

    /// Returns the time until the next heartbeat or retransmission may be due.
    fn next_heartbeat_delay(&self, now: i64) -> Span {
        let settings = &self.context.settings;
        let Role::Leader(leader_state) = &self.role else {
            return settings.tick_interval();
        };
        let peers = leader_state
            .others
            .iter()
            .map(|node| &leader_state.peers[node.index()]);
        let due = peers.map(|peer| {
            peer.retransmit_at(settings)
                .min(peer.heartbeat_at(settings))
        });
        // Cap the delay, because entries sent in the meantime may need an earlier retransmission.
        let longest_delay = settings.tick_interval().0;
        let delay = due.min().map_or(longest_delay, |due| due.abs_diff(now));
        Span(delay.min(longest_delay).max(MIN_TIMER.0))
    }

    /// Handles a reply to AppendEntries or InstallSnapshot: records the match, or backtracks [12].
    pub(crate) fn on_append_reply(
        &mut self,
        from: NodeId,
        reply: &AppendEntriesReply,
        moment: &Moment,
        out: &mut Out<Raft>,
    ) {
        self.observe_term(reply.term, moment, out);
        let settings = &self.context.settings;
        let extent = self.extent();
        let Role::Leader(leader_state) = &mut self.role else {
            return;
        };
        let Some(peer) = leader_state.peers.get_mut(from.index()) else {
            return;
        };
        if reply.term < leader_state.term {
            return;
        }
        peer.last_reply_at = moment.monotonic();
        // RPC numbers restart in each term, so the rejection of an earlier term's RPC must not
        // count as an acknowledgement for ReadIndex [32].
        if !reply.rejects_sender() {
            peer.acked_rpc = peer.acked_rpc.max(reply.number);
        }
        // A reply to an RPC from before the last change of nextIndex says nothing about the current
        // nextIndex.
        let is_current = reply.number > peer.outdated_rpc && !reply.rejects_sender();
        match reply.match_index {
            Some(upto) => {
                // A Byzantine follower may claim more entries than the leader has.
                let upto = upto.min(extent.last_index);
                let has_advanced = upto > peer.match_index;
                // nextIndex falls to matchIndex or below only if the follower lost acknowledged
                // entries from its disk. Replication then resumes from the index in its reply.
                let has_lost_entries = peer.next_index <= peer.match_index && is_current;
                peer.match_index = peer.match_index.max(upto);
                if upto == peer.match_index || has_lost_entries {
                    peer.advance(upto, extent.last_index, leader_state.last_rpc);
                }
                peer.end_batch(reply.number, moment.monotonic(), settings);
                let has_waiting_work =
                    !leader_state.reads.is_empty() || leader_state.transferee.is_some();
                if has_advanced || has_waiting_work {
                    self.advance_commit_index(moment, out);
                }
                // Send the next batch after committing, so that the batch carries the new commit
                // index.
                if let Role::Leader(state) = &self.role
                    && state.peers[from.index()].awaits_batch(self.extent())
                    && state.others.contains(&from)
                {
                    self.send_append(Rc::new([from]), Occasion::Update, moment, out);
                }
            }
            // Only pipelined entries are missing, so nextIndex stays [16].
            None if is_current && reply.conflict.1 >= peer.next_index => {
                peer.rewind(peer.next_index, leader_state.last_rpc);
                self.send_append(Rc::new([from]), Occasion::Update, moment, out);
            }
            // The consistency check failed, so step back: by one entry or, with fast backtracking,
            // by a whole term.
            None if is_current => {
                let (term, index) = reply.conflict;
                let last_of_term = settings
                    .fast_backtracking
                    .then(|| self.log.last_of_term(term));
                // With fast backtracking, resume after the leader's own last entry of the
                // conflicting term, or at the follower's hint if the leader has none.
                let next = match last_of_term {
                    Some(last_of_term) => last_of_term.map_or(index, |last| last + 1),
                    None => peer.next_index - 1,
                };
                let next_index = next.clamp(1, (peer.next_index - 1).max(1));
                peer.rewind(next_index, leader_state.last_rpc);
                out.record_rule(rules::LOWER_NEXT_INDEX, self.log.label(next_index - 1));
                self.send_append(Rc::new([from]), Occasion::Update, moment, out);
            }
            None => {}
        }
    }

    /// Commits up to the highest entry of the current term that a quorum stores [13], and then
    /// resumes pending membership changes, reads and transfers.
    ///
    /// An entry of an earlier term is never committed by counting its copies, because a later
    /// leader could still overwrite it (§5.4.2 of the paper). It commits together with a later
    /// entry of the current term.
    ///
    /// `half_is_enough` and `skips_rule` inject deliberate bugs, and are false in correct Raft.
    pub(crate) fn advance_commit_index(&mut self, moment: &Moment, out: &mut Out<Raft>) {
        let Role::Leader(leader_state) = &self.role else {
            return;
        };
        let me = self.context.id();
        let last_index = self.log.last_index();
        let match_index = |node: NodeId| {
            if node == me {
                last_index
            } else {
                leader_state.peers[node.index()].match_index
            }
        };
        let half_is_enough = self.context.flawed(flaw::HALF_IS_ENOUGH);
        let is_past_commit = |node| match_index(node) > self.commit_index;
        // Stop early unless a quorum stores some entry beyond the commit index.
        if last_index == self.commit_index
            || !half_is_enough && !self.members().has_quorum(is_past_commit)
        {
            return self.resume_reads_and_transfer(moment, out);
        }
        let skips_rule = |rule, index| {
            let holders = || -> Vec<NodeId> {
                let all = self.members().all().into_iter();
                all.filter(|node| match_index(*node) >= index).collect()
            };
            skips!(
                self.context,
                rule,
                [
                    index,
                    term = self.log.term(index).unwrap_or(0),
                    current = leader_state.term,
                    holders = &*holders(),
                    all = self.members().all().len(),
                    first = self.commit_index + 1
                ]
            )
        };
        // Find the highest index that a quorum stores.
        let is_current_term = |index| self.log.term(index) == Some(leader_state.term);
        let mut quorum_index = self.members().quorum_value(match_index);
        if half_is_enough {
            let by_half = with_half_quorum(self.members()).quorum_value(match_index);
            let commits_more =
                by_half > quorum_index.max(self.commit_index) && is_current_term(by_half);
            if !commits_more || skips_rule(flaw::HALF_IS_ENOUGH, by_half) {
                quorum_index = by_half;
            }
        }
        // In correct Raft, this commits exactly if that index is new and its entry is of the
        // current term.
        if quorum_index > self.commit_index
            && (is_current_term(quorum_index) || skips_rule(flaw::OLD_BY_COUNT, quorum_index))
            && (is_current_term(self.commit_index + 1)
                || !skips_rule(flaw::STOPS_AT_OLD, quorum_index))
        {
            debug_assert!(
                quorum_index <= last_index,
                "a leader commits only entries that it stores"
            );
            out.record_rule(rules::COMMIT, self.log.label(quorum_index));
            self.commit_and_apply(quorum_index, out);
            if self.context.settings.broadcast_commit {
                self.broadcast_append(moment, out);
            }
            self.advance_reconfiguration(moment, out);
        }
        self.resume_reads_and_transfer(moment, out);
    }

    fn resume_reads_and_transfer(&mut self, moment: &Moment, out: &mut Out<Raft>) {
        let has_pending_reads =
            matches!(&self.role, Role::Leader(leader_state) if !leader_state.reads.is_empty());
        if has_pending_reads {
            self.serve_reads(moment, out);
        }
        self.maybe_send_timeout_now(out);
    }
}

/// Returns a copy of `members` whose quorum is half of the servers, for the deliberate bug
/// `HALF_IS_ENOUGH`.
fn with_half_quorum(members: &Configuration) -> Configuration {
    Configuration {
        quorum_override: Some(members.current.len() as u32 / 2),
        ..members.clone()
    }
}
