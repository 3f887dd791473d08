//! Repairs message loss by gossip [12, 16].
//!
//! The paper assumes that whatever one correct validator receives, all others eventually receive
//! too. Here, a validator with an undecided height periodically *announces* its log to all peers,
//! which merge its votes into their own logs. A peer that has more then *answers*: with the
//! proposals that the announcer lacks or, if the announcer is behind, with the decisions that it
//! has missed.
//!
//! Answers can be large, so they are numbered, and each announcement says which answers have
//! arrived. A peer gets a new answer only after it has confirmed the previous answer.
//!
//! Numbers in brackets refer to the rules in `docs/systems/tendermint.md`.

use super::Validator;
use crate::log::Rounds;
use crate::message::{Answers, Decisions, Gossip, Msg, Purpose, VoteKind, label};
use crate::node::{Node, Timer};
use crate::{flaw, rules};
use quorumscope_engine::model::protocol::{NodeId, Out};
use std::rc::Rc;

fn gossip(height: u64, rounds: Rounds, purpose: Purpose) -> Msg {
    Msg::Gossip(height, Rc::new(Gossip { rounds, purpose }))
}

impl Validator {
    pub(super) fn start_gossip_timer(&self, out: &mut Out<Node>) {
        if let Some(interval) = self.context.settings.gossip {
            out.set_timer(Timer::Gossip, interval);
        }
    }

    /// Announces this validator's log to all peers, and schedules the next announcement.
    pub(super) fn gossip(&self, out: &mut Out<Node>) {
        out.record_rule(rules::GOSSIP, label(self.height, 0, 0));
        let purpose = Purpose::Announce(self.received_answers.clone());
        out.multicast(gossip(self.height, self.log.clone(), purpose));
        self.start_gossip_timer(out);
    }

    /// Handles an announcement or an answer. Replies to an announcement if the sender lacks
    /// something, and adds the message's contents to the log.
    pub(super) fn on_gossip(
        &mut self,
        from: NodeId,
        height: u64,
        Gossip { rounds, purpose }: &Gossip,
        out: &mut Out<Node>,
    ) {
        if !self.is_well_formed(height, rounds) {
            return;
        }
        match purpose {
            Purpose::Answer(number) => self.received_answers.insert(from, *number),
            Purpose::Announce(received) if height < self.height => {
                self.supply_decisions(from, height, rounds, received, out);
            }
            Purpose::Announce(received) if height == self.height => {
                self.supply_proposals(from, rounds, received, out);
            }
            Purpose::Announce(_) => {}
        }
        if height >= self.height
            && rounds.end() > 0
            && let Some(log) = self.log_of(height)
        {
            // Only an answer carries whole proposals. An announcement has just their digests.
            if matches!(purpose, Purpose::Answer(_)) {
                let proposals = rounds.iter().flat_map(|(_, round)| &round.proposals);
                proposals.for_each(|proposal| log.add_proposal(proposal));
            }
            log.merge_votes(rounds);
            self.on_logged(height, 0..rounds.end(), out);
        }
    }

    /// Sends a peer the proposals that it lacks, but only those with a polka, because no other
    /// proposal can be locked or decided.
    fn supply_proposals(
        &mut self,
        to: NodeId,
        peer_log: &Rounds,
        received: &Answers,
        out: &mut Out<Node>,
    ) {
        let mut missing = Rounds::default();
        for (_, round) in self.log.iter() {
            if let Some((proposal, _)) = round.backed(VoteKind::Prevote, self.quorum())
                && !peer_log.holds(proposal.body())
            {
                missing.add_proposal(proposal);
            }
        }
        if missing.end() > 0
            && let Some(number) = self.begin_answer(to, received, out)
        {
            out.record_rule(rules::RELAY, label(self.height, 0, 0));
            out.send(to, gossip(self.height, missing, Purpose::Answer(number)));
        }
    }

    /// Sends a peer the decisions from its height on. The first value is left out if the peer
    /// already holds it.
    fn supply_decisions(
        &mut self,
        to: NodeId,
        height: u64,
        peer_log: &Rounds,
        received: &Answers,
        out: &mut Out<Node>,
    ) {
        if !self.context.flawed(flaw::KEEPS_DECISIONS)
            && let Some(number) = self.begin_answer(to, received, out)
        {
            let first = self.decisions.get(height as usize - 1);
            let holds_first =
                first.is_some_and(|decision| peer_log.holds(decision.proposal.body()));
            let body = Decisions {
                all: self.decisions.clone(),
                values_from: height + u64::from(holds_first),
                number,
            };
            out.record_rule(rules::SUPPLY, label(height, 0, 0));
            out.send(to, Msg::Decision(height, Rc::new(body)));
        }
    }

    /// Returns the number for the next answer to a peer, or `None` if the peer has not confirmed
    /// the last answer.
    ///
    /// In the second case, this sends an empty copy of the last answer instead. The copy leaves
    /// after the original, so it distinguishes a lost answer from a slow uplink [16].
    fn begin_answer(&mut self, to: NodeId, received: &Answers, out: &mut Out<Node>) -> Option<u32> {
        let confirmed = received.get(self.context.id()).copied().unwrap_or(0);
        if let Some(&last) = self.sent_answers.get(to)
            && last != confirmed
        {
            out.record_rule(rules::PROBE, label(self.height, 0, 0));
            out.send(
                to,
                gossip(self.height, Rounds::default(), Purpose::Answer(last)),
            );
            return None;
        }
        let next = confirmed.wrapping_add(1);
        self.sent_answers.insert(to, next);
        Some(next)
    }

    /// Handles a DECISION. All of its decisions are logged before any rule is applied, so that this
    /// validator starts no round of a height that is already over.
    pub(super) fn on_decision(
        &mut self,
        from: NodeId,
        first: u64,
        body: &Decisions,
        out: &mut Out<Node>,
    ) {
        self.received_answers.insert(from, body.number);
        for decided in body.all.since(first.max(self.height) as usize - 1) {
            let label = decided.proposal.body().label();
            if self.is_in_turn(&decided.proposal)
                && let Some(log) = self.log_of(label.sequence)
            {
                if label.sequence >= body.values_from {
                    log.add_proposal(&decided.proposal);
                }
                let votes = log.entry(label.view).votes_mut(decided.kind);
                votes.merge(label.digest, &decided.voters);
            }
        }
        let height_before = self.height;
        self.apply_rules(0..self.log.end(), out);
        // Any height decided just now rests on the peer's votes, not on votes that this validator
        // has counted.
        if let Some(previous) = self
            .previous
            .as_mut()
            .filter(|_| self.height > height_before)
        {
            previous.has_own_votes = false;
        }
    }
}
