//! How pBFT compares with other systems.

use quorumscope_engine::analysis::comparable::{Attack, Comparable, Lie};
use quorumscope_engine::text;

pub(crate) const COMPARABLE: Comparable = Comparable {
    lies: &[
        Lie::by_any("two-faced", Attack::Equivocation),
        Lie::by_leader("equivocate", Attack::Equivocation),
        Lie::by_any("double-vote", Attack::DoubleVoting),
        Lie::by_any("corrupt-reply", Attack::WrongReplies),
        Lie::by_any("false-view-change", Attack::Disruption),
        Lie::by_any("hiding-view-change", Attack::FalseLog),
        Lie::by_any("lying-new-view", Attack::FalseLog),
    ],
    overhead: text!("pBFT starts with a primary and sends no heartbeats."),
    ..Comparable::NONE
};
