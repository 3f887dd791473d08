//! The NameNode, which keeps file metadata, tracks replicas and schedules tasks [3-7, 20-26,
//! 30-32].
//!
//! Only the namespace, which lists each file's blocks, is durable: every change to it goes into the
//! edit log. Replica locations are learnt from the DataNodes, so a restarted NameNode stays in safe
//! mode until they have reported nearly all blocks. Running jobs are lost in a restart, and clients
//! submit them again.
//!
//! A standby runs the same code, but only follows the edit log and the DataNodes' reports until it
//! takes over. This module holds the state, dispatches the inputs and answers requests about files.
//! The submodules handle heartbeats, replica placement, jobs and failover.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/hadoop.md`.

pub(super) mod datanodes;
mod early_shuffle;
mod heartbeats;
mod jobs;
pub(super) mod journal;
mod namespace;
mod node_set;
mod pending_tasks;
mod placement;
mod racks;
mod replicas;
mod speculation;

use super::client::ATTEMPTS_PER_REWRITE;
use super::ledger::Change;
use super::names::{Attempt, Block, File, OperationId, block_label};
use super::spec::Standby;
use super::{Hadoop, Msg, NodeContext, Timer, flaw, rules};
use datanodes::DataNodes;
use jobs::JobState;
use journal::Journal;
use litemap::LiteMap;
use namespace::{BlockState, Namespace};
use quorumscope_engine::model::protocol::{
    Claim, DiskState, Input, Label, Moment, NodeDetails, NodeId, NodeSummary, Out,
};
use quorumscope_engine::shared::deadlines::Deadlines;
use quorumscope_engine::shared::deduplication::Deduplicator;
use quorumscope_engine::text;
use replicas::{PendingReplication, ReplicaMap};
use std::rc::Rc;

/// The NameNode's deadlines.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum NameNodeDeadline {
    /// A DataNode's heartbeat timeout.
    HeartbeatTimeout(NodeId),
    /// The timeout of a re-replication.
    Replication(Block, NodeId),
    /// The end of safe mode, once enough blocks have been reported.
    SafeModeExit,
    /// The failover timeout.
    Failover,
}

/// A file's latest addBlock reply, cached for retries.
#[derive(Clone, Debug)]
struct Allocation {
    index: u32,
    attempt: u32,
    response: Msg,
}

/// The active or standby NameNode.
#[derive(Clone, Debug)]
pub struct NameNode {
    pub(super) context: NodeContext,
    pub(super) journal: Journal,
    pub(super) namespace: Namespace,
    pub(super) replicas: ReplicaMap,
    pub(super) datanodes: DataNodes,
    pub(super) jobs: Vec<JobState>,
    /// A counter that rises when tasks become pending or a replica appears. Either may make a task
    /// data-local, so the scheduler must then search again.
    locality_version: u32,
    allocations: LiteMap<File, Allocation>,
    /// The highest block ID that a DataNode has reported, which the log may lack [31].
    highest_reported: Block,
    /// Whether the NameNode is in safe mode, in which nothing is written or re-replicated until
    /// block reports arrive [7].
    pub(super) safe_mode: bool,
    deadlines: Deadlines<NameNodeDeadline>,
    /// The failover deadline, at a standby.
    failover_deadline: Option<i64>,
    stats: NameNodeStats,
    deduplicator: Deduplicator,
}

/// An addBlock request: the file, the index of the wanted block, and the number of the writer's
/// attempt.
#[derive(Clone, Copy)]
struct BlockRequest {
    file: File,
    index: u32,
    attempt: u32,
}

/// Counters that survive restarts.
#[derive(Clone, Copy, Debug, Default)]
struct NameNodeStats {
    tasks: u64,
    extra_attempts: u64,
    speculative_attempts: u64,
    non_local_maps: u64,
    declared_dead: u64,
}

impl NameNode {
    pub(super) fn new(context: NodeContext) -> Self {
        let settings = &context.settings;
        let shared_slots = context.flawed(flaw::ONE_KIND_OF_SLOT);
        Self {
            journal: Journal::new(&context),
            namespace: Namespace::default(),
            replicas: ReplicaMap::default(),
            datanodes: DataNodes::new(
                &context.membership,
                settings.racks,
                settings.slots,
                shared_slots,
                true,
            ),
            jobs: Vec::new(),
            locality_version: 0,
            allocations: LiteMap::new(),
            highest_reported: 0,
            safe_mode: false,
            deadlines: Deadlines::new(),
            failover_deadline: None,
            stats: NameNodeStats::default(),
            deduplicator: Deduplicator::default(),
            context,
        }
    }

    /// Returns the NameNode's state after a restart. The namespace survives, but replica locations
    /// and jobs do not [7].
    pub(super) fn rebooted(&self, kept: DiskState) -> Self {
        let settings = &self.context.settings;
        let journal = self.journal.rebooted(&self.context, kept);
        let namespace = Namespace::replay(journal.log());
        let remembers_locations = self.context.flawed(flaw::PLACES_ON_DISK);
        Self {
            namespace,
            replicas: if remembers_locations {
                self.replicas.clone()
            } else {
                ReplicaMap::default()
            },
            datanodes: DataNodes::new(
                &self.context.membership,
                settings.racks,
                settings.slots,
                self.context.flawed(flaw::ONE_KIND_OF_SLOT),
                remembers_locations,
            ),
            safe_mode: !remembers_locations,
            stats: self.stats,
            deduplicator: self.deduplicator.rebooted(),
            journal,
            ..Self::new(self.context.clone())
        }
    }

    pub(super) const fn is_active(&self) -> bool {
        self.journal.active()
    }

    /// Returns the fraction that is left of the failover timeout or, if there is none, of the most
    /// urgent heartbeat timeout.
    pub(super) fn timeout_left(&self, now: i64) -> Option<f32> {
        let timeout = self.context.settings.dead_after.0.max(1) as f32;
        let records = self
            .datanodes
            .all()
            .filter_map(|datanode| self.datanodes.info(datanode));
        let last_seen = records
            .filter(|info| info.live)
            .map(|info| info.last_seen)
            .min();
        let heartbeat = last_seen.map(|at| 1.0 - now.saturating_sub(at).max(0) as f32 / timeout);
        let failover = self
            .deadlines
            .left(now, |deadline| deadline == NameNodeDeadline::Failover);
        failover.or(heartbeat)
    }

    /// Returns whether the deadline timer is set for a message that the NameNode still awaits.
    pub(super) fn awaits_message(&self) -> bool {
        match self.deadlines.awaited() {
            None | Some((_, NameNodeDeadline::SafeModeExit)) => false,
            // A heartbeat does not move this deadline, which is only checked when it is due.
            Some((due, NameNodeDeadline::HeartbeatTimeout(_))) => {
                let silent_since = due.saturating_sub_unsigned(self.context.settings.dead_after.0);
                let mut records = self
                    .datanodes
                    .all()
                    .filter_map(|datanode| self.datanodes.info(datanode));
                records.any(|info| info.live && info.last_seen <= silent_since)
            }
            Some(_) => true,
        }
    }

    pub(super) fn step(
        &mut self,
        input: Input<'_, Hadoop>,
        moment: &Moment,
        out: &mut Out<Hadoop>,
    ) {
        let now = moment.local();
        match input {
            Input::Start => self.start(now, out),
            Input::Message { from, msg } => self.on_message(from.sender(), msg, moment, out),
            Input::Timer(Timer::Heartbeat) => self.send_heartbeat(out),
            Input::Timer(Timer::Deadline) => {
                let now = self.deadlines.fired(now);
                while let Some(deadline) = self.deadlines.due(now) {
                    self.on_deadline(deadline, now, moment, out);
                }
            }
            _ => return,
        }
        self.deadlines.arm(now, Timer::Deadline, out);
    }

    fn start(&mut self, now: i64, out: &mut Out<Hadoop>) {
        for datanode in self.datanodes.all() {
            self.deadlines.set(
                now,
                self.context.settings.dead_after,
                NameNodeDeadline::HeartbeatTimeout(datanode),
            );
        }
        self.reset_failover_timer(now);
        self.send_heartbeat(out);
        self.abandon_outputs(out);
        self.check_safe_mode(now, out);
    }

    /// Reports the output blocks of lost jobs as deleted, if this NameNode is active [7].
    fn abandon_outputs(&mut self, out: &mut Out<Hadoop>) {
        if self.is_active() {
            for block in std::mem::take(&mut self.namespace.orphans) {
                claim_stage(super::stages::DELETED, block_label(block), out);
            }
        }
    }

    fn on_deadline(
        &mut self,
        deadline: NameNodeDeadline,
        now: i64,
        moment: &Moment,
        out: &mut Out<Hadoop>,
    ) {
        match deadline {
            NameNodeDeadline::HeartbeatTimeout(datanode) => {
                self.check_liveness(datanode, now, moment, out);
            }
            NameNodeDeadline::Replication(block, to) => {
                self.replicas
                    .pending
                    .retain(|pending| (pending.block, pending.to) != (block, to));
                self.re_replicate(now, moment, out);
            }
            NameNodeDeadline::SafeModeExit => {
                if std::mem::take(&mut self.safe_mode) {
                    out.record_rule(
                        rules::SAFE,
                        quorumscope_engine::model::protocol::Label::default(),
                    );
                    self.re_replicate(now, moment, out);
                    self.schedule(out);
                }
            }
            NameNodeDeadline::Failover => self.take_over(now, moment, out),
        }
    }

    /// Dispatches a message. Any message from a DataNode counts as a sign of life.
    fn on_message(&mut self, from: NodeId, msg: &Msg, moment: &Moment, out: &mut Out<Hadoop>) {
        let now = moment.local();
        if self.on_journal_message(from, msg, now, moment, out) {
            return;
        }
        if let Msg::BlockReport {
            incarnation,
            blocks,
        } = msg
        {
            return self.register(from, *incarnation, blocks, moment, out);
        }
        let is_datanode = self.context.membership.role_index(from) == super::DATANODES;
        if is_datanode && !self.datanodes.record_contact(from, now) {
            // A DataNode that was declared dead must register again [6].
            return out.send(from, Msg::RegisterAgain);
        }
        match msg {
            Msg::Heartbeat {
                incarnation,
                beat: heartbeat,
            } => self.on_heartbeat(from, *incarnation, heartbeat, moment, out),
            Msg::BlockReceived { block, sequence } => {
                if self.deduplicator.receive(from, *sequence) {
                    self.datanodes.cancel_delete(from, *block);
                    self.on_blocks_received(from, &[*block], moment, out);
                }
            }
            // A standby tracks DataNodes and replicas, but answers no requests.
            _ if !self.is_active() => {}
            Msg::ReportBadBlocks { block, at } => {
                self.on_bad_replica(*block, *at, now, moment, out);
            }
            Msg::AddBlock {
                file,
                block_index: index,
                attempt,
                excluded,
            } => {
                let request = BlockRequest {
                    file: *file,
                    index: *index,
                    attempt: *attempt,
                };
                self.allocate(from, request, excluded, moment, out);
            }
            Msg::Complete { op_id } => self.complete(from, *op_id, moment, out),
            Msg::GetBlockLocations { op_id } => self.locate(from, *op_id, out),
            _ => self.on_job_message(from, msg, moment, out),
        }
    }

    /// Handles addBlock by allocating a block and choosing its write pipeline. A retry gets the
    /// same reply [1, 7].
    fn allocate(
        &mut self,
        from: NodeId,
        request: BlockRequest,
        excluded: &[NodeId],
        moment: &Moment,
        out: &mut Out<Hadoop>,
    ) {
        if self.safe_mode {
            return;
        }
        let BlockRequest {
            file,
            index,
            attempt,
        } = request;
        let cached = self.allocations.get(&file);
        if let Some(cached) =
            cached.filter(|cached| (cached.index, cached.attempt) == (index, attempt))
        {
            let response = cached.response.clone();
            return self.respond(from, response, out);
        }
        // A client that rewrites a file which was not lost is told that it is complete [31].
        if let File::Input(op_id) = file
            && index == 0
            && attempt > ATTEMPTS_PER_REWRITE
            && self
                .namespace
                .is_closed(op_id, self.context.settings.blocks)
        {
            return self.respond(from, Msg::Completed { op_id }, out);
        }
        let allowed = match &file {
            File::Input(op_id) => self.namespace.may_allocate(*op_id, index, attempt),
            File::Output(reduce) => self.is_running(from, reduce),
        };
        let nodes = self.choose_targets(index, from, excluded, moment);
        if !allowed || nodes.is_empty() {
            return;
        }
        // DataNodes still hold the old blocks of a rewritten file, so their IDs are taken [31].
        if attempt > ATTEMPTS_PER_REWRITE {
            self.namespace.reserve_id(self.highest_reported);
        }
        // Reuse the block if an earlier NameNode has already allocated one for this attempt.
        let existing = self.namespace.allocated(&file, index, attempt);
        let block = existing.unwrap_or_else(|| self.namespace.next_block_id());
        out.record_rule(rules::PLACE, block_label(block));
        if existing.is_none() {
            let change = Change::AddBlock {
                file,
                block_index: index,
                attempt,
                block,
            };
            self.log_edit(change, moment, out);
        }
        let response = Msg::AddBlockReply {
            file,
            block_index: index,
            attempt,
            block,
            nodes,
        };
        let cached = Allocation {
            index,
            attempt,
            response: response.clone(),
        };
        self.allocations.insert(file, cached);
        self.respond(from, response, out);
    }

    /// Handles a client's request to close its file, and confirms it if the file is then closed.
    fn complete(
        &mut self,
        from: NodeId,
        op_id: OperationId,
        moment: &Moment,
        out: &mut Out<Hadoop>,
    ) {
        if !self.safe_mode && self.close(op_id, moment, out) {
            self.respond(from, Msg::Completed { op_id }, out);
        }
    }

    /// Closes a client's file if all of its blocks are known; returns whether it is closed [10].
    fn close(&mut self, op_id: OperationId, moment: &Moment, out: &mut Out<Hadoop>) -> bool {
        let blocks = self.context.settings.blocks;
        if self.namespace.is_closed(op_id, blocks) {
            return true;
        }
        if self.safe_mode || self.namespace.input_len(op_id) != blocks as usize {
            return false;
        }
        // After a restart or failover, a lost edit may have replaced the last block.
        let last_block = self
            .namespace
            .input(op_id)
            .and_then(|input| input.last().copied());
        let is_known = self.allocations.remove(&File::Input(op_id)).is_some()
            || last_block.is_some_and(|block| self.replicas.count(block) > 0);
        if is_known {
            self.log_edit(Change::Close(op_id), moment, out);
        }
        is_known
    }

    /// Replies with the block locations of a job's output.
    fn locate(&mut self, from: NodeId, op_id: OperationId, out: &mut Out<Hadoop>) {
        let Some(blocks) = self.namespace.result(op_id) else {
            return;
        };
        let with_locations = |block: &Block| {
            (
                *block,
                self.replicas.holders(*block).collect::<Rc<[NodeId]>>(),
            )
        };
        let blocks = blocks.iter().map(with_locations).collect();
        self.respond(from, Msg::BlockLocations { op_id, blocks }, out);
    }

    /// Logs an edit, and applies it.
    fn log_edit(&mut self, change: Change, moment: &Moment, out: &mut Out<Hadoop>) {
        let changed = self.namespace.apply(&change);
        self.journal.write(change, out);
        self.on_state_change(&changed, out);
        self.re_replicate(moment.local(), moment, out);
    }

    /// Schedules the end of safe mode once 99.9 % of the complete blocks have been reported [7]. If
    /// there are no such blocks, safe mode ends at once.
    fn check_safe_mode(&mut self, now: i64, out: &mut Out<Hadoop>) {
        if !self.safe_mode {
            return;
        }
        let mut total = 0;
        let mut reported = 0;
        for block in self.namespace.complete_blocks() {
            total += 1;
            reported += usize::from(self.replicas.count(block) > 0);
        }
        if reported * 1000 < total * 999 {
            return;
        }
        match total {
            0 => self.leave_safe_mode(out),
            _ => {
                let extension = self.context.settings.safe_extension;
                self.deadlines
                    .set(now, extension, NameNodeDeadline::SafeModeExit);
            }
        }
    }

    fn leave_safe_mode(&mut self, out: &mut Out<Hadoop>) {
        self.safe_mode = false;
        self.schedule(out);
    }

    /// Sends a response once all earlier edits are committed.
    fn respond(&mut self, to: NodeId, msg: Msg, out: &mut Out<Hadoop>) {
        self.journal.respond(to, msg, out);
    }

    pub(super) fn summary(&self) -> NodeSummary {
        let running = self.jobs.iter().map(JobState::running).sum::<usize>();
        NodeSummary {
            leads: self.is_active(),
            phase: match (self.is_active(), self.safe_mode, self.jobs.is_empty()) {
                (false, ..) => "standing by",
                (_, true, _) => "safe mode",
                (.., true) => text!("idle"),
                _ => text!("running a job"),
            },
            round: self.journal.epoch(),
            done: self.stats.tasks,
            waiting: running as u32,
            leader: self.is_active().then(|| self.context.id()),
            ..NodeSummary::default()
        }
    }

    pub(super) fn details(&self) -> NodeDetails {
        let count = |name, count: u64| (name, count.to_string());
        let NameNodeStats {
            tasks,
            extra_attempts,
            speculative_attempts,
            non_local_maps,
            declared_dead,
        } = self.stats;
        let mut facts = vec![
            count("workers that live", self.datanodes.live_count() as u64),
            count(
                "blocks short of copies",
                self.replicas.under_replicated_count() as u64,
            ),
            count("copies on their way", self.replicas.pending.len() as u64),
            count("tasks that count", tasks),
            count("tasks run again", extra_attempts),
            count(text!("backups"), speculative_attempts),
            count("maps away from their block", non_local_maps),
            count("taken for dead", declared_dead),
        ];
        if self.context.settings.standby != Standby::None {
            facts.push(count("changes written", self.journal.log().len() as u64));
        }
        NodeDetails {
            summary: self.summary(),
            waiting: self
                .jobs
                .iter()
                .flat_map(JobState::running_task_names)
                .collect(),
            facts,
            ..NodeDetails::default()
        }
    }
}

/// Reports to the checkers that a block has reached a lifecycle step, one of `stages`.
pub(super) fn claim_stage(stage: u8, label: Label, out: &mut Out<Hadoop>) {
    out.claim(Claim::Reached {
        stage,
        label,
        votes: 1,
    });
}

const fn kill(attempt: Attempt) -> Msg {
    Msg::Kill { attempt }
}
