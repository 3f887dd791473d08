//! The phases of a node, and the messages of atomic commit.

use crate::kinds::index;
use crate::spec::stages::index::{ABORTED, COMMITTED, PRECOMMITTED, PREPARED};
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::model::protocol::{Label, Message};
use quorumscope_engine::text;
use serde_json::Value;

/// The state of the transaction at one node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Phase {
    /// The node has not voted, and may still abort on its own.
    Working,
    /// The node has voted yes, and is in doubt about the decision.
    Prepared,
    /// The node knows that all participants voted yes, but is still in doubt (3PC).
    Precommitted,
    /// The node has committed.
    Committed,
    /// The node has aborted.
    Aborted,
}

impl Phase {
    /// Returns the phase's name in reports.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Working => text!("working"),
            Self::Prepared => text!("prepared"),
            Self::Precommitted => text!("precommitted"),
            Self::Committed => text!("committed"),
            Self::Aborted => text!("aborted"),
        }
    }

    /// Returns whether the node has voted yes and does not know the decision.
    #[must_use]
    pub(crate) const fn is_in_doubt(self) -> bool {
        matches!(self, Self::Prepared | Self::Precommitted)
    }

    /// Returns whether the node has decided.
    #[must_use]
    pub const fn is_final(self) -> bool {
        matches!(self, Self::Committed | Self::Aborted)
    }

    /// Returns the phase's index in `Spec::stages`. Panics for [`Self::Working`], which has no
    /// entry there.
    pub(super) fn stage(self) -> u8 {
        match self {
            Self::Working => unreachable!("a node does not report its initial phase"),
            Self::Prepared => PREPARED,
            Self::Precommitted => PRECOMMITTED,
            Self::Committed => COMMITTED,
            Self::Aborted => ABORTED,
        }
    }

    /// Returns the phase that a reported stage stands for.
    pub(super) fn of_stage(stage: u8) -> Self {
        match stage {
            PREPARED => Self::Prepared,
            PRECOMMITTED => Self::Precommitted,
            COMMITTED => Self::Committed,
            ABORTED => Self::Aborted,
            _ => unreachable!("every stage is a phase"),
        }
    }
}

/// A message of atomic commit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Msg {
    /// Asks for a vote.
    Prepare,
    /// A yes vote: the sender is prepared.
    VoteYes,
    /// A no vote: the sender has aborted.
    VoteNo,
    /// The decision to commit.
    Commit,
    /// The decision to abort.
    Abort,
    /// Confirms that the sender has the coordinator's decision.
    Ack,
    /// Asks for the decision.
    DecisionRequest,
    /// Announces that all participants have voted yes (3PC).
    Precommit,
    /// Confirms that the sender is precommitted (3PC).
    PrecommitAck,
    /// A backup coordinator asks for the recipient's phase (3PC).
    StateRequest,
    /// Tells a backup coordinator the sender's phase (3PC).
    StateReport(Phase),
}

impl Message for Msg {
    fn kind(&self) -> usize {
        usize::from(match self {
            Self::Prepare => index::PREPARE,
            Self::VoteYes => index::VOTE_YES,
            Self::VoteNo => index::VOTE_NO,
            Self::Commit => index::COMMIT,
            Self::Abort => index::ABORT,
            Self::Ack => index::ACK,
            Self::DecisionRequest => index::DECISION_REQUEST,
            Self::Precommit => index::PRECOMMIT,
            Self::PrecommitAck => index::PRECOMMIT_ACK,
            Self::StateRequest => index::STATE_REQUEST,
            Self::StateReport(_) => index::STATE_REPORT,
        })
    }

    fn label(&self) -> Label {
        let digest = match self {
            Self::StateReport(phase) => *phase as u64,
            _ => 0,
        };
        Label {
            digest,
            ..Label::default()
        }
    }

    fn contents(&self) -> Value {
        match self {
            Self::StateReport(phase) => object!({ "phase": phase.name() }),
            _ => object!({}),
        }
    }
}
