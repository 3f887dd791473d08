//! The strategies of a Byzantine miner, which replace the honest choice of what to publish and
//! where to mine.
//!
//! Both strategies build a secret branch. A double spender pays a merchant on the public chain and
//! itself on the secret branch. It publishes the branch once the payment is confirmed and the
//! branch is longer, or gives up when it falls too far behind. A selfish miner releases its blocks
//! just in time to make honest blocks stale.
//!
//! `Node` calls `on_found` for the attacker's own blocks, and `on_connected` for those of other
//! miners.
//!
//! Numbers in brackets refer to the rules in `docs/systems/nakamoto.md`.

use crate::block::{Block, BlockId};
use crate::miner::Miner;
use crate::node::Node;
use crate::rules;
use quorumscope_engine::model::protocol::Out;
use std::collections::VecDeque;

/// An attack. A double spender abandons its branch when it is `give_up` blocks behind.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Strategy {
    DoubleSpend { give_up: u32 },
    Selfish,
}

/// The two sides of an attempt to spend a coin twice.
#[derive(Clone, Debug)]
pub(crate) struct Conflict {
    /// The block in which the attacker pays itself.
    pub(crate) own: BlockId,
    /// The last public tip during the attempt. The chain of this tip pays the merchant at the
    /// height of `own`.
    pub(crate) rival: Block,
}

/// The state that a Byzantine miner keeps in addition to its `Miner`.
#[derive(Clone, Debug)]
pub(crate) struct Attacker {
    pub(crate) strategy: Strategy,
    /// The public tip as the attacker knows it: the first of the highest blocks that it has
    /// received or published.
    pub(crate) public: Block,
    /// The unpublished blocks at the end of the attacker's chain, lowest first.
    pub(crate) withheld: VecDeque<Block>,
    /// The current attempt to double-spend, or else the last attempt if it succeeded.
    pub(crate) conflict: Option<Conflict>,
    /// Whether the selfish miner's published branch is level with an honest branch.
    pub(crate) is_racing: bool,
    /// The number of attempts to double-spend that have ended, successfully or not.
    pub(crate) attacks: u32,
    pub(crate) double_spends: u32,
    /// Whether the attacker has ever kept a block secret. Until then, it has acted like an honest
    /// miner.
    pub(crate) has_withheld: bool,
}

impl Attacker {
    pub(crate) const fn new(strategy: Strategy, public: Block) -> Self {
        Self {
            strategy,
            public,
            withheld: VecDeque::new(),
            conflict: None,
            is_racing: false,
            attacks: 0,
            double_spends: 0,
            has_withheld: false,
        }
    }

    /// Forgets the secret branch, and returns to mining on the public tip.
    pub(crate) fn abandon(&mut self, miner: &mut Miner) {
        self.withheld.clear();
        (self.conflict, self.is_racing) = (None, false);
        miner.set_tip(&self.public);
    }

    /// Handles a block that the attacker has just found. The block stays secret unless it decides a
    /// double spend or a race [6, 8].
    pub(crate) fn on_found(&mut self, miner: &mut Miner, block: Block, out: &mut Out<Node>) {
        let block_id = block.id();
        self.withheld.push_back(block);
        self.has_withheld = true;
        if let Strategy::DoubleSpend { give_up } = self.strategy {
            // The first secret block begins a new attempt.
            if self.withheld.len() == 1 {
                self.conflict = Some(Conflict {
                    own: block_id,
                    rival: self.public.clone(),
                });
                out.record_rule(rules::BEGIN, block_id.label());
            } else if !self.try_end_attack(miner, give_up, out) {
                out.record_rule(rules::WITHHOLD, block_id.label());
            }
        } else if std::mem::take(&mut self.is_racing) {
            // The selfish miner has found the next block during a race, and publishes it to win.
            out.record_rule(rules::OVERRIDE, block_id.label());
            self.publish_up_to(miner, block_id.height, out);
        } else {
            out.record_rule(rules::WITHHOLD, block_id.label());
        }
    }

    /// Handles another miner's block, once all its ancestors have arrived. Only a block that raises
    /// the public height matters.
    pub(crate) fn on_connected(&mut self, miner: &mut Miner, block: &Block, out: &mut Out<Node>) {
        if block.height() <= self.public.height() {
            return;
        }
        self.public = block.clone();
        if self.withheld.is_empty() {
            debug_assert!(
                miner.tip.height() < block.height(),
                "only withheld blocks are ahead"
            );
            self.is_racing = false;
            miner.adopt(block, out);
        } else if let Strategy::DoubleSpend { give_up } = self.strategy {
            self.try_end_attack(miner, give_up, out);
        } else {
            self.answer_selfishly(miner, out);
        }
    }

    /// Ends the attempt to double-spend if it is decided, by publishing or abandoning the secret
    /// branch [7]. Returns whether the attempt has ended.
    fn try_end_attack(&mut self, miner: &mut Miner, give_up: u32, out: &mut Out<Node>) -> bool {
        let Some(conflict) = &mut self.conflict else {
            return false;
        };
        conflict.rival = self.public.clone();
        let own_height = miner.tip.height();
        let public_height = self.public.height();
        // The block that pays the merchant counts as its own first confirmation.
        let confirmations = public_height + 1 - conflict.own.height;
        if confirmations >= miner.context.settings.confirmations && own_height > public_height {
            out.record_rule(rules::DOUBLE_SPEND, miner.tip.label());
            self.publish_up_to(miner, own_height, out);
            self.double_spends += 1;
        } else if public_height >= own_height + give_up {
            out.record_rule(rules::GIVE_UP, miner.tip.label());
            self.abandon(miner);
        } else {
            return false;
        }
        self.attacks += 1;
        true
    }

    /// Reacts as a selfish miner when the public chain grows by one block while the secret branch
    /// was ahead [8].
    fn answer_selfishly(&mut self, miner: &mut Miner, out: &mut Out<Node>) {
        let own_height = miner.tip.height();
        let public_height = self.public.height();
        debug_assert!(
            own_height >= public_height,
            "a selfish miner withholds only while it is ahead"
        );
        // With no lead left, publish and race. With a lead of one, publish everything and win. With
        // a larger lead, only match the public height.
        let (rule, height) = match own_height - public_height {
            0 => (rules::RACE, own_height),
            1 => (rules::OVERRIDE, own_height),
            _ => (rules::MATCH, public_height),
        };
        self.is_racing = own_height == public_height;
        let last_published = self.withheld.iter().find(|block| block.height() == height);
        out.record_rule(rule, last_published.unwrap_or(&miner.tip).label());
        self.publish_up_to(miner, height, out);
    }

    /// Publishes the withheld blocks up to and including `height`.
    fn publish_up_to(&mut self, miner: &mut Miner, height: u32, out: &mut Out<Node>) {
        let count = self
            .withheld
            .partition_point(|block| block.height() <= height);
        for block in self.withheld.drain(..count) {
            if block.height() > self.public.height() {
                self.public = block.clone();
            }
            miner.publish(block, out);
        }
    }
}
