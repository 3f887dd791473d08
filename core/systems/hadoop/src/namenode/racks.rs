//! Rack awareness in re-replication: which replica is deleted, and where a new one goes [5].
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/hadoop.md`.

use super::super::flaw;
use super::super::names::Block;
use super::super::spec::Placement;
use super::NameNode;
use quorumscope_engine::model::protocol::NodeId;

impl NameNode {
    /// Returns the rack of these DataNodes, if they all share one although the placement policy
    /// requires two racks.
    pub(super) fn only_rack(&self, nodes: impl Iterator<Item = NodeId>) -> Option<u32> {
        let settings = &self.context.settings;
        let needs_two_racks = settings.placement == Placement::RackAware
            && settings.replication > 1
            && settings.racks > 1
            && !self.context.flawed(flaw::ONE_RACK);
        let mut racks = nodes.map(|node| self.datanodes.rack(node));
        let first_rack = racks.next().filter(|_| needs_two_racks)?;
        racks.all(|rack| rack == first_rack).then_some(first_rack)
    }

    /// Returns the blocks that are confined to one rack, or nothing while no other rack has a live
    /// DataNode.
    pub(super) fn single_rack_blocks(&self) -> Vec<Block> {
        let live = self
            .datanodes
            .all()
            .filter(|node| self.datanodes.is_live(*node));
        if self.replicas.single_rack.is_empty() || self.only_rack(live).is_some() {
            return Vec::new();
        }
        let confined = self.replicas.single_rack.iter();
        confined.map(|block| *block as Block).collect()
    }

    /// Chooses a live DataNode in another rack, if all intact and pending replicas of a block share
    /// one rack.
    pub(super) fn in_another_rack(&self, block: Block, bits: u64) -> Option<NodeId> {
        let rack = self.only_rack(
            self.intact_holders(block)
                .chain(self.pending_targets(block)),
        )?;
        let holders: Vec<NodeId> = self.replicas.holders(block).collect();
        let candidates = self.datanodes.live_nodes().without(&holders);
        candidates
            .filter_range(&self.datanodes.rack_range(rack), false)
            .choose(bits)
    }

    /// Chooses the replica to delete, which is on the DataNode with the highest ID in the rack with
    /// the most replicas.
    pub(super) fn excess_replica(&self, block: Block) -> Option<NodeId> {
        let replicas_in_rack = |node: NodeId| {
            let same_rack =
                |other: &NodeId| self.datanodes.rack(*other) == self.datanodes.rack(node);
            self.replicas.holders(block).filter(same_rack).count()
        };
        let holders = self.replicas.holders(block);
        holders.max_by_key(|node| (replicas_in_rack(*node), *node))
    }
}
