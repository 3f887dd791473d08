//! Records the blocks and QCs that a replica has seen, for pictures and metrics.
//!
//! The protocol itself keeps only the branches that it needs, but observers also show refused and
//! orphaned blocks. No rule of HotStuff depends on this history.

use crate::block::{Block, Phase, Qc};
use quorumscope_engine::base::persistent_list::PersistentList;
use std::collections::VecDeque;
use std::rc::Rc;

/// How many blocks count as recent.
const RECENT: usize = 16;

/// A block that a replica has seen.
#[derive(Clone, Debug)]
pub(crate) struct Seen {
    pub(crate) block: Rc<Block>,
    /// The highest type of QC that the replica has seen for it.
    pub(crate) certified: Option<Phase>,
    /// The types of QC that the replica has seen for the block since its last restart, with one bit
    /// for each [`Phase`].
    certificates: u8,
}

/// What a replica has seen of the block tree, beyond the branch of its high QC.
#[derive(Clone, Debug, Default)]
pub(crate) struct History {
    /// The latest blocks, including refused and orphaned ones, in the order in which the replica
    /// first saw them.
    pub(crate) recent: VecDeque<Seen>,
    /// The earlier blocks that were not in the log when they ceased to be recent.
    pub(crate) strays: PersistentList<Rc<Block>>,
    /// The last proposal that the replica refused, and its lock at that time.
    pub(crate) refused: Option<(Rc<Block>, Rc<Block>)>,
}

/// Returns whether a block is in a log. Genesis counts as part of every log.
pub(crate) fn is_in(log: &PersistentList<Rc<Block>>, block: &Block) -> bool {
    let index = (block.height as usize).checked_sub(1);
    index.is_none_or(|index| {
        log.get(index)
            .is_some_and(|executed| executed.id == block.id)
    })
}

impl History {
    /// Records a proposal, with the QC that it carries.
    #[inline]
    pub(super) fn see(&mut self, block: &Rc<Block>, log: &PersistentList<Rc<Block>>) {
        if let Some(justify) = &block.justify {
            self.certify(justify, log);
        }
        self.entry(block, log);
    }

    /// Records a QC.
    #[inline]
    pub(super) fn certify(&mut self, qc: &Qc, log: &PersistentList<Rc<Block>>) {
        if qc.view() > 0 {
            let seen = self.entry(&qc.block, log);
            seen.certified = seen.certified.max(Some(qc.phase));
            seen.certificates |= 1 << qc.phase as u8;
        }
    }

    /// Returns the entry for a block. A new block is added, and may push the oldest out of
    /// `recent`.
    fn entry(&mut self, block: &Rc<Block>, log: &PersistentList<Rc<Block>>) -> &mut Seen {
        let existing_index = self
            .recent
            .iter()
            .rposition(|seen| seen.block.id == block.id);
        let index = existing_index.unwrap_or_else(|| {
            if self.recent.len() == RECENT
                && let Some(oldest) = self.recent.pop_front()
                && !is_in(log, &oldest.block)
            {
                self.strays.push(oldest.block);
            }
            self.recent.push_back(Seen {
                block: block.clone(),
                certified: None,
                certificates: 0,
            });
            self.recent.len() - 1
        });
        &mut self.recent[index]
    }

    /// Returns whether the replica has seen this type of QC for a block since its last restart.
    pub(crate) fn has_certificate(&self, block: &Block, phase: Phase) -> bool {
        let seen = self.recent.iter().rfind(|seen| seen.block.id == block.id);
        seen.is_some_and(|seen| seen.certificates >> phase as u8 & 1 == 1)
    }

    /// Returns the recent blocks for which the replica has seen a QC since its last restart.
    pub(crate) fn certified_since_restart(&self) -> impl Iterator<Item = &Rc<Block>> {
        let certified = self.recent.iter().filter(|seen| seen.certificates != 0);
        certified.map(|seen| &seen.block)
    }

    /// Records a restart. The blocks stay, because metrics cover the whole run.
    pub(super) fn restart(&mut self) {
        for seen in &mut self.recent {
            seen.certificates = 0;
        }
    }

    /// Returns whether the replica saw another block of the same view before this one.
    pub(super) fn has_rival(&self, block: &Block) -> bool {
        let first = self
            .recent
            .iter()
            .find(|seen| seen.block.view == block.view);
        first.is_some_and(|seen| seen.block.id != block.id)
    }
}
