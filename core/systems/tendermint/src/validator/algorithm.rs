//! Implements Algorithm 1 of the paper: the rules that a validator applies to its message log.
//!
//! A round has three steps:
//! - *Propose*: the round's proposer sends a value. If it has seen a *polka*, a quorum of prevotes
//!   for one value, it proposes the latest such value, called its *valid value*.
//! - *Prevote*: each validator prevotes for the proposal, or for nil if the proposal is late,
//!   invalid or against its lock.
//! - *Precommit*: a validator that sees a polka *locks* the value and precommits it. Otherwise it
//!   precommits nil.
//!
//! A quorum of precommits for a value decides the height. If the round decides nothing, a timeout
//! starts the next round. The locks make this safe: a decided value is locked at a quorum, so no
//! other value can get a polka in a later round.
//!
//! Start with `apply_rules`, which runs after every change to the log. Line numbers refer to the
//! paper's pseudocode, and bracketed numbers to the rules in `docs/systems/tendermint.md`.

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
    /// Applies rules until none is enabled. `changed` is the range of rounds that have new
    /// messages.
    ///
    /// A decision takes precedence, followed by skipping ahead to a later round, and then by the
    /// steps of the current round.
    pub(super) fn apply_rules(&mut self, mut changed: Range<u32>, out: &mut Out<Node>) {
        loop {
            if let Some(decided) = changed.clone().find_map(|round| self.decision_in(round)) {
                self.decide(decided, out);
                // Messages for the next height may have arrived early, so check all of its rounds.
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

    /// Returns whether this validator holds an unexecuted request, a proposal or a vote. Without
    /// any of these it stays idle [2].
    pub(super) fn has_work(&self) -> bool {
        !self.pending.is_empty() || self.log.end() > 0 || !self.later.is_empty()
    }

    /// Returns the highest of these rounds that is ahead of the current round and has messages from
    /// f + 1 signers (line 55) [11]. At least one of those signers is correct.
    fn round_to_join(&self, rounds: Range<u32>) -> Option<u32> {
        let signers = |round: u32| self.log.get(round).map_or(0, Round::signers);
        let mut ahead = rounds.start.max(self.round + 1)..rounds.end;
        ahead.rfind(|round| signers(*round) >= self.context.quorums.weak())
    }

    /// Starts a round, in which this validator either proposes or waits for the proposal. This is
    /// the paper's `StartRound` (lines 11 to 21) [3].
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
                    .and_then(|polka_round| polka_round.prevotes.voters(value.digest));
                debug_assert!(voters.is_some_and(|voters| voters.count() >= self.quorum()));
                (
                    value.clone(),
                    voters.map(|polka_voters| (*round, polka_voters.clone())),
                )
            }
            None => {
                let value = self.new_value();
                out.record_rule(rules::PROPOSE, self.label(value.digest));
                (value, None)
            }
        };
        self.send_proposal(value, polka, out);
    }

    /// Returns this validator's signed proposal of `value` for the current round.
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

    /// Returns a new value made of the oldest pending requests, of which there may be none. This is
    /// the paper's `getValue`.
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

    /// Applies one rule of the current round: prevoting on a proposal, acting on a polka, or
    /// precommitting nil. Returns false if no such rule is enabled.
    fn take_step(&mut self, out: &mut Out<Node>) -> bool {
        let (Some(round), quorum) = (self.current(), self.quorum()) else {
            return false;
        };
        // Prevote on the first justified proposal, if there is one.
        if self.step == Step::Propose {
            let proposal = round
                .proposals()
                .find(|proposal| self.is_justified(proposal));
            let proposal =
                proposal.map(|proposal| (proposal.value.clone(), proposal.valid_round()));
            return proposal
                .map(|(value, valid_round)| self.prevote(&value, valid_round, out))
                .is_some();
        }
        // Act on a polka for a valid proposal, once in each round.
        if !self.has_seen_polka()
            && let Some((proposal, voters)) = round.backed(VoteKind::Prevote, quorum)
            && self.is_valid(&proposal.body().value)
        {
            self.on_polka(proposal.body().value.clone(), voters.count(), out);
        } else if self.step == Step::Prevote && round.prevotes.count(NIL) >= quorum {
            // A quorum has prevoted nil, so precommit nil (lines 44 to 46) [8].
            self.vote_nil(VoteKind::Precommit, rules::NIL_POLKA, out);
        } else {
            return false;
        }
        true
    }

    /// Prevotes for a proposed value, or for nil if the value is invalid or the lock forbids it
    /// (lines 22 to 33) [4, 5, 14]. `valid_round` is the round of the polka that came with the
    /// proposal, if any.
    fn prevote(&mut self, value: &Value, valid_round: Option<u32>, out: &mut Out<Node>) {
        let digest = value.digest;
        if !self.is_valid(value) || self.strategy.deviates(Deviation::RejectBlocks) {
            self.log.entry(self.round).why_nil = Some(WhyNil::Invalid);
            return self.vote_nil(VoteKind::Prevote, rules::INVALID, out);
        }
        let Some(lock) = self
            .locked
            .clone()
            .filter(|lock| lock.value.digest != digest)
        else {
            out.record_rule(rules::PREVOTE, self.label(digest));
            return self.vote(VoteKind::Prevote, digest, out);
        };
        // This validator is locked on another value. Only a polka that is at least as recent as the
        // lock overrides it.
        let slot = self.height;
        let round = lock.round;
        let value = OmissionDetail::Digest(digest);
        let own = OmissionDetail::Digest(lock.value.digest);
        if let Some(polka) = valid_round.filter(|polka_round| lock.round <= *polka_round)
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

    /// Handles a polka in the current round (lines 36 to 43) [7].
    ///
    /// The value always becomes the valid value. It is also locked and precommitted, unless this
    /// validator has already precommitted nil.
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

    /// Sends and counts this validator's vote, and moves on to the step of the same name.
    pub(super) fn vote(&mut self, kind: VoteKind, digest: u64, out: &mut Out<Node>) {
        let (required_step, next_step) = match kind {
            VoteKind::Prevote => (Step::Propose, Step::Prevote),
            VoteKind::Precommit => (Step::Prevote, Step::Precommit),
        };
        debug_assert_eq!(self.step, required_step, "one vote of each kind in a round");
        self.stop_step_timer(out);
        self.step = next_step;
        let label = self.label(digest);
        self.count(self.context.sender(), kind, label);
        out.multicast(Msg::Vote(kind, label));
        if self.context.settings.is_audited {
            out.inform(&audit::statement(self.context.id(), kind.index(), label));
        }
    }

    /// Returns the decision of a round, if the round has a valid proposal with a quorum of
    /// precommits (lines 49 and 50) [10].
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

    /// Returns what a validator with a deliberate bug mistakes for a decision. Always returns
    /// `None` in correct Tendermint.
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
            let signers =
                Some(&round.precommits.signers).filter(|signers| signers.count() >= self.quorum());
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

    /// Executes the decided value, replies to its clients, and moves to the next height (lines 50
    /// to 54) [10].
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
        // Take up the messages that arrived early for the new height.
        if let Some(held) = self.later.get(self.height) {
            self.log = held.clone();
            self.later.remove_before(self.height + 1);
        }
    }

    /// Starts the timer that limits the wait for the proposal (line 21).
    pub(super) fn start_propose_timer(&self, out: &mut Out<Node>) {
        if !self.context.flawed(flaw::TRUSTS_PROPOSER) {
            out.set_timer(
                Timer::Propose,
                self.context.settings.propose_timeout_in(self.round),
            );
        }
    }

    /// Starts the prevote or precommit timer once a quorum has cast that kind of vote, for whatever
    /// values (lines 34, 35, 47 and 48) [8, 9]. Each timer starts at most once in a round.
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

    /// Cancels the timer of the current step. The paper instead lets such a timer expire, and
    /// ignores it.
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

    /// Handles a timeout (lines 57 to 67) [6, 8, 9]. The propose and prevote timeouts cause a vote
    /// for nil, and the precommit timeout starts the next round.
    pub(super) fn on_timeout(&mut self, timer: Timer, out: &mut Out<Node>) {
        match (timer, self.step) {
            (Timer::Propose, Step::Propose) => {
                let node = self.proposer();
                let view = self.round;
                out.inform(&Suspects { node, view });
                // A justified proposal would already have ended this step, so any proposal in the
                // log claims a polka that is missing.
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
