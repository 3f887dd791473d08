//! Restores a replica from its disk after a restart. The script decides whether the disk is intact,
//! has lost its latest writes, or is empty.

use super::Replica;
use crate::block::{Phase, Qc};
use crate::flaw;
use quorumscope_engine::model::protocol::DiskState;

impl Replica {
    /// Returns the replica as it is after a restart. Pending requests and collected messages are
    /// always lost.
    pub(crate) fn rebooted(&self, kept: DiskState) -> Self {
        let mut restarted = Self::new(self.context.clone());
        (restarted.history, restarted.attack) = (self.history.clone(), self.attack);
        restarted.history.restart();
        match kept {
            DiskState::Everything | DiskState::Image(_) => restarted.restore_all(self),
            DiskState::AllBut(lost) => restarted.restore_stale(self, lost as usize),
            DiskState::Nothing => {}
        }
        let has_lost_blocks =
            restarted.executed() < self.executed() || self.rolled_back_to.is_some();
        restarted.rolled_back_to = has_lost_blocks.then(|| restarted.executed());
        restarted
    }

    fn restore_all(&mut self, old: &Self) {
        (self.view, self.voted, self.proposed) = (old.view, old.voted, old.proposed);
        self.high_qc = old.high_qc.clone();
        if !self.context.flawed(flaw::FORGETS_LOCK) {
            self.lock = old.lock.clone();
        }
        (self.log, self.commit_qc) = (old.log.clone(), old.commit_qc.clone());
        self.service = old.service.clone();
        self.pacemaker = old.pacemaker.stored();
    }

    /// Restores the state from a disk that has lost its last `lost` writes.
    ///
    /// A block counts as one write, so the high QC, the lock and the log each go back by `lost`
    /// blocks.
    fn restore_stale(&mut self, old: &Self, lost: usize) {
        if let Some(qc) = old.high_qc.chain().nth(lost) {
            self.high_qc = Qc::clone(qc);
            self.advance(qc);
        }
        if let Some(block) = old.lock.branch_above(0).nth(lost) {
            self.lock = block.clone();
        }
        // Resume in the next view, as if the replica had voted and proposed in the last view that
        // it remembers.
        let view = self.high_qc.view().max(self.lock.view);
        (self.view, self.voted, self.proposed) = (view + 1, (view, Phase::Generic), view);
        self.log = old.log.clone();
        self.log.truncate(old.log.len().saturating_sub(lost));
        for block in self.log.iter() {
            self.service.execute(&block.batch);
        }
    }
}
