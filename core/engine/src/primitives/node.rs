//! A node's ID, and what a node finds on its disk when it restarts.

use serde::Serialize;
use std::fmt;

/// A node's ID: servers are 0..n, and clients follow.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(transparent)]
pub struct NodeId(pub u16);

impl NodeId {
    /// This node's index in per-node lists.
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
    /// All but this many of its most recent writes.
    AllBut(u32),
    /// Its latest saved image of this name, such as a checkpoint.
    Image(&'static str),
    /// An empty disk.
    Nothing,
}
