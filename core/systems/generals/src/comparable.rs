//! Classifies the traitors' behaviours as general attacks, so that they can be compared with those
//! of other systems.

use quorumscope_engine::declarations::comparable::{Attack, ClassifiedBehaviour, Comparable};

pub(crate) const COMPARABLE: Comparable = Comparable {
    behaviours: &[
        ClassifiedBehaviour::by_any("split", Attack::Equivocation),
        ClassifiedBehaviour::by_any("both", Attack::Equivocation),
    ],
    ..Comparable::NONE
};
