//! The checks of what other nodes send, since they may be Byzantine [5, 14, 15].

#[cfg(test)]
mod tests;

use super::lies::Deviation;
use super::{Validator, proposer};
use crate::log::Rounds;
use crate::message::{Proposal, Value};
use quorumscope_bft::request::is_authentic;
use quorumscope_engine::model::protocol::{AuthenticatedSender, Signed};

impl Validator {
    /// Whether a message comes from a validator, and not from a client.
    #[inline(always)]
    pub(crate) fn is_peer(&self, from: AuthenticatedSender) -> bool {
        u32::from(from.sender().0) < self.context.quorums.n
    }

    /// Whether the proposer of its round has signed a proposal.
    pub(super) fn is_in_turn(&self, signed: &Signed<Proposal>) -> bool {
        let Proposal { height, round, .. } = *signed.body();
        height > 0 && signed.by() == proposer(height, round, self.context.quorums.n)
    }

    /// Whether gossip has only such proposals, all of its own height.
    pub(super) fn is_well_formed(&self, height: u64, gossip: &Rounds) -> bool {
        let mut proposals = gossip.iter().flat_map(|(_, round)| &round.proposals);
        height > 0
            && proposals
                .all(|proposal| proposal.body().height == height && self.is_in_turn(proposal))
    }

    /// Whether a proposal has no valid round (line 22), or the polka of an earlier one (line 28).
    pub(super) fn is_justified(&self, proposal: &Proposal) -> bool {
        proposal.valid_round().is_none_or(|round| {
            let held = self.log.get(round);
            let prevotes = held.map(|it| it.prevotes.count(proposal.value.digest));
            round < proposal.round && prevotes >= Some(self.quorum())
        })
    }

    /// `valid`: whether the clients have signed all requests of a value.
    #[inline]
    pub(super) fn is_valid(&self, value: &Value) -> bool {
        is_authentic(&value.batch) || self.strategy.deviation == Some(Deviation::InvalidBlock)
    }
}
