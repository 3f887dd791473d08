//! Describes what a view change carries over from earlier views, for the table of votes.

use crate::model::protocol::NodeId;
use crate::world::World;

/// How the votes for a new view report the values that were prepared in earlier views.
#[derive(Clone, Copy, Debug)]
pub struct Handover {
    /// The name of the rule by which a node prepares a value. The value is in the rule's label.
    pub prepared: &'static str,
    /// The kind of message with which the new leader opens its view.
    pub opening: &'static str,
    /// Reads what the nodes now hold about a view and a slot. The nodes must be asked, because
    /// events lack the contents of messages.
    pub read: fn(&dyn World, u32, u64) -> Option<Reports>,
}

/// What a message says about one slot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mention {
    /// The message does not mention the slot.
    Nothing,
    /// The message's checkpoint covers the slot.
    Checkpoint,
    /// The slot has the value with this digest.
    Value(u64),
}

/// What the messages of one view change say about one slot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reports {
    /// The leader of the new view.
    pub leader: NodeId,
    /// The reports that the leader has received, or with which it has opened the view.
    pub received: Vec<(NodeId, Mention)>,
    /// Whether the leader has opened the view.
    pub is_opened: bool,
    /// What the leader's opening message says, once another node has it. A Byzantine leader may
    /// keep a different message from the one that it sends.
    pub opening: Option<Mention>,
    /// How many nodes have rejected the opening message.
    pub rejections: usize,
}
