//! What lasts or is counted over a whole run, for pictures of all of it.
//!
//! It takes few bytes and is never forgotten, as events may be. Nothing in a run depends on it.

use crate::engine::base::time::Time;
use crate::engine::model::protocol::NodeId;

/// A piece of work that a node tells of.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Task {
    /// Whose it is: tasks of different jobs have nothing to do with each other.
    pub job: u32,
    /// Which sort of task, by the system's own count.
    pub sort: u8,
    /// Its number among those, from 0.
    pub number: u32,
    /// The how many-th attempt at it, from 1.
    pub attempt: u16,
}

/// What a node tells of itself for pictures of the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Annotation {
    /// It is down from now on.
    Down,
    /// It is up again.
    Up,
    /// It begins with a task.
    Began(Task),
    /// Its task has what it needed of another task, of this number.
    Took(Task, u32),
    /// It takes a node for faulty from now on, or no longer.
    Suspects(NodeId, bool),
    /// Its task is done, or it has dropped it.
    Ended(Task, bool),
}

/// A deed, by whom and when.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimedAnnotation {
    /// When.
    pub at: Time,
    /// By whom.
    pub node: NodeId,
    /// What.
    pub deed: Annotation,
}
