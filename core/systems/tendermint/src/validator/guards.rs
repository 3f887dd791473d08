//! Checks what other nodes send, because any of them may be Byzantine [5, 14, 15].
//!
//! The simulator rules out forged signatures, but a traitor can still sign anything in its own
//! name. It can propose out of turn, claim a polka that never happened, or propose requests that no
//! client has signed. The handlers and rules use these predicates to reject such messages.
//!
//! Numbers in brackets refer to the rules in `docs/systems/tendermint.md`.

#[cfg(test)]
mod tests;

use super::lies::Deviation;
use super::{Validator, proposer};
use crate::log::Rounds;
use crate::message::{Proposal, Value};
use quorumscope_bft::request::is_authentic;
use quorumscope_engine::model::protocol::{AuthenticatedSender, Signed};

impl Validator {
    /// Returns whether a message comes from a validator rather than a client.
    #[inline(always)]
    pub(crate) fn is_peer(&self, from: AuthenticatedSender) -> bool {
        u32::from(from.sender().0) < self.context.quorums.n
    }

    /// Returns whether a proposal is signed by the proposer of its round.
    pub(super) fn is_in_turn(&self, signed: &Signed<Proposal>) -> bool {
        let Proposal { height, round, .. } = *signed.body();
        height > 0 && signed.by() == proposer(height, round, self.context.quorums.n)
    }

    /// Returns whether all proposals in a gossip message are for the message's own height, and
    /// signed by their rounds' proposers.
    pub(super) fn is_well_formed(&self, height: u64, gossip: &Rounds) -> bool {
        let mut proposals = gossip.iter().flat_map(|(_, round)| &round.proposals);
        height > 0
            && proposals
                .all(|proposal| proposal.body().height == height && self.is_in_turn(proposal))
    }

    /// Returns whether a proposal either claims no polka (line 22), or claims a polka of an earlier
    /// round whose prevotes are in the log (line 28).
    pub(super) fn is_justified(&self, proposal: &Proposal) -> bool {
        proposal.valid_round().is_none_or(|round| {
            let held = self.log.get(round);
            let prevotes = held.map(|earlier| earlier.prevotes.count(proposal.value.digest));
            round < proposal.round && prevotes >= Some(self.quorum())
        })
    }

    /// Returns whether the clients have signed all requests in a value. This is the paper's
    /// `valid`. A traitor that proposes invalid blocks accepts any value.
    #[inline]
    pub(super) fn is_valid(&self, value: &Value) -> bool {
        is_authentic(&value.batch) || self.strategy.deviation == Some(Deviation::InvalidBlock)
    }
}
