//! What a node records with `Effects::note`, for whole-run charts.

use crate::model::protocol::NodeId;

/// The identity of a task that a node reports.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Task {
    /// Its job; tasks of different jobs are unrelated.
    pub job: u32,
    /// Its type, as numbered by the system.
    pub kind: u8,
    /// Its index among the tasks of that type, from 0.
    pub number: u32,
    /// The attempt number, from 1.
    pub attempt: u16,
}

/// A record about a node, for whole-run charts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Annotation {
    /// The node went down.
    Down,
    /// The node is running again.
    Up,
    /// It starts a task.
    Began(Task),
    /// Its task has fetched the output of the task with this number.
    Fetched(Task, u32),
    /// It starts (`true`) or stops suspecting a node.
    Suspects(NodeId, bool),
    /// Its task completed (`true`) or was abandoned.
    Ended(Task, bool),
}
