//! Declares how HotStuff's attacks, overhead and failover map to the terms in which systems are
//! compared.

use crate::spec::settings;
use quorumscope_engine::declarations::comparable::{Attack, ClassifiedBehaviour, Comparable};
use quorumscope_engine::declarations::failover::Failover;
use quorumscope_engine::text;

pub(crate) const COMPARABLE: Comparable = Comparable {
    behaviours: &[
        ClassifiedBehaviour::by_any("two-faced", Attack::Equivocation),
        ClassifiedBehaviour::by_leader("equivocate", Attack::Equivocation),
        ClassifiedBehaviour::by_any("double-vote", Attack::DoubleVoting),
        ClassifiedBehaviour::by_leader("fork", Attack::FalseLog),
        ClassifiedBehaviour::by_any("corrupt-reply", Attack::WrongReplies),
    ],
    overhead: text!(
        "HotStuff rotates its leader and sends no heartbeats. If chained, it commits a request with empty blocks unless others follow."
    ),
    ..Comparable::NONE
};

/// The timeouts that govern a failover. The replicas wait for one view timeout, while the client's
/// own timeout only adds messages.
pub(crate) const FAILOVER: Failover = Failover::new(&[
    settings::VIEW_TIMEOUT_MS.name,
    settings::CLIENT_TIMEOUT_MS.name,
]);
