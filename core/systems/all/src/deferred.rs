//! The declarations of a system that the split page downloads with that system.
//!
//! There, these functions panic for a system that is not loaded. So call them with the system of a
//! scenario, never in a loop over all systems. Every other program has all declarations.

use crate::list::BARE;
use quorumscope_engine::declarations::attack::Attacks;
use quorumscope_engine::declarations::demo::curve;
use quorumscope_engine::declarations::experiment::Experiment;
use quorumscope_engine::declarations::facts::{Facts, Violation};
use quorumscope_engine::declarations::opening::{Opening, Panel};
use quorumscope_engine::model::removable::RemovableRule;
use quorumscope_engine::outcome::timeouts::Timeout;
use quorumscope_engine::registry::charts_of;
pub use quorumscope_engine::registry::deferred::{
    accounts, bound, has_message_phases, phases, point_of, points, votings,
};
use quorumscope_engine::registry::deferred::{arrived, lookup};
use quorumscope_engine::registry::linked::Table;
use quorumscope_engine::scenario::Scenario;

macro_rules! accessor {
    ([$($system:ident)*] $field:ident: $type:ty) => {
        #[doc = concat!("The `", stringify!($field), "` of a loaded system.")]
        #[must_use]
        pub fn $field(system: &str) -> $type {
            const TABLE: Table<$type> = &[$((crate::$system::SPEC.name, crate::$system::SYSTEM.$field)),*];
            lookup(TABLE, system, |it| it.$field).unwrap_or(const { BARE.$field })
        }
    };
}

/// Defines the accessors, with tables of the systems whose declarations are linked.
macro_rules! accessors {
    ($($system:ident,)*) => {
        accessor!([$($system)*] experiments: &'static [Experiment]);
        accessor!([$($system)*] facts: fn(&Violation<'_>) -> Option<Facts>);
        accessor!([$($system)*] timeouts: &'static [Timeout]);
        accessor!([$($system)*] scenario_opening: fn(&Scenario) -> Option<Opening>);
        accessor!([$($system)*] after_edit: fn(&mut Scenario, &str));
        accessor!([$($system)*] attacks: Attacks);
        accessor!([$($system)*] figures: Option<[&'static str; 2]>);
        accessor!([$($system)*] removable: &'static [RemovableRule]);

        /// Like [`attacks`], for code that runs before the player: `None` until they have arrived.
        #[must_use]
        pub fn loaded_attacks(system: &str) -> Option<Attacks> {
            const TABLE: Table<Attacks> = &[$((crate::$system::SPEC.name, crate::$system::SYSTEM.attacks)),*];
            let linked = TABLE.iter().find(|it| it.0 == system).map(|it| it.1);
            let unlisted = (!crate::declared::NAMES.contains(&system)).then_some(Attacks::NONE);
            linked.or_else(|| Some(arrived(system)?.attacks)).or(unlisted)
        }

    };
}

#[cfg(any(feature = "every-system", not(feature = "split")))]
crate::for_each_system!(accessors);
// The default system plays before any part has arrived, so its declarations stay with their readers.
#[cfg(all(feature = "split", not(feature = "every-system")))]
accessors!(pbft,);

macro_rules! all {
    ($($system:ident,)*) => {
        /// Registers every system with all of its declarations, as the split page's worker must.
        pub fn add_every_system() {
            use crate::{$($system),*};
            $(
                if let Some(declared) = const { $system::SYSTEM.accountability } {
                    crate::add_accountability(const { $system::SPEC.name }, declared);
                }
                crate::add(const { $system::SYSTEM.deferred() });
            )*
        }
    };
}

crate::for_each_system!(all);

/// The initial view of a scenario: its system's, unless it shows another of that system's subjects.
#[must_use]
pub fn opening(scenario: &Scenario) -> Opening {
    let system = scenario.spec.name;
    let mut opening = scenario_opening(system)(scenario).unwrap_or_else(|| Opening::of(system));
    if !crate::Presentation::of(scenario).sliders.is_empty() {
        let chart = charts_of(system)
            .iter()
            .position(|chart| chart.name == curve::NAME);
        opening.panel = chart.map_or(opening.panel, |index| Panel::Chart(index as u8));
    }
    opening
}
