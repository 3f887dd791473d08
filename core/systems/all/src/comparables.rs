//! Per-system metadata for comparisons, available before a system is loaded.

use quorumscope_engine::declarations::comparable::{Comparable, Counterpart};

macro_rules! tables {
    ($($system:ident,)*) => {
        use super::{$($system),*};

        pub(super) const COMPARABLE: &[(&str, Comparable)] =
            &[$(($system::SPEC.name, $system::SYSTEM.comparable)),*];
        pub(super) const COUNTERPARTS: &[(&str, &[Counterpart])] =
            &[$(($system::SPEC.name, $system::SYSTEM.counterparts)),*];
    };
}

crate::for_each_system!(tables);
