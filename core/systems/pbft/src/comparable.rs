//! Declares what comparisons with other systems need to know about pBFT: the general attack that
//! each Byzantine behaviour stands for, and the timeouts that a failover takes.

use crate::spec::settings;
use quorumscope_engine::declarations::comparable::{Attack, ClassifiedBehaviour, Comparable};
use quorumscope_engine::declarations::failover::Failover;
use quorumscope_engine::text;

pub(crate) const COMPARABLE: Comparable = Comparable {
    behaviours: &[
        ClassifiedBehaviour::by_any("two-faced", Attack::Equivocation),
        ClassifiedBehaviour::by_leader("equivocate", Attack::Equivocation),
        ClassifiedBehaviour::by_any("double-vote", Attack::DoubleVoting),
        ClassifiedBehaviour::by_any("corrupt-reply", Attack::WrongReplies),
        ClassifiedBehaviour::by_any("false-view-change", Attack::Disruption),
        ClassifiedBehaviour::by_any("hiding-view-change", Attack::FalseLog),
        ClassifiedBehaviour::by_any("lying-new-view", Attack::FalseLog),
    ],
    overhead: text!("pBFT starts with a primary and sends no heartbeats."),
    ..Comparable::NONE
};

/// The timeouts that pass, in order, before a failed primary is replaced. The client first asks
/// only the primary, so the backups start their timers only after the client has timed out.
pub(crate) const FAILOVER: Failover = Failover::new(&[
    settings::CLIENT_TIMEOUT_MS.name,
    settings::VIEW_TIMEOUT_MS.name,
]);
