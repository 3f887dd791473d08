//! What one sentence is about. Its picture draws only that in full.

use quorumscope_engine::declarations::account::AccountStep;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::trace::{MessageId, Transit};

/// The nodes and the messages that a sentence names. One that names none is about the whole system.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Spotlight {
    /// The nodes that the sentence names.
    pub nodes: Vec<NodeId>,
    /// Without any, it is about those that its nodes send.
    pub messages: Vec<MessageId>,
}

impl Spotlight {
    /// The spotlight of an account's step.
    pub fn of(step: &AccountStep) -> Self {
        Self {
            nodes: step.nodes.clone(),
            messages: step.messages.clone(),
        }
    }

    /// Whether a node is drawn in full.
    pub(crate) fn has_node(&self, node: NodeId) -> bool {
        self.nodes.is_empty() || self.nodes.contains(&node)
    }

    /// Whether a message is faint, given whether it is so in any picture, as a heartbeat is.
    pub fn is_faint(&self, transit: &Transit, is_routine: bool) -> bool {
        if self.messages.is_empty() {
            is_routine || !self.has_node(transit.from)
        } else {
            // The copies of a multicast share their number.
            !self.messages.contains(&transit.message) || !self.has_node(transit.to)
        }
    }
}
