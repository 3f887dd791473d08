//! Checks a message from another replica, which may be Byzantine, before the protocol acts on it
//! [16].
//!
//! A malformed message is dropped silently. A well-formed proposal may still be rejected, and then
//! the trace records the rule that rejected it.
//!
//! Numbers in brackets refer to the rules in `docs/systems/hotstuff.md`.

#[cfg(test)]
mod tests;

use super::Replica;
use crate::block::{Block, Phase, Qc};
use crate::message::{Certificate, Msg};
use crate::rules;
use quorumscope_bft::request::is_authentic;
use quorumscope_engine::model::protocol::{NodeId, Rule};

impl Replica {
    /// Returns whether `sender` may send this message, and whether its certificates prove what it
    /// states.
    #[inline(always)]
    pub(super) fn is_well_formed(&self, sender: NodeId, msg: &Msg) -> bool {
        let first = self.first_phase();
        match msg {
            // A vote for a false digest is for a block that nobody can show.
            Msg::Vote(_, block, digest) => *digest == block.digest,
            Msg::Propose(_, block) => {
                let justify = block.justify.as_ref();
                block.proposer == sender.0 && justify.is_some_and(|qc| self.is_high_qc(qc))
            }
            Msg::Advance(phase, qc) => {
                sender == self.leader_of(qc.view())
                    && self.phase_after(qc.phase) == Some(*phase)
                    && self.has_quorum(qc)
            }
            // The committing QC is a `Commit` QC in basic HotStuff. In chained HotStuff it is
            // `Generic`, which sorts after `Commit`.
            Msg::Decide(qc) => qc.phase == first.max(Phase::Commit) && self.has_quorum(qc),
            Msg::NewView(_, qc) => self.is_high_qc(qc),
            Msg::TimedOut(timeout) => {
                self.is_high_qc(&timeout.high_qc) && self.is_proven(&timeout.certificate)
            }
            _ => false,
        }
    }

    /// Returns the rule by which the replica ignores a well-formed proposal, if any.
    #[inline]
    pub(super) fn objection(&self, block: &Block) -> Option<&'static Rule> {
        if block.proposer != self.leader_of(block.view).0 {
            return Some(rules::OUT_OF_TURN);
        }
        (!is_authentic(&block.batch) && !self.attack.alters_requests).then_some(rules::INVALID)
    }

    #[inline]
    const fn has_quorum(&self, qc: &Qc) -> bool {
        qc.voters.count() >= self.context.quorums.quorum
    }

    /// Returns whether a QC can serve as a high QC: it must be the QC of genesis, or a valid first
    /// QC of its block.
    #[inline]
    fn is_high_qc(&self, qc: &Qc) -> bool {
        qc.view() == 0 || qc.phase == self.first_phase() && self.has_quorum(qc)
    }

    fn is_proven(&self, certificate: &Certificate) -> bool {
        match certificate {
            Certificate::Votes(qc) => qc.view() == 0 || self.has_quorum(qc),
            Certificate::Timeouts(_, askers) => askers.count() >= self.context.quorums.quorum,
        }
    }
}
