//! Implements the follower's side of log replication [11, 14].
//!
//! Each AppendEntries names the index and term of the entry before the new entries. The follower
//! accepts the message only if its own log has that entry, which is the *consistency check*. It
//! then replaces any conflicting entries, appends the rest, and applies whatever the leader has
//! committed. After a failed check, the leader tries again from an earlier index.
//!
//! A leader may *pipeline* messages, which means sending new entries before the earlier entries are
//! acknowledged. Such messages can overtake each other, so the follower holds an early message
//! briefly instead of rejecting it [16].
//!
//! Numbers in brackets refer to the rules in `docs/systems/raft.md`.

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

    /// Handles AppendEntries: checks the term and the preceding entry, stores the new entries, and
    /// replies [11].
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
            // Tell the leader where to try next: at the first entry of the conflicting term, or at
            // the end of a log that is too short.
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

    /// Holds a pipelined message until its predecessors arrive [16]. Returns false if they are
    /// overdue, in which case the caller must tell the leader.
    fn hold(&mut self, append: &AppendEntries, now: i64) -> bool {
        let position = self
            .held
            .partition_point(|(_, held)| held.prev_log_index <= append.prev_log_index);
        // Measure the wait from the arrival of the first held message, unless the new message goes
        // before it.
        let waiting_since = self
            .held
            .front()
            .filter(|_| position > 0)
            .map_or(now, |oldest| oldest.0);
        let may_wait = now.abs_diff(waiting_since) < self.context.settings.rpc_timeout.0 / 2;
        // An overdue message is still kept if it has entries.
        if may_wait || append.log.last_index() > append.prev_log_index {
            self.held.insert(position, (now, append.clone()));
        }
        may_wait
    }

    /// Accepts the held messages that continue the log from `upto`, and sends one reply for all of
    /// them [16].
    ///
    /// `number` is the number of the RPC to acknowledge. `could_campaign` is the result of
    /// `can_campaign` before the log changed.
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
            .is_some_and(|(_, held)| held.prev_log_index <= upto.min(self.log.last_index()))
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

    /// Stores and commits the entries of a message that has passed the consistency check. Returns
    /// the index to acknowledge.
    fn accept_entries(&mut self, from: NodeId, append: &AppendEntries, out: &mut Out<Raft>) -> u64 {
        self.merge_entries(append, out);
        let length = self.log.last_index();
        let covered = append.log.last_index();
        let commit = append.leader_commit;
        // Only the entries that the message covers are known to match the leader's log. In correct
        // Raft, `matched` always returns `covered`.
        let matched = |rule, matters| {
            let is_skipped = skips!(
                self.context,
                rule,
                matters && length > covered,
                [from, length, covered, commit = commit.min(length)]
            );
            if is_skipped { length } else { covered }
        };
        let acknowledged = matched(flaw::REPORTS_LENGTH, true);
        let commit_limit = matched(
            flaw::COMMITS_BEYOND,
            commit > covered.max(self.commit_index),
        );
        self.commit_and_apply(commit.min(commit_limit), out);
        acknowledged
    }

    /// Truncates the log at the first conflict, and appends the missing entries.
    fn merge_entries(&mut self, append: &AppendEntries, out: &mut Out<Raft>) {
        let last = append.log.last_index();
        // Skip the entries that the log already has.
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
                term = append.log.get(first).map_or(0, |entry| entry.term),
                next = last + 1,
                old = self.log.term(last + 1).unwrap_or(0)
            ]
        );
        // The tail is empty, unless a deliberate bug keeps the entries after a conflict.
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

    /// Deletes the entries from index `first` on, together with any configurations among them.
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

    /// Records the configuration in the entry at `index`, if there is one. A configuration takes
    /// effect as soon as its entry is appended [38].
    fn track_configuration(&mut self, index: u64) {
        let members = self.log.get(index).and_then(|entry| entry.members.as_ref());
        if let Some(members) = members {
            self.configurations.push((index, Rc::clone(members)));
        }
    }

    /// Commits and applies the entries up to `upto`, in order [14]. Servers of every role call
    /// this, and a leader also replies to the clients.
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
                    ops.iter()
                        .any(|command| self.machine.has_executed(*command)),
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
            // The leader replies only for entries of its own term. A client with an older entry
            // gets its reply when it retries.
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
