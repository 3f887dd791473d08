//! Records which nodes and messages a caption's sentence is about. The picture draws these in full,
//! and everything else faintly.

use quorumscope_engine::declarations::account::AccountStep;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::trace::{MessageId, Transit};

/// The nodes and the messages that a sentence names. A sentence that names none is about the whole
/// system.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Spotlight {
    /// The nodes that the sentence names.
    pub nodes: Vec<NodeId>,
    /// The messages that the sentence names. If this is empty, the sentence is about the messages
    /// that its nodes send.
    pub messages: Vec<MessageId>,
}

impl Spotlight {
    /// Returns the spotlight of one step of an account, which is the captioned explanation of a
    /// run.
    pub fn of(step: &AccountStep) -> Self {
        Self {
            nodes: step.nodes.clone(),
            messages: step.messages.clone(),
        }
    }

    /// Returns whether a node is drawn in full.
    pub(crate) fn has_node(&self, node: NodeId) -> bool {
        self.nodes.is_empty() || self.nodes.contains(&node)
    }

    /// Returns whether a message is drawn faintly. `is_routine` says whether the message would be
    /// faint in any picture, as a heartbeat is.
    pub fn is_faint(&self, transit: &Transit, is_routine: bool) -> bool {
        if self.messages.is_empty() {
            is_routine || !self.has_node(transit.from)
        } else {
            // The copies of a multicast share their id, so the recipient must match too.
            !self.messages.contains(&transit.message) || !self.has_node(transit.to)
        }
    }
}
