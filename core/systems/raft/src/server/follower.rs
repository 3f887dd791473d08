//! The follower: AppendEntries, the consistency check, and applying committed entries [11, 14].

use super::{Role, Server};
use crate::message::{AppendEntries, AppendEntriesReply, Msg};
use crate::{Raft, flaw, rules};
use quorumscope_engine::base::copy_on_write::make_mut;
use quorumscope_engine::model::protocol::{Claim, Label, Moment, NodeId, Out};
use quorumscope_engine::skips;
use std::rc::Rc;

impl Server {
    /// Accepts the sender as leader and resets the election timer [4, 5]. Returns false if `term`
    /// is stale, or if this server itself leads that term.
    pub(crate) fn accept_leader(
        &mut self,
        from: NodeId,
        term: u32,
        moment: &Moment,
        out: &mut Out<Raft>,
    ) -> bool {
        self.observe_term(term, moment, out);
        if term < self.term || self.is_leader() {
            return false;
        }
        if let Some(candidate) = self.voted_for
            && skips!(self.context, flaw::CLEARS_VOTE, [from, term, candidate])
        {
            self.voted_for = None;
        }
        if !matches!(self.role, Role::Follower) || self.leader != Some(from) {
            self.become_follower(Some(from), moment, out);
            out.claim(Claim::Entered {
                round: term,
                leader: Some(from),
            });
        }
        self.last_leader_contact = Some(moment.monotonic());
        self.reset_election_timer(moment, out);
        true
    }

    /// Handles AppendEntries [11].
    pub(crate) fn on_append_entries(
        &mut self,
        from: NodeId,
        append: &AppendEntries,
        moment: &Moment,
        out: &mut Out<Raft>,
    ) {
        let rejection = |term, conflict| {
            Msg::AppendEntriesReply(AppendEntriesReply {
                term,
                match_index: None,
                conflict,
                number: append.number,
            })
        };
        if !self.accept_leader(from, append.term, moment, out) {
            return out.send(from, rejection(self.term, (0, 0)));
        }
        let prev_index = append.prev_log_index;
        // Compacted entries were committed, so they match the leader's.
        let is_compacted = prev_index < self.log.snapshot_index();
        if !is_compacted && self.log.term(prev_index) != Some(append.prev_log_term) {
            if append.pipelined && self.hold(append, moment.monotonic()) {
                return;
            }
            let conflict = match self.log.term(prev_index) {
                Some(term) => (term, self.log.first_of_term(prev_index)),
                None => (0, self.log.last_index() + 1),
            };
            out.record_rule(rules::LOG_MISMATCH, self.log.label(prev_index));
            return out.send(from, rejection(self.term, conflict));
        }
        let could_campaign = self.can_campaign();
        let upto = self.accept_entries(from, append, out);
        self.acknowledge(from, upto, append.number, could_campaign, moment, out);
    }

    /// Keeps a pipelined message until its predecessors arrive. Returns false if they are overdue,
    /// so that the leader must be told [16].
    fn hold(&mut self, append: &AppendEntries, now: i64) -> bool {
        let place = self
            .held
            .partition_point(|(_, it)| it.prev_log_index <= append.prev_log_index);
        let since = self
            .held
            .front()
            .filter(|_| place > 0)
            .map_or(now, |it| it.0);
        let waits = now.abs_diff(since) < self.context.settings.rpc_timeout.0 / 2;
        if waits || append.log.last_index() > append.prev_log_index {
            self.held.insert(place, (now, append.clone()));
        }
        waits
    }

    /// Accepts the held messages that continue the log from `upto`, and sends one reply for all [16].
    pub(super) fn acknowledge(
        &mut self,
        leader: NodeId,
        mut upto: u64,
        mut number: u32,
        could_campaign: bool,
        moment: &Moment,
        out: &mut Out<Raft>,
    ) {
        while self
            .held
            .front()
            .is_some_and(|(_, it)| it.prev_log_index <= upto.min(self.log.last_index()))
            && let Some((_, append)) = self.held.pop_front()
        {
            upto = upto.max(self.accept_entries(leader, &append, out));
            number = number.max(append.number);
        }
        self.update_election_timer(could_campaign, moment, out);
        let reply = AppendEntriesReply {
            term: self.term,
            match_index: Some(upto),
            conflict: (0, 0),
            number,
        };
        out.send(leader, Msg::AppendEntriesReply(reply));
    }

    /// Stores and commits what a consistent message brings. Returns the index to acknowledge.
    fn accept_entries(&mut self, from: NodeId, append: &AppendEntries, out: &mut Out<Raft>) -> u64 {
        self.merge_entries(append, out);
        let length = self.log.last_index();
        let covered = append.log.last_index();
        let commit = append.leader_commit;
        let matched = |rule, matters| {
            let is_skipped = skips!(
                self.context,
                rule,
                matters && length > covered,
                [from, length, covered, commit = commit.min(length)]
            );
            if is_skipped { length } else { covered }
        };
        let upto = matched(flaw::REPORTS_LENGTH, true);
        let commit_limit = matched(
            flaw::COMMITS_BEYOND,
            commit > covered.max(self.commit_index),
        );
        self.commit_and_apply(commit.min(commit_limit), out);
        upto
    }

    /// Truncates the log at the first conflict, and appends the missing entries.
    fn merge_entries(&mut self, append: &AppendEntries, out: &mut Out<Raft>) {
        let last = append.log.last_index();
        let mut first = append.prev_log_index.max(self.log.snapshot_index()) + 1;
        while first <= last
            && self.log.term(first).is_some()
            && self.log.term(first) == append.log.get(first).map(|entry| entry.term)
        {
            first += 1;
        }
        let length = self.log.last_index();
        let truncates = skips!(
            self.context,
            flaw::BEAT_TRUNCATES,
            first > last && length >= first,
            [covered = last, length]
        );
        if first > last && !truncates {
            return;
        }
        let keeps_tail = skips!(
            self.context,
            flaw::LEAVES_TAIL,
            length > last,
            [
                first,
                term = append.log.get(first).map_or(0, |it| it.term),
                next = last + 1,
                old = self.log.term(last + 1).unwrap_or(0)
            ]
        );
        let tail = if keeps_tail {
            self.log.upto(self.log.last_index())
        } else {
            self.log.upto(0)
        };
        if self.log.last_index() >= first {
            self.truncate_from(first, out);
        }
        for index in first..=last {
            self.log.copy_entry(&append.log, index);
            self.track_configuration(index);
            self.claim_appended(index, out);
        }
        for index in last + 1..=tail.last_index() {
            self.log.copy_entry(&tail, index);
            self.claim_appended(index, out);
        }
    }

    fn truncate_from(&mut self, first: u64, out: &mut Out<Raft>) {
        debug_assert!(!self.is_leader(), "a leader never truncates its log");
        debug_assert!(
            first > self.log.snapshot_index(),
            "compacted entries are never truncated"
        );
        let label = self.log.label(first);
        out.record_rule(rules::OVERWRITE, label);
        out.claim(Claim::Truncated { label });
        self.log.truncate(first - 1);
        self.configurations.retain(|(index, _)| *index < first);
    }

    /// A configuration takes effect as soon as its entry is appended [38].
    fn track_configuration(&mut self, index: u64) {
        let members = self.log.get(index).and_then(|entry| entry.members.as_ref());
        if let Some(members) = members {
            self.configurations.push((index, Rc::clone(members)));
        }
    }

    /// Commits and applies entries up to `upto`, in order [14]. A leader replies to their clients.
    pub(crate) fn commit_and_apply(&mut self, upto: u64, out: &mut Out<Raft>) {
        while self.commit_index < upto {
            let index = self.commit_index + 1;
            let Some(entry) = self.log.get(index) else {
                break;
            };
            let term = entry.term;
            let ops = Rc::clone(&entry.ops);
            let label = Label {
                view: term,
                sequence: index,
                digest: entry.digest,
            };
            let reexecute = ops.first().is_some_and(|op| {
                skips!(
                    self.context,
                    flaw::RUNS_AGAIN,
                    ops.iter().any(|it| self.machine.has_executed(*it)),
                    [op, index]
                )
            });
            let machine = make_mut(&mut self.machine);
            let (executed, results) = machine.execute_batch(&ops, reexecute);
            self.commit_index = index;
            out.claim(Claim::Applied {
                label,
                ops: executed,
                results,
            });
            if self.is_leader() && term == self.term {
                for op in ops.iter() {
                    if let Some(result) = self.machine.cached_result(*op) {
                        out.send(op.client, Msg::Reply(*op, result));
                    }
                }
            }
        }
        self.maybe_compact(out);
    }
}
