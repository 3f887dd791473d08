//! How the generals compare with other systems.

use quorumscope_engine::analysis::comparable::{Attack, Comparable, Lie};

pub(crate) const COMPARABLE: Comparable = Comparable {
    lies: &[
        Lie::by_any("split", Attack::Equivocation),
        Lie::by_any("both", Attack::Equivocation),
    ],
    ..Comparable::NONE
};
