//! The published blocks on a miner's disk.
//!
//! Blocks can arrive before their ancestors. Such a block is stored as *waiting*, and becomes
//! *connected* once the gap below it is filled. Only connected blocks can become the tip. The store
//! also remembers the order of connection, which breaks ties and decides which blocks a faulty disk
//! loses.
//!
//! Numbers in brackets refer to the rules in `docs/systems/nakamoto.md`.

use crate::block::{Block, BlockId};
use quorumscope_engine::base::persistent_map::PersistentMap;
use std::cmp::Reverse;

#[derive(Clone, Copy, Debug)]
enum Status {
    /// All of the block's ancestors are stored. The number says how many blocks were connected
    /// before it.
    Connected(u32),
    /// The block waits for an ancestor. The fields are the ancestor that was missing when the block
    /// arrived, and the number of blocks stored at that time.
    Waiting(BlockId, usize),
}

/// A miner's blocks, sorted by height. The genesis block is implicit, and never stored.
#[derive(Clone, Debug, Default)]
pub(crate) struct Store {
    blocks: PersistentMap<BlockId, (Block, Status)>,
    connected: u32,
}

impl Store {
    pub(crate) const fn len(&self) -> usize {
        self.blocks.len()
    }

    /// Counts the blocks that still wait for an ancestor.
    pub(crate) const fn waiting(&self) -> u32 {
        self.len() as u32 - self.connected
    }

    pub(crate) fn get(&self, id: BlockId) -> Option<&Block> {
        self.blocks.get(id).map(|(block, _)| block)
    }

    /// Iterates over the stored blocks at or above `height`, lowest first.
    pub(crate) fn since(&self, height: u32) -> impl Iterator<Item = &Block> {
        let first = BlockId {
            height,
            ..BlockId::default()
        };
        self.blocks.since(first).map(|(_, (block, _))| block)
    }

    /// Returns the highest ancestor of `block` that is not stored, or `None` if its chain is
    /// complete.
    pub(crate) fn missing_ancestor(&self, block: &Block) -> Option<BlockId> {
        let mut id = block.parent().id();
        loop {
            match self.blocks.get(id) {
                Some((_, Status::Connected(_))) => return None,
                // A waiting block names the ancestor that it lacked, so jump straight there.
                Some((_, Status::Waiting(ancestor, _))) => id = *ancestor,
                // The genesis block is never stored, but is not missing.
                None => return (id.height > 0).then_some(id),
            }
        }
    }

    pub(crate) fn add_waiting(&mut self, block: &Block, missing: BlockId) {
        self.blocks.insert(
            block.id(),
            (block.clone(), Status::Waiting(missing, self.len())),
        );
    }

    /// Stores a block whose ancestors are all stored, and connects the descendants that waited for
    /// it. Returns all these blocks, by height and then by arrival [4].
    pub(crate) fn connect(&mut self, block: &Block) -> Vec<Block> {
        let mut blocks = vec![block.clone()];
        let mut connected_count = 0;
        // Connect one height in each pass, and then collect the waiting blocks at the next height.
        while connected_count < blocks.len() {
            for block in &blocks[connected_count..] {
                debug_assert_eq!(self.missing_ancestor(block), None, "a chain has no gap");
                self.blocks.insert(
                    block.id(),
                    (block.clone(), Status::Connected(self.connected)),
                );
                self.connected += 1;
            }
            let mut ready = Vec::from_iter(self.connectable(blocks[connected_count].height() + 1));
            ready.sort_unstable_by_key(|(arrival, _)| *arrival);
            connected_count = blocks.len();
            blocks.extend(ready.into_iter().map(|(_, block)| block.clone()));
        }
        blocks
    }

    /// Returns the waiting blocks at `height` that no longer lack an ancestor, each with its
    /// arrival number.
    fn connectable(&self, height: u32) -> impl Iterator<Item = (usize, &Block)> {
        let level = self
            .since(height)
            .take_while(move |block| block.height() == height);
        level.filter_map(|block| match self.blocks.get(block.id())?.1 {
            Status::Waiting(_, arrival) if self.missing_ancestor(block).is_none() => {
                Some((arrival, block))
            }
            _ => None,
        })
    }

    /// Simulates lost disk writes, by dropping all waiting blocks and the last `count` blocks that
    /// were connected.
    pub(crate) fn lose(&mut self, count: u32) {
        let kept = self.connected.saturating_sub(count);
        self.blocks
            .retain(|_, (_, status)| matches!(status, Status::Connected(order) if *order < kept));
        self.connected = kept;
    }

    /// Returns the highest connected block, and on a tie the one that was connected first. This
    /// scans the whole store.
    pub(crate) fn highest(&self) -> Block {
        let ranked = self
            .blocks
            .iter()
            .filter_map(|(id, (block, status))| match status {
                Status::Connected(order) => Some(((id.height, Reverse(order)), block)),
                Status::Waiting(..) => None,
            });
        ranked
            .max_by_key(|candidate| candidate.0)
            .map(|best| best.1.clone())
            .unwrap_or_default()
    }
}
