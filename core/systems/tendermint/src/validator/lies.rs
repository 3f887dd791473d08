//! Implements the ways in which a Byzantine validator misbehaves.
//!
//! A traitor runs the same code as a correct validator, and deviates in two ways. `lie` and
//! `alternative` replace its outgoing messages. A [`Strategy`] changes the algorithm itself, for
//! example by ignoring the lock. No deviation forges a signature: a traitor can sign only in its
//! own name.
//!
//! A *two-faced* validator runs as two copies, called *twins*, that propose different values.

use super::Validator;
use crate::message::{Msg, NIL, Proposal, Value, VoteKind};
use crate::node::Node;
use crate::spec::{AMNESIA, FALSE_POLKA, REJECT_BLOCKS, SPLIT_CLIENTS};
use quorumscope_bft::request::Batch;
use quorumscope_bft::service::wrong_result;
use quorumscope_bft::spec::{INVALID_BLOCK, OLD_VALUE, OUT_OF_TURN};
use quorumscope_engine::base::rng::mix;
use quorumscope_engine::model::parameter::Args;
use quorumscope_engine::model::protocol::{Label, Out, Voters};

/// How a Byzantine validator changes the algorithm. A correct validator has the default, which
/// changes nothing.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Strategy {
    /// The validator's Byzantine behaviour, if that behaviour changes the algorithm.
    pub(crate) deviation: Option<Deviation>,
    /// Whether the deviation has changed a message yet.
    pub(crate) has_deviated: bool,
    /// Whether this copy proposes only empty values, so that they conflict with the values of its
    /// twin.
    pub(crate) proposes_nothing: bool,
    /// Whether the twins serve different clients, so that their values conflict anyway.
    splits_clients: bool,
}

/// The behaviours that change the algorithm.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Deviation {
    Amnesia,
    FalsePolka,
    OutOfTurn,
    InvalidBlock,
    RejectBlocks,
}

const DEVIATIONS: [(&str, Deviation); 5] = [
    (AMNESIA.name, Deviation::Amnesia),
    (FALSE_POLKA.name, Deviation::FalsePolka),
    (OUT_OF_TURN.name, Deviation::OutOfTurn),
    (INVALID_BLOCK.name, Deviation::InvalidBlock),
    (REJECT_BLOCKS.name, Deviation::RejectBlocks),
];

impl Strategy {
    /// Returns whether the validator deviates in this way, and if so records that it has deviated.
    #[inline]
    pub(super) fn deviates(&mut self, how: Deviation) -> bool {
        let deviates = self.deviation == Some(how);
        self.has_deviated |= deviates;
        deviates
    }

    pub(crate) fn has_ignored_lock(self) -> bool {
        self.has_deviated && self.deviation == Some(Deviation::Amnesia)
    }
}

impl Validator {
    pub(crate) fn adopt_strategy(&mut self, behaviour: &str, args: &Args) {
        self.strategy = Strategy {
            deviation: DEVIATIONS
                .iter()
                .find(|deviation| deviation.0 == behaviour)
                .map(|deviation| deviation.1),
            splits_clients: args.flag(SPLIT_CLIENTS) && self.context.membership.clients() > 1,
            ..Strategy::default()
        };
    }

    /// Prepares a step of the second copy of a two-faced validator.
    pub(crate) const fn act_as_twin(&mut self) {
        // With a single validator, the twin would decide no-ops without end.
        self.strategy.proposes_nothing =
            !self.strategy.splits_clients && self.context.quorums.n > 1;
        // The first copy already reports any rollback.
        self.has_rolled_back = false;
    }

    /// Proposes a no-op in another validator's round.
    #[cold]
    pub(super) fn usurp(&self, out: &mut Out<Node>) {
        out.multicast(Msg::Proposal(self.signed(Value::new([].into()), None)));
    }

    /// Proposes a value other than the valid value, and presents this validator's own prevote as a
    /// polka of the previous round.
    #[cold]
    pub(super) fn claim_polka(&mut self, out: &mut Out<Node>) {
        let mut value = self.new_value();
        if self
            .valid
            .as_ref()
            .is_some_and(|valid| valid.value.digest == value.digest)
        {
            value = Value::new([].into());
        }
        let digest = value.digest;
        let mut voters = Voters::default();
        voters.insert(self.context.sender());
        self.send_proposal(value, Some((self.round - 1, voters)), out);
        self.vote(VoteKind::Prevote, digest, out);
    }

    /// Returns the messages that this validator sends in place of `msg`. `name` selects the lie,
    /// and `bits` decides the order of two conflicting proposals.
    pub(crate) fn lie(&self, name: &str, msg: &Msg, bits: u64) -> Vec<Msg> {
        let conflicting = match name {
            "corrupt-reply" if matches!(msg, Msg::Reply(..)) => {
                return Vec::from_iter(self.alternative("false-result", msg));
            }
            OLD_VALUE => return vec![self.alternative(name, msg).unwrap_or_else(|| msg.clone())],
            "equivocate" => self.alternative("null-proposal", msg),
            "double-vote" => self.alternative("other-digest", msg),
            _ => None,
        };
        let mut messages = Vec::from_iter([msg.clone()].into_iter().chain(conflicting));
        if name == "equivocate" && bits & 1 == 1 {
            messages.reverse();
        }
        messages
    }

    /// Returns another message that this validator could sign in place of `msg`, or `None` if
    /// `choice` does not apply to the message.
    pub(crate) fn alternative(&self, choice: &str, msg: &Msg) -> Option<Msg> {
        match (choice, msg) {
            ("null-proposal", Msg::Proposal(genuine)) => {
                self.other_proposal(genuine.body(), [].into())
            }
            ("other-request", Msg::Proposal(genuine)) => {
                let proposed = &genuine.body().value.batch;
                let other = self.pending.iter().find(|op| !proposed.contains(op))?;
                self.other_proposal(genuine.body(), [*other].into())
            }
            // All recipients get the same digest, so that gossip spreads one value and not n.
            ("other-digest", Msg::Vote(kind, vote)) => {
                let digest = mix(!vote.digest);
                Some(Msg::Vote(*kind, Label { digest, ..*vote }))
            }
            ("false-result" | OLD_VALUE, Msg::Reply(op, result)) => Some(Msg::Reply(
                *op,
                wrong_result(&self.service, choice, *op, *result)?,
            )),
            ("extra-vote", Msg::Vote(VoteKind::Prevote, vote)) if vote.digest != NIL => {
                Some(Msg::Vote(VoteKind::Precommit, *vote))
            }
            ("nil-vote", Msg::Vote(kind, vote)) if vote.digest != NIL => Some(Msg::Vote(
                *kind,
                Label {
                    digest: NIL,
                    ..*vote
                },
            )),
            _ => None,
        }
    }

    /// Returns a proposal of `batch` for the same round, or `None` if `batch` is the genuine value.
    fn other_proposal(&self, genuine: &Proposal, batch: Batch) -> Option<Msg> {
        let other = Proposal {
            value: Value::new(batch),
            polka: None,
            ..*genuine
        };
        (other.value.digest != genuine.value.digest)
            .then(|| Msg::Proposal(self.context.sign(other)))
    }
}
