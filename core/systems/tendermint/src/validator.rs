//! Defines the state of a Tendermint validator, and files its inputs in the message log.
//!
//! The paper writes the algorithm as rules that fire when the log contains certain messages. The
//! handlers here therefore do little: they check a message, add it to the log of its height, and
//! call `apply_rules` in `algorithm.rs`. Messages for later heights are kept until the validator
//! gets there.
//!
//! A validator is a state machine without I/O. [`Validator::step`] takes one message or timer, and
//! writes the resulting messages and timers to `out`. The other submodules check what peers send
//! (`guards`), repair message loss (`gossip`), simulate restarts (`disk`) and implement Byzantine
//! behaviour (`lies`).
//!
//! Numbers in brackets refer to the rules in `docs/systems/tendermint.md`.

mod algorithm;
mod disk;
mod gossip;
mod guards;
mod lies;

use crate::log::{Decided, Polka, Round, Rounds};
use crate::message::{Answers, Msg, Proposal, VoteKind, label};
use crate::node::{Node, Timer};
use crate::spec::settings::Settings;
use crate::{flaw, rules};
use lies::Strategy;
use quorumscope_bft::request::{is_authentic, request_label};
use quorumscope_bft::service::{Service, enqueue};
use quorumscope_engine::base::persistent_list::PersistentList;
use quorumscope_engine::base::persistent_map::PersistentMap;
use quorumscope_engine::model::protocol::{
    AuthenticatedSender, Input, Label, NodeContext, NodeId, Op, Out, Signed,
};
use quorumscope_engine::text;
use std::ops::Range;

/// Returns the proposer of a round. The `n` validators take turns, and the turn advances with each
/// height and each round.
#[inline]
pub(crate) const fn proposer(height: u64, round: u32, n: u32) -> NodeId {
    NodeId(((height - 1 + round as u64) % n as u64) as u16)
}

/// Where a validator is in its round.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Step {
    /// The validator has nothing to decide, and has not started the round [2].
    Idle,
    /// The validator is waiting for the proposal.
    Propose,
    /// The validator has prevoted.
    Prevote,
    /// The validator has precommitted.
    Precommit,
}

impl Step {
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Idle => text!("idle"),
            Self::Propose => text!("propose"),
            Self::Prevote => text!("prevote"),
            Self::Precommit => text!("precommit"),
        }
    }
}

/// The messages of the height that a validator decided last, kept for display. Late votes for that
/// height are still counted.
#[derive(Clone, Debug)]
pub(crate) struct Previous {
    pub(crate) log: Rounds,
    /// Whether the validator has counted these votes itself since its last restart. A validator
    /// that lags gets its decisions from a peer instead.
    pub(crate) has_own_votes: bool,
}

/// The state of one validator (lines 1 to 9 of Algorithm 1).
#[derive(Clone, Debug)]
pub struct Validator {
    pub(crate) context: NodeContext<Settings>,
    pub(crate) height: u64,
    pub(crate) round: u32,
    pub(crate) step: Step,
    /// The lock: the last value that this validator precommitted at this height, with its round.
    pub(crate) locked: Option<Polka>,
    /// The valid value: the last value for which this validator saw a polka (a quorum of prevotes)
    /// at this height, with its round.
    pub(crate) valid: Option<Polka>,
    /// The decisions of all earlier heights, starting with height 1.
    pub(crate) decisions: PersistentList<Decided>,
    /// The messages of this height.
    pub(crate) log: Rounds,
    /// The messages of later heights.
    pub(crate) later: PersistentMap<u64, Rounds>,
    pub(crate) previous: Option<Previous>,
    /// The quorums of this height that were on disk at the last restart, for display.
    pub(crate) quorums_on_disk: Vec<(VoteKind, Label)>,
    pub(crate) service: Service,
    /// The received requests that are not executed yet, oldest first.
    pub(crate) pending: Vec<Op>,
    /// The highest round that this validator has entered at any height, for metrics.
    pub(crate) highest_round: u32,
    pub(crate) strategy: Strategy,
    /// The number of the last answer to gossip that was sent to each peer.
    sent_answers: Answers,
    /// The number of the last answer to gossip that was received from each peer.
    received_answers: Answers,
    /// Whether the prevote timer has been started in this round.
    awaits_polka: bool,
    /// Whether the precommit timer has been started in this round.
    awaits_decision: bool,
    /// Whether a restart has lost decisions, and the checkers have not been told yet.
    has_rolled_back: bool,
}

impl Validator {
    pub(crate) fn new(context: NodeContext<Settings>) -> Self {
        Self {
            height: 1,
            round: 0,
            step: Step::Idle,
            locked: None,
            valid: None,
            decisions: PersistentList::default(),
            log: Rounds::default(),
            later: PersistentMap::default(),
            previous: None,
            quorums_on_disk: Vec::new(),
            service: Service::new(&context),
            pending: Vec::new(),
            highest_round: 0,
            strategy: Strategy::default(),
            sent_answers: Answers::default(),
            received_answers: Answers::default(),
            awaits_polka: false,
            awaits_decision: false,
            has_rolled_back: false,
            context,
        }
    }

    /// Handles one input, and writes the resulting messages and timers to `out`.
    #[inline(always)]
    pub(crate) fn step(&mut self, input: Input<'_, Node>, out: &mut Out<Node>) {
        match input {
            Input::Message { from, msg } => match msg {
                Msg::Request(op) if from.sender() == op.client => self.on_request(*op, out),
                _ if !self.is_peer(from) => {}
                Msg::Vote(kind, label) => self.on_vote(from, *kind, *label, out),
                Msg::Proposal(proposal) => self.on_proposal(proposal, out),
                Msg::Gossip(height, body) => self.on_gossip(from.sender(), *height, body, out),
                Msg::Decision(first, body) => self.on_decision(from.sender(), *first, body, out),
                Msg::Request(_) | Msg::Reply(..) => {}
            },
            Input::Timer(Timer::Gossip) => self.gossip(out),
            Input::Timer(timer) => self.on_timeout(timer, out),
            Input::Start => self.on_start(out),
            Input::Request(_) | Input::Done(_) | Input::Event { .. } | Input::Command(_) => {}
        }
        self.assert_invariants();
    }

    /// Handles a client's request. A repeated request is answered from the stored reply, and a new
    /// request becomes pending.
    fn on_request(&mut self, op: Op, out: &mut Out<Node>) {
        if let Some(result) = self.service.stored_reply(op) {
            out.record_rule(rules::RESEND_REPLY, request_label(op));
            out.send(op.client, Msg::Reply(op, result));
        } else if self.service.is_unexecuted(op)
            && is_authentic(&[op])
            && enqueue(&mut self.pending, op)
        {
            self.apply_rules(0..0, out);
        }
    }

    /// Logs a proposal if the round's proposer has signed it, and applies the rules.
    fn on_proposal(&mut self, signed: &Signed<Proposal>, out: &mut Out<Node>) {
        let proposal = signed.body();
        let height = proposal.height;
        let round = proposal.round;
        if !self.is_in_turn(signed) {
            return out.record_rule(rules::OUT_OF_TURN, proposal.label());
        }
        if let Some(log) = self.log_of(height) {
            log.add_proposal(signed);
        }
        if height == self.height && !self.is_justified(proposal) {
            out.record_rule(rules::FALSE_POLKA, proposal.label());
        }
        // An attached polka also adds prevotes to an earlier round.
        let first_round = proposal
            .valid_round()
            .map_or(round, |valid_round| valid_round.min(round));
        self.on_logged(height, first_round..round + 1, out);
    }

    #[inline(always)]
    fn on_vote(
        &mut self,
        from: AuthenticatedSender,
        kind: VoteKind,
        vote: Label,
        out: &mut Out<Node>,
    ) {
        if !self.absorb(from, kind, vote) {
            self.count(from, kind, vote);
            self.on_logged(vote.sequence, vote.view..vote.view + 1, out);
        }
    }

    /// Counts a vote if it cannot trigger any rule, and returns whether the vote was counted.
    ///
    /// This is the simulator's fast path. A vote triggers no rule if it is for an earlier height,
    /// if it leaves the current round short of a quorum, or if it is a prevote after the polka has
    /// been seen.
    #[inline(always)]
    pub(crate) fn absorb(
        &mut self,
        from: AuthenticatedSender,
        kind: VoteKind,
        vote: Label,
    ) -> bool {
        let is_current = (vote.sequence, vote.view) == (self.height, self.round);
        let is_inert = vote.sequence < self.height
            || is_current && self.step != Step::Idle && {
                let signers = self
                    .current()
                    .map_or(0, |round| round.votes(kind).signers.count());
                signers + 1 < self.quorum()
                    || kind == VoteKind::Prevote
                        && self.has_seen_polka()
                        && !self.context.flawed(flaw::DECIDES_ON_POLKA)
            };
        if is_inert {
            self.count(from, kind, vote);
        }
        is_inert
    }

    #[inline]
    fn count(&mut self, from: AuthenticatedSender, kind: VoteKind, vote: Label) {
        debug_assert!(u32::from(from.sender().0) < self.context.quorums.n);
        if let Some(log) = self.log_of(vote.sequence) {
            log.entry(vote.view)
                .votes_mut(kind)
                .insert(from, vote.digest);
        }
    }

    /// Returns the log for the messages of a height, or `None` if the height is too old to be kept.
    #[inline]
    fn log_of(&mut self, height: u64) -> Option<&mut Rounds> {
        if height == self.height {
            Some(&mut self.log)
        } else if height > self.height {
            Some(self.later.get_or_insert_with(height, Rounds::default))
        } else {
            let previous = self.previous.as_mut().filter(|_| height + 1 == self.height);
            previous.map(|previous| &mut previous.log)
        }
    }

    /// Applies the rules after new messages were logged in these rounds of a height. Messages of a
    /// later height can only wake an idle validator.
    #[inline]
    fn on_logged(&mut self, height: u64, rounds: Range<u32>, out: &mut Out<Node>) {
        if height >= self.height {
            self.apply_rules(if height == self.height { rounds } else { 0..0 }, out);
        }
    }

    /// Returns the messages of the current round, if there are any.
    #[inline]
    pub(crate) fn current(&self) -> Option<&Round> {
        self.log.get(self.round)
    }

    /// Returns whether this validator has acted on a polka of the current round.
    #[inline]
    fn has_seen_polka(&self) -> bool {
        self.valid
            .as_ref()
            .is_some_and(|valid| valid.round == self.round)
    }

    pub(crate) const fn quorum(&self) -> u32 {
        self.context.quorums.quorum
    }

    /// Returns the proposer of the current round.
    pub(crate) const fn proposer(&self) -> NodeId {
        proposer(self.height, self.round, self.context.quorums.n)
    }

    pub(crate) fn is_proposer(&self) -> bool {
        self.proposer() == self.context.id()
    }

    /// Returns the label of a value in the current round.
    const fn label(&self, digest: u64) -> Label {
        label(self.height, self.round, digest)
    }

    /// Returns the approximate memory in bytes that a snapshot of this validator does not share
    /// with other snapshots.
    pub(crate) fn bytes(&self) -> usize {
        size_of::<Self>()
            + 2 * size_of::<Round>()
            + 32 * size_of::<Decided>()
            + (self.log.end() as usize + self.later.len()) * size_of::<usize>()
            + size_of_val(&*self.service.last_replies)
            + size_of_val(&*self.pending)
    }

    fn assert_invariants(&self) {
        let round_of = |polka: &Option<Polka>| polka.as_ref().map(|polka| polka.round);
        debug_assert_eq!(self.decisions.len() as u64 + 1, self.height);
        debug_assert!(round_of(&self.locked) <= round_of(&self.valid));
        debug_assert!(round_of(&self.valid) <= Some(self.round));
        debug_assert!(!self.has_seen_polka() || self.step == Step::Precommit);
        debug_assert!(self.step != Step::Idle || !self.has_work());
    }
}
