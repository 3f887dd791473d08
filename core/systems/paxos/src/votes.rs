//! Counts acceptances by slot and ballot, for learners and for the property checkers.

use super::{Proposal, Value};
use quorumscope_engine::base::persistent_list::PersistentList;
use quorumscope_engine::model::protocol::{AuthenticatedSender, Voters};
use smallvec::SmallVec;

/// For each slot, the proposals that some acceptor has accepted, with those acceptors.
#[derive(Clone, Debug, Default)]
pub(super) struct Votes(PersistentList<SmallVec<(Proposal, Voters), 1>>);

impl Votes {
    /// Counts an acceptance, and returns whether this very vote completes a quorum. A repeated vote
    /// is ignored.
    pub(super) fn add(
        &mut self,
        proposal: Proposal,
        voter: AuthenticatedSender,
        quorum: u32,
    ) -> bool {
        self.0.pad_to(proposal.slot as usize, &SmallVec::new());
        let Some(tallies) = self.0.get_mut(proposal.slot as usize - 1) else {
            return false;
        };
        let index = tallies.iter().rposition(|(known, _)| *known == proposal);
        let index = index.unwrap_or_else(|| {
            tallies.push((proposal, Voters::default()));
            tallies.len() - 1
        });
        let voters = &mut tallies[index].1;
        voters.insert(voter) && voters.count() == quorum
    }

    /// Returns the last slot's proposal with the most acceptances, together with their number.
    pub(super) fn latest(&self) -> Option<(Proposal, u32)> {
        let tallies = self.0.last()?.iter();
        let counted = tallies.map(|(proposal, voters)| (*proposal, voters.count()));
        counted.max_by_key(|(_, count)| *count)
    }

    /// Returns the proposals for `slot` that a quorum has accepted.
    pub(super) fn chosen(&self, slot: u32, quorum: u32) -> impl Iterator<Item = Proposal> {
        let tallies = self.0.get(slot as usize - 1).into_iter().flatten();
        tallies
            .filter(move |(_, voters)| voters.count() >= quorum)
            .map(|(proposal, _)| *proposal)
    }

    /// Returns whether a quorum has accepted `value` for `slot` in one ballot.
    pub(super) fn is_chosen(&self, slot: u32, value: Value, quorum: u32) -> bool {
        self.chosen(slot, quorum)
            .any(|proposal| proposal.value == value)
    }
}
