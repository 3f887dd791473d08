//! Stores a validator's message log: the proposals and votes of each round of one height.
//!
//! The rules of Tendermint fire when the log contains certain messages, such as a proposal together
//! with a quorum of prevotes for it (a *polka*). Messages from any round of the height can matter,
//! so the log keeps all of them.
//!
//! [`Rounds`] is the whole log, a [`Round`] holds the messages of one round, and a [`Tally`] counts
//! one kind of vote. A [`Decided`] holds the proof of a height's decision.

use crate::message::{NIL, Proposal, Value, VoteKind};
use quorumscope_engine::base::copy_on_write::make_mut;
use quorumscope_engine::model::protocol::{AuthenticatedSender, Signed, Voters};
use smallvec::SmallVec;
use std::rc::Rc;

/// A value, and the round in which it got a polka. Both the lock and the valid value have this
/// form.
#[derive(Clone, Debug)]
pub(crate) struct Polka {
    pub(crate) value: Value,
    pub(crate) round: u32,
}

/// Why a validator prevoted nil.
#[derive(Clone, Debug)]
pub(crate) enum WhyNil {
    /// No proposal came in time.
    Timeout,
    /// Until the timeout, the proposal lacked the polka that it claimed.
    FalsePolka,
    /// The validator found the proposed value invalid.
    Invalid,
    /// The validator held this lock on another value.
    Locked(Polka),
}

/// The votes of one kind in one round. A vote counts once for each signer and value, so both halves
/// of a double vote count.
#[derive(Clone, Debug, Default)]
pub(crate) struct Tally {
    /// The validators that have voted for any value or for nil.
    pub(crate) signers: Voters,
    /// The voters for each digest or for nil, in the order of the first votes.
    values: SmallVec<(u64, Voters), 1>,
}

impl Tally {
    #[inline]
    pub(crate) fn insert(&mut self, from: AuthenticatedSender, digest: u64) {
        self.signers.insert(from);
        self.voters_mut(digest).insert(from);
    }

    /// Counts the votes of a certificate.
    pub(crate) fn merge(&mut self, digest: u64, voters: &Voters) {
        self.signers.merge(voters);
        self.voters_mut(digest).merge(voters);
    }

    #[inline]
    fn voters_mut(&mut self, digest: u64) -> &mut Voters {
        let existing_index = self.values.iter().position(|value| value.0 == digest);
        let index = existing_index.unwrap_or_else(|| {
            self.values.push((digest, Voters::default()));
            self.values.len() - 1
        });
        &mut self.values[index].1
    }

    /// Returns the voters for a digest, which may be `NIL`, or `None` if it has no votes.
    #[inline]
    pub(crate) fn voters(&self, digest: u64) -> Option<&Voters> {
        self.values
            .iter()
            .find(|value| value.0 == digest)
            .map(|value| &value.1)
    }

    #[inline]
    pub(crate) fn count(&self, digest: u64) -> u32 {
        self.voters(digest).map_or(0, Voters::count)
    }

    /// Returns the highest number of votes for any one value other than nil.
    pub(crate) fn best(&self) -> u32 {
        let values = self.iter().filter(|value| value.0 != NIL);
        values.map(|value| value.1.count()).max().unwrap_or(0)
    }

    /// Returns each digest, which may be `NIL`, with its voters.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (u64, &Voters)> {
        self.values.iter().map(|(digest, voters)| (*digest, voters))
    }
}

/// The messages that a validator holds for one round.
#[derive(Clone, Debug, Default)]
pub(crate) struct Round {
    /// The round's proposals. Only a faulty proposer signs more than one.
    pub(crate) proposals: SmallVec<Signed<Proposal>, 1>,
    pub(crate) prevotes: Tally,
    pub(crate) precommits: Tally,
    /// Why this validator's own prevote was nil, if it was. Only the display uses this field.
    pub(crate) why_nil: Option<WhyNil>,
}

impl Round {
    pub(crate) fn proposals(&self) -> impl Iterator<Item = &Proposal> {
        self.proposals.iter().map(Signed::body)
    }

    #[inline]
    pub(crate) const fn votes(&self, kind: VoteKind) -> &Tally {
        match kind {
            VoteKind::Prevote => &self.prevotes,
            VoteKind::Precommit => &self.precommits,
        }
    }

    #[inline]
    pub(crate) const fn votes_mut(&mut self, kind: VoteKind) -> &mut Tally {
        match kind {
            VoteKind::Prevote => &mut self.prevotes,
            VoteKind::Precommit => &mut self.precommits,
        }
    }

    /// Returns a proposal that has a quorum of votes of this kind, together with its voters.
    #[inline]
    pub(crate) fn backed(
        &self,
        kind: VoteKind,
        quorum: u32,
    ) -> Option<(&Signed<Proposal>, &Voters)> {
        let votes = Some(self.votes(kind)).filter(|tally| tally.signers.count() >= quorum)?;
        self.proposals.iter().find_map(|proposal| {
            let voters = votes.voters(proposal.body().value.digest)?;
            (voters.count() >= quorum).then_some((proposal, voters))
        })
    }

    /// Returns how many validators have signed any message of this round.
    pub(crate) fn signers(&self) -> u32 {
        let mut voters = self.prevotes.signers.clone();
        voters.merge(&self.precommits.signers);
        let proposer = self.proposals.first().map(Signed::by);
        voters.count() + u32::from(proposer.is_some_and(|proposer| !voters.contains(proposer)))
    }
}

/// The rounds of one height, from round 0 on. Snapshots and gossip messages share the rounds that
/// have not changed.
#[derive(Clone, Debug, Default)]
pub(crate) struct Rounds(SmallVec<Rc<Round>, 1>);

impl Rounds {
    /// Returns the number of rounds in the log, which is one more than the highest round that has a
    /// message.
    pub(crate) fn end(&self) -> u32 {
        self.0.len() as u32
    }

    #[inline]
    pub(crate) fn get(&self, round: u32) -> Option<&Round> {
        self.0.get(round as usize).map(|shared| &**shared)
    }

    /// Returns a round for modification, and first adds empty rounds up to it if necessary.
    #[inline]
    pub(crate) fn entry(&mut self, round: u32) -> &mut Round {
        while self.end() <= round {
            self.0.push(Rc::default());
        }
        make_mut(&mut self.0[round as usize])
    }

    /// Returns each round with its number.
    pub(crate) fn iter(&self) -> impl DoubleEndedIterator<Item = (u32, &Round)> {
        (0..self.end()).zip(self.0.iter().map(|shared| &**shared))
    }

    /// Drops the round `end` and all later rounds.
    pub(crate) fn truncate(&mut self, end: u32) {
        self.0.truncate(end as usize);
    }

    /// Adds a proposal, and the polka that is attached to it.
    pub(crate) fn add_proposal(&mut self, signed: &Signed<Proposal>) {
        let proposal = signed.body();
        if let Some((round, voters)) = &proposal.polka {
            self.entry(*round)
                .prevotes
                .merge(proposal.value.digest, voters);
        }
        if !self.holds(proposal) {
            self.entry(proposal.round).proposals.push(signed.clone());
        }
    }

    /// Returns whether the log has a proposal with the same round, digest and valid round.
    pub(crate) fn holds(&self, proposal: &Proposal) -> bool {
        let is_same = |held: &Proposal| {
            (held.value.digest, held.valid_round())
                == (proposal.value.digest, proposal.valid_round())
        };
        self.get(proposal.round)
            .is_some_and(|round| round.proposals().any(is_same))
    }

    /// Adds the votes from another validator's log of the same height.
    pub(crate) fn merge_votes(&mut self, other: &Self) {
        for (number, round) in other.iter() {
            for kind in [VoteKind::Prevote, VoteKind::Precommit] {
                for (digest, voters) in round.votes(kind).iter() {
                    self.entry(number).votes_mut(kind).merge(digest, voters);
                }
            }
        }
    }
}

/// The proof of a decision: a proposal, and a quorum of votes for it in its round.
#[derive(Clone, Debug)]
pub(crate) struct Decided {
    pub(crate) proposal: Signed<Proposal>,
    /// The kind of the votes: precommits, unless a deliberate bug decides on prevotes.
    pub(crate) kind: VoteKind,
    pub(crate) voters: Voters,
}
