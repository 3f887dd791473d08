//! How a Byzantine validator deviates, without forging a signature.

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

/// The changes to the algorithm of a Byzantine validator; a correct one has none.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Strategy {
    /// Its behaviour, if that changes the algorithm.
    pub(crate) deviation: Option<Deviation>,
    /// Whether that has changed a message.
    pub(crate) has_deviated: bool,
    /// Whether its new values are empty, so that they conflict with those of its twin.
    pub(crate) proposes_nothing: bool,
    /// Whether each twin serves other clients, so that their values conflict anyway.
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
    /// Whether it takes an occasion to deviate in this way, which it then records.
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
        // A single validator would decide no-ops without end.
        self.strategy.proposes_nothing =
            !self.strategy.splits_clients && self.context.quorums.n > 1;
        // The first copy reports a rollback.
        self.has_rolled_back = false;
    }

    /// Proposes a no-op in another validator's round.
    #[cold]
    pub(super) fn usurp(&self, out: &mut Out<Node>) {
        out.multicast(Msg::Proposal(self.signed(Value::new([].into()), None)));
    }

    /// Proposes another value than the valid one, with its own prevote as a polka of the round before.
    #[cold]
    pub(super) fn claim_polka(&mut self, out: &mut Out<Node>) {
        let mut value = self.new_value();
        if self
            .valid
            .as_ref()
            .is_some_and(|it| it.value.digest == value.digest)
        {
            value = Value::new([].into());
        }
        let digest = value.digest;
        let mut voters = Voters::default();
        voters.insert(self.context.sender());
        self.send_proposal(value, Some((self.round - 1, voters)), out);
        self.vote(VoteKind::Prevote, digest, out);
    }

    /// The messages that it sends in place of `msg`.
    pub(crate) fn lie(&self, name: &str, msg: &Msg, bits: u64) -> Vec<Msg> {
        let other = match name {
            "corrupt-reply" if matches!(msg, Msg::Reply(..)) => {
                return Vec::from_iter(self.alternative("false-result", msg));
            }
            OLD_VALUE => return vec![self.alternative(name, msg).unwrap_or_else(|| msg.clone())],
            "equivocate" => self.alternative("null-proposal", msg),
            "double-vote" => self.alternative("other-digest", msg),
            _ => None,
        };
        let mut all = Vec::from_iter([msg.clone()].into_iter().chain(other));
        if name == "equivocate" && bits & 1 == 1 {
            all.reverse();
        }
        all
    }

    /// Another message that it could sign in place of `msg`.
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

    /// A proposal of these requests for the same round, unless they are the genuine value.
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
