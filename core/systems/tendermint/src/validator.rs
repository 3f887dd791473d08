//! A validator: its state, and how inputs enter its message log.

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

/// The proposer of a round: they take turns, by height and by round.
#[inline]
pub(crate) const fn proposer(height: u64, round: u32, n: u32) -> NodeId {
    NodeId(((height - 1 + round as u64) % n as u64) as u16)
}

/// Where a validator is in its round.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Step {
    /// It has nothing to decide, and has not started the round [2].
    Idle,
    /// It waits for the proposal.
    Propose,
    /// It has prevoted.
    Prevote,
    /// It has precommitted.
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

/// The height that a validator has decided last, for display. Its votes are still counted.
#[derive(Clone, Debug)]
pub(crate) struct Previous {
    pub(crate) log: Rounds,
    /// Whether the validator counted these votes itself, since its last restart. A validator that
    /// lags gets its decisions from a peer.
    pub(crate) has_own_votes: bool,
}

/// The state of one validator (lines 1 to 9).
#[derive(Clone, Debug)]
pub struct Validator {
    pub(crate) context: NodeContext<Settings>,
    pub(crate) height: u64,
    pub(crate) round: u32,
    pub(crate) step: Step,
    /// The last value that it precommitted at this height.
    pub(crate) locked: Option<Polka>,
    /// The last value of which it saw a polka at this height.
    pub(crate) valid: Option<Polka>,
    /// The decision of each earlier height; that of height 1 comes first.
    pub(crate) decisions: PersistentList<Decided>,
    /// The messages of this height.
    pub(crate) log: Rounds,
    /// The messages of later heights.
    pub(crate) later: PersistentMap<u64, Rounds>,
    pub(crate) previous: Option<Previous>,
    /// The quorums of this height that were on its disk at its last restart, for display.
    pub(crate) quorums_on_disk: Vec<(VoteKind, Label)>,
    pub(crate) service: Service,
    /// The received requests that are not executed yet, oldest first.
    pub(crate) pending: Vec<Op>,
    /// The highest round that it has entered at any height, for metrics.
    pub(crate) highest_round: u32,
    pub(crate) strategy: Strategy,
    /// The last answer to gossip that it has sent to each peer.
    sent_answers: Answers,
    /// The last one that it has received from each.
    received_answers: Answers,
    /// Whether it has started the prevote timer in this round.
    awaits_polka: bool,
    /// Whether it has started the precommit timer in this round.
    awaits_decision: bool,
    /// Whether a restart has lost decisions, which the checkers have yet to hear.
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
        let first = proposal.valid_round().map_or(round, |it| it.min(round));
        self.on_logged(height, first..round + 1, out);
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

    /// Counts a vote if it cannot make a rule fit, and returns whether it did.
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
                    .map_or(0, |it| it.votes(kind).signers.count());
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

    /// The log for the messages of a height, unless it drops them.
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

    /// Reacts to new messages in these rounds of a height. Those of a later one only end idleness.
    #[inline]
    fn on_logged(&mut self, height: u64, rounds: Range<u32>, out: &mut Out<Node>) {
        if height >= self.height {
            self.apply_rules(if height == self.height { rounds } else { 0..0 }, out);
        }
    }

    /// What it holds of the current round.
    #[inline]
    pub(crate) fn current(&self) -> Option<&Round> {
        self.log.get(self.round)
    }

    /// Whether it has acted on a polka of the current round.
    #[inline]
    fn has_seen_polka(&self) -> bool {
        self.valid.as_ref().is_some_and(|it| it.round == self.round)
    }

    pub(crate) const fn quorum(&self) -> u32 {
        self.context.quorums.quorum
    }

    /// The proposer of the current round.
    pub(crate) const fn proposer(&self) -> NodeId {
        proposer(self.height, self.round, self.context.quorums.n)
    }

    pub(crate) fn is_proposer(&self) -> bool {
        self.proposer() == self.context.id()
    }

    /// The label of a value in the current round.
    const fn label(&self, digest: u64) -> Label {
        label(self.height, self.round, digest)
    }

    /// The approximate memory that a snapshot does not share.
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
