//! How the stage finds the values that messages state, so that it can show where they conflict.

use super::{Row, Text};
use crate::check::property::Witness;
use crate::model::protocol::Label;
use crate::trace::event_log::EventLog;
use crate::world::World;

/// The values that a system's nodes propose and vote for. Each value is identified by a number.
///
/// Two messages conflict if their labels have the same view and sequence number, and they state
/// different values.
#[derive(Clone, Copy, Debug)]
pub struct Values {
    /// The value that a message of this kind and label states; `None` if it is no proposal or vote.
    pub stated: fn(&EventLog, u8, Label) -> Option<u64>,
    /// A value's rank and name. Of two conflicting values, the one of lower rank is the first.
    /// Cells and message labels that show the value have this name as their short text.
    pub name: fn(&dyn World, u64) -> (u64, Text),
    /// The first and the second value, if they are the same in every run. Each value is then the
    /// index of the kind of message that states it.
    pub fixed: Option<[u64; 2]>,
    /// What the witness's node with this index did.
    pub decision: fn(&dyn World, &Witness, usize) -> Option<NodeDecision>,
}

/// What one node of a violation did.
#[derive(Clone, Debug)]
pub struct NodeDecision {
    /// The value that it acted on.
    pub value: u64,
    /// The decision in a few words: `executed 1: m1`.
    pub text: String,
    /// The gauge of the votes that it acted on.
    pub votes: Option<Row>,
}
