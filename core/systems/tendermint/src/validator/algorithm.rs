//! Algorithm 1 of the paper: the rules that a validator applies to its message log.

use super::lies::Deviation;
use super::{Previous, Step, Validator};
use crate::log::{Decided, Polka, Round, WhyNil};
use crate::message::{Msg, NIL, Proposal, Value, VoteKind, label};
use crate::node::{Node, Timer};
use crate::spec::stages::index::{DECIDED, LOCKED};
use crate::{audit, flaw, rules};
use quorumscope_bft::request::altered;
use quorumscope_engine::audit::Suspects;
use quorumscope_engine::model::omission::OmissionDetail;
use quorumscope_engine::model::protocol::{Claim, Out, Rule, Signed, Voters};
use quorumscope_engine::skips;
use std::ops::Range;

impl Validator {
    /// Applies rules until none fits. Only the rounds in `changed` have new messages.
    pub(super) fn apply_rules(&mut self, mut changed: Range<u32>, out: &mut Out<Node>) {
        loop {
            if let Some(decided) = changed.clone().find_map(|round| self.decision_in(round)) {
                self.decide(decided, out);
                changed = 0..self.log.end();
                continue;
            }
            if self.step == Step::Idle {
                if !self.has_work() {
                    return;
                }
                self.start_gossip_timer(out);
            }
            if let Some(round) = self.round_to_join(changed) {
                out.record_rule(rules::SKIP_ROUND, label(self.height, round, NIL));
                self.start_round(round, out);
            } else if self.step == Step::Idle {
                self.start_round(self.round, out);
            } else if !self.take_step(out) {
                return self.start_vote_timers(out);
            }
            changed = self.round..self.round + 1;
        }
    }

    /// Whether it holds an unexecuted request, a proposal or a vote [2].
    pub(super) fn has_work(&self) -> bool {
        !self.pending.is_empty() || self.log.end() > 0 || !self.later.is_empty()
    }

    /// The highest of these rounds that is ahead, and has messages of f + 1 signers (line 55) [11].
    fn round_to_join(&self, rounds: Range<u32>) -> Option<u32> {
        let signers = |round: u32| self.log.get(round).map_or(0, Round::signers);
        let mut ahead = rounds.start.max(self.round + 1)..rounds.end;
        ahead.rfind(|round| signers(*round) >= self.context.quorums.weak())
    }

    /// `StartRound` (lines 11 to 21) [3].
    fn start_round(&mut self, round: u32, out: &mut Out<Node>) {
        debug_assert!(round > self.round || self.step == Step::Idle);
        self.stop_timers(out);
        (self.round, self.step) = (round, Step::Propose);
        self.highest_round = self.highest_round.max(round);
        if self.context.flawed(flaw::LOCK_EXPIRES) {
            self.locked = None;
        }
        out.record_rule(rules::START_ROUND, self.label(NIL));
        let proposer = self.proposer();
        let leader = Some(proposer);
        out.claim(Claim::Entered { round, leader });
        if proposer != self.context.id() {
            self.start_propose_timer(out);
            if self.strategy.deviates(Deviation::OutOfTurn) {
                self.usurp(out);
            }
        } else if round > 0 && self.strategy.deviates(Deviation::FalsePolka) {
            self.claim_polka(out);
        } else {
            self.propose(out);
        }
    }

    /// Proposes the valid value with its polka, or else a new value (lines 15 to 19).
    fn propose(&mut self, out: &mut Out<Node>) {
        let valid = self.valid.as_ref();
        let (value, polka) = match valid.filter(|_| !self.context.flawed(flaw::IGNORES_VALID_VALUE))
        {
            Some(Polka { value, round }) => {
                out.record_rule(rules::REPROPOSE, label(self.height, *round, value.digest));
                let voters = self
                    .log
                    .get(*round)
                    .and_then(|it| it.prevotes.voters(value.digest));
                debug_assert!(voters.is_some_and(|it| it.count() >= self.quorum()));
                (value.clone(), voters.map(|voter| (*round, voter.clone())))
            }
            None => {
                let value = self.new_value();
                out.record_rule(rules::PROPOSE, self.label(value.digest));
                (value, None)
            }
        };
        self.send_proposal(value, polka, out);
    }

    /// Its proposal for the current round.
    pub(super) fn signed(&self, value: Value, polka: Option<(u32, Voters)>) -> Signed<Proposal> {
        self.context.sign(Proposal {
            height: self.height,
            round: self.round,
            value,
            polka,
        })
    }

    pub(super) fn send_proposal(
        &mut self,
        value: Value,
        polka: Option<(u32, Voters)>,
        out: &mut Out<Node>,
    ) {
        let proposal = self.signed(value, polka);
        self.log.add_proposal(&proposal);
        out.multicast(Msg::Proposal(proposal));
    }

    /// `getValue`: the oldest pending requests, perhaps none.
    pub(super) fn new_value(&mut self) -> Value {
        let count = if self.strategy.proposes_nothing {
            0
        } else {
            self.pending.len().min(self.context.settings.batch)
        };
        let requests = &self.pending[..count];
        if count > 0 && self.strategy.deviates(Deviation::InvalidBlock) {
            Value::new(altered(requests))
        } else {
            Value::new(requests.into())
        }
    }

    /// Applies one rule of the current round that votes or sees a polka; false if none fits.
    fn take_step(&mut self, out: &mut Out<Node>) -> bool {
        let (Some(round), quorum) = (self.current(), self.quorum()) else {
            return false;
        };
        if self.step == Step::Propose {
            let proposal = round
                .proposals()
                .find(|proposal| self.is_justified(proposal));
            let proposal =
                proposal.map(|proposal| (proposal.value.clone(), proposal.valid_round()));
            return proposal
                .map(|(value, since)| self.prevote(&value, since, out))
                .is_some();
        }
        if !self.has_seen_polka()
            && let Some((proposal, voters)) = round.backed(VoteKind::Prevote, quorum)
            && self.is_valid(&proposal.body().value)
        {
            self.on_polka(proposal.body().value.clone(), voters.count(), out);
        } else if self.step == Step::Prevote && round.prevotes.count(NIL) >= quorum {
            // Lines 44 to 46 [8].
            self.vote_nil(VoteKind::Precommit, rules::NIL_POLKA, out);
        } else {
            return false;
        }
        true
    }

    /// Prevotes for a proposed value, or for nil if it is invalid or the lock forbids it (lines 22 to
    /// 33) [4, 5, 14].
    fn prevote(&mut self, value: &Value, valid_round: Option<u32>, out: &mut Out<Node>) {
        let digest = value.digest;
        if !self.is_valid(value) || self.strategy.deviates(Deviation::RejectBlocks) {
            self.log.entry(self.round).why_nil = Some(WhyNil::Invalid);
            return self.vote_nil(VoteKind::Prevote, rules::INVALID, out);
        }
        let Some(lock) = self.locked.clone().filter(|it| it.value.digest != digest) else {
            out.record_rule(rules::PREVOTE, self.label(digest));
            return self.vote(VoteKind::Prevote, digest, out);
        };
        let slot = self.height;
        let round = lock.round;
        let value = OmissionDetail::Digest(digest);
        let own = OmissionDetail::Digest(lock.value.digest);
        if let Some(polka) = valid_round.filter(|it| lock.round <= *it)
            && !skips!(
                self.context,
                flaw::NEVER_UNLOCKS,
                [value, polka, own, round]
            )
        {
            out.record_rule(rules::UNLOCK, label(slot, polka, digest));
        } else if !self.strategy.deviates(Deviation::Amnesia)
            && !skips!(self.context, flaw::NO_LOCK, [value, slot, own, round])
        {
            out.record_rule(rules::REFUSE, label(slot, round, lock.value.digest));
            self.log.entry(self.round).why_nil = Some(WhyNil::Locked(lock));
            return self.vote(VoteKind::Prevote, NIL, out);
        }
        self.vote(VoteKind::Prevote, digest, out);
    }

    /// The value becomes the valid one, and is locked unless that is too late (lines 36 to 43) [7].
    fn on_polka(&mut self, value: Value, votes: u32, out: &mut Out<Node>) {
        let label = self.label(value.digest);
        let round = self.round;
        let polka = Polka { value, round };
        if self.step == Step::Prevote {
            self.locked = Some(polka.clone());
            out.record_rule(rules::LOCK, label);
            let stage = LOCKED;
            out.claim(Claim::Reached {
                stage,
                label,
                votes,
            });
            self.vote(VoteKind::Precommit, label.digest, out);
        } else {
            out.record_rule(rules::LATE_POLKA, label);
        }
        self.valid = Some(polka);
    }

    fn vote_nil(&mut self, kind: VoteKind, rule: &'static Rule, out: &mut Out<Node>) {
        out.record_rule(rule, self.label(NIL));
        self.vote(kind, NIL, out);
    }

    /// Sends a vote, counts it, and moves to the step of its name.
    pub(super) fn vote(&mut self, kind: VoteKind, digest: u64, out: &mut Out<Node>) {
        let (from, to) = match kind {
            VoteKind::Prevote => (Step::Propose, Step::Prevote),
            VoteKind::Precommit => (Step::Prevote, Step::Precommit),
        };
        debug_assert_eq!(self.step, from, "one vote of each kind in a round");
        self.stop_step_timer(out);
        self.step = to;
        let label = self.label(digest);
        self.count(self.context.sender(), kind, label);
        out.multicast(Msg::Vote(kind, label));
        if self.context.settings.is_audited {
            out.inform(&audit::statement(self.context.id(), kind.index(), label));
        }
    }

    /// A valid proposal of this round with a quorum of precommits (lines 49 and 50) [10].
    #[inline]
    fn decision_in(&self, number: u32) -> Option<Decided> {
        let round = self.log.get(number)?;
        let Some((proposal, voters)) = round.backed(VoteKind::Precommit, self.quorum()) else {
            return self.flawed_decision_in(round);
        };
        self.is_valid(&proposal.body().value).then(|| Decided {
            proposal: proposal.clone(),
            kind: VoteKind::Precommit,
            voters: voters.clone(),
        })
    }

    /// What a validator with a deliberate bug takes for a decision.
    #[inline]
    fn flawed_decision_in(&self, round: &Round) -> Option<Decided> {
        let (kind, (proposal, voters)) = if self.context.flawed(flaw::DECIDES_ON_POLKA) {
            let polka = round.backed(VoteKind::Prevote, self.quorum())?;
            let digest = polka.0.body().value.digest;
            let slot = self.height;
            let value = OmissionDetail::Digest(digest);
            let count = round.precommits.count(digest);
            skips!(self.context, flaw::DECIDES_ON_POLKA, [value, slot, count])
                .then_some((VoteKind::Prevote, polka))?
        } else if self.context.flawed(flaw::IGNORES_VALUES) {
            let signers = Some(&round.precommits.signers).filter(|it| it.count() >= self.quorum());
            (VoteKind::Precommit, round.proposals.first().zip(signers)?)
        } else {
            return None;
        };
        Some(Decided {
            proposal: proposal.clone(),
            kind,
            voters: voters.clone(),
        })
    }

    /// Executes the decided value, and moves to the next height (lines 50 to 54) [10].
    fn decide(&mut self, decided: Decided, out: &mut Out<Node>) {
        let proposal = decided.proposal.body();
        let stage = DECIDED;
        let label = proposal.label();
        let votes = decided.voters.count();
        debug_assert_eq!(label.sequence, self.height);
        out.record_rule(rules::DECIDE, label);
        out.claim(Claim::Reached {
            stage,
            label,
            votes,
        });
        let (ops, results) = self.service.execute(&proposal.value.batch);
        let replies = (ops.clone(), results.clone());
        out.claim(Claim::Applied {
            label,
            ops,
            results,
        });
        for (op, result) in replies.0.iter().zip(replies.1) {
            out.send(op.client, Msg::Reply(*op, result));
        }
        self.pending.retain(|op| self.service.is_unexecuted(*op));
        self.decisions.push(decided);
        self.stop_timers(out);
        if self.step != Step::Idle {
            out.cancel_timer(Timer::Gossip);
        }
        (self.height, self.round, self.step) = (self.height + 1, 0, Step::Idle);
        (self.locked, self.valid) = (None, None);
        self.previous = Some(Previous {
            log: std::mem::take(&mut self.log),
            has_own_votes: true,
        });
        if let Some(held) = self.later.get(self.height) {
            self.log = held.clone();
            self.later.remove_before(self.height + 1);
        }
    }

    /// Line 21.
    pub(super) fn start_propose_timer(&self, out: &mut Out<Node>) {
        if !self.context.flawed(flaw::TRUSTS_PROPOSER) {
            out.set_timer(
                Timer::Propose,
                self.context.settings.propose_timeout_in(self.round),
            );
        }
    }

    /// Votes of a quorum of signers, for whatever value, start each timer once (lines 34, 35, 47
    /// and 48) [8, 9].
    fn start_vote_timers(&mut self, out: &mut Out<Node>) {
        let Some(round) = self.log.get(self.round) else {
            return;
        };
        let has_quorum = |kind| round.votes(kind).signers.count() >= self.context.quorums.quorum;
        let timeout = || self.context.settings.vote_timeout_in(self.round);
        if self.step == Step::Prevote && !self.awaits_polka && has_quorum(VoteKind::Prevote) {
            self.awaits_polka = true;
            out.set_timer(Timer::Prevote, timeout());
        }
        if !self.awaits_decision && has_quorum(VoteKind::Precommit) {
            self.awaits_decision = true;
            out.set_timer(Timer::Precommit, timeout());
        }
    }

    /// The paper lets a timer of an earlier step or round expire, and ignores it.
    fn stop_step_timer(&self, out: &mut Out<Node>) {
        match self.step {
            Step::Propose => out.cancel_timer(Timer::Propose),
            Step::Prevote if self.awaits_polka => out.cancel_timer(Timer::Prevote),
            _ => {}
        }
    }

    fn stop_timers(&mut self, out: &mut Out<Node>) {
        self.stop_step_timer(out);
        if self.awaits_decision {
            out.cancel_timer(Timer::Precommit);
        }
        (self.awaits_polka, self.awaits_decision) = (false, false);
    }

    /// Lines 57 to 67 [6, 8, 9].
    pub(super) fn on_timeout(&mut self, timer: Timer, out: &mut Out<Node>) {
        match (timer, self.step) {
            (Timer::Propose, Step::Propose) => {
                let node = self.proposer();
                let view = self.round;
                out.inform(&Suspects { node, view });
                let round = self.log.entry(self.round);
                round.why_nil = Some(if round.proposals.is_empty() {
                    WhyNil::Timeout
                } else {
                    WhyNil::FalsePolka
                });
                self.vote_nil(VoteKind::Prevote, rules::PROPOSE_TIMEOUT, out);
            }
            (Timer::Prevote, Step::Prevote) => {
                self.vote_nil(VoteKind::Precommit, rules::PREVOTE_TIMEOUT, out);
            }
            (Timer::Precommit, _) if self.awaits_decision => {
                out.record_rule(rules::PRECOMMIT_TIMEOUT, self.label(NIL));
                self.start_round(self.round + 1, out);
            }
            _ => return,
        }
        self.apply_rules(self.round..self.round + 1, out);
    }
}
