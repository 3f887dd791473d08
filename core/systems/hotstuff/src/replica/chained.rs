//! Chained HotStuff, in which each QC serves as a phase for three blocks at once (Algorithms 4 and
//! 6).
//!
//! A QC certifies its own block, locks that block's parent, and commits the grandparent. The commit
//! happens only if the three blocks come from consecutive views.
//!
//! A reference such as `[3]` is a rule in `docs/systems/hotstuff.md`, and `[2: 7-10]` means lines 7
//! to 10 of Algorithm 2 in the paper.

use super::Replica;
use crate::block::Qc;
use crate::{Node, flaw, rules};
use quorumscope_engine::model::protocol::Out;

impl Replica {
    /// Raises the high QC, locks and commits, as far as `qc` allows. This is the paper's `update`
    /// [9] [4: 4-12].
    ///
    /// With two phases, the lock and the commit each apply to the next newer block (Algorithm 6).
    ///
    /// The paper checks for a direct chain by comparing parents, and fills the views without a
    /// block with blank blocks. Here a parent is always certified, so the views are compared
    /// instead.
    pub(super) fn update(&mut self, qc: &Qc, out: &mut Out<Node>) {
        self.raise_high_qc(qc);
        self.commit_early(qc, out);
        // With three phases, the parent of the certified block is locked, and its grandparent may
        // be committed.
        let depth = self.context.settings.phases - 1;
        let mut chain = qc.chain().skip(usize::from(depth) - 1);
        let (Some(locked), Some(oldest)) = (chain.next(), chain.next()) else {
            return;
        };
        self.raise_lock(&locked.block, out);
        let is_consecutive = oldest.view() + u32::from(depth) == qc.view();
        if is_consecutive || self.context.flawed(flaw::IGNORES_GAPS) {
            self.commit(&oldest.block, qc, rules::CHAIN, out);
        } else if oldest.block.height > self.executed() {
            out.record_rule(rules::GAP, oldest.block.label());
        }
    }
}
