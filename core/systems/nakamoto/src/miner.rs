//! The honest protocol: finding, fetching and choosing blocks.
//!
//! A miner always mines on its tip, the end of the longest chain that it knows. A received block is
//! *connected* once all its ancestors are stored. Until then the block waits, and the miner asks
//! the sender for the missing ancestor. When a connected block is higher than the tip, the miner
//! moves there. Dropping blocks in such a move is a *reorganization*.
//!
//! Attackers use the same `Miner`, but decide for themselves when to publish and where to mine.
//!
//! Numbers in brackets refer to the rules in `docs/systems/nakamoto.md`.

use crate::block::{Block, Reorganization};
use crate::message::Msg;
use crate::node::Node;
use crate::spec::settings::Settings;
use crate::spec::stages::index::{EXTENDED, FOUND};
use crate::store::Store;
use crate::{flaw, rules};
use quorumscope_engine::base::rng::happens;
use quorumscope_engine::model::protocol::{NodeContext, NodeId, Out};
use quorumscope_engine::shared::stages::reached;
use quorumscope_engine::skips;
use std::cmp::Ordering;
use std::rc::Rc;

/// A miner's stored blocks, and the tip on which it mines.
#[derive(Clone, Debug)]
pub(crate) struct Miner {
    pub(crate) context: NodeContext<Rc<Settings>>,
    pub(crate) store: Store,
    pub(crate) tip: Block,
    /// The number of blocks that this miner has found. The count survives the loss of the disk, so
    /// that block names stay unique.
    pub(crate) mined: u32,
    /// The number of blocks in the current chain that each miner has found. Used for metrics.
    pub(crate) blocks_by: Vec<u32>,
    /// The tip before the last reorganization. Used to draw the dropped branch.
    pub(crate) dropped_tip: Option<Block>,
}

impl Miner {
    pub(crate) fn new(context: NodeContext<Rc<Settings>>) -> Self {
        Self {
            store: Store::default(),
            tip: Block::default(),
            mined: 0,
            blocks_by: vec![0; context.membership.total().into()],
            dropped_tip: None,
            context,
        }
    }

    /// Appends a newly found block to the tip and returns it, without publishing it [2].
    pub(crate) fn find(&mut self, out: &mut Out<Node>) -> Block {
        self.mined += 1;
        let block = self.tip.child(self.context.id(), self.mined);
        self.set_tip(&block);
        out.inform(&block);
        out.claim(reached(FOUND, block.label()));
        block
    }

    /// Stores one of this miner's own blocks, and sends it to all other miners [2].
    pub(crate) fn publish(&mut self, block: Block, out: &mut Out<Node>) {
        self.store.connect(&block);
        out.multicast(Msg::Block(block));
    }

    /// Stores a received block, and returns the blocks that are connected as a result, lowest
    /// first. If an ancestor is missing, asks the sender for it [4].
    pub(crate) fn receive(
        &mut self,
        from: NodeId,
        block: &Block,
        out: &mut Out<Node>,
    ) -> Vec<Block> {
        if self.store.get(block.id()).is_some() {
            return Vec::new();
        }
        let Some(missing) = self.store.missing_ancestor(block) else {
            return self.store.connect(block);
        };
        self.store.add_waiting(block, missing);
        if !skips!(
            self.context,
            flaw::NO_FETCH,
            [from, block = &*missing.to_string()]
        ) {
            out.record_rule(rules::FETCH, missing.label());
            out.send(from, Msg::GetBlock(missing));
        }
        Vec::new()
    }

    /// Applies the longest-chain rule to a newly connected block. The random `bits` decide whether
    /// to switch on a tie [3].
    pub(crate) fn choose(&mut self, block: &Block, bits: u64, out: &mut Out<Node>) {
        let height = block.height();
        let own = self.tip.height();
        let is_preferred = match height.cmp(&own) {
            Ordering::Greater => true,
            Ordering::Equal => happens(bits, self.context.settings.switch_per_mille),
            Ordering::Less => false,
        };
        if is_preferred {
            let extends = block.parent().id() == self.tip.id();
            if extends || !skips!(self.context, flaw::NEVER_SWITCH, [height, own]) {
                self.adopt(block, out);
            }
        } else if skips!(self.context, flaw::NEWEST_WINS, [height, own]) {
            self.adopt(block, out);
        } else {
            out.record_rule(rules::KEEP, block.label());
        }
    }

    /// Moves the tip to `block`, and reports the move as an extension or a reorganization [5].
    pub(crate) fn adopt(&mut self, block: &Block, out: &mut Out<Node>) {
        let old_tip = self.tip.clone();
        let depth = self.set_tip(block);
        out.inform(block);
        if depth == 0 {
            return out.claim(reached(EXTENDED, block.label()));
        }
        let dropped = old_tip.at(old_tip.height() - depth + 1).id();
        out.claim(Reorganization { dropped, depth }.claim());
        self.dropped_tip = Some(old_tip);
    }

    /// Moves the tip to `block` without reporting it, and returns the number of blocks dropped.
    pub(crate) fn set_tip(&mut self, block: &Block) -> u32 {
        let old_tip = std::mem::replace(&mut self.tip, block.clone());
        let fork_height = old_tip.fork_height(block);
        for dropped in old_tip.above(fork_height) {
            self.blocks_by[dropped.id().miner.index()] -= 1;
        }
        for added in block.above(fork_height) {
            self.blocks_by[added.id().miner.index()] += 1;
        }
        debug_assert_eq!(self.blocks_by.iter().sum::<u32>(), block.height());
        old_tip.height() - fork_height
    }
}
