//! Basic HotStuff, in which one block passes all phases in its own view (Algorithm 2).
//!
//! The leader turns each round of votes into a QC and broadcasts it. The first QC becomes the
//! replicas' high QC, the second locks them on the block, and the third commits it. With two
//! phases, the first QC also locks.
//!
//! A reference such as `[3]` is a rule in `docs/systems/hotstuff.md`, and `[2: 7-10]` means lines 7
//! to 10 of Algorithm 2 in the paper.

use super::Replica;
use crate::block::{Phase, Qc};
use crate::message::Msg;
use crate::{Node, rules};
use quorumscope_engine::model::protocol::Out;

impl Replica {
    /// Broadcasts the QC that the leader has just formed, which begins the next phase or commits
    /// the block [5] [2: 11-14, 19-22, 27-30].
    pub(super) fn announce(&mut self, qc: &Qc, out: &mut Out<Node>) {
        let Some(next) = self.phase_after(qc.phase) else {
            out.multicast(Msg::Decide(qc.clone()));
            return self.on_decide(qc, out);
        };
        out.multicast(Msg::Advance(next, qc.clone()));
        self.on_advance(next, qc, out);
    }

    /// Returns the phase of the votes that follow a QC of `phase`, or `None` if that QC is a
    /// block's last.
    pub(crate) const fn phase_after(&self, phase: Phase) -> Option<Phase> {
        match phase {
            Phase::Prepare if self.context.settings.phases == 3 => Some(Phase::PreCommit),
            Phase::Prepare | Phase::PreCommit => Some(Phase::Commit),
            Phase::Commit | Phase::Generic => None,
        }
    }

    /// Handles `pre-commit` and `commit`: raises the high QC or the lock, and votes in the next
    /// phase [6] [2: 15-18, 23-26].
    pub(super) fn on_advance(&mut self, phase: Phase, qc: &Qc, out: &mut Out<Node>) {
        self.history.certify(qc, &self.log);
        self.advance(qc);
        if qc.view() < self.view || self.has_voted(qc.view(), phase) {
            return;
        }
        if qc.phase == Phase::Prepare {
            self.raise_high_qc(qc);
            self.commit_early(qc, out);
        }
        if phase == Phase::Commit {
            self.raise_lock(&qc.block, out);
        }
        self.vote(phase, &qc.block, out);
    }

    /// Commits the block, and goes on to the next view [7] [2: 31-36].
    pub(super) fn on_decide(&mut self, qc: &Qc, out: &mut Out<Node>) {
        self.history.certify(qc, &self.log);
        self.commit(&qc.block, qc, rules::DECIDE, out);
        let ends_current_view = qc.view() >= self.view;
        self.advance(qc);
        if ends_current_view {
            self.send_new_view(self.view, out);
        }
    }
}
