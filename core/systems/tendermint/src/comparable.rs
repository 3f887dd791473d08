//! Declares what comparisons with other systems need to know about Tendermint: the general attack
//! that each Byzantine behaviour stands for, and the timeouts that a failover takes.

use crate::spec::settings;
use quorumscope_engine::declarations::comparable::{Attack, ClassifiedBehaviour, Comparable};
use quorumscope_engine::declarations::failover::Failover;
use quorumscope_engine::text;

pub(crate) const COMPARABLE: Comparable = Comparable {
    behaviours: &[
        ClassifiedBehaviour::by_any("two-faced", Attack::Equivocation),
        ClassifiedBehaviour::by_leader("equivocate", Attack::Equivocation),
        ClassifiedBehaviour::by_any("double-vote", Attack::DoubleVoting),
        ClassifiedBehaviour::by_any("amnesia", Attack::FalseLog),
        ClassifiedBehaviour::by_any("corrupt-reply", Attack::WrongReplies),
    ],
    overhead: text!(
        "Tendermint's clients send to all validators, and these gossip while a height is undecided."
    ),
    ..Comparable::NONE
};

/// The timeouts that pass before a failed proposer is replaced. The validators wait for the
/// proposal, vote nil, and wait again before the next round.
pub(crate) const FAILOVER: Failover = Failover::new(&[
    settings::PROPOSE_TIMEOUT_MS.name,
    settings::VOTE_TIMEOUT_MS.name,
]);
