//! What a change of view carries over, for the table of votes.

use crate::model::protocol::NodeId;
use crate::world::World;

/// How the votes for a new view report what was prepared in earlier ones.
#[derive(Clone, Copy, Debug)]
pub struct Handover {
    /// The rule by which a node prepares the value in that rule's label.
    pub prepared: &'static str,
    /// The kind of message with which the new leader opens its view.
    pub opening: &'static str,
    /// Reads what the nodes now hold about a view and a slot. Events lack the contents of messages.
    pub read: fn(&dyn World, u32, u64) -> Option<Reports>,
}

/// What a message says about one slot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mention {
    /// It does not mention the slot.
    Nothing,
    /// Its checkpoint covers the slot.
    Checkpoint,
    /// The slot has the value with this digest.
    Value(u64),
}

/// What the messages of one change of view say about one slot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reports {
    /// The leader of the new view.
    pub leader: NodeId,
    /// The reports that it has, or with which it has opened the view.
    pub received: Vec<(NodeId, Mention)>,
    /// Whether it has opened the view.
    pub is_opened: bool,
    /// What its opening says, once another node has it. A Byzantine leader keeps another than it sends.
    pub opening: Option<Mention>,
    /// How many nodes have rejected that opening.
    pub rejections: usize,
}
