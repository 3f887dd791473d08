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
    /// Returns the value that a message with this kind and label states, or `None` if it is not a
    /// proposal or a vote.
    pub stated: fn(&EventLog, u8, Label) -> Option<u64>,
    /// Returns a value's rank and name. Of two conflicting values, the one with the lower rank
    /// comes first. Cells and message labels that show the value must have this name as their short
    /// text.
    pub name: fn(&dyn World, u64) -> (u64, Text),
    /// The first and the second value, if they are the same in every run. Each value is then the
    /// index of the kind of message that states it.
    pub fixed: Option<[u64; 2]>,
    /// Returns what the node at the given index of a witness did.
    pub decision: fn(&dyn World, &Witness, usize) -> Option<NodeDecision>,
}

/// What one of the nodes involved in a violation did.
#[derive(Clone, Debug)]
pub struct NodeDecision {
    /// The value that the node acted on.
    pub value: u64,
    /// The decision in a few words, such as `executed 1: m1`.
    pub text: String,
    /// The gauge of the votes that the node acted on.
    pub votes: Option<Row>,
}
