//! The replica locations that DataNodes have reported to the NameNode [7], and the bookkeeping of
//! re-replication [5].
//!
//! Under-replicated blocks wait in a queue that is ordered by replica count, so the blocks nearest
//! to being lost are copied first.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/hadoop.md`.

use super::super::names::Block;
use quorumscope_engine::base::persistent_list::PersistentList;
use quorumscope_engine::model::protocol::NodeId;
use std::collections::BTreeSet;

/// The maximum number of replicas recorded per block.
const MAX_HOLDERS: usize = 12;

/// The DataNodes that hold a block, sorted by node ID.
#[derive(Clone, Copy, Debug, Default)]
struct Holders {
    nodes: [u16; MAX_HOLDERS],
    count: u8,
    /// The replica count under which the block is in the queue of under-replicated blocks, if it is
    /// queued.
    under_replicated: Option<u8>,
}

impl Holders {
    fn list(&self) -> &[u16] {
        &self.nodes[..usize::from(self.count)]
    }

    /// Adds a holder; returns whether it was added.
    fn add(&mut self, node: u16) -> bool {
        let count = usize::from(self.count);
        let Err(index) = self.list().binary_search(&node) else {
            return false;
        };
        if count == MAX_HOLDERS {
            return false;
        }
        self.nodes.copy_within(index..count, index + 1);
        self.nodes[index] = node;
        self.count += 1;
        true
    }

    fn remove(&mut self, node: u16) {
        if let Ok(index) = self.list().binary_search(&node) {
            let count = usize::from(self.count);
            self.nodes.copy_within(index + 1..count, index);
            self.count -= 1;
        }
    }
}

/// A re-replication in progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in super::super) struct PendingReplication {
    pub(in super::super) block: Block,
    pub(in super::super) from: NodeId,
    pub(in super::super) to: NodeId,
}

/// The locations of all replicas.
#[derive(Clone, Debug, Default)]
pub(in super::super) struct ReplicaMap {
    /// The holders of each block, indexed by block ID minus 1.
    by_block: PersistentList<Holders>,
    /// The under-replicated blocks, each with its replica count in the high bits. All ordered sets
    /// here hold `u64`, so that their code is compiled once.
    under_replicated: BTreeSet<u64>,
    /// Blocks whose intact replicas are all in one rack, against the placement policy.
    pub(super) single_rack: BTreeSet<u64>,
    /// The re-replications in progress.
    pub(in super::super) pending: Vec<PendingReplication>,
    /// Corrupt replicas, which are deleted once they are replaced [8].
    pub(in super::super) corrupt: Vec<(Block, NodeId)>,
}

impl ReplicaMap {
    /// Applies `update` to a block's holders.
    fn update<R>(&mut self, block: Block, update: impl FnOnce(&mut Holders) -> R) -> Option<R> {
        let index = block.saturating_sub(1) as usize;
        self.by_block.pad_to(index + 1, &Holders::default());
        self.by_block.get_mut(index).map(update)
    }

    /// Returns the DataNodes that hold a block.
    pub(in super::super) fn holders(&self, block: Block) -> impl Iterator<Item = NodeId> + '_ {
        let found = self.by_block.get(block.wrapping_sub(1) as usize);
        let list = found.map_or(&[][..], Holders::list);
        list.iter().map(|node| NodeId(*node))
    }

    pub(in super::super) fn count(&self, block: Block) -> usize {
        self.holders(block).count()
    }

    pub(in super::super) fn has(&self, block: Block, node: NodeId) -> bool {
        self.holders(block).any(|holder| holder == node)
    }

    /// Records a replica, and returns whether it is new.
    pub(in super::super) fn add(&mut self, block: Block, node: NodeId) -> bool {
        self.pending
            .retain(|pending| (pending.block, pending.to) != (block, node));
        self.update(block, |holders| holders.add(node.0)) == Some(true)
    }

    /// Removes the record of a replica.
    pub(in super::super) fn remove(&mut self, block: Block, node: NodeId) {
        self.update(block, |holders| holders.remove(node.0));
    }

    /// Removes all replicas of a DataNode, and returns their blocks.
    pub(in super::super) fn forget(&mut self, node: NodeId) -> Vec<Block> {
        let blocks = (1..).zip(self.by_block.iter());
        let held = blocks.filter(|(_, holders)| holders.list().contains(&node.0));
        let held: Vec<Block> = held.map(|(block, _)| block).collect();
        for block in &held {
            self.remove(*block, node);
        }
        self.pending
            .retain(|pending| pending.from != node && pending.to != node);
        self.corrupt.retain(|(_, at)| *at != node);
        held
    }

    /// Updates a block's entry in the queue of under-replicated blocks. The block is queued while
    /// it has fewer than `target` replicas.
    pub(in super::super) fn update_priority(&mut self, block: Block, target: usize) {
        let holders = self.by_block.get(block.saturating_sub(1) as usize);
        let holders = holders.copied().unwrap_or_default();
        let under_replicated = Some(holders.count).filter(|count| usize::from(*count) < target);
        let previous = holders.under_replicated;
        if previous == under_replicated {
            return;
        }
        self.update(block, |holders| holders.under_replicated = under_replicated);
        let queue_key = |count: u8| u64::from(count) << Block::BITS | u64::from(block);
        if let Some(count) = previous {
            self.under_replicated.remove(&queue_key(count));
        }
        if let Some(count) = under_replicated {
            self.under_replicated.insert(queue_key(count));
        }
    }

    /// Returns the under-replicated blocks, ordered by replica count and then by ID [5].
    pub(in super::super) fn under_replicated(&self) -> Vec<Block> {
        self.under_replicated
            .iter()
            .map(|queue_key| *queue_key as Block)
            .collect()
    }

    pub(in super::super) fn under_replicated_count(&self) -> usize {
        self.under_replicated.len()
    }
}
