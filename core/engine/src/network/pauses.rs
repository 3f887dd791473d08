//! Tracks which nodes are paused. A paused node takes no steps until its pause ends.

use super::Network;
use crate::primitives::node::NodeId;

impl Network {
    /// Pauses a node until the script action ends.
    pub(crate) fn pause(&mut self, action: u32, node: NodeId) {
        self.unused.add(action);
        self.pauses.push((action, node));
    }

    pub(crate) fn is_paused(&self, node: NodeId) -> bool {
        self.pauses.iter().any(|(_, paused)| *paused == node)
    }

    /// Notes that a paused node would have taken a step, so that its pause has had an effect.
    pub(crate) fn use_pause(&mut self, node: NodeId) {
        for (action, _) in self.pauses.iter().filter(|(_, paused)| *paused == node) {
            self.unused.remove(*action);
        }
    }
}
