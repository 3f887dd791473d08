//! The things in a run that a visitor can point at or select.

use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::trace::{EventId, MessageId};

/// A selectable object, shared by all views.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target {
    /// A node.
    Node(NodeId),
    /// A message to one recipient.
    Message(MessageId, NodeId),
    /// A log slot (sequence number) at a node.
    Cell(NodeId, u64),
    /// An event of the run.
    Event(EventId),
    /// A directed link.
    Link(NodeId, NodeId),
}

impl Target {
    /// Returns whether a run with this number of nodes has every node that the target names.
    #[must_use]
    pub fn exists_among(self, nodes: u16) -> bool {
        match self {
            Self::Node(node) | Self::Message(_, node) | Self::Cell(node, _) => node.0 < nodes,
            Self::Link(from, to) => from.0.max(to.0) < nodes,
            Self::Event(_) => true,
        }
    }
}
