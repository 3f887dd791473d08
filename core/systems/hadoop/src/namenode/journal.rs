//! High availability: the active NameNode, its standby, JournalNodes and failover [30-32].
//!
//! The active NameNode sends its edits to the standby, and the same messages serve as heartbeats.
//! When they stop, the standby takes over in a higher epoch. A NameNode steps down when it learns
//! of a newer epoch.
//!
//! In a plain pair, an edit commits at once, so a failover can lose edits or leave both NameNodes
//! active. With JournalNodes, responses wait until a quorum has stored the edit, and a new NameNode
//! needs a quorum's promise to reject older epochs. The first three DataNodes act as the
//! JournalNodes.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/hadoop.md`.

use super::super::ledger::{Change, EditLog, Entry};
use super::super::{
    DATANODES, Hadoop, Msg, NAMENODES, NodeContext, STANDBYS, Timer, rules, stages,
};
use super::{NameNode, NameNodeDeadline, Namespace, claim_stage};
use crate::names::{allocation_label, epoch_label};
use crate::spec::Standby;
use quorumscope_engine::base::persistent_list::PersistentList;
use quorumscope_engine::base::sorted::ascending;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::protocol::{Claim, DiskState, Moment, NodeId, Out};
use std::collections::VecDeque;
use std::rc::Rc;

/// The number of JournalNodes; an edit commits on a quorum of them [32].
pub(in super::super) const JOURNALS: u16 = 3;
pub(in super::super) const QUORUM: usize = 2;

/// A recipient of edits: the other NameNode or a JournalNode.
#[derive(Clone, Debug)]
struct Peer {
    node: NodeId,
    is_journal: bool,
    /// The number of edits sent to this peer.
    sent: u32,
    acked: u32,
}

/// The edit log and its replication state.
#[derive(Clone, Debug)]
pub(in super::super) struct Journal {
    edit_log: EditLog,
    active: bool,
    standby: Standby,
    peers: Vec<Peer>,
    /// The number of committed edits.
    committed: u32,
    /// The responses that wait for edits to commit, each with the number of edits that it needs and
    /// its recipient.
    waiting: VecDeque<(u32, NodeId, Msg)>,
    /// The logs from newEpoch replies.
    promises: Vec<(NodeId, Rc<Vec<Entry>>)>,
    /// The highest epoch requested or seen in an acknowledgement.
    highest_epoch: u32,
}

impl Journal {
    pub(super) fn new(context: &NodeContext) -> Self {
        let starts_active = context
            .membership
            .nodes_of(NAMENODES)
            .contains(&context.id().0);
        Self {
            edit_log: if starts_active {
                EditLog::first()
            } else {
                EditLog::default()
            },
            active: starts_active,
            standby: context.settings.standby,
            peers: Vec::new(),
            committed: 0,
            waiting: VecDeque::new(),
            promises: Vec::new(),
            highest_epoch: 0,
        }
        .with_peers(context)
    }

    /// Adds the recipients of this NameNode's edits: the other NameNode, and any JournalNodes.
    fn with_peers(mut self, context: &NodeContext) -> Self {
        let namenodes = context
            .membership
            .nodes_of(NAMENODES)
            .chain(context.membership.nodes_of(STANDBYS));
        let others = namenodes.filter(|node| *node != context.id().0);
        let journals = match self.standby {
            Standby::Quorum => JOURNALS,
            _ => 0,
        };
        let journals = context.membership.nodes_of(DATANODES).take(journals.into());
        let peer = |node, journal| Peer {
            node: NodeId(node),
            is_journal: journal,
            sent: 0,
            acked: 0,
        };
        self.peers = others
            .map(|node| peer(node, false))
            .chain(journals.map(|node| peer(node, true)))
            .collect();
        self
    }

    /// Returns the journal after a restart. A lone NameNode is active again at once, whereas one of
    /// a pair restarts as the standby.
    pub(super) fn rebooted(&self, context: &NodeContext, kept: DiskState) -> Self {
        let edit_log = match kept {
            DiskState::Nothing => EditLog::default(),
            DiskState::AllBut(lost) => self.edit_log.without_last(lost),
            _ => self.edit_log.clone(),
        };
        let no_standby = self.standby == Standby::None;
        let mut journal = Self {
            edit_log,
            active: no_standby,
            ..Self::new(context)
        };
        if no_standby {
            let epoch = journal.edit_log.epoch.max(1);
            journal.edit_log.recover(epoch, &[]);
            journal.committed = journal.edit_log.entry_count();
        }
        journal
    }

    pub(super) const fn active(&self) -> bool {
        self.active
    }

    pub(in super::super) const fn epoch(&self) -> u32 {
        self.edit_log.epoch
    }

    pub(in super::super) const fn log(&self) -> &PersistentList<Entry> {
        &self.edit_log.log
    }

    /// Returns whether any response waits for edits to reach a quorum of JournalNodes.
    pub(in super::super) fn has_pending_responses(&self) -> bool {
        !self.waiting.is_empty()
    }

    /// Logs an edit, and replicates it.
    pub(super) fn write(&mut self, change: Change, out: &mut Out<Hadoop>) {
        debug_assert!(self.active, "only an active NameNode writes edits");
        self.edit_log.append(change);
        self.send_edits(false, out);
        self.advance_commit(out);
    }

    /// Sends unsent edits; with `heartbeat`, the other NameNode gets a message even if there are
    /// none.
    fn send_edits(&mut self, heartbeat: bool, out: &mut Out<Hadoop>) {
        let epoch = self.edit_log.epoch;
        let log_len = self.edit_log.entry_count();
        for peer in &mut self.peers {
            let skip_if_empty = peer.is_journal || !heartbeat;
            if peer.sent == log_len && skip_if_empty {
                continue;
            }
            let after = peer.sent;
            let entries = self.edit_log.log.since(after as usize);
            peer.sent = log_len;
            out.send(
                peer.node,
                Msg::Edit {
                    epoch,
                    after,
                    entries: entries.cloned().collect(),
                },
            );
        }
    }

    /// Makes the next send repeat all unacknowledged edits.
    fn rewind_to_acked(&mut self) {
        for peer in &mut self.peers {
            peer.sent = peer.acked;
        }
    }

    /// Commits edits (on a quorum, if there are JournalNodes) and releases waiting responses [32].
    fn advance_commit(&mut self, out: &mut Out<Hadoop>) {
        self.committed = match self.standby {
            Standby::Quorum => {
                let journals = self.peers.iter().filter(|peer| peer.is_journal);
                let acked = ascending(journals.map(|peer| peer.acked.into()));
                // The QUORUM-th highest count is the number of edits that a quorum has stored.
                let quorum_acked = acked.iter().rev().nth(QUORUM - 1);
                quorum_acked
                    .map_or(0, |acked| *acked as u32)
                    .max(self.committed)
            }
            _ => self.edit_log.entry_count(),
        };
        while let Some((needed_edits, ..)) = self.waiting.front()
            && *needed_edits <= self.committed
            && let Some((_, to, msg)) = self.waiting.pop_front()
        {
            self.send_response(to, msg, out);
        }
    }

    /// Sends a response once all earlier edits are committed.
    pub(super) fn respond(&mut self, to: NodeId, msg: Msg, out: &mut Out<Hadoop>) {
        let log_len = self.edit_log.entry_count();
        if log_len <= self.committed {
            self.send_response(to, msg, out);
        } else {
            self.waiting.push_back((log_len, to, msg));
        }
    }

    /// Sends a response, and reports an allocation of this epoch to the checker.
    fn send_response(&self, to: NodeId, msg: Msg, out: &mut Out<Hadoop>) {
        if let Msg::AddBlockReply { block, .. } = msg
            && self.edit_log.allocated_in_epoch(block)
        {
            claim_stage(
                stages::ALLOCATED,
                allocation_label(block, self.edit_log.epoch),
                out,
            );
        }
        out.send(to, msg);
    }

    /// Records an acknowledgement, and returns whether it reveals a newer epoch.
    fn on_edit_ack(&mut self, from: NodeId, epoch: u32, acked: u32, out: &mut Out<Hadoop>) -> bool {
        if epoch > self.edit_log.epoch {
            return true;
        }
        let peer = self.peers.iter_mut().find(|peer| peer.node == from);
        if let Some(peer) = peer
            && epoch == self.edit_log.epoch
        {
            peer.acked = acked;
            // A peer that is not in sync reports no edits, and needs the whole log.
            if acked == 0 {
                peer.sent = 0;
            }
        }
        self.send_edits(false, out);
        self.advance_commit(out);
        false
    }

    fn step_down(&mut self) {
        self.active = false;
        self.waiting.clear();
        self.promises.clear();
    }

    /// Starts to write in `epoch`, from the most up-to-date of the own and the promised logs. Every
    /// peer will be sent the whole log.
    fn become_active(&mut self, epoch: u32) {
        debug_assert!(epoch >= self.epoch(), "the epoch never decreases");
        let logs: Vec<_> = self.promises.drain(..).map(|(_, log)| log).collect();
        self.edit_log.recover(epoch, &logs);
        self.active = true;
        self.committed = 0;
        for peer in &mut self.peers {
            (peer.sent, peer.acked) = (0, 0);
        }
    }
}

impl NameNode {
    /// Sends the standby a heartbeat and resends unacknowledged edits, if this NameNode is active,
    /// and schedules the next heartbeat.
    pub(super) fn send_heartbeat(&mut self, out: &mut Out<Hadoop>) {
        if self.context.settings.standby == Standby::None {
            return;
        }
        if self.is_active() {
            self.journal.rewind_to_acked();
            self.journal.send_edits(true, out);
        }
        // Four heartbeats fit into one failover timeout.
        out.set_timer(Timer::Heartbeat, Span(self.context.settings.failover.0 / 4));
    }

    /// Restarts the timeout after which a standby takes over.
    pub(super) fn reset_failover_timer(&mut self, now: i64) {
        if self.is_active() || self.context.settings.standby == Standby::None {
            return;
        }
        // After a restart the original NameNode waits twice as long, so the standby takes over
        // first.
        let is_original = self
            .context
            .membership
            .nodes_of(NAMENODES)
            .contains(&self.context.id().0);
        let timeout = self
            .context
            .settings
            .failover
            .times(1 + u64::from(is_original));
        if let Some(deadline) = self.failover_deadline.take() {
            self.deadlines.cancel(deadline, NameNodeDeadline::Failover);
        }
        self.failover_deadline = Some(self.deadlines.set(now, timeout, NameNodeDeadline::Failover));
    }

    /// Handles edit log and epoch messages; returns false for any other.
    pub(super) fn on_journal_message(
        &mut self,
        from: NodeId,
        msg: &Msg,
        now: i64,
        moment: &Moment,
        out: &mut Out<Hadoop>,
    ) -> bool {
        match msg {
            Msg::Edit {
                epoch,
                after,
                entries,
            } => {
                let is_stale = *epoch < self.journal.epoch();
                // Edits of a newer epoch depose an active NameNode. At a standby, any edits that
                // are not stale restart the failover timeout.
                if !is_stale && (*epoch > self.journal.epoch() || !self.is_active()) {
                    self.become_standby(now);
                }
                let ack = self.journal.edit_log.on_edits(*epoch, *after, entries);
                if !self.is_active() || is_stale {
                    out.send(from, ack);
                }
            }
            Msg::EditAck { epoch, have: acked } => {
                self.journal.highest_epoch = self.journal.highest_epoch.max(*epoch);
                if self.is_active() && self.journal.on_edit_ack(from, *epoch, *acked, out) {
                    out.record_rule(rules::STEP_DOWN, epoch_label(*epoch));
                    self.become_standby(now);
                }
            }
            Msg::NewEpochReply { epoch, log } => {
                // Edits of a newer epoch may have overtaken the promises.
                let is_current =
                    *epoch == self.journal.highest_epoch && *epoch >= self.journal.epoch();
                if !self.is_active() && is_current {
                    let is_duplicate = self.journal.promises.iter().any(|(node, _)| *node == from);
                    if !is_duplicate {
                        self.journal.promises.push((from, Rc::clone(log)));
                    }
                    if self.journal.promises.len() >= QUORUM {
                        self.become_active(*epoch, moment, out);
                    }
                }
            }
            _ => return false,
        }
        true
    }

    /// Steps down if this NameNode is active, which drops its jobs, and restarts the failover
    /// timeout.
    fn become_standby(&mut self, now: i64) {
        if self.is_active() {
            self.journal.step_down();
            self.jobs.clear();
            self.allocations.clear();
        }
        self.reset_failover_timer(now);
    }

    /// Starts a failover in a new epoch. With JournalNodes, the NameNode first asks for their
    /// promises; otherwise it becomes active at once [31, 32].
    pub(super) fn take_over(&mut self, now: i64, moment: &Moment, out: &mut Out<Hadoop>) {
        if self.is_active() {
            return;
        }
        // The two NameNodes use epochs of different parity, so their epochs never collide.
        let min_epoch = self.journal.highest_epoch.max(self.journal.epoch()) + 1;
        let epoch = min_epoch + (min_epoch + u32::from(self.context.id().0) + 1) % 2;
        self.journal.highest_epoch = epoch;
        out.record_rule(rules::TAKE_OVER, epoch_label(epoch));
        if self.context.settings.standby == Standby::Quorum {
            self.journal.promises.clear();
            let journals = self.journal.peers.iter().filter(|peer| peer.is_journal);
            journals.for_each(|peer| out.send(peer.node, Msg::NewEpoch { epoch }));
            return self.reset_failover_timer(now);
        }
        self.become_active(epoch, moment, out);
    }

    /// Completes a failover: rebuilds the namespace from the recovered log, and resumes
    /// re-replication.
    fn become_active(&mut self, epoch: u32, moment: &Moment, out: &mut Out<Hadoop>) {
        let now = moment.local();
        self.journal.become_active(epoch);
        self.namespace = Namespace::replay(self.journal.log());
        out.claim(Claim::Entered {
            round: epoch,
            leader: Some(self.context.id()),
        });
        self.journal.send_edits(true, out);
        self.journal.advance_commit(out);
        let blocks: Vec<_> = self.namespace.complete_blocks().collect();
        blocks
            .into_iter()
            .for_each(|block| self.check_replication(block));
        self.abandon_outputs(out);
        self.check_safe_mode(now, out);
        self.re_replicate(now, moment, out);
    }
}
