//! Simulates what a validator's disk keeps across a restart [13].
//!
//! The disk gets one write for each decision, and one for each round of the current height, with
//! that round's messages and the lock. Pending requests are not on disk.
//!
//! A scenario can make a restart lose the last few writes, or all of them. The validator then
//! returns to an earlier round or height, where it may contradict the votes that it has already
//! sent.
//!
//! Numbers in brackets refer to the rules in `docs/systems/tendermint.md`.

use super::{Step, Validator};
use crate::flaw;
use crate::log::Polka;
use crate::message::{VoteKind, label};
use crate::node::Node;
use quorumscope_engine::model::omission::OmissionDetail;
use quorumscope_engine::model::protocol::{Claim, DiskState, Label, Out};
use quorumscope_engine::skips;

impl Validator {
    /// Returns the validator as it is after a restart in which the disk has retained `kept`.
    pub(crate) fn rebooted(&self, kept: DiskState) -> Self {
        // The number of rounds written at this height. Lost writes come from these first, and then
        // from the decisions.
        let written_rounds = self.round + u32::from(self.step != Step::Idle);
        let mut restarted = match kept {
            DiskState::Everything | DiskState::Image(_) => self.clone(),
            DiskState::AllBut(lost) if lost < written_rounds => {
                self.before_round(written_rounds - lost)
            }
            DiskState::AllBut(lost) => self.after_decisions(
                self.decisions
                    .len()
                    .saturating_sub((lost - written_rounds) as usize),
            ),
            DiskState::Nothing => self.after_decisions(0),
        };
        restarted.pending.clear();
        (restarted.awaits_polka, restarted.awaits_decision) = (false, false);
        restarted.quorums_on_disk = restarted.quorums();
        if let Some(previous) = &mut restarted.previous {
            previous.has_own_votes = false;
        }
        restarted
    }

    /// Returns every quorum of votes in the log of the current height.
    fn quorums(&self) -> Vec<(VoteKind, Label)> {
        let mut quorums = Vec::new();
        for (number, round) in self.log.iter() {
            for kind in [VoteKind::Prevote, VoteKind::Precommit] {
                for (digest, voters) in round.votes(kind).iter() {
                    if voters.count() >= self.quorum() {
                        quorums.push((kind, label(self.height, number, digest)));
                    }
                }
            }
        }
        quorums
    }

    /// Returns the validator as it was just before it started `round` of this height.
    fn before_round(&self, round: u32) -> Self {
        let mut log = self.log.clone();
        log.truncate(round);
        // Recover the lock from the latest remaining round in which this validator precommitted a
        // value.
        let locked = log.iter().rev().find_map(|(round, held)| {
            let (proposal, _) = held.backed(VoteKind::Prevote, self.quorum())?;
            let value = proposal.body().value.clone();
            let has_precommitted = held
                .precommits
                .voters(value.digest)?
                .contains(self.context.id());
            has_precommitted.then_some(Polka { value, round })
        });
        Self {
            round,
            step: Step::Idle,
            valid: locked.clone(),
            locked,
            log,
            ..self.clone()
        }
    }

    /// Returns the validator with only its first `count` decisions. The service's state is rebuilt
    /// by executing them again.
    fn after_decisions(&self, count: usize) -> Self {
        let mut restored = Self {
            height: count as u64 + 1,
            decisions: self.decisions.clone(),
            highest_round: self.highest_round,
            strategy: self.strategy,
            has_rolled_back: self.has_rolled_back || count < self.decisions.len(),
            ..Self::new(self.context.clone())
        };
        restored.decisions.truncate(count);
        for decided in restored.decisions.iter() {
            restored
                .service
                .execute(&decided.proposal.body().value.batch);
        }
        restored
    }

    /// Starts or restarts the validator: reports any lost decisions to the checkers, sets the
    /// timers again, and applies the rules to the log.
    pub(super) fn on_start(&mut self, out: &mut Out<Node>) {
        if std::mem::take(&mut self.has_rolled_back) {
            out.claim(Claim::RolledBack {
                to: self.height - 1,
            });
        }
        if let Some(Polka { value, round }) = &self.locked
            && skips!(
                self.context,
                flaw::FORGET_LOCK,
                [
                    own = OmissionDetail::Digest(value.digest),
                    round = *round,
                    slot = self.height
                ]
            )
        {
            self.locked = None;
        }
        if self.step != Step::Idle {
            self.start_gossip_timer(out);
        }
        if self.step == Step::Propose {
            self.start_propose_timer(out);
        }
        self.apply_rules(0..self.log.end(), out);
    }
}
