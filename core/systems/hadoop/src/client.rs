//! A client, which writes the input file, submits the job and reads the word counts [1, 7, 8].
//!
//! Each operation is a `Workflow` that passes through the variants of `Step` in order. The client
//! asks the NameNode only where blocks belong or are stored, and exchanges the data directly with
//! the DataNodes.
//!
//! Every step has a timeout. When a DataNode does not answer, the client tries another. When the
//! NameNode does not answer, the client repeats its request, and alternates between the NameNodes
//! if there are two.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/hadoop.md`.

use super::content::{Content, WORDS};
use super::message::Nodes;
use super::names::{Block, File, block_label, operation_id, operation_label};
use super::spec::Standby;
use super::word_counts::WordCounts;
use super::{Hadoop, Msg, NAMENODES, NodeContext, STANDBYS, Timer, rules, stages};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::protocol::{
    Claim, Input, Moment, NodeDetails, NodeId, NodeSummary, Op, Out,
};
use quorumscope_engine::shared::deadlines::Deadlines;
use quorumscope_engine::{t, text};
use std::rc::Rc;

/// The number of consecutive NameNode timeouts after which the input file is rewritten [31].
const MAX_TIMEOUTS: u32 = 6;

/// Each rewrite of a file has its own range of attempt numbers, of this size.
pub(super) const ATTEMPTS_PER_REWRITE: u32 = 1000;

/// The stage of a workflow.
#[derive(Clone, Debug)]
pub(super) enum Step {
    /// Waits for the NameNode to allocate a block.
    Allocating { excluded: Vec<NodeId> },
    /// Waits for the write pipeline to acknowledge a block.
    Writing {
        block: Block,
        nodes: Nodes,
        excluded: Vec<NodeId>,
    },
    /// Waits for the NameNode to close the file.
    Closing,
    /// Waits for the submitted job to finish.
    AwaitingJob,
    /// Waits for the output's block locations.
    Locating,
    /// Reads the output blocks.
    Reading {
        pending: Vec<PendingRead>,
        sums: WordCounts,
    },
}

/// An output block to read, with a stack of the replicas not yet tried.
#[derive(Clone, Debug)]
pub(super) struct PendingRead {
    block: Block,
    untried: Vec<NodeId>,
}

/// An operation in progress: write the input, run the job, read the output.
#[derive(Clone, Debug)]
pub(super) struct Workflow {
    pub(super) op: Op,
    pub(super) step: Step,
    /// The index of the block being written.
    pub(super) block_index: u32,
    attempt: u32,
    /// The deadline of the current step.
    deadline: i64,
    started_at: i64,
    /// Consecutive NameNode timeouts.
    timeouts: u32,
    /// How often the input file was rewritten.
    rewrites: u32,
    /// Whether a NameNode has confirmed that the input file is closed.
    closed: bool,
}

/// The latencies with which workflows have reached one milestone.
#[derive(Clone, Copy, Debug, Default)]
struct Latencies {
    count: u64,
    /// The total, in microseconds of the client's clock.
    sum: u64,
}

impl Latencies {
    fn record(&mut self, started_at: i64, now: i64) {
        self.count += 1;
        self.sum += now.saturating_sub(started_at).max(0) as u64;
    }
}

/// The latencies of each milestone of a workflow.
#[derive(Clone, Copy, Debug, Default)]
struct ClientStats {
    written: Latencies,
    finished: Latencies,
    output_read: Latencies,
}

/// The state of a client: its workflows in progress and its latest result.
#[derive(Clone, Debug)]
pub struct Client {
    pub(super) context: NodeContext,
    /// The NameNode to which requests go. The client switches to the other NameNode only on a
    /// timeout [33].
    namenode: NodeId,
    pub(super) workflows: Vec<Workflow>,
    /// The last job that was completed, and its word counts.
    pub(super) last_result: Option<(Op, WordCounts)>,
    deadlines: Deadlines<u32>,
    stats: ClientStats,
}

impl Client {
    pub(super) fn new(context: NodeContext) -> Self {
        Self {
            namenode: NodeId(context.membership.nodes_of(NAMENODES).start),
            workflows: Vec::new(),
            last_result: None,
            deadlines: Deadlines::new(),
            stats: ClientStats::default(),
            context,
        }
    }

    /// Returns the client's state after a restart. A client keeps its progress.
    pub(super) fn rebooted(&self) -> Self {
        Self {
            workflows: self.workflows.clone(),
            last_result: self.last_result.clone(),
            stats: self.stats,
            ..Self::new(self.context.clone())
        }
    }

    /// Returns the fraction that is left of the client's most urgent timeout.
    pub(super) fn timeout_left(&self, now: i64) -> Option<f32> {
        self.deadlines.left(now, |_| true)
    }

    /// Returns whether the deadline timer is set for a message that the client still awaits.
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
            Input::Start => {
                for index in 0..self.workflows.len() {
                    self.set_timeout(index, now, self.context.settings.ack);
                }
            }
            Input::Request(op) => {
                out.record_rule(rules::WRITE, operation_label(operation_id(op)));
                self.workflows.push(Workflow {
                    op,
                    step: Step::Allocating {
                        excluded: Vec::new(),
                    },
                    block_index: 0,
                    attempt: 1,
                    deadline: now,
                    started_at: now,
                    timeouts: 0,
                    rewrites: 0,
                    closed: false,
                });
                self.send_request(self.workflows.len() - 1, now, out);
            }
            Input::Message { from, msg } => self.on_message(from.sender(), msg, now, out),
            Input::Timer(Timer::Deadline) => {
                let now = self.deadlines.fired(now);
                while let Some(number) = self.deadlines.due(now) {
                    let index = self
                        .workflows
                        .iter()
                        .position(|workflow| workflow.op.number == number);
                    if let Some(index) = index {
                        self.on_timeout(index, now, out);
                    }
                }
            }
            _ => return,
        }
        self.deadlines.arm(now, Timer::Deadline, out);
    }

    /// Replaces the timeout of the workflow at `index` with one that fires after `span`.
    fn set_timeout(&mut self, index: usize, now: i64, span: Span) {
        let workflow = &mut self.workflows[index];
        self.deadlines.cancel(workflow.deadline, workflow.op.number);
        workflow.deadline = self.deadlines.set(now, span, workflow.op.number);
    }

    /// Sends the current step's request to the NameNode and starts its timeout.
    fn send_request(&mut self, index: usize, now: i64, out: &mut Out<Hadoop>) {
        let settings = &self.context.settings;
        let workflow = &self.workflows[index];
        let attempt = workflow.attempt;
        let op_id = operation_id(workflow.op);
        let (msg, timeout) = match &workflow.step {
            Step::Allocating { excluded } => (
                Msg::AddBlock {
                    file: File::Input(op_id),
                    block_index: workflow.block_index,
                    attempt,
                    excluded: excluded.as_slice().into(),
                },
                settings.ack,
            ),
            Step::Closing => (Msg::Complete { op_id }, settings.ack),
            Step::AwaitingJob => (
                Msg::Submit {
                    op: workflow.op,
                    submission: attempt,
                },
                settings.job_timeout,
            ),
            Step::Locating => (Msg::GetBlockLocations { op_id }, settings.ack),
            Step::Writing { .. } | Step::Reading { .. } => return,
        };
        self.set_timeout(index, now, timeout);
        out.send(self.namenode, msg);
    }

    /// Enters `step` and sends its request.
    fn advance(&mut self, index: usize, step: Step, now: i64, out: &mut Out<Hadoop>) {
        let workflow = &mut self.workflows[index];
        workflow.step = step;
        workflow.attempt = 1 + workflow.rewrites * ATTEMPTS_PER_REWRITE;
        workflow.timeouts = 0;
        self.send_request(index, now, out);
    }

    /// Handles the timeout of the current step.
    fn on_timeout(&mut self, index: usize, now: i64, out: &mut Out<Hadoop>) {
        let workflow = &mut self.workflows[index];
        match &mut workflow.step {
            Step::Writing {
                nodes, excluded, ..
            } => {
                // The pipeline's first DataNode did not respond, so exclude it [2].
                let mut excluded = std::mem::take(excluded);
                excluded.extend(nodes.first());
                workflow.attempt += 1;
                workflow.step = Step::Allocating { excluded };
                out.record_rule(rules::ELSEWHERE, operation_label(operation_id(workflow.op)));
            }
            Step::Reading { .. } => return self.read_next_replicas(index, now, out),
            // In every other step, the NameNode did not respond.
            step => {
                if matches!(step, Step::AwaitingJob) {
                    workflow.attempt += 1;
                    out.record_rule(
                        rules::SUBMIT_AGAIN,
                        operation_label(operation_id(workflow.op)),
                    );
                }
                self.switch_namenode();
                self.maybe_rewrite(index, out);
            }
        }
        self.send_request(index, now, out);
    }

    /// Counts a timeout, and starts to rewrite the file after too many. A newly active NameNode
    /// that lacks some edits cannot extend the old file [31].
    fn maybe_rewrite(&mut self, index: usize, out: &mut Out<Hadoop>) {
        let workflow = &mut self.workflows[index];
        let may_be_lost = matches!(
            workflow.step,
            Step::Allocating { .. } | Step::Closing | Step::AwaitingJob
        );
        workflow.timeouts += 1;
        if may_be_lost
            && workflow.timeouts >= MAX_TIMEOUTS
            && self.context.settings.standby == Standby::Pair
        {
            workflow.rewrites += 1;
            workflow.timeouts = 0;
            workflow.block_index = 0;
            workflow.attempt = 1 + workflow.rewrites * ATTEMPTS_PER_REWRITE;
            workflow.step = Step::Allocating {
                excluded: Vec::new(),
            };
            out.record_rule(rules::ANEW, operation_label(operation_id(workflow.op)));
        }
    }

    /// Switches to the other NameNode, if there are two.
    fn switch_namenode(&mut self) {
        let namenodes =
            self.context.membership.count(NAMENODES) + self.context.membership.count(STANDBYS);
        // The NameNodes have the lowest node IDs.
        self.namenode = NodeId((self.namenode.0 + 1) % namenodes.max(1));
    }

    /// Passes a reply to the workflow that awaits it. Replies to an earlier step or attempt are
    /// ignored.
    fn on_message(&mut self, from: NodeId, msg: &Msg, now: i64, out: &mut Out<Hadoop>) {
        let client = self.context.id();
        let has_number = |number: u32| {
            move |workflow: &Workflow| (workflow.op.client, workflow.op.number) == (client, number)
        };
        match msg {
            Msg::AddBlockReply {
                file: File::Input((_, number)),
                block_index,
                attempt,
                block,
                nodes,
            } => {
                let index = self.workflows.iter().position(has_number(*number));
                let is_current = |index: &usize| {
                    let workflow = &self.workflows[*index];
                    matches!(workflow.step, Step::Allocating { .. })
                        && (workflow.block_index, workflow.attempt) == (*block_index, *attempt)
                };
                if let Some(index) = index.filter(is_current) {
                    self.write_block(index, *block, nodes, now, out);
                }
            }
            Msg::Ack { block } => self.on_ack(*block, now, out),
            Msg::Completed { op_id: (_, number) } => {
                if let Some(index) = self.workflows.iter().position(has_number(*number)) {
                    self.on_completed(index, now, out);
                }
            }
            Msg::Finished { op_id: (_, number) } => {
                let index = self.workflows.iter().position(has_number(*number));
                let awaits_job =
                    |index: &usize| matches!(self.workflows[*index].step, Step::AwaitingJob);
                if let Some(index) = index.filter(awaits_job) {
                    let started_at = self.workflows[index].started_at;
                    self.stats.finished.record(started_at, now);
                    self.advance(index, Step::Locating, now, out);
                }
            }
            Msg::BlockLocations {
                op_id: (_, number),
                blocks,
            } => {
                let index = self.workflows.iter().position(has_number(*number));
                let locating =
                    |index: &usize| matches!(self.workflows[*index].step, Step::Locating);
                if let Some(index) = index.filter(locating) {
                    self.start_reading(index, blocks, now, out);
                }
            }
            Msg::Data { block, content } => self.on_data(from, *block, content, now, out),
            _ => {}
        }
    }

    /// Submits the job once the file is closed. In reply to a rewrite, the confirmation means that
    /// the file was never lost and the job is only slow [31].
    fn on_completed(&mut self, index: usize, now: i64, out: &mut Out<Hadoop>) {
        let workflow = &mut self.workflows[index];
        let is_closing = matches!(workflow.step, Step::Closing);
        let is_rewriting =
            matches!(workflow.step, Step::Allocating { .. }) && workflow.rewrites > 0;
        if !(is_closing || is_rewriting && workflow.block_index == 0) {
            return;
        }
        if is_closing || !workflow.closed {
            self.stats.written.record(workflow.started_at, now);
        }
        workflow.closed = true;
        out.record_rule(rules::SUBMIT, operation_label(operation_id(workflow.op)));
        self.advance(index, Step::AwaitingJob, now, out);
    }

    /// Sends a block to the first DataNode of its pipeline [1].
    fn write_block(
        &mut self,
        index: usize,
        block: Block,
        nodes: &Nodes,
        now: i64,
        out: &mut Out<Hadoop>,
    ) {
        let Some(first_datanode) = nodes.first() else {
            return;
        };
        let settings = &self.context.settings;
        let workflow = &mut self.workflows[index];
        let counts = settings.block(workflow.op, workflow.block_index);
        let timeout = settings.ack.times(settings.replication.into());
        let excluded = match &mut workflow.step {
            Step::Allocating { excluded } => std::mem::take(excluded),
            _ => Vec::new(),
        };
        workflow.step = Step::Writing {
            block,
            nodes: Rc::clone(nodes),
            excluded,
        };
        out.send(
            *first_datanode,
            Msg::Block {
                block,
                nodes: Rc::clone(nodes),
                pipeline_index: 0,
                content: Content::new(counts),
                needs_ack: true,
            },
        );
        self.set_timeout(index, now, timeout);
    }

    /// Handles a pipeline's acknowledgement: writes the next block, or closes the file.
    fn on_ack(&mut self, stored: Block, now: i64, out: &mut Out<Hadoop>) {
        let is_writing_block = |workflow: &Workflow| matches!(workflow.step, Step::Writing { block, .. } if block == stored);
        let Some(index) = self.workflows.iter().position(is_writing_block) else {
            return;
        };
        super::namenode::claim_stage(stages::ACKNOWLEDGED, block_label(stored), out);
        let workflow = &mut self.workflows[index];
        workflow.block_index += 1;
        let step = if workflow.block_index < self.context.settings.blocks {
            Step::Allocating {
                excluded: Vec::new(),
            }
        } else {
            Step::Closing
        };
        self.advance(index, step, now, out);
    }

    /// Starts to read each output block from its nearest replica, which for an external client is
    /// the first in the list [8].
    fn start_reading(
        &mut self,
        index: usize,
        blocks: &[(Block, Nodes)],
        now: i64,
        out: &mut Out<Hadoop>,
    ) {
        let pending_read = |(block, nodes): &(Block, Nodes)| PendingRead {
            block: *block,
            untried: nodes.iter().rev().copied().collect(),
        };
        self.workflows[index].step = Step::Reading {
            pending: blocks.iter().map(pending_read).collect(),
            sums: WordCounts::default(),
        };
        self.read_next_replicas(index, now, out);
    }

    /// Requests each missing block from its next replica. If a block has no untried replica,
    /// requests the block locations again after a timeout instead.
    fn read_next_replicas(&mut self, index: usize, now: i64, out: &mut Out<Hadoop>) {
        let Step::Reading { pending, .. } = &mut self.workflows[index].step else {
            return;
        };
        if pending.iter().any(|read| read.untried.is_empty()) {
            self.workflows[index].step = Step::Locating;
            return self.set_timeout(index, now, self.context.settings.ack);
        }
        for read in pending {
            if let Some(next) = read.untried.pop() {
                let block = read.block;
                out.send(next, Msg::Read { block });
            }
        }
        self.set_timeout(index, now, self.context.settings.fetch);
    }

    /// Adds an output block to the word counts of the workflow that awaits it. A corrupted replica
    /// is reported to the NameNode, and the next replica is tried.
    fn on_data(
        &mut self,
        from: NodeId,
        block: Block,
        content: &Content,
        now: i64,
        out: &mut Out<Hadoop>,
    ) {
        for index in 0..self.workflows.len() {
            let Step::Reading { pending, sums } = &mut self.workflows[index].step else {
                continue;
            };
            let Some(position) = pending.iter().position(|read| read.block == block) else {
                continue;
            };
            if !content.is_intact() {
                out.send(self.namenode, Msg::ReportBadBlocks { block, at: from });
                return self.read_next_replicas(index, now, out);
            }
            sums.add(&content.tally());
            pending.swap_remove(position);
            if pending.is_empty() {
                let sums = std::mem::take(sums);
                self.finish(index, sums, now, out);
            }
            return;
        }
    }

    /// Completes the workflow with its word counts.
    fn finish(&mut self, index: usize, sums: WordCounts, now: i64, out: &mut Out<Hadoop>) {
        let workflow = self.workflows.remove(index);
        self.deadlines.cancel(workflow.deadline, workflow.op.number);
        self.stats.output_read.record(workflow.started_at, now);
        let result = sums.digest();
        self.last_result = Some((workflow.op, sums));
        out.record_rule(rules::SHOW, operation_label(operation_id(workflow.op)));
        out.claim(Claim::Answered {
            op: workflow.op,
            result,
            by: 1,
            early: false,
        });
    }

    pub(super) fn summary(&self) -> NodeSummary {
        let step = self.workflows.first().map(|workflow| match workflow.step {
            Step::Allocating { .. } | Step::Writing { .. } | Step::Closing => text!("writing"),
            Step::AwaitingJob => "waiting for job",
            Step::Locating | Step::Reading { .. } => "reading output",
        });
        NodeSummary {
            phase: step.unwrap_or(text!("idle")),
            done: self.stats.output_read.count,
            waiting: self.workflows.len() as u32,
            ..NodeSummary::default()
        }
    }

    pub(super) fn details(&self) -> NodeDetails {
        let mean = |Latencies { count, sum }| match count {
            0 => t!("none yet").to_owned(),
            count => (sum / count).to_string(),
        };
        let mut facts = vec![
            ("written after, µs", mean(self.stats.written)),
            ("counted after, µs", mean(self.stats.finished)),
            ("shown after, µs", mean(self.stats.output_read)),
        ];
        match &self.last_result {
            Some((_, sums)) if self.context.settings.lines.is_empty() => {
                let counts = WORDS.iter().zip(sums.generated);
                facts.extend(counts.map(|(word, count)| (*word, count.to_string())));
            }
            Some((_, sums)) => {
                let pair = |(word, count)| format!("{word}: {count}");
                let pairs: Vec<String> = sums.non_zero().map(pair).collect();
                facts.push((text!("word counts"), pairs.join(", ")));
            }
            None => {}
        }
        NodeDetails {
            summary: self.summary(),
            waiting: self
                .workflows
                .iter()
                .map(|workflow| workflow.op.to_string())
                .collect(),
            facts,
            ..NodeDetails::default()
        }
    }
}
