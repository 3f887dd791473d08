//! Heartbeats at the NameNode: registration, dead DataNodes, and recovery from lost messages [4,
//! 6].
//!
//! A DataNode that stays silent for too long is declared dead. The NameNode then re-replicates its
//! blocks and reschedules its tasks, and the DataNode must register again if it returns.
//!
//! Each heartbeat lists the sender's blocks and task attempts. By comparing those lists with its
//! own records, the NameNode notices lost commands and reports.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/hadoop.md`.

use super::super::message::HeartbeatStatus;
use super::super::names::{Attempt, Block};
use super::super::{Hadoop, Msg, flaw, rules};
use super::datanodes::Omissions;
use super::{NameNode, NameNodeDeadline, kill};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::protocol::{Claim, Label, Moment, NodeId, Out};
use quorumscope_engine::skips;
use std::rc::Rc;

impl NameNode {
    /// Handles the block report of a DataNode that is new, restarted or was declared dead [6].
    pub(super) fn register(
        &mut self,
        from: NodeId,
        incarnation: u32,
        blocks: &[Block],
        moment: &Moment,
        out: &mut Out<Hadoop>,
    ) {
        let now = moment.local();
        let was_live = self.datanodes.is_live(from);
        if was_live
            && skips!(
                self.context,
                flaw::MISSES_BLINKS,
                self.datanodes
                    .info(from)
                    .is_some_and(|info| info.incarnation != incarnation),
                [from, count = self.datanodes.assigned(from).count()]
            )
        {
            return;
        }
        self.forget_datanode(from, out);
        self.datanodes.register(from, incarnation, now);
        // A live DataNode already has a heartbeat deadline.
        if !was_live {
            self.deadlines.set(
                now,
                self.context.settings.dead_after,
                NameNodeDeadline::HeartbeatTimeout(from),
            );
            out.claim(Claim::Suspects {
                node: from,
                on: false,
            });
        }
        out.record_rule(rules::REGISTER, Label::default());
        self.on_blocks_received(from, blocks, moment, out);
        self.check_safe_mode(now, out);
        self.re_replicate(now, moment, out);
        self.schedule(out);
    }

    /// Declares a DataNode dead if its heartbeat timeout has expired [4].
    pub(super) fn check_liveness(
        &mut self,
        datanode: NodeId,
        now: i64,
        moment: &Moment,
        out: &mut Out<Hadoop>,
    ) {
        let Some(info) = self.datanodes.info(datanode).filter(|info| info.live) else {
            return;
        };
        let timeout = self.context.settings.dead_after;
        let elapsed = now.saturating_sub(info.last_seen).max(0) as u64;
        // Heartbeats do not move the deadline, so set a new one for the time that remains.
        if elapsed < timeout.0 {
            self.deadlines.set(
                now,
                Span(timeout.0 - elapsed),
                NameNodeDeadline::HeartbeatTimeout(datanode),
            );
            return;
        }
        self.stats.declared_dead += 1;
        out.record_rule(rules::DEAD, Label::default());
        out.claim(Claim::Suspects {
            node: datanode,
            on: true,
        });
        self.forget_datanode(datanode, out);
        self.datanodes.mark_dead(datanode);
        self.re_replicate(now, moment, out);
        self.schedule(out);
    }

    /// Forgets a DataNode's replicas, running attempts and map outputs [23].
    fn forget_datanode(&mut self, datanode: NodeId, out: &mut Out<Hadoop>) {
        for block in self.replicas.forget(datanode) {
            self.check_replication(block);
        }
        self.fail_attempts_on(datanode, out);
    }

    /// Handles a heartbeat: reconciles the sender's blocks and attempts with the NameNode's
    /// records, kills unwanted attempts, and fills free slots.
    pub(super) fn on_heartbeat(
        &mut self,
        from: NodeId,
        incarnation: u32,
        heartbeat: &HeartbeatStatus,
        moment: &Moment,
        out: &mut Out<Hadoop>,
    ) {
        // A different incarnation means that the DataNode has restarted since it registered.
        let registered_incarnation = self.datanodes.info(from).map(|info| info.incarnation);
        if registered_incarnation != Some(incarnation)
            && !skips!(
                self.context,
                flaw::MISSES_BLINKS,
                [from, count = self.datanodes.assigned(from).count()]
            )
        {
            return out.send(from, Msg::RegisterAgain);
        }
        if !self.datanodes.accept_heartbeat(from, heartbeat.number) {
            return;
        }
        self.reconcile_blocks(from, &heartbeat.blocks, moment, out);
        if !self.is_active() || self.ignores_tasks(from, heartbeat) {
            return;
        }
        for (attempt, tenths) in &heartbeat.running {
            if !self.record_progress(from, attempt, *tenths) {
                self.note_unwanted(from, attempt);
                out.send(from, kill(*attempt));
            } else if attempt.reduce && *tenths == 0 {
                self.resend_sources(from, *attempt, out);
            }
        }
        // A completed attempt that still counts as running means that its report has not arrived.
        for (attempt, block) in heartbeat.done.iter() {
            if self.is_running(from, attempt) {
                self.on_attempt_done(from, *attempt, *block, moment, out);
            }
        }
        if !self.context.flawed(flaw::MISSES_BLINKS) {
            self.reconcile_attempts(from, heartbeat, out);
        }
        self.speculate(from, out);
        self.schedule(out);
    }

    /// Returns whether the injected bug `WAITS_FOR_EVER` makes the NameNode ignore a heartbeat's
    /// task list.
    fn ignores_tasks(&self, from: NodeId, heartbeat: &HeartbeatStatus) -> bool {
        let is_missing =
            |task: &Attempt| heartbeat.running.iter().all(|(running, _)| running != task);
        let missing = || self.datanodes.assigned(from).filter(is_missing).count();
        skips!(
            self.context,
            flaw::WAITS_FOR_EVER,
            missing() > 0,
            [from, count = missing()]
        )
    }

    /// Compares reported and known blocks, to recover from a lost blockReceived or delete [4].
    fn reconcile_blocks(
        &mut self,
        from: NodeId,
        blocks: &Rc<[Block]>,
        moment: &Moment,
        out: &mut Out<Hadoop>,
    ) {
        for block in self.datanodes.overdue_deletes(from, blocks) {
            let sequence = self.deduplicator.next(from);
            out.send(from, Msg::Delete { block, sequence });
        }
        let (mut added, dropped) = self.datanodes.diff_blocks(from, blocks);
        // Only here does a standby learn of replicas that the active NameNode had deleted.
        for block in dropped {
            self.replicas.remove(block, from);
            self.check_replication(block);
        }
        added.retain(|block| {
            !self.replicas.has(*block, from) && !self.datanodes.is_deleting(from, *block)
        });
        if !added.is_empty() {
            self.on_blocks_received(from, &added, moment, out);
        }
    }

    /// Records that an attempt was given up too early, if a heartbeat lists it as running while its
    /// task is still open [4].
    fn note_unwanted(&mut self, from: NodeId, attempt: &Attempt) {
        let task = self.job_mut(attempt.job).and_then(|job| job.task(attempt));
        if task.is_some_and(|task| task.done.is_none())
            && let Some(info) = self.datanodes.info_mut(from)
            && info.omissions == Omissions::TakenAsLost
        {
            info.omissions = Omissions::OnlyLate;
        }
    }

    /// Handles an attempt or a map output that two consecutive heartbeats omit [4].
    fn on_omitted(&mut self, from: NodeId, attempt: Attempt, out: &mut Out<Hadoop>) {
        let Some(info) = self.datanodes.info_mut(from) else {
            return;
        };
        if info.omissions != Omissions::OnlyLate {
            info.omissions = Omissions::TakenAsLost;
            self.fail_attempt(from, attempt, out);
        } else if info.is_running(&attempt) {
            // A new attempt would be given up in its turn, before a heartbeat could list it.
            self.send_assignment(from, attempt, out);
        }
    }

    /// Compares a heartbeat's attempts and map outputs with the expected ones [4].
    fn reconcile_attempts(
        &mut self,
        from: NodeId,
        heartbeat: &HeartbeatStatus,
        out: &mut Out<Hadoop>,
    ) {
        let mut search_start = 0;
        let is_reported = |attempt: &Attempt| {
            // Both lists are nearly in order of completion, so search from the last match.
            let (head, tail) = heartbeat.done.split_at(search_start);
            let mut done = tail.iter().chain(head).map(|(done, _)| done);
            let found = done.position(|done| done == attempt);
            search_start = found.map_or(search_start, |offset| {
                (search_start + offset + 1) % heartbeat.done.len()
            });
            found.is_some() || heartbeat.running.iter().any(|(run, _)| run == attempt)
        };
        let missing = self.datanodes.missing_attempts(from, is_reported);
        for attempt in missing {
            self.on_omitted(from, attempt, out);
        }
    }
}
