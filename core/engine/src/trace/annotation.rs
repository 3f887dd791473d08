//! Annotations: compact records of tasks, downtime and suspicions for whole-run charts.
//!
//! A node records them with `Effects::note`. Unlike events, they are never evicted.
//! Nothing in a run depends on them.

use crate::base::time::Time;
use crate::primitives::node::NodeId;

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

/// An annotation with its node and time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimedAnnotation {
    /// The time of the annotation.
    pub at: Time,
    /// At which node.
    pub node: NodeId,
    /// The annotation.
    pub annotation: Annotation,
}
