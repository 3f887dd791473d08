//! A DataNode, which stores blocks, sends heartbeats and runs map and reduce tasks [1, 2, 4, 21,
//! 22].
//!
//! The NameNode tells a DataNode which tasks to run, and which blocks to copy or delete. Each
//! heartbeat lists the DataNode's blocks and its running and completed task attempts, so the
//! NameNode can recover from lost commands and reports. A DataNode can also act as a JournalNode,
//! which stores the NameNode's edit log.
//!
//! This module holds the state and dispatches the inputs. `pipeline` writes blocks, and `map_task`
//! and `reduce_task` run the tasks.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/hadoop.md`.

mod map_task;
mod pipeline;
pub(super) mod reads;
mod reduce_task;

use super::content::Content;
use super::ledger::EditLog;
use super::message::{HeartbeatStatus, Input as Task};
use super::names::{Attempt, Block, Job, block_label};
use super::{Hadoop, Msg, NAMENODES, NodeContext, STANDBYS, Timer, flaw, stages};
use litemap::LiteMap;
use map_task::MapTask;
use pipeline::BlockWrite;
use quorumscope_engine::base::persistent_map::PersistentMap;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::node_view::LogSlot;
use quorumscope_engine::model::protocol::{
    DiskState, Input, Moment, NodeDetails, NodeId, NodeSummary, Out, Resource, StateFields, To,
};
use quorumscope_engine::shared::deadlines::Deadlines;
use quorumscope_engine::shared::deduplication::Deduplicator;
use quorumscope_engine::trace::annotation::Annotation;
use quorumscope_engine::{t, text};
use reduce_task::ReduceTask;
use std::rc::Rc;

/// A task runs in this many steps, which measure its progress [21].
pub(super) const TASK_STEPS: u8 = 10;

/// A DataNode's deadlines.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum DataNodeDeadline {
    /// The downstream acknowledgement of a block.
    Ack(Block),
    /// The timeout of a map's remote read.
    Read(Attempt),
    /// The timeout of a reduce's fetches or block allocation.
    Reduce(Attempt),
}

/// The state of a DataNode: its disk, its block writes in progress and its tasks.
#[derive(Clone, Debug)]
pub struct DataNode {
    pub(super) context: NodeContext,
    /// How many times this DataNode has started.
    incarnation: u32,
    pub(super) disk: PersistentMap<Block, Rc<Content>>,
    /// Blocks lost in a restart, to be reported to the checker at startup.
    lost: Vec<Block>,
    writes: LiteMap<Block, BlockWrite>,
    /// The NameNode that last assigned a task to this DataNode.
    scheduler: Option<NodeId>,
    pub(super) maps: Vec<MapTask>,
    pub(super) reduces: Vec<ReduceTask>,
    /// The map outputs, by job and map.
    pub(super) outputs: Rc<LiteMap<(Job, u32), Rc<Content>>>,
    /// Map output locations, kept in case they arrive before an early reduce's assignment [22].
    output_locations: Rc<LiteMap<(Job, u32), NodeId>>,
    /// The completed attempts, each with its output block if it is a reduce.
    done: Rc<Vec<(Attempt, Block)>>,
    /// The data that the latest tasks have read, kept for the stage.
    pub(super) reads: Rc<Vec<Rc<reads::Read>>>,
    /// The list of blocks on the disk, cached until the disk changes [4].
    block_report: Option<Rc<[Block]>>,
    /// The ID of the latest work item.
    work_id: u32,
    deadlines: Deadlines<DataNodeDeadline>,
    /// The edit log that this DataNode keeps as a JournalNode [32].
    pub(super) journal: EditLog,
    tasks: u64,
    deduplicator: Deduplicator,
    /// The number of heartbeats sent.
    heartbeats: u32,
}

impl DataNode {
    pub(super) fn new(context: NodeContext) -> Self {
        Self {
            context,
            incarnation: 1,
            disk: PersistentMap::default(),
            lost: Vec::new(),
            writes: LiteMap::new(),
            scheduler: None,
            maps: Vec::new(),
            reduces: Vec::new(),
            outputs: Rc::default(),
            output_locations: Rc::default(),
            done: Rc::default(),
            reads: Rc::default(),
            block_report: None,
            work_id: 0,
            deadlines: Deadlines::new(),
            journal: EditLog::default(),
            tasks: 0,
            deduplicator: Deduplicator::default(),
            heartbeats: 0,
        }
    }

    /// Returns the DataNode's state after a restart. Blocks survive unless `kept` says that they
    /// were lost; tasks and map outputs never survive.
    pub(super) fn rebooted(&self, kept: DiskState) -> Self {
        let kept_blocks = match kept {
            DiskState::Nothing => 0,
            DiskState::AllBut(lost) => self.disk.len().saturating_sub(lost as usize),
            _ => self.disk.len(),
        };
        // The blocks with the highest IDs are the ones that are lost.
        let lost = self.disk.iter().map(|(block, _)| *block).skip(kept_blocks);
        let lost: Vec<Block> = lost.collect();
        let mut disk = self.disk.clone();
        disk.retain(|block, _| lost.first().is_none_or(|first_lost| block < first_lost));
        Self {
            incarnation: self.incarnation + 1,
            disk,
            lost,
            work_id: self.work_id,
            journal: match kept {
                DiskState::Nothing => EditLog::default(),
                DiskState::AllBut(lost) => self.journal.without_last(lost),
                _ => self.journal.clone(),
            },
            tasks: self.tasks,
            reads: Rc::clone(&self.reads),
            deduplicator: self.deduplicator.rebooted(),
            ..Self::new(self.context.clone())
        }
    }

    /// Returns the fraction that is left of the DataNode's most urgent timeout.
    pub(super) fn timeout_left(&self, now: i64) -> Option<f32> {
        self.deadlines.left(now, |_| true)
    }

    /// Returns whether the deadline timer is set for a message that the DataNode still awaits.
    pub(super) fn awaits_message(&self) -> bool {
        self.deadlines.awaited().is_some()
    }

    pub(super) fn step(
        &mut self,
        input: Input<'_, Hadoop>,
        moment: &Moment,
        out: &mut Out<Hadoop>,
    ) {
        let now = moment.local();
        match input {
            Input::Start => self.start(out),
            Input::Message { from, msg } => self.on_message(from.sender(), msg, now, out),
            Input::Done(Timer::Store(block)) => self.on_stored(block, out),
            Input::Done(Timer::TaskStep(work_id)) => self.on_work_done(work_id, now, out),
            Input::Timer(Timer::Heartbeat) => self.send_heartbeat(out),
            Input::Timer(Timer::Deadline) => {
                let now = self.deadlines.fired(now);
                while let Some(deadline) = self.deadlines.due(now) {
                    match deadline {
                        DataNodeDeadline::Ack(block) => self.on_ack_timeout(block, out),
                        DataNodeDeadline::Read(attempt) => self.on_read_timeout(attempt, now, out),
                        DataNodeDeadline::Reduce(attempt) => {
                            self.on_reduce_timeout(attempt, now, out);
                        }
                    }
                }
            }
            _ => return,
        }
        self.deadlines.arm(now, Timer::Deadline, out);
    }

    /// Starts the heartbeats, and sends a block report if this is a restart. The first start needs
    /// no report, because all DataNodes begin registered.
    fn start(&mut self, out: &mut Out<Hadoop>) {
        for block in std::mem::take(&mut self.lost) {
            super::namenode::claim_stage(stages::DELETED, block_label(block), out);
        }
        if self.incarnation > 1 {
            self.register(None, out);
        }
        out.set_timer(Timer::Heartbeat, self.context.settings.heartbeat);
    }

    /// Returns the blocks on the disk.
    fn blocks(&mut self) -> Rc<[Block]> {
        let disk = &self.disk;
        let block_report = self
            .block_report
            .get_or_insert_with(|| disk.iter().map(|(block, _)| *block).collect());
        Rc::clone(block_report)
    }

    /// Sends a block report to the NameNode `to`, or to every NameNode if `to` is `None`.
    fn register(&mut self, to: Option<NodeId>, out: &mut Out<Hadoop>) {
        let incarnation = self.incarnation;
        let blocks = self.blocks();
        let msg = Msg::BlockReport {
            incarnation,
            blocks,
        };
        match to {
            Some(namenode) => out.send(namenode, msg),
            None => self.send_to_namenodes(msg, out),
        }
    }

    /// Sends to both the active and the standby NameNode [32].
    fn send_to_namenodes(&self, msg: Msg, out: &mut Out<Hadoop>) {
        if self.context.membership.count(STANDBYS) > 0 {
            out.send_to(To::Role(STANDBYS as u8), msg.clone());
        }
        out.send_to(To::Role(NAMENODES as u8), msg);
    }

    /// Sends blockReceived to every NameNode.
    fn send_block_received(&mut self, block: Block, out: &mut Out<Hadoop>) {
        let membership = &self.context.membership;
        for namenode in membership
            .nodes_of(NAMENODES)
            .chain(membership.nodes_of(STANDBYS))
        {
            let sequence = self.deduplicator.next(NodeId(namenode));
            out.send(NodeId(namenode), Msg::BlockReceived { block, sequence });
        }
    }

    fn on_message(&mut self, from: NodeId, msg: &Msg, now: i64, out: &mut Out<Hadoop>) {
        if let Some((attempt, map, words)) = msg.as_partition() {
            return self.on_partition(attempt, from, map, &words, now, out);
        }
        match msg {
            Msg::Block {
                block,
                nodes,
                pipeline_index: index,
                content,
                needs_ack,
            } => {
                let upstream = needs_ack.then_some(from);
                self.on_write_block(
                    *block,
                    pipeline::Pipeline {
                        nodes,
                        index: *index,
                    },
                    content,
                    upstream,
                    now,
                    out,
                );
            }
            Msg::Ack { block } => self.on_ack(*block, out),
            Msg::Read { block } => {
                if let Some(content) = self.disk.get(*block) {
                    let block = *block;
                    let content = Rc::clone(content);
                    out.send(from, Msg::Data { block, content });
                }
            }
            Msg::Data { block, content } => self.on_data(from, *block, content, now, out),
            Msg::Replicate { block, to } => self.replicate(*block, *to, out),
            Msg::Delete { block, sequence } => {
                if self.deduplicator.receive(from, *sequence) && self.disk.get(*block).is_some() {
                    self.disk.retain(|held, _| held != block);
                    self.block_report = None;
                    super::namenode::claim_stage(stages::DELETED, block_label(*block), out);
                }
            }
            Msg::RegisterAgain => {
                // Only the NameNode that assigned the tasks cancels them; a restarted standby does
                // not [6].
                if self.scheduler == Some(from) {
                    self.discard_tasks(out);
                }
                self.register(Some(from), out);
            }
            Msg::Assign {
                attempt,
                input,
                jobs,
            } => self.on_assign(from, *attempt, input, jobs, now, out),
            Msg::Edit {
                epoch,
                after,
                entries,
            } => out.send(from, self.journal.on_edits(*epoch, *after, entries)),
            Msg::NewEpoch { epoch } => out.send(from, self.journal.on_new_epoch(*epoch)),
            _ => self.on_task_message(from, msg, now, out),
        }
    }

    fn on_task_message(&mut self, from: NodeId, msg: &Msg, now: i64, out: &mut Out<Hadoop>) {
        match *msg {
            Msg::Fetch { attempt, map } => self.on_fetch(from, attempt, map, out),
            Msg::OutputLocation { job, map, to } => {
                self.on_output_location(job, map, to, now, out);
            }
            Msg::AddBlockReply {
                file,
                block,
                ref nodes,
                ..
            } => self.on_allocated(file, block, nodes, now, out),
            Msg::Kill { attempt } => self.kill(attempt, out),
            _ => {}
        }
    }

    /// Starts an assigned task attempt, unless it is already running or done. `jobs` lists the jobs
    /// that are still running, so that the data of all others can be deleted.
    fn on_assign(
        &mut self,
        namenode: NodeId,
        attempt: Attempt,
        input: &Task,
        jobs: &[Job],
        now: i64,
        out: &mut Out<Hadoop>,
    ) {
        self.scheduler = Some(namenode);
        // Delete the outputs of finished jobs.
        let is_running = |job: &Job| jobs.contains(job);
        if !self.outputs.keys().all(|(job, _)| is_running(job)) {
            Rc::make_mut(&mut self.outputs).retain(|(job, _), _| is_running(job));
        }
        if !self.output_locations.keys().all(|(job, _)| is_running(job)) {
            Rc::make_mut(&mut self.output_locations).retain(|(job, _), _| is_running(job));
        }
        // A repeated assignment of a running reduce may bring new output locations.
        if let (Task::Reduce { sources }, Some(index)) = (input, self.reduce_index(attempt)) {
            return self.update_sources(index, sources, now, out);
        }
        if !self
            .done
            .iter()
            .all(|(attempt, _)| is_running(&attempt.job))
        {
            Rc::make_mut(&mut self.done).retain(|(attempt, _)| is_running(&attempt.job));
        }
        let is_map_running = self.maps.iter().any(|map| map.attempt == attempt);
        if is_map_running || self.done.iter().any(|(done, _)| *done == attempt) {
            return;
        }
        match input {
            Task::Map { block, holders } => {
                self.start_map(namenode, attempt, *block, holders, now, out);
            }
            Task::Reduce { sources } => self.start_reduce(namenode, attempt, sources, now, out),
        }
    }

    /// Drops all tasks and their outputs [6].
    fn discard_tasks(&mut self, out: &mut Out<Hadoop>) {
        let maps = self.maps.drain(..).map(|map| map.attempt);
        let reduces = self.reduces.drain(..).map(|reduce| reduce.attempt);
        for attempt in maps.chain(reduces) {
            out.note(Annotation::Ended(attempt.to_task(), false));
        }
        self.outputs = Rc::default();
        self.done = Rc::default();
    }

    /// Stops an attempt and discards its map output [25].
    fn kill(&mut self, attempt: Attempt, out: &mut Out<Hadoop>) {
        let running_before = self.maps.len() + self.reduces.len();
        self.maps.retain(|map| map.attempt != attempt);
        self.reduces.retain(|reduce| reduce.attempt != attempt);
        if self.maps.len() + self.reduces.len() < running_before {
            out.note(Annotation::Ended(attempt.to_task(), false));
        }
        let done_before = self.done.len();
        Rc::make_mut(&mut self.done).retain(|(other, _)| *other != attempt);
        let is_same_map = |(other, _): &(Attempt, Block)| {
            !other.reduce && (other.job, other.task) == (attempt.job, attempt.task)
        };
        // Keep the output if another completed attempt of the same map also produced it.
        if self.done.len() < done_before && !attempt.reduce && !self.done.iter().any(is_same_map) {
            Rc::make_mut(&mut self.outputs).remove(&(attempt.job, attempt.task));
        }
    }

    /// Starts the next step of a task on the CPU, and returns the ID of that work item. The whole
    /// task takes `total`, and `tenths` of its steps are done.
    fn start_task_step(&mut self, total: Span, tenths: u8, out: &mut Out<Hadoop>) -> u32 {
        self.work_id += 1;
        // Taking differences of the cumulative time makes the steps add up to `total` despite
        // rounding.
        let until = |steps: u8| total.0 * u64::from(steps) / u64::from(TASK_STEPS);
        let span = Span(until(tenths + 1) - until(tenths));
        out.work(Timer::TaskStep(self.work_id), span, Resource::Core);
        self.work_id
    }

    /// Advances the task whose step finished, unless it was killed meanwhile.
    fn on_work_done(&mut self, work_id: u32, now: i64, out: &mut Out<Hadoop>) {
        if let Some(map) = self.maps.iter().position(|map| map.work_id == work_id) {
            return self.advance_map(map, out);
        }
        if let Some(reduce) = self
            .reduces
            .iter()
            .position(|reduce| reduce.work_id == work_id)
        {
            self.advance_reduce(reduce, now, out);
        }
    }

    /// Sends a heartbeat with this DataNode's tasks and blocks, and schedules the next [4].
    fn send_heartbeat(&mut self, out: &mut Out<Hadoop>) {
        out.set_timer(Timer::Heartbeat, self.context.settings.heartbeat);
        let is_busy = !self.maps.is_empty() || !self.reduces.is_empty();
        if is_busy && self.context.flawed(flaw::SILENT_AT_WORK) {
            return;
        }
        let maps = self.maps.iter().map(|map| (map.attempt, map.tenths));
        let reduces = self
            .reduces
            .iter()
            .map(|reduce| (reduce.attempt, reduce.tenths));
        self.heartbeats += 1;
        let heartbeat = HeartbeatStatus {
            number: self.heartbeats,
            running: maps.chain(reduces).collect(),
            done: Rc::clone(&self.done),
            blocks: self.blocks(),
        };
        let incarnation = self.incarnation;
        let heartbeat = Rc::new(heartbeat);
        self.send_to_namenodes(
            Msg::Heartbeat {
                incarnation,
                beat: heartbeat,
            },
            out,
        );
    }

    pub(super) fn summary(&self) -> NodeSummary {
        let working = |tenths: &mut dyn Iterator<Item = u8>| tenths.max().is_some();
        let is_mapping = working(&mut self.maps.iter().map(|map| map.tenths));
        let is_reducing = working(&mut self.reduces.iter().map(|reduce| reduce.tenths));
        NodeSummary {
            phase: match (is_reducing, is_mapping, self.writes.is_empty()) {
                (true, ..) => text!("reducing"),
                (_, true, _) => text!("mapping"),
                (.., false) => text!("storing"),
                _ => text!("idle"),
            },
            done: self.tasks,
            waiting: (self.maps.len() + self.reduces.len()) as u32,
            ..NodeSummary::default()
        }
    }

    pub(super) fn details(&self) -> NodeDetails {
        let kind = |attempt: &Attempt| if attempt.reduce { "reduce" } else { "map" };
        let task = |attempt: &Attempt, tenths: u8| {
            format!("{} {}, {tenths}0 %", t(kind(attempt)), attempt.task + 1)
        };
        let maps = self.maps.iter().map(|map| task(&map.attempt, map.tenths));
        let reduces = self
            .reduces
            .iter()
            .map(|reduce| task(&reduce.attempt, reduce.tenths));
        let cell = |(block, content): &(Block, Rc<Content>)| LogSlot {
            slot: (*block).into(),
            stage: Some(stages::STORED),
            value: Some(
                if content.is_intact() {
                    text!("stored")
                } else {
                    text!("corrupted")
                }
                .into(),
            ),
            ..LogSlot::default()
        };
        let mut log: Vec<LogSlot> = self.disk.iter().map(cell).collect();
        for block in self.arriving() {
            let slot = u64::from(block);
            let index = log.partition_point(|cell| cell.slot < slot);
            let cell = LogSlot {
                slot,
                stage: Some(stages::ALLOCATED),
                ..LogSlot::default()
            };
            log.insert(index, cell);
        }
        NodeDetails {
            summary: self.summary(),
            log,
            waiting: maps.chain(reduces).collect(),
            facts: self.facts(),
            ..NodeDetails::default()
        }
    }

    pub(super) fn facts(&self) -> StateFields {
        vec![
            (text!("blocks"), self.disk.len().to_string()),
            ("maps kept for reduces", self.outputs.len().to_string()),
            ("tasks done", self.tasks.to_string()),
        ]
    }
}
