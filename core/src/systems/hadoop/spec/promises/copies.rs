//! What a client was told is stored is on some disk, and some of these disks can be read.

use super::super::super::stages;
use super::super::settings;
use super::believed;
use crate::cast::Cast;
use crate::outlook::Outlook;
use crate::promise::{Change, Given, Hearing, Hears, Judge, Promise, Settled, Settling, Witness};
use crate::promises::MOST_WITNESSES;
use crate::protocol::{Claim, NodeId};
use crate::rows::Rows;
use crate::say::{Fields, say};
use crate::scenario::Scenario;
use crate::time::Time;
use crate::{t, text};
use std::collections::BTreeSet;

pub(super) const DURABLE: Promise = Promise {
    name: text!("durable"),
    says: "An acknowledged block stays on at least one disk, as long as fewer disks fail at once than \
        it has replicas.",
    source: "Ghemawat, Gobioff & Leung, The Google file system, SOSP 2003, section 5.1.2",
    gravity: 9,
    given,
    hears: &[Hears::Reached],
    judge: |scenario| Box::new(Copies::new(scenario, false)),
};

pub(super) const READABLE: Promise = Promise {
    name: text!("readable"),
    says: "An acknowledged block has a replica on a live DataNode, as long as fewer DataNodes are down \
        at once than it has replicas.",
    source: "Ghemawat, Gobioff & Leung, The Google file system, SOSP 2003, section 5.1",
    gravity: 7,
    given,
    hears: &[Hears::Reached],
    judge: |scenario| Box::new(Copies::new(scenario, true)),
};

/// Once a block has all its copies, as many machines as that must go before they are mended.
fn given(outlook: &Outlook) -> Given {
    let copies = settings::read(&outlook.settings, &outlook.cast).replication;
    let gone = u32::from(outlook.cast.servers()).saturating_sub(outlook.left + outlook.liars);
    match gone < copies {
        true => believed(outlook),
        false => Given::NotNow(t!(
            "{gone:# node is down or has lost data|# nodes are down or have lost data}, and the \
                replication factor is {copies}.",
            gone,
            copies
        )),
    }
}

/// Where copies are, as workers claim.
#[derive(Clone, Debug)]
pub(super) struct Copies {
    cast: Cast,
    /// Whether only workers that are up count, and what matters is the present.
    up: bool,
    down: Vec<NodeId>,
    /// By the number of the block.
    blocks: Rows<Holders>,
    /// Whether clients know of any.
    known: bool,
    /// Blocks that clients know of, and that are nowhere.
    gone: BTreeSet<u64>,
    /// How many copies a block should have.
    wanted: usize,
}

#[derive(Clone, Debug, Default)]
struct Holders {
    nodes: Vec<NodeId>,
    acknowledged: bool,
    /// Whether it ever had all its copies: a block that was stored with fewer is mended as soon as
    /// may be, and nothing is promised until then [2].
    whole: bool,
}

impl Copies {
    pub(super) fn new(scenario: &Scenario, up: bool) -> Self {
        Self {
            cast: scenario.cast,
            wanted: settings::read(&scenario.settings, &scenario.cast).replication as usize,
            up,
            down: Vec::new(),
            blocks: Rows::default(),
            known: false,
            gone: BTreeSet::new(),
        }
    }

    /// Whether a block that a client knows of is nowhere.
    fn is_gone(&self, holders: &Holders) -> bool {
        let there = |node: &NodeId| !self.up || !self.down.contains(node);
        holders.acknowledged && !holders.nodes.iter().any(there)
    }

    /// Whether each block that clients know of is somewhere.
    pub(super) fn all_there(&self) -> bool {
        self.gone.is_empty()
    }

    fn witness(&self, block: u64, now: Time) -> Witness {
        let holders = self.blocks.get(block as usize);
        let fields = Fields::new(&self.cast).number("slot", block);
        let says = match self.up {
            true => "no live DataNode has a replica of block {slot}",
            false => "all replicas of block {slot} are lost",
        };
        Witness {
            at: now,
            nodes: holders.map_or_else(Vec::new, |holders| holders.nodes.clone()),
            sequence: block,
            values: Vec::new(),
            says: say(says, &fields).text,
        }
    }
}

impl Judge for Copies {
    fn boxed(&self) -> Box<dyn Judge> {
        Box::new(self.clone())
    }

    fn changed(&mut self, change: &Change<'_>) {
        self.down = change.down.to_vec();
        let blocks = (0..).zip(self.blocks.iter());
        let gone = blocks.filter(|(_, holders)| self.is_gone(holders));
        // Not `collect`, which brings a sort of its own.
        let mut all = BTreeSet::new();
        all.extend(gone.map(|(block, _)| block));
        self.gone = all;
    }

    fn claim(&mut self, claim: &Claim, hearing: &mut Hearing<'_>) {
        let Claim::Reached { stage, label, .. } = claim else {
            return;
        };
        let block = label.sequence;
        self.blocks.reach(block as usize + 1, &Holders::default());
        let Some(holders) = self.blocks.get_mut(block as usize) else {
            return;
        };
        let was_whole = holders.whole;
        match *stage {
            stages::STORED => {
                holders.nodes.push(hearing.node);
                holders.whole |= holders.nodes.len() >= self.wanted;
            }
            stages::DELETED => holders.nodes.retain(|node| *node != hearing.node),
            stages::ACKNOWLEDGED => {
                holders.acknowledged = true;
                self.known = true;
            }
            _ => return,
        }
        let holders = self.blocks.get(block as usize);
        let newly = match holders.is_some_and(|holders| self.is_gone(holders)) {
            true => self.gone.insert(block),
            false => {
                self.gone.remove(&block);
                false
            }
        };
        // What is lost is lost: it is told once.
        if !self.up && was_whole && newly {
            hearing
                .breaks
                .push(self.witness(label.sequence, hearing.now));
        }
    }

    /// What cannot be read can be read again when workers come back.
    fn settle(&mut self, present: &Settling<'_>) -> Option<Settled> {
        let held = |block: u64| self.blocks.get(block as usize);
        let whole = |block: &&u64| held(**block).is_some_and(|held| held.whole);
        let gone = self.gone.iter().filter(|_| self.up).filter(whole);
        let breaks = gone.map(|block| self.witness(*block, present.now));
        Some(Settled {
            judged: self.known,
            breaks: breaks.take(MOST_WITNESSES).collect(),
        })
    }
}
