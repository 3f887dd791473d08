//! The identifiers of blocks, files, jobs and task attempts.

use quorumscope_engine::base::rng::mix;
use quorumscope_engine::model::protocol::{Label, NodeId, Op};
use quorumscope_engine::trace::annotation::Task;

/// A block by the number that the master gave it, from 1.
pub type Block = u32;

/// A course of a client by its number: what belongs to it is found by this.
pub type Course = (NodeId, u32);

/// One submission of a job.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Job {
    /// Whose it is.
    pub course: Course,
    /// The how many-th submission, from 1: a master that forgot its jobs gets a later one [7].
    pub turn: u32,
}

/// One attempt at a task [25].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Attempt {
    /// The job.
    pub job: Job,
    /// Whether it is one of the reduces; else of the maps.
    pub reduce: bool,
    /// The task among those, from 0.
    pub task: u32,
    /// The number of the attempt, from 1.
    pub number: u32,
}

impl Attempt {
    /// The same for pictures of the run.
    pub(super) const fn told(self) -> Task {
        let Job {
            course: (client, number),
            turn,
        } = self.job;
        Task {
            job: (client.0 as u32) << 16 | (number & 0xff) << 8 | turn & 0xff,
            sort: self.reduce as u8,
            number: self.task,
            attempt: self.number as u16,
        }
    }
}

/// A file that is being written.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum File {
    /// What a client writes.
    Input(Course),
    /// What an attempt at a reduce leaves: one block.
    Output(Attempt),
}

/// The course of an operation.
pub(super) const fn course(op: Op) -> Course {
    (op.client, op.number)
}

/// What a course is known by in traces.
pub(super) const fn about_course((client, number): Course) -> Label {
    Label {
        view: 0,
        sequence: number as u64,
        digest: mix((client.0 as u64) << 32 | number as u64),
    }
}

/// A number that differs between submissions of jobs.
pub(super) const fn digest_of(job: Job) -> u64 {
    mix(about_course(job.course).digest ^ job.turn as u64)
}

/// What a block is known by in traces.
pub(super) const fn about_block(block: Block) -> Label {
    Label {
        view: 0,
        sequence: block as u64,
        digest: 0,
    }
}

/// What a task is known by in traces: tasks are counted from 1, the reduces by themselves.
pub(super) const fn about_task(task: u32) -> Label {
    Label {
        view: task + 1,
        sequence: 0,
        digest: 0,
    }
}
