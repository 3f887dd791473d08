//! A set of audited servers, stored as one bit per node in a single machine word.

use super::MAX_SERVERS;
use crate::model::protocol::NodeId;
use std::ops::{BitAnd, BitOr};

/// A set of nodes with numbers below [`MAX_SERVERS`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Servers(u64);

impl Servers {
    /// The empty set.
    pub const NONE: Self = Self(0);

    /// Returns the set that contains only `node`, or the empty set if the node's number is too
    /// high.
    #[must_use]
    pub const fn of(node: NodeId) -> Self {
        if node.0 < MAX_SERVERS {
            Self(1 << node.0)
        } else {
            Self::NONE
        }
    }

    /// Returns whether the set contains `node`.
    #[must_use]
    pub const fn contains(self, node: NodeId) -> bool {
        self.0 & Self::of(node).0 != 0
    }

    /// Returns the number of nodes in the set.
    #[must_use]
    pub const fn len(self) -> u32 {
        self.0.count_ones()
    }

    /// Returns whether the set is empty.
    #[must_use]
    pub const fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// Returns the nodes of this set that are not in `others`.
    #[must_use]
    pub const fn without(self, others: Self) -> Self {
        Self(self.0 & !others.0)
    }

    /// Iterates over the nodes in ascending order.
    pub fn iter(self) -> impl Iterator<Item = NodeId> + Clone {
        let nodes = (0..MAX_SERVERS).map(NodeId);
        nodes.filter(move |node| self.contains(*node))
    }
}

impl BitOr for Servers {
    type Output = Self;

    fn bitor(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }
}

impl BitAnd for Servers {
    type Output = Self;

    fn bitand(self, other: Self) -> Self {
        Self(self.0 & other.0)
    }
}

impl FromIterator<NodeId> for Servers {
    fn from_iter<I: IntoIterator<Item = NodeId>>(nodes: I) -> Self {
        let each = nodes.into_iter().map(Self::of);
        each.fold(Self::NONE, BitOr::bitor)
    }
}
