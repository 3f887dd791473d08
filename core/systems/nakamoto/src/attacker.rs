//! The strategies that replace a Byzantine miner's choice of what to publish and where to mine.

use crate::block::{Block, BlockId};
use crate::miner::Miner;
use crate::node::Node;
use crate::rules;
use quorumscope_engine::model::protocol::Out;
use std::collections::VecDeque;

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
    /// The last public tip during the attempt. Its chain pays the merchant at the height of `own`.
    pub(crate) rival: Block,
}

#[derive(Clone, Debug)]
pub(crate) struct Attacker {
    pub(crate) strategy: Strategy,
    /// The first of the highest blocks that it has received or published.
    pub(crate) public: Block,
    /// The unpublished end of its chain, the lowest first.
    pub(crate) withheld: VecDeque<Block>,
    /// The current attempt, or else the last one if that succeeded.
    pub(crate) conflict: Option<Conflict>,
    /// Whether its published branch is level with an honest one.
    pub(crate) is_racing: bool,
    /// How many attempts have ended.
    pub(crate) attacks: u32,
    pub(crate) double_spends: u32,
    /// Whether it has ever kept a block to itself; until then it acts like an honest miner.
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

    /// Forgets its own branch, and returns to the public tip.
    pub(crate) fn abandon(&mut self, miner: &mut Miner) {
        self.withheld.clear();
        (self.conflict, self.is_racing) = (None, false);
        miner.set_tip(&self.public);
    }

    /// Handles a block that it has just appended to its tip [6, 8].
    pub(crate) fn on_found(&mut self, miner: &mut Miner, block: Block, out: &mut Out<Node>) {
        let own = block.id();
        self.withheld.push_back(block);
        self.has_withheld = true;
        if let Strategy::DoubleSpend { give_up } = self.strategy {
            if self.withheld.len() == 1 {
                self.conflict = Some(Conflict {
                    own,
                    rival: self.public.clone(),
                });
                out.record_rule(rules::BEGIN, own.label());
            } else if !self.try_end_attack(miner, give_up, out) {
                out.record_rule(rules::WITHHOLD, own.label());
            }
        } else if std::mem::take(&mut self.is_racing) {
            out.record_rule(rules::OVERRIDE, own.label());
            self.publish_up_to(miner, own.height, out);
        } else {
            out.record_rule(rules::WITHHOLD, own.label());
        }
    }

    /// Handles a newly connected block of another miner.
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

    /// Publishes or abandons its branch if the attempt is decided, and returns whether it is [7].
    fn try_end_attack(&mut self, miner: &mut Miner, give_up: u32, out: &mut Out<Node>) -> bool {
        let Some(conflict) = &mut self.conflict else {
            return false;
        };
        conflict.rival = self.public.clone();
        let own = miner.tip.height();
        let public = self.public.height();
        let confirmations = public + 1 - conflict.own.height;
        if confirmations >= miner.context.settings.confirmations && own > public {
            out.record_rule(rules::DOUBLE_SPEND, miner.tip.label());
            self.publish_up_to(miner, own, out);
            self.double_spends += 1;
        } else if public >= own + give_up {
            out.record_rule(rules::GIVE_UP, miner.tip.label());
            self.abandon(miner);
        } else {
            return false;
        }
        self.attacks += 1;
        true
    }

    /// Reacts to a public height that has risen by one while it was ahead [8].
    fn answer_selfishly(&mut self, miner: &mut Miner, out: &mut Out<Node>) {
        let own = miner.tip.height();
        let public = self.public.height();
        debug_assert!(
            own >= public,
            "a selfish miner withholds only while it is ahead"
        );
        let (rule, height) = match own - public {
            0 => (rules::RACE, own),
            1 => (rules::OVERRIDE, own),
            _ => (rules::MATCH, public),
        };
        self.is_racing = own == public;
        let last = self.withheld.iter().find(|it| it.height() == height);
        out.record_rule(rule, last.unwrap_or(&miner.tip).label());
        self.publish_up_to(miner, height, out);
    }

    fn publish_up_to(&mut self, miner: &mut Miner, height: u32, out: &mut Out<Node>) {
        let count = self.withheld.partition_point(|it| it.height() <= height);
        for block in self.withheld.drain(..count) {
            if block.height() > self.public.height() {
                self.public = block.clone();
            }
            miner.publish(block, out);
        }
    }
}
