//! The fields of a [`System`] that the split page downloads with it, and not with their readers.
//!
//! Every other program links them into tables. In the split page, those tables hold only the
//! default system, and any other [registers](super::add) its [`System::deferred`].

use super::linked::{Table, registry};
use super::{ADDED, System};
use crate::base::table;
use crate::declarations::account::Written;
use crate::declarations::cue::Cue;
use crate::declarations::needs::Need;
use crate::declarations::overview::{Bound, Brief, Phase, Voting};
use crate::declarations::point::PresetPoint;
use crate::scenario::Scenario;
use std::sync::PoisonError;

/// A system's row of `table`, or else that `field` of its registration. `None` for a system that is
/// neither listed nor has presets.
///
/// # Panics
/// Panics if the system is listed and its declarations have not arrived: a default would be wrong.
#[must_use]
pub fn lookup<T: Copy>(table: Table<T>, system: &str, field: fn(&System) -> T) -> Option<T> {
    table::lookup(table, system).or_else(|| registered(system).map(field))
}

/// `xtask/release/src/isolation.rs` looks for this function in the parts that must not call it.
#[inline(never)]
fn registered(system: &str) -> Option<&'static System> {
    let found = arrived(system);
    assert!(
        found.is_some() || !super::listed().any(|name| name == system),
        "the declarations of {system} are not loaded"
    );
    found
}

/// The registration of a system, once it has more than its `Spec`. Its presets tell that.
#[must_use]
pub fn arrived(system: &str) -> Option<&'static System> {
    let added = ADDED.read().unwrap_or_else(PoisonError::into_inner);
    let mut all = added.iter().copied();
    all.find(|added| added.spec.name == system && !added.presets.is_empty())
}

macro_rules! lists {
    ($($name:ident: $type:ty = $($field:ident).+,)*) => {$(
        #[doc = concat!("The `", stringify!($name), "` of a loaded system.")]
        #[must_use]
        pub fn $name(system: &str) -> &'static [$type] {
            lookup(registry().$name, system, |system| system.$($field).+).unwrap_or_default()
        }
    )*};
}

lists! {
    accounts: Written = accounts,
    points: PresetPoint = points,
    phases: Phase = phases,
    votings: Voting = votings,
    terms: (&'static str, &'static str) = vocabulary.terms,
    briefs: Brief = vocabulary.briefs,
    cues: Cue = vocabulary.cues,
    needs: Need = vocabulary.needs,
    violations: (&'static str, &'static str) = vocabulary.violations,
}

/// The point of a preset of a loaded system.
#[must_use]
pub fn point_of(system: &str, preset: &str) -> Option<&'static PresetPoint> {
    points(system).iter().find(|point| point.preset == preset)
}

/// Whether a loaded system has phases, and they consist of messages.
#[must_use]
pub fn has_message_phases(system: &str) -> bool {
    (phases(system).first()).is_some_and(|phase| phase.rule.is_none())
}

/// The condition on the settings that a scenario's algorithm needs.
#[must_use]
pub fn bound(scenario: &Scenario) -> Option<Bound> {
    lookup(registry().bounds, scenario.spec.name, |system| system.bound)?(scenario)
}
