//! The identifiers of blocks, files, jobs and task attempts, and their encoding in the labels of
//! the trace.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/hadoop.md`.

use quorumscope_engine::base::rng::mix;
use quorumscope_engine::model::protocol::{Label, NodeId, Op};
use quorumscope_engine::trace::annotation::Task;

/// A block ID, assigned by the NameNode from 1.
pub type Block = u32;

/// The kind of a map task in the annotations that charts read.
pub(crate) const MAP_TASK: u8 = 0;
/// The kind of a reduce task in the annotations that charts read.
pub(crate) const REDUCE_TASK: u8 = 1;

/// Identifies a client's operation, and with it its files and job.
pub type OperationId = (NodeId, u32);

/// Identifies one submission of a job.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Job {
    /// The client operation to which the job belongs.
    pub op_id: OperationId,
    /// The submission number, from 1; it rises with each resubmission [7].
    pub submission: u32,
}

/// Identifies one attempt at a task [25].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Attempt {
    /// The job to which the task belongs.
    pub job: Job,
    /// True for a reduce task, false for a map task.
    pub reduce: bool,
    /// The task's index in its phase.
    pub task: u32,
    /// The number of the attempt, from 1.
    pub number: u32,
}

impl Attempt {
    /// Converts the attempt to the form by which the charts identify it.
    pub(super) const fn to_task(self) -> Task {
        let Job {
            op_id: (client, number),
            submission,
        } = self.job;
        // The job's number packs the client with the low bytes of the operation's number and of the
        // submission.
        Task {
            job: (client.0 as u32) << 16 | (number & 0xff) << 8 | submission & 0xff,
            kind: if self.reduce { REDUCE_TASK } else { MAP_TASK },
            number: self.task,
            attempt: self.number as u16,
        }
    }
}

/// Returns whether a task from [`Attempt::to_task`] belongs to this operation.
pub(super) const fn is_of(task: Task, op: Op) -> bool {
    task.job >> 8 == (op.client.0 as u32) << 8 | op.number & 0xff
}

/// A file that is being written.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum File {
    /// A client's input file.
    Input(OperationId),
    /// The one-block output of a reduce attempt.
    Output(Attempt),
}

/// Returns an operation's identifier.
pub(super) const fn operation_id(op: Op) -> OperationId {
    (op.client, op.number)
}

/// Returns an operation's trace label.
pub(super) const fn operation_label(id: OperationId) -> Label {
    let (client, number) = id;
    Label {
        view: 0,
        sequence: number as u64,
        digest: mix((client.0 as u64) << 32 | number as u64),
    }
}

/// Returns a hash that identifies a job submission.
pub(super) const fn job_digest(job: Job) -> u64 {
    mix(operation_label(job.op_id).digest ^ job.submission as u64)
}

/// Returns a block's trace label.
pub(super) const fn block_label(block: Block) -> Label {
    Label {
        view: 0,
        sequence: block as u64,
        digest: 0,
    }
}

/// Returns a task's trace label, in which maps and reduces are each numbered from 1.
pub(super) const fn task_label(task: u32) -> Label {
    Label {
        view: task + 1,
        sequence: 0,
        digest: 0,
    }
}

/// Returns an epoch's trace label.
pub(super) const fn epoch_label(epoch: u32) -> Label {
    Label {
        view: epoch,
        sequence: 0,
        digest: 0,
    }
}

/// Returns the label of a block that a NameNode allocates in an epoch.
pub(super) const fn allocation_label(block: Block, epoch: u32) -> Label {
    Label {
        view: epoch,
        ..block_label(block)
    }
}

/// Returns the label of the block that a reduce task commits. `task` is numbered from 1, and `job`
/// is a [`job_digest`].
pub(super) const fn output_label(block: Block, task: u32, job: u64) -> Label {
    Label {
        view: task,
        digest: job,
        ..block_label(block)
    }
}

/// Returns the block in a [`block_label`], an [`allocation_label`] or an [`output_label`].
pub(super) const fn block_in(label: &Label) -> u64 {
    label.sequence
}

/// Returns the epoch in an [`allocation_label`].
pub(super) const fn epoch_in(label: &Label) -> u32 {
    label.view
}

/// Returns the job and the task in an [`output_label`].
pub(super) const fn task_in(label: &Label) -> (u64, u32) {
    (label.digest, label.view)
}
