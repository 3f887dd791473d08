//! The published blocks on a miner's disk, including those that wait for an ancestor.

use crate::block::{Block, BlockId};
use quorumscope_engine::base::persistent_map::PersistentMap;
use std::cmp::Reverse;

#[derive(Clone, Copy, Debug)]
enum Status {
    /// All its ancestors are stored; this many blocks were connected before it.
    Connected(u32),
    /// When the block arrived, this ancestor was missing, and this many blocks were stored.
    Waiting(BlockId, usize),
}

/// The genesis block is implicit.
#[derive(Clone, Debug, Default)]
pub(crate) struct Store {
    blocks: PersistentMap<BlockId, (Block, Status)>,
    connected: u32,
}

impl Store {
    pub(crate) const fn len(&self) -> usize {
        self.blocks.len()
    }

    pub(crate) const fn waiting(&self) -> u32 {
        self.len() as u32 - self.connected
    }

    pub(crate) fn get(&self, id: BlockId) -> Option<&Block> {
        self.blocks.get(id).map(|(block, _)| block)
    }

    /// The blocks from a height on, the lowest first.
    pub(crate) fn since(&self, height: u32) -> impl Iterator<Item = &Block> {
        let first = BlockId {
            height,
            ..BlockId::default()
        };
        self.blocks.since(first).map(|(_, (block, _))| block)
    }

    /// The highest ancestor of a block that is not stored.
    pub(crate) fn missing_ancestor(&self, block: &Block) -> Option<BlockId> {
        let mut id = block.parent().id();
        loop {
            match self.blocks.get(id) {
                Some((_, Status::Connected(_))) => return None,
                Some((_, Status::Waiting(ancestor, _))) => id = *ancestor,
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

    /// Stores a block whose ancestors are all stored. Returns it and the descendants that waited
    /// for it, by height and then by arrival [4].
    pub(crate) fn connect(&mut self, block: &Block) -> Vec<Block> {
        let mut blocks = vec![block.clone()];
        let mut done = 0;
        while done < blocks.len() {
            for block in &blocks[done..] {
                debug_assert_eq!(self.missing_ancestor(block), None, "a chain has no gap");
                self.blocks.insert(
                    block.id(),
                    (block.clone(), Status::Connected(self.connected)),
                );
                self.connected += 1;
            }
            let mut ready = Vec::from_iter(self.connectable(blocks[done].height() + 1));
            ready.sort_unstable_by_key(|(arrival, _)| *arrival);
            done = blocks.len();
            blocks.extend(ready.into_iter().map(|(_, it)| it.clone()));
        }
        blocks
    }

    /// The waiting blocks of one height that lack no ancestor any more, each with its arrival number.
    fn connectable(&self, height: u32) -> impl Iterator<Item = (usize, &Block)> {
        let level = self
            .since(height)
            .take_while(move |it| it.height() == height);
        level.filter_map(|block| match self.blocks.get(block.id())?.1 {
            Status::Waiting(_, arrival) if self.missing_ancestor(block).is_none() => {
                Some((arrival, block))
            }
            _ => None,
        })
    }

    /// Loses the waiting blocks, and the last `count` that were connected.
    pub(crate) fn lose(&mut self, count: u32) {
        let kept = self.connected.saturating_sub(count);
        self.blocks
            .retain(|_, (_, status)| matches!(status, Status::Connected(it) if *it < kept));
        self.connected = kept;
    }

    /// The first of the highest connected blocks. This reads the whole disk.
    pub(crate) fn highest(&self) -> Block {
        let ranked = self
            .blocks
            .iter()
            .filter_map(|(id, (block, status))| match status {
                Status::Connected(order) => Some(((id.height, Reverse(order)), block)),
                Status::Waiting(..) => None,
            });
        ranked
            .max_by_key(|it| it.0)
            .map(|it| it.1.clone())
            .unwrap_or_default()
    }
}
