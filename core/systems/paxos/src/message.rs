//! Ballots, proposals, and the messages of Paxos.

use super::Value;
use crate::kinds::index;
use litemap::LiteMap;
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::model::protocol::{Label, Message, NodeId};
use quorumscope_engine::primitives::membership::Membership;
use serde_json::Value as Json;
use std::rc::Rc;

/// A ballot. Ballots are ordered by number, and then by proposer.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Ballot {
    /// The ballot's number, counted from 1.
    pub number: u32,
    /// The proposer that owns the ballot.
    pub proposer: NodeId,
}

impl Ballot {
    pub(super) const fn label(self) -> Label {
        Label {
            view: self.number,
            sequence: 0,
            digest: (self.proposer.0 as u64) << 8,
        }
    }

    /// Formats the ballot as its number and proposer, as in `(2, P4)`. The default ballot, which
    /// precedes all others, is `0`.
    pub(super) fn name(self, membership: &Membership) -> String {
        match self.number {
            0 => "0".into(),
            number => format!("({number}, {})", membership.short(self.proposer)),
        }
    }

    /// Returns the ballot as reports write it: `[number, proposer]`.
    pub(super) fn pair(self) -> [u32; 2] {
        [self.number, self.proposer.0.into()]
    }
}

/// A value for a slot in a ballot.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Proposal {
    /// The slot, from 1.
    pub slot: u32,
    /// The ballot in which the value is proposed.
    pub ballot: Ballot,
    /// The proposed value.
    pub value: Value,
}

impl Proposal {
    /// Packs the proposal into a label for traces and checkers. The digest holds the proposer in
    /// its second and third bytes, and the value in the others.
    pub(super) const fn label(self) -> Label {
        Label {
            view: self.ballot.number,
            sequence: self.slot as u64,
            digest: self.ballot.label().digest | self.value.0,
        }
    }

    /// Unpacks a proposal from a label. This is the inverse of `label`.
    pub(super) const fn of(label: Label) -> Self {
        Self {
            slot: label.sequence as u32,
            ballot: Ballot {
                number: label.view,
                proposer: NodeId((label.digest >> 8) as u16),
            },
            value: Value::in_digest(label.digest),
        }
    }

    pub(super) fn to_value(self) -> Json {
        object!({ "slot": self.slot, "ballot": self.ballot.pair(), "value": self.value.name() })
    }
}

/// An acceptor's disk: its last accepted proposal for each slot, and its promise under the key 0.
pub type Table = Rc<LiteMap<u32, Proposal>>;

/// Iterates over a table's accepted proposals in slot order, skipping the promise.
pub(super) fn accepted(table: &Table) -> impl DoubleEndedIterator<Item = Proposal> {
    table.values().copied().filter(|proposal| proposal.slot > 0)
}

/// A message of Paxos.
#[derive(Clone, Debug)]
pub enum Msg {
    /// Asks for a promise.
    Prepare(Ballot),
    /// Promises a ballot, and reports what the sender has accepted.
    Promise(Ballot, Table),
    /// Asks an acceptor to accept a proposal.
    Accept(Proposal),
    /// The sender has accepted a proposal.
    Accepted(Proposal),
    /// The sender has promised this ballot, and so refuses.
    Nack(Ballot),
    /// A quorum has accepted a proposal.
    Decided(Proposal),
}

impl Message for Msg {
    fn kind(&self) -> usize {
        usize::from(match self {
            Self::Prepare(_) => index::PREPARE,
            Self::Promise(..) => index::PROMISE,
            Self::Accept(_) => index::ACCEPT,
            Self::Accepted(_) => index::ACCEPTED,
            Self::Nack(_) => index::NACK,
            Self::Decided(_) => index::DECIDED,
        })
    }

    fn label(&self) -> Label {
        match self {
            Self::Prepare(ballot) | Self::Promise(ballot, _) | Self::Nack(ballot) => ballot.label(),
            Self::Accept(proposal) | Self::Accepted(proposal) | Self::Decided(proposal) => {
                proposal.label()
            }
        }
    }

    fn contents(&self) -> Json {
        match self {
            Self::Prepare(ballot) => object!({ "ballot": ballot.pair() }),
            Self::Promise(ballot, table) => {
                let accepted: Vec<Json> = accepted(table).map(Proposal::to_value).collect();
                object!({ "ballot": ballot.pair(), "accepted": accepted })
            }
            Self::Nack(ballot) => object!({ "promised": ballot.pair() }),
            Self::Accept(proposal) | Self::Accepted(proposal) | Self::Decided(proposal) => {
                proposal.to_value()
            }
        }
    }
}
