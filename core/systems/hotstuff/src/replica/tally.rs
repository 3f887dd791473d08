//! Collects votes, and combines Q of them into a QC.
//!
//! The collector is the leader of the block's view in basic HotStuff, and the leader of the next
//! view in chained HotStuff. It keeps a separate count, a `Tally`, for each block and phase.
//!
//! A reference such as `[3]` is a rule in `docs/systems/hotstuff.md`, and `[2: 7-10]` means lines 7
//! to 10 of Algorithm 2 in the paper.

use super::Replica;
use crate::Node;
use crate::block::{Block, Phase, Qc};
use crate::spec::stages::index::CERTIFIED;
use quorumscope_engine::model::protocol::{AuthenticatedSender, Claim, Out, Voters};
use std::rc::Rc;

/// The most collections of one kind that a replica keeps; a further one displaces the oldest.
pub(super) const MAX_COLLECTIONS: usize = 32;

/// The votes of one type for one block.
#[derive(Clone, Debug)]
pub(crate) struct Tally {
    pub(crate) phase: Phase,
    pub(crate) block: Rc<Block>,
    /// The voters so far, including those that came after the quorum.
    pub(crate) voters: Voters,
}

impl Replica {
    /// Counts a vote, and acts on the QC that it completes [5, 8] [4: 22-27].
    #[inline]
    pub(super) fn on_vote(
        &mut self,
        from: AuthenticatedSender,
        phase: Phase,
        block: &Rc<Block>,
        out: &mut Out<Node>,
    ) {
        let mut tallies = self.tallies.iter();
        let existing_index =
            tallies.rposition(|tally| tally.block.id == block.id && tally.phase == phase);
        let Some(index) = existing_index.or_else(|| self.open_tally(phase, block)) else {
            return;
        };
        let voters = &mut self.tallies[index].voters;
        let quorum = self.context.quorums.quorum;
        if voters.insert(from) && voters.count() == quorum {
            let block = block.clone();
            let voters = voters.clone();
            let qc = Qc {
                phase,
                block,
                voters,
            };
            self.on_quorum(&qc, out);
        }
    }

    /// Begins to collect votes for a block, and returns the index of the new tally. Returns `None`
    /// if another leader collects these votes, or they come too late.
    fn open_tally(&mut self, phase: Phase, block: &Rc<Block>) -> Option<usize> {
        let (collecting_view, oldest_useful_view) = if self.is_chained() {
            (block.view + 1, self.high_qc.view() + 1)
        } else {
            (block.view, self.view)
        };
        if block.view < oldest_useful_view || self.leader_of(collecting_view) != self.id() {
            return None;
        }
        let tallies = &mut self.tallies;
        // Drop outdated tallies, and make room for the new one.
        tallies.retain(|tally| tally.block.view >= oldest_useful_view);
        tallies.drain(..tallies.len().saturating_sub(MAX_COLLECTIONS - 1));
        tallies.push(Tally {
            phase,
            block: block.clone(),
            voters: Voters::default(),
        });
        Some(tallies.len() - 1)
    }

    /// Acts on a newly formed QC. A chained leader keeps it for its next proposal, and a basic
    /// leader broadcasts it.
    fn on_quorum(&mut self, qc: &Qc, out: &mut Out<Node>) {
        if !self.is_chained() && qc.view() != self.view {
            return;
        }
        out.claim(Claim::Reached {
            stage: CERTIFIED,
            label: qc.block.label(),
            votes: qc.voters.count(),
        });
        if self.is_chained() {
            self.raise_high_qc(qc);
        } else {
            self.announce(qc, out);
        }
    }
}
