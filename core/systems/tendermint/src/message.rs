//! Defines the messages of Tendermint.
//!
//! The algorithm itself needs only PROPOSAL, PREVOTE and PRECOMMIT. Clients add REQUEST and REPLY.
//! The paper assumes that gossip eventually brings every message to every correct validator. GOSSIP
//! and DECISION provide that here: GOSSIP passes on the messages of an undecided height, and
//! DECISION proves earlier heights to a validator that is behind.
//!
//! The `Message` implementation at the end is not part of the protocol. It tells the simulator how
//! to label, measure and display each message.
//!
//! Numbers in brackets refer to the rules in `docs/systems/tendermint.md`.

use crate::kinds::{self, KINDS};
use crate::log::{Decided, Round, Rounds, Tally};
use quorumscope_bft::request::{Batch, digest, hex, request_label};
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::base::persistent_list::PersistentList;
use quorumscope_engine::base::persistent_map::PersistentMap;
use quorumscope_engine::model::protocol::{Label, Message, NodeId, Op, Signed, Voters, value_name};
use quorumscope_engine::model::sizes::{RECORD, SIGNED, Sizes};
use serde_json::Value as Json;
use std::rc::Rc;

/// The digest in a vote for nil, which means no value. This differs from the empty value, a no-op,
/// whose digest is 0.
pub(crate) const NIL: u64 = 1;

/// The most rounds or decisions that the displayed contents of a message list. The latest are
/// shown.
const MAX_LISTED: usize = 16;

/// A message of Tendermint.
#[derive(Clone, Debug)]
#[non_exhaustive]
#[repr(u8)] // An explicit tag is faster to match than a niche-encoded one.
pub enum Msg {
    /// A client asks to have an operation ordered and executed.
    Request(Op),
    /// The proposer of a round proposes a value.
    Proposal(Signed<Proposal>),
    /// A prevote or a precommit, for the digest of a value or for nil.
    Vote(VoteKind, Label),
    /// The result of an operation.
    Reply(Op, u64),
    /// The sender's height, and the messages that it holds for that height.
    Gossip(u64, Rc<Gossip>),
    /// The proofs of the sender's decisions, for a validator that is behind. Only the decisions
    /// from the given height on count as sent.
    Decision(u64, Rc<Decisions>),
}

/// The number of the last answer to gossip, for each peer with which an answer has been exchanged
/// [16].
pub(crate) type Answers = PersistentMap<NodeId, u32>;

/// The body of a GOSSIP.
#[derive(Clone, Debug)]
pub struct Gossip {
    pub(crate) rounds: Rounds,
    pub(crate) purpose: Purpose,
}

/// The two uses of a GOSSIP.
#[derive(Clone, Debug)]
pub(crate) enum Purpose {
    /// Tells all validators what the sender holds, and which answers it has received. The proposals
    /// count as signed digests only, so the recipient must not use their values.
    Announce(Answers),
    /// Gives whole proposals to one peer. Holds the number of this answer.
    Answer(u32),
}

impl Gossip {
    /// Returns the size in bytes. An announcement carries receipts for answers, but no values.
    fn size(&self, sizes: &Sizes) -> u64 {
        let (receipts, has_values) = match &self.purpose {
            Purpose::Announce(received) => (RECORD * received.len() as u64, false),
            Purpose::Answer(_) => (0, true),
        };
        let parts = self.rounds.iter().flat_map(|(_, round)| {
            let votes = round.prevotes.iter().chain(round.precommits.iter());
            let proposals = round
                .proposals()
                .map(|proposal| proposal.size(has_values, sizes));
            votes.map(|vote| sizes.certificate(vote.1)).chain(proposals)
        });
        SIGNED + receipts + parts.sum::<u64>()
    }
}

/// The body of a DECISION.
#[derive(Clone, Debug)]
pub struct Decisions {
    pub(crate) all: PersistentList<Decided>,
    /// The first height whose value is sent. For an earlier height, the recipient has announced
    /// that it holds the value.
    pub(crate) values_from: u64,
    /// The number of this message among the sender's answers to the recipient.
    pub(crate) number: u32,
}

/// The two votes of a round.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VoteKind {
    /// The first vote, which responds to the proposal.
    Prevote,
    /// The second vote, which responds to a polka.
    Precommit,
}

impl VoteKind {
    /// Returns the index of this vote among the kinds of message.
    pub(crate) const fn index(self) -> u8 {
        match self {
            Self::Prevote => kinds::index::PREVOTE,
            Self::Precommit => kinds::index::PRECOMMIT,
        }
    }
}

/// A list of requests, and its digest: the paper's v and id(v).
#[derive(Clone, Debug)]
pub(crate) struct Value {
    pub(crate) digest: u64,
    pub(crate) batch: Batch,
}

impl Value {
    pub(crate) fn new(batch: Batch) -> Self {
        let digest = digest(&batch);
        Self { digest, batch }
    }

    /// Returns the value's name in reports.
    pub(crate) fn name(&self) -> String {
        match &*self.batch {
            [] => "no-op".into(),
            requests => value_name(requests),
        }
    }
}

/// The body of a PROPOSAL.
#[derive(Clone, Debug)]
pub struct Proposal {
    pub(crate) height: u64,
    pub(crate) round: u32,
    pub(crate) value: Value,
    /// The paper's valid round vr, in which this value had a polka, with the prevotes of that
    /// polka. `None` stands for vr = -1.
    pub(crate) polka: Option<(u32, Voters)>,
}

impl Proposal {
    pub(crate) const fn label(&self) -> Label {
        label(self.height, self.round, self.value.digest)
    }

    pub(crate) fn valid_round(&self) -> Option<u32> {
        self.polka.as_ref().map(|polka| polka.0)
    }

    fn size(&self, has_value: bool, sizes: &Sizes) -> u64 {
        let polka_bytes = self
            .polka
            .as_ref()
            .map_or(0, |polka| sizes.certificate(&polka.1));
        SIGNED + u64::from(has_value) * sizes.requests(self.value.batch.len()) + polka_bytes
    }

    fn describe(&self) -> Json {
        object!({ "height": self.height, "round": self.round, "value": self.value.name(),
            "digest": hex(self.value.digest), "valid_round": reported(self.valid_round()),
            "polka": self.polka.as_ref().map(|polka| listed(&polka.1)) })
    }
}

/// Builds the label of a message or a rule that concerns a value in one round of a height.
pub(crate) const fn label(height: u64, round: u32, digest: u64) -> Label {
    Label {
        view: round,
        sequence: height,
        digest,
    }
}

/// Returns a round as the paper writes it, with -1 for none.
pub(crate) fn reported(round: Option<u32>) -> i64 {
    round.map_or(-1, i64::from)
}

/// Returns the digest of a vote as reports print it.
pub(crate) fn digest_name(digest: u64) -> String {
    match digest {
        NIL => "nil".into(),
        _ => hex(digest),
    }
}

impl Message for Msg {
    #[inline]
    fn kind(&self) -> usize {
        usize::from(match self {
            Self::Request(_) => kinds::index::REQUEST,
            Self::Proposal(_) => kinds::index::PROPOSAL,
            Self::Vote(kind, _) => kind.index(),
            Self::Reply(..) => kinds::index::REPLY,
            Self::Gossip(..) => kinds::index::GOSSIP,
            Self::Decision(..) => kinds::index::DECISION,
        })
    }

    #[inline]
    fn label(&self) -> Label {
        match self {
            Self::Request(op) => request_label(*op),
            Self::Proposal(proposal) => proposal.body().label(),
            Self::Vote(_, label) => *label,
            Self::Reply(op, result) => label(op.number.into(), 0, *result),
            Self::Gossip(height, _) | Self::Decision(height, _) => label(*height, 0, 0),
        }
    }

    fn size(&self, sizes: &Sizes) -> u64 {
        match self {
            Self::Request(_) => SIGNED + sizes.requests(1),
            Self::Proposal(proposal) => proposal.body().size(true, sizes),
            Self::Vote(..) | Self::Reply(..) => SIGNED,
            Self::Gossip(_, gossip) => gossip.size(sizes),
            Self::Decision(first, body) => {
                body.all
                    .since(*first as usize - 1)
                    .fold(SIGNED, |sum, decided| {
                        let proposal = decided.proposal.body();
                        let has_value = proposal.height >= body.values_from;
                        sum + proposal.size(has_value, sizes) + sizes.certificate(&decided.voters)
                    })
            }
        }
    }

    fn client(&self) -> Option<NodeId> {
        match self {
            Self::Request(op) => Some(op.client),
            _ => None,
        }
    }

    fn value(&self) -> Option<&Batch> {
        match self {
            Self::Proposal(proposal) => Some(&proposal.body().value.batch),
            _ => None,
        }
    }

    fn contents(&self) -> Json {
        let mut all = match self {
            Self::Request(op) => object!({ "operation": op.to_string(), "read": op.read }),
            Self::Proposal(proposal) => proposal.body().describe(),
            Self::Vote(_, label) => object!({ "height": label.sequence, "round": label.view,
                "digest": digest_name(label.digest) }),
            Self::Reply(op, result) => {
                object!({ "operation": op.to_string(), "result": hex(*result) })
            }
            Self::Gossip(height, gossip) => {
                let rounds = &gossip.rounds;
                let omitted = (rounds.end() as usize).saturating_sub(MAX_LISTED);
                let last = rounds
                    .iter()
                    .skip(omitted)
                    .map(|(number, round)| describe_round(number, round));
                object!({ "height": height, "rounds": last.collect::<Vec<_>>() })
            }
            Self::Decision(first, body) => {
                let all = &body.all;
                let omitted = all.len().saturating_sub(MAX_LISTED);
                let last = all
                    .since(omitted.max(*first as usize - 1))
                    .map(describe_decision);
                object!({ "height": first, "last_height": all.len() as u64,
                    "decisions": last.collect::<Vec<_>>() })
            }
        };
        all["kind"] = KINDS[self.kind()].name.into();
        all
    }
}

fn listed(voters: &Voters) -> Vec<NodeId> {
    voters.iter().collect()
}

fn describe_round(number: u32, round: &Round) -> Json {
    let votes = |tally: &Tally| {
        let entries = tally.iter();
        let entries = entries
            .map(|(digest, by)| object!({ "digest": digest_name(digest), "from": listed(by) }));
        entries.collect::<Vec<_>>()
    };
    object!({ "round": number,
        "proposals": round.proposals().map(Proposal::describe).collect::<Vec<_>>(),
        "prevotes": votes(&round.prevotes), "precommits": votes(&round.precommits) })
}

fn describe_decision(decided: &Decided) -> Json {
    let mut json = decided.proposal.body().describe();
    json["precommits"] = decided.voters.iter().map(|voter| voter.0).collect();
    json
}
