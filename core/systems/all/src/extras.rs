//! What a system adds for comparisons and sweeps; it is known whether or not the system is loaded.

use quorumscope_engine::analysis::comparable::{Comparable, Counterpart};
use quorumscope_engine::analysis::sweep::ClosedForm;

macro_rules! tables {
    ($($system:ident,)*) => {
        use super::{$($system),*};

        pub(super) const COMPARABLE: &[(&str, Comparable)] =
            &[$(($system::SPEC.name, $system::EXTRAS.comparable)),*];
        pub(super) const COUNTERPARTS: &[(&str, &[Counterpart])] =
            &[$(($system::SPEC.name, $system::EXTRAS.counterparts)),*];
        const CLOSED_FORMS: &[(&str, &[ClosedForm])] =
            &[$(($system::SPEC.name, $system::EXTRAS.closed_forms)),*];
    };
}

crate::for_each_system!(tables);

/// The closed forms of a system's metrics, whether or not it is loaded.
#[must_use]
pub fn closed_forms(system: &str) -> &'static [ClosedForm] {
    let own = CLOSED_FORMS.iter().find(|(name, _)| *name == system);
    own.map_or(&[], |(_, forms)| forms)
}
