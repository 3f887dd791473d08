//! Annotations: compact records of tasks, downtime and suspicions for whole-run charts.
//!
//! A node records them with `Effects::note`. Unlike events, they are never evicted.
//! Nothing in a run depends on them.

use crate::base::time::Time;
use crate::primitives::node::NodeId;

/// The identity of a task that a node reports.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Task {
    /// The job to which the task belongs. Tasks of different jobs are unrelated.
    pub job: u32,
    /// The task's type, as the system numbers it.
    pub kind: u8,
    /// The task's index among the tasks of that type, from 0.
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
    /// The node started a task.
    Began(Task),
    /// The node's task has fetched the output of the task with this number.
    Fetched(Task, u32),
    /// The node started (`true`) or stopped (`false`) suspecting another node.
    Suspects(NodeId, bool),
    /// The node's task was completed (`true`) or abandoned (`false`).
    Ended(Task, bool),
}

/// An annotation with its node and time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimedAnnotation {
    /// The time of the annotation.
    pub at: Time,
    /// The node that the annotation is about.
    pub node: NodeId,
    /// The annotation.
    pub annotation: Annotation,
}
