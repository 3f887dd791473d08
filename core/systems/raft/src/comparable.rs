//! How Raft compares with other systems.

use quorumscope_engine::analysis::comparable::{Attack, Comparable, Lie};
use quorumscope_engine::text;

pub(crate) const COMPARABLE: Comparable = Comparable {
    lies: &[
        Lie::by_leader("two-stories", Attack::Equivocation),
        Lie::by_any("votes-for-all", Attack::DoubleVoting),
        Lie::by_any("yes-to-all", Attack::DoubleVoting),
        Lie::by_leader("false-answer", Attack::WrongReplies),
        Lie::by_any("huge-terms", Attack::Disruption),
        Lie::by_any("usurp", Attack::Disruption),
        Lie::by_any("false-log", Attack::FalseLog),
    ],
    overhead: text!(
        "Raft's count includes its first election, and heartbeats with their replies, which are \
        sent even without requests. A request that comes before the first leader waits for it."
    ),
    pairings: &[("same-liar-raft-and-pbft", "pbft")],
};
