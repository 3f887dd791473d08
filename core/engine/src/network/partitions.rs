//! Network partitions, which split the nodes into groups that cannot communicate with each other.

use crate::primitives::node::NodeId;
use std::rc::Rc;

/// The entry in `Partition::sides` for a node that is in no group.
const NO_GROUP: u8 = u8::MAX;

/// A split of the nodes into groups. A node that is in none of the groups can reach every node.
#[derive(Clone, Debug, PartialEq)]
pub struct Partition {
    pub(super) action: u32,
    /// The group of each node, by index.
    sides: Rc<[u8]>,
    /// Whether earlier groups still reach later ones.
    one_way: bool,
    /// Whether messages between groups are held until the partition ends, instead of being lost.
    pub(super) hold: bool,
}

impl Partition {
    /// The most groups that one partition may have.
    pub(crate) const MAX_GROUPS: usize = 64;

    /// Creates a partition into `groups`, in a run of `nodes` nodes.
    ///
    /// With `one_way`, messages from an earlier group to a later group pass, and only the opposite
    /// direction is blocked.
    #[must_use]
    pub fn new(action: u32, nodes: u16, groups: &[Vec<NodeId>], one_way: bool, hold: bool) -> Self {
        let mut sides = vec![NO_GROUP; nodes.into()];
        for (side, group) in groups.iter().enumerate() {
            for node in group {
                if let Some(slot) = sides.get_mut(node.index()) {
                    *slot = side as u8;
                }
            }
        }
        Self {
            action,
            sides: sides.into(),
            one_way,
            hold,
        }
    }

    /// Returns whether the partition blocks messages from `from` to `to`.
    pub(super) fn separates(&self, from: NodeId, to: NodeId) -> bool {
        match (self.side(from), self.side(to)) {
            (Some(from), Some(to)) if self.one_way => from > to,
            (Some(from), Some(to)) => from != to,
            _ => false,
        }
    }

    /// Returns whether both partitions have the same effect on every packet.
    pub(super) fn acts_like(&self, other: &Self) -> bool {
        (self.one_way, self.hold) == (other.one_way, other.hold) && self.sides == other.sides
    }

    /// Returns the index of a node's group, if the node is in a group.
    pub(super) fn side(&self, node: NodeId) -> Option<u8> {
        let side = self.sides.get(node.index()).copied();
        side.filter(|side| *side != NO_GROUP)
    }
}
