//! Jobs at the NameNode: task assignment, completion and re-execution [20-25].
//!
//! A job has one map task for each input block, followed by the reduce tasks. A task may have
//! several attempts, after a failure or through speculation. The first attempt to finish is
//! committed, and the others are killed.
//!
//! A map's output stays on its DataNode's local disk, so even a committed map runs again if that
//! DataNode dies or cannot be reached. The submodule `scheduler` decides which task runs where.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/hadoop.md`.

mod scheduler;

use super::super::ledger::Change;
use super::super::message::{Input, Nodes, PENDING};
use super::super::names::{
    Attempt, Block, File, Job, OperationId, job_digest, operation_id, operation_label,
    output_label, task_label,
};
use super::super::{Hadoop, Msg, flaw, rules, stages};
use super::datanodes::DataNodeInfo;
use super::pending_tasks::PendingTasks;
use super::{NameNode, claim_stage, kill};
use litemap::LiteMap;
use quorumscope_engine::base::persistent_list::PersistentList;
use quorumscope_engine::model::protocol::{Moment, NodeId, Out};
use quorumscope_engine::skips;
use quorumscope_engine::t;
use std::rc::Rc;

/// The number of fetch failures after which a completed map is re-executed elsewhere [24].
const MAX_FETCH_FAILURES: u8 = 3;

/// The scheduling state of a task.
#[derive(Clone, Debug, Default)]
pub(in super::super) struct Task {
    /// The number of attempts launched.
    attempts: u32,
    pub(in super::super) runs: Vec<RunningAttempt>,
    pub(in super::super) done: Option<CommittedAttempt>,
    fetch_failures: u8,
    /// The DataNode to avoid for the next attempt.
    avoid_node: Option<NodeId>,
    /// How often each DataNode has failed to read the task's input [21].
    read_failures: LiteMap<NodeId, u32>,
}

/// An attempt that the NameNode believes to be running.
#[derive(Clone, Copy, Debug)]
pub(in super::super) struct RunningAttempt {
    pub(in super::super) number: u32,
    pub(in super::super) datanode: NodeId,
    /// The attempt's progress in tenths, as last reported by a heartbeat.
    pub(super) tenths: u8,
    /// The number of heartbeats that have reported the attempt.
    pub(super) heartbeats: u32,
    /// The attempt's position in the job's order of assignments.
    pub(super) order: u32,
    /// The number of heartbeats without progress since the last map finished. This is `None` except
    /// for a reduce that was launched before then.
    pub(super) idle: Option<u32>,
}

/// The committed attempt of a task.
#[derive(Clone, Copy, Debug)]
pub(in super::super) struct CommittedAttempt {
    number: u32,
    datanode: NodeId,
    block: Block,
}

/// The maps or the reduces of a job.
#[derive(Clone, Debug, Default)]
pub(in super::super) struct Phase {
    pub(in super::super) tasks: PersistentList<Task>,
    pub(in super::super) pending: PendingTasks,
    pub(in super::super) done: usize,
}

impl Phase {
    fn new(tasks: u32) -> Self {
        let task = |_| Task::default();
        Self {
            tasks: (0..tasks).map(task).collect(),
            pending: PendingTasks::all(tasks),
            done: 0,
        }
    }

    pub(super) fn finished(&self) -> bool {
        self.done == self.tasks.len()
    }

    /// Marks a task as pending, unless it is running or done.
    fn requeue(&mut self, task: u32) {
        let is_idle = |state: &Task| state.runs.is_empty() && state.done.is_none();
        if self.tasks.get(task as usize).is_some_and(is_idle) {
            self.pending.set(task, true);
        }
    }
}

/// A running job.
#[derive(Clone, Debug)]
pub(in super::super) struct JobState {
    pub(in super::super) id: Job,
    pub(in super::super) client: NodeId,
    pub(in super::super) input: Rc<[Block]>,
    /// The location of each map's output.
    pub(super) sources: Nodes,
    /// The map phase and the reduce phase, in that order.
    pub(in super::super) phases: [Phase; 2],
    pub(super) assigned: u32,
}

impl JobState {
    pub(super) fn running(&self) -> usize {
        let tasks = self.phases.iter().flat_map(|phase| phase.tasks.iter());
        tasks.map(|task| task.runs.len()).sum()
    }

    pub(super) fn running_task_names(&self) -> Vec<String> {
        let phase_names = |(phase, kind): (&Phase, &str)| {
            let tasks = (1..).zip(phase.tasks.iter());
            let running = tasks.filter(|(_, task)| !task.runs.is_empty());
            running
                .map(|(task, _): (u32, _)| format!("{} {task}", t(kind)))
                .collect::<Vec<_>>()
        };
        self.phases
            .iter()
            .zip(["map", "reduce"])
            .flat_map(phase_names)
            .collect()
    }

    pub(super) fn task(&mut self, attempt: &Attempt) -> Option<&mut Task> {
        let phase = &mut self.phases[usize::from(attempt.reduce)];
        phase.tasks.get_mut(attempt.task as usize)
    }

    fn attempt(&self, reduce: bool, task: u32, number: u32) -> Attempt {
        Attempt {
            job: self.id,
            reduce,
            task,
            number,
        }
    }
}

impl NameNode {
    pub(super) fn job_mut(&mut self, job: Job) -> Option<&mut JobState> {
        self.jobs.iter_mut().find(|job_state| job_state.id == job)
    }

    /// Handles a message about jobs or tasks.
    pub(super) fn on_job_message(
        &mut self,
        from: NodeId,
        msg: &Msg,
        moment: &Moment,
        out: &mut Out<Hadoop>,
    ) {
        match *msg {
            Msg::Submit { op, submission } => {
                self.submit(from, operation_id(op), submission, moment, out);
            }
            Msg::MapDone { attempt } => self.on_attempt_done(from, attempt, 0, moment, out),
            Msg::ReduceDone { attempt, block } => {
                self.on_attempt_done(from, attempt, block, moment, out);
            }
            Msg::MapFailed { attempt } => self.on_map_failed(from, attempt, out),
            Msg::FetchFailed {
                attempt,
                map,
                asked: source,
            } => self.on_fetch_failed(from, attempt, map, source, out),
            _ => {}
        }
    }

    /// Starts a job. A repeated submission joins the running job, or gets its result [7].
    fn submit(
        &mut self,
        from: NodeId,
        op_id: OperationId,
        submission: u32,
        moment: &Moment,
        out: &mut Out<Hadoop>,
    ) {
        if self.namespace.result(op_id).is_some() {
            return self.respond(from, Msg::Finished { op_id }, out);
        }
        if !self.close(op_id, moment, out) {
            return;
        }
        let Some(input) = self.namespace.input(op_id) else {
            return;
        };
        if self
            .jobs
            .iter()
            .any(|job_state| job_state.id.op_id == op_id)
        {
            return;
        }
        self.locality_version += 1;
        out.record_rule(rules::SPLIT, operation_label(op_id));
        let maps = input.len() as u32;
        self.jobs.push(JobState {
            id: Job { op_id, submission },
            client: from,
            sources: vec![PENDING; input.len()].into(),
            input,
            phases: [Phase::new(maps), Phase::new(self.context.settings.reduces)],
            assigned: 0,
        });
        self.schedule(out);
    }

    /// Launches a new attempt of a task on a DataNode. `job` is an index into `jobs`.
    pub(super) fn assign(
        &mut self,
        job: usize,
        reduce: bool,
        task: u32,
        datanode: NodeId,
        out: &mut Out<Hadoop>,
    ) {
        let job_state = &mut self.jobs[job];
        let is_early_reduce = reduce && !job_state.phases[0].finished();
        let phase = &mut job_state.phases[usize::from(reduce)];
        phase.pending.set(task, false);
        let Some(state) = phase.tasks.get_mut(task as usize) else {
            return;
        };
        debug_assert!(state.done.is_none(), "a committed task is not launched");
        state.attempts += 1;
        let number = state.attempts;
        job_state.assigned += 1;
        state.runs.push(RunningAttempt {
            number,
            datanode,
            tenths: 0,
            heartbeats: 0,
            order: job_state.assigned,
            idle: is_early_reduce.then_some(0),
        });
        let attempt = job_state.attempt(reduce, task, number);
        if !reduce {
            let block = job_state.input[task as usize];
            self.stats.non_local_maps += u64::from(!self.replicas.has(block, datanode));
        }
        self.stats.extra_attempts += u64::from(number > 1);
        self.datanodes.add_attempt(datanode, attempt);
        out.record_rule(
            if reduce { rules::REDUCE } else { rules::MAP },
            task_label(task),
        );
        self.send_assignment(datanode, attempt, out);
    }

    /// Tells a DataNode to run an attempt. Repeating the message does not start the attempt twice.
    pub(super) fn send_assignment(
        &self,
        datanode: NodeId,
        attempt: Attempt,
        out: &mut Out<Hadoop>,
    ) {
        let Some(job_state) = self.jobs.iter().find(|job| job.id == attempt.job) else {
            return;
        };
        let input = if attempt.reduce {
            let sources = Rc::clone(&job_state.sources);
            Input::Reduce { sources }
        } else {
            let block = job_state.input[attempt.task as usize];
            let holders = self.replicas.holders(block).collect();
            Input::Map { block, holders }
        };
        let jobs = self.jobs.iter().map(|job_state| job_state.id).collect();
        out.send(
            datanode,
            Msg::Assign {
                attempt,
                input,
                jobs,
            },
        );
    }

    /// Returns whether the NameNode believes that the attempt runs on this DataNode.
    pub(super) fn is_running(&self, datanode: NodeId, attempt: &Attempt) -> bool {
        let info = self.datanodes.info(datanode);
        info.is_some_and(|info| info.is_running(attempt))
    }

    /// Records an attempt's progress, and returns whether the attempt is still needed.
    pub(super) fn record_progress(
        &mut self,
        datanode: NodeId,
        attempt: &Attempt,
        tenths: u8,
    ) -> bool {
        let is_running = self.is_running(datanode, attempt);
        // The heartbeat may be older than the attempt's or the job's completion.
        let job_finished = self.namespace.result(attempt.job.op_id).is_some();
        let Some(task) = self
            .job_mut(attempt.job)
            .and_then(|job_state| job_state.task(attempt))
        else {
            return job_finished;
        };
        if let Some(run) = task
            .runs
            .iter_mut()
            .find(|run| run.number == attempt.number)
        {
            run.tenths = tenths;
            run.heartbeats += 1;
        }
        is_running || task.done.is_some_and(|done| done.number == attempt.number)
    }

    /// Handles a completed attempt. The first attempt of a task to finish is committed, and all
    /// others are killed or discarded [25]. `block` is the output of a reduce.
    pub(super) fn on_attempt_done(
        &mut self,
        from: NodeId,
        attempt: Attempt,
        block: Block,
        moment: &Moment,
        out: &mut Out<Hadoop>,
    ) {
        self.datanodes.remove_attempt(from, attempt);
        self.allocations.remove(&File::Output(attempt));
        let commits_duplicates = self.context.flawed(flaw::COUNTS_BOTH);
        let Some(job_state) = self.job_mut(attempt.job) else {
            return self.schedule(out);
        };
        let Some(task) = job_state.task(&attempt) else {
            return;
        };
        // The task is already committed. Ignore a repeated report, and discard the result of any
        // other attempt.
        if let Some(done) = task.done {
            if done.number != attempt.number {
                if attempt.reduce
                    && skips!(
                        self.context,
                        flaw::COUNTS_BOTH,
                        [from, task = attempt.task + 1, first = done.datanode]
                    )
                {
                    let job = job_digest(attempt.job);
                    let label = output_label(done.block, attempt.task + 1, job);
                    claim_stage(stages::COMMITTED, label, out);
                }
                self.discard_attempt(from, attempt, block, out);
            }
            return self.schedule(out);
        }
        // This attempt is the first to finish, so commit it and kill the others.
        task.done = Some(CommittedAttempt {
            number: attempt.number,
            datanode: from,
            block,
        });
        let other_runs = std::mem::take(&mut task.runs);
        let phase = &mut job_state.phases[usize::from(attempt.reduce)];
        phase.pending.set(attempt.task, false);
        phase.done += 1;
        debug_assert!(phase.done <= phase.tasks.len(), "a task commits once");
        self.stats.tasks += 1;
        let other_runs = other_runs.iter().filter(|run| run.number != attempt.number);
        for run in other_runs.filter(|_| !(commits_duplicates && attempt.reduce)) {
            let other = Attempt {
                number: run.number,
                ..attempt
            };
            self.datanodes.remove_attempt(run.datanode, other);
            out.record_rule(rules::FIRST_COUNTS, task_label(attempt.task));
            out.send(run.datanode, kill(other));
        }
        if attempt.reduce {
            self.on_reduce_done(attempt, block, moment, out);
        } else {
            self.on_map_done(attempt, from, out);
        }
        self.schedule(out);
    }

    /// Records a map's output location, and notifies the waiting reduces [23].
    fn on_map_done(&mut self, attempt: Attempt, at: NodeId, out: &mut Out<Hadoop>) {
        self.datanodes.add_map_output(at, attempt);
        let Some(job_state) = self.job_mut(attempt.job) else {
            return;
        };
        Rc::make_mut(&mut job_state.sources)[attempt.task as usize] = at;
        let reducing = job_state.phases[1].tasks.iter().flat_map(|task| &task.runs);
        for run in reducing {
            out.send(
                run.datanode,
                Msg::OutputLocation {
                    job: attempt.job,
                    map: attempt.task,
                    to: at,
                },
            );
        }
    }

    /// Commits a reduce and enables re-replication of its output. The last reduce finishes the job.
    fn on_reduce_done(
        &mut self,
        attempt: Attempt,
        block: Block,
        moment: &Moment,
        out: &mut Out<Hadoop>,
    ) {
        let op_id = attempt.job.op_id;
        let task = attempt.task + 1;
        let label = output_label(block, task, job_digest(attempt.job));
        claim_stage(stages::COMMITTED, label, out);
        let Some(index) = self
            .jobs
            .iter()
            .position(|job_state| job_state.id == attempt.job)
        else {
            return;
        };
        if !self.jobs[index].phases[1].finished() {
            self.namespace.set_state(block, super::BlockState::Complete);
            self.on_state_change(&[block], out);
            return self.re_replicate(moment.local(), moment, out);
        }
        // The last reduce is done, so the job is finished.
        let job_state = self.jobs.remove(index);
        self.datanodes.forget_job(job_state.id);
        let blocks = job_state.phases[1].tasks.iter();
        let blocks = blocks.filter_map(|task| Some(task.done?.block)).collect();
        out.record_rule(rules::FINISH, operation_label(op_id));
        self.log_edit(Change::Finish(op_id, blocks), moment, out);
        self.respond(job_state.client, Msg::Finished { op_id }, out);
    }

    /// Discards a duplicate attempt and its output [25].
    fn discard_attempt(
        &mut self,
        from: NodeId,
        attempt: Attempt,
        block: Block,
        out: &mut Out<Hadoop>,
    ) {
        out.record_rule(rules::FIRST_COUNTS, task_label(attempt.task));
        out.send(from, kill(attempt));
        if attempt.reduce {
            self.namespace.set_state(block, super::BlockState::Deleted);
            self.on_state_change(&[block], out);
        }
    }

    /// Handles a map that could read no replica of its block [21].
    fn on_map_failed(&mut self, from: NodeId, attempt: Attempt, out: &mut Out<Hadoop>) {
        if let Some(task) = self.job_mut(attempt.job).and_then(|job| job.task(&attempt)) {
            *task.read_failures.entry(from).or_default() += 1;
        }
        self.fail_attempt(from, attempt, out);
    }

    /// Reschedules a task whose attempt failed or whose output is lost.
    pub(super) fn fail_attempt(
        &mut self,
        datanode: NodeId,
        attempt: Attempt,
        out: &mut Out<Hadoop>,
    ) {
        self.datanodes.remove_attempt(datanode, attempt);
        self.locality_version += 1;
        if let Some(job_state) = self.job_mut(attempt.job) {
            job_state.fail_attempt(&attempt);
        }
        out.record_rule(rules::AGAIN, task_label(attempt.task));
        self.schedule(out);
    }

    /// Fails a DataNode's running attempts and its completed maps, whose output was on its local
    /// disk. Reduce output is in HDFS and survives [23].
    pub(super) fn fail_attempts_on(&mut self, datanode: NodeId, out: &mut Out<Hadoop>) {
        self.locality_version += 1;
        let keeps_lost_maps = self.context.flawed(flaw::KEEPS_LOST_MAPS);
        let info = self.datanodes.info(datanode);
        let lost: Vec<Attempt> = info
            .into_iter()
            .flat_map(DataNodeInfo::all_attempts)
            .collect();
        for attempt in lost {
            if keeps_lost_maps && !self.is_running(datanode, &attempt) {
                continue;
            }
            out.record_rule(rules::AGAIN, task_label(attempt.task));
            self.datanodes.remove_attempt(datanode, attempt);
            if let Some(job_state) = self.job_mut(attempt.job) {
                job_state.fail_attempt(&attempt);
            }
        }
    }

    /// Handles a reduce's report of a failed fetch. If the output has moved, the reduce is told its
    /// new location. Otherwise the map runs again after several such reports [24].
    fn on_fetch_failed(
        &mut self,
        from: NodeId,
        attempt: Attempt,
        map: u32,
        source: NodeId,
        out: &mut Out<Hadoop>,
    ) {
        let Some(job_state) = self.job_mut(attempt.job) else {
            return;
        };
        let Some(task) = job_state.phases[0].tasks.get_mut(map as usize) else {
            return;
        };
        let Some(done) = task.done else {
            return;
        };
        if done.datanode != source {
            let job = attempt.job;
            let to = done.datanode;
            return out.send(from, Msg::OutputLocation { job, map, to });
        }
        task.fetch_failures += 1;
        if task.fetch_failures >= MAX_FETCH_FAILURES {
            task.fetch_failures = 0;
            task.avoid_node = Some(source);
            let lost = job_state.attempt(false, map, done.number);
            out.record_rule(rules::UNREACHABLE, task_label(map));
            self.fail_attempt(source, lost, out);
        }
    }
}

impl JobState {
    /// Removes a running or committed attempt, and requeues its task if necessary.
    fn fail_attempt(&mut self, attempt: &Attempt) {
        let phase = &mut self.phases[usize::from(attempt.reduce)];
        let Some(task) = phase.tasks.get_mut(attempt.task as usize) else {
            return;
        };
        task.runs.retain(|run| run.number != attempt.number);
        if task.done.is_some_and(|done| done.number == attempt.number) {
            task.done = None;
            phase.done -= 1;
        }
        phase.requeue(attempt.task);
    }
}
