//! A node's ID, and what a node finds on its disk when it restarts.

use serde::Serialize;
use std::fmt;

/// The ID of a node. The servers have the IDs `0..n`, and the clients follow.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(transparent)]
pub struct NodeId(pub u16);

impl NodeId {
    /// Returns this node's index in lists that have an entry for each node.
    #[must_use]
    pub const fn index(self) -> usize {
        self.0 as usize
    }
}

impl fmt::Display for NodeId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.0)
    }
}

/// What a restarted node finds on its disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DiskState {
    /// All writes survive.
    Everything,
    /// All writes survive, except for this many of the most recent.
    AllBut(u32),
    /// The node's latest saved image with this name, such as a checkpoint.
    Image(&'static str),
    /// An empty disk.
    Nothing,
}
