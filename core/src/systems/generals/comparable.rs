//! How the generals compare with other systems.

use crate::analysis::comparable::{Attack, Comparable, Lie};

pub(in crate::systems) const COMPARABLE: Comparable = Comparable {
    lies: &[
        Lie::by_any("split", Attack::Equivocation),
        Lie::by_any("both", Attack::Equivocation),
    ],
    ..Comparable::NONE
};
