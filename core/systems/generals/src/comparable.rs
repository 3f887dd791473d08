//! How the generals compare with other systems.

use quorumscope_engine::declarations::comparable::{Attack, ClassifiedBehaviour, Comparable};

pub(crate) const COMPARABLE: Comparable = Comparable {
    behaviours: &[
        ClassifiedBehaviour::by_any("split", Attack::Equivocation),
        ClassifiedBehaviour::by_any("both", Attack::Equivocation),
    ],
    ..Comparable::NONE
};
