//! The learner, which finds out which values are chosen.
//!
//! A learner either hears the decision from the proposer, or counts the acceptors' votes itself.
//! Proposers also learn values, so both roles store them in `Decisions`.
//!
//! Numbers in brackets refer to the rules in `docs/systems/paxos.md`.

use super::node::Context;
use super::votes::Votes;
use super::{Msg, Node, Proposal, Value};
use crate::spec::stages::index::LEARNED;
use quorumscope_engine::base::persistent_list::PersistentList;
use quorumscope_engine::model::protocol::{AuthenticatedSender, Out};
use quorumscope_engine::shared::stages::reached;

/// The decided values by slot.
#[derive(Clone, Debug, Default)]
pub(super) struct Decisions {
    /// The value of each slot, from slot 1 to the last decided slot. Undecided slots in between are
    /// `None`.
    pub(super) slots: PersistentList<Option<Value>>,
    count: u64,
}

impl Decisions {
    pub(super) fn get(&self, slot: u32) -> Option<Value> {
        *self.slots.get(slot as usize - 1)?
    }

    pub(super) const fn count(&self) -> u64 {
        self.count
    }

    /// Stores a decision, unless the slot is already decided.
    pub(super) fn insert(&mut self, Proposal { slot, value, .. }: Proposal) {
        self.slots.pad_to(slot as usize, &None);
        if let Some(entry @ None) = self.slots.get_mut(slot as usize - 1) {
            *entry = Some(value);
            self.count += 1;
        }
    }
}

/// A learner's decisions and vote counts. A learner has no disk, so a restart erases both.
#[derive(Clone, Debug, Default)]
pub(super) struct Learner {
    pub(super) decided: Decisions,
    pub(super) votes: Votes,
}

impl Learner {
    /// Learns a value from a `Decided` message or from a quorum of `Accepted` messages [6].
    pub(super) fn receive(
        &mut self,
        context: &Context,
        from: AuthenticatedSender,
        msg: &Msg,
        out: &mut Out<Node>,
    ) {
        let quorum = context.settings.quorums.accept;
        let proposal = match *msg {
            Msg::Decided(proposal) => proposal,
            Msg::Accepted(proposal) if self.votes.add(proposal, from, quorum) => proposal,
            _ => return,
        };
        if self.decided.get(proposal.slot) != Some(proposal.value) {
            self.decided.insert(proposal);
            out.claim(reached(LEARNED, proposal.label()));
        }
    }
}
