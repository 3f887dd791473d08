//! A system's entry in the registry, through which all generic code reads that system.
//!
//! The methods that return one field are generated from the table in `system.rs`. This file has the
//! lookups behind them, the state of loading, and the questions that several callers ask of a field.

use super::linked::registry;
use super::{LoadState, System, listed_names, loading};
use crate::base::problem::Absent;
use crate::declarations::attack::Attacks;
use crate::declarations::lesson::PhasePurpose;
use crate::declarations::meaning::Meaning;
use crate::declarations::point::PresetPoint;

/// A system's entry in the registry, from [`system()`](super::system()).
///
/// An entry holds only the name. It costs nothing to make, never becomes outdated when a part
/// arrives, and links no field into the page until a method reads that field.
///
/// # Panics
/// In the split page, the method of a `deferred` field panics for a listed system that is not yet
/// [`Declared`](LoadState::Declared). The player loads the system of every scenario, so read such a
/// field for a scenario's system, and never in a loop over all systems.
#[derive(Clone, Copy, Debug)]
pub struct Entry<'a> {
    pub(super) name: &'a str,
}

/// The state of loading.
impl Entry<'_> {
    /// Returns how much of the system is loaded.
    #[must_use]
    pub fn state(self) -> LoadState {
        loading::latest(self.name).map_or(LoadState::Unloaded, |(_, state)| state)
    }

    /// Returns whether the system is in the program's list, and not just added at run time.
    #[must_use]
    pub fn is_listed(self) -> bool {
        self.listed_name().is_some()
    }

    /// Returns what must be loaded before the system can run, if it is listed and cannot run yet.
    #[must_use]
    pub fn missing_to_run(self) -> Option<Absent> {
        let name = self.listed_name()?;
        (self.state() < LoadState::Runnable).then_some(Absent::System(name))
    }

    /// Returns what must be loaded before the system's presets, metrics and charts can be shown, if
    /// it is listed and not complete yet.
    #[must_use]
    pub fn missing_to_show(self) -> Option<Absent> {
        let name = self.listed_name()?;
        (self.state() < LoadState::Complete).then_some(Absent::Whole(name))
    }

    fn listed_name(self) -> Option<&'static str> {
        listed_names().get(self.row()).copied()
    }
}

/// The lookups behind the generated methods.
impl Entry<'_> {
    /// Returns the system's position in the list, which is also its index in every column. The row
    /// of a system that is not listed lies past the end of all columns.
    pub(super) fn row(self) -> usize {
        let names = listed_names().iter();
        names.take_while(|name| **name != self.name).count()
    }

    /// Returns the system's value in a column that has a row for every listed system. A system
    /// that was only added at run time has no row, so `field` reads its registration instead.
    ///
    /// This method is public only because the list of systems generates the `front_end` methods.
    #[doc(hidden)]
    pub fn read<T: Copy>(self, column: &[T], field: impl FnOnce(&System) -> T) -> Option<T> {
        let linked = column.get(self.row()).copied();
        linked.or_else(|| self.registration().map(field))
    }

    /// Like [`Self::read`], for a column that has rows only for the linked systems.
    pub(super) fn read_deferred<T: Copy>(
        self,
        column: &[T],
        field: impl FnOnce(&System) -> T,
    ) -> Option<T> {
        let linked = column.get(self.row()).copied();
        linked.or_else(|| loading::expect_declarations(self.name).map(field))
    }

    /// Returns the fields of the system that have arrived so far.
    pub(super) fn registration(self) -> Option<&'static System> {
        loading::latest(self.name).map(|(system, _)| system)
    }
}

/// The values that the table in `system.rs` cannot express.
impl Entry<'_> {
    /// Returns the names of a listed system's own script actions, whether or not it is loaded.
    #[must_use]
    pub fn action_names(self) -> &'static [&'static str] {
        let names = registry().action_names.get(self.row());
        names.copied().unwrap_or_default()
    }

    /// Returns the terms of a listed system's removable rules, whether or not it is loaded.
    #[must_use]
    pub fn removable_terms(self) -> Option<&'static [&'static str]> {
        registry().removable_terms.get(self.row()).copied()
    }

    /// Returns the purposes of the system's kinds of message. They arrive with the `gallery` fields.
    #[must_use]
    pub fn reasons(self) -> &'static [PhasePurpose] {
        let registration = self.registration();
        registration.map_or(&[], |system| system.vocabulary.reasons)
    }

    /// Like [`Self::attacks`], but returns `None` where that method would panic. The parser of
    /// links needs this, because it runs before the player.
    #[must_use]
    pub fn attacks_if_loaded(self) -> Option<Attacks> {
        if let Some(linked) = registry().columns.attacks.get(self.row()) {
            return Some(*linked);
        }
        match loading::declarations(self.name) {
            Some(system) => Some(system.attacks),
            None if self.is_listed() => None,
            None => Some(Attacks::NONE),
        }
    }
}

/// Common questions about one field.
impl Entry<'_> {
    /// Returns the point of one of the system's presets. The points are a `deferred` field.
    #[must_use]
    pub fn point(self, preset: &str) -> Option<&'static PresetPoint> {
        self.points().iter().find(|point| point.preset == preset)
    }

    /// Returns whether the system has phases that consist of messages, and not of rules. The phases
    /// are a `deferred` field.
    #[must_use]
    pub fn has_message_phases(self) -> bool {
        let first = self.phases().first();
        first.is_some_and(|phase| phase.rule.is_none())
    }

    /// Returns whether the system gives this meaning to the declaration with this name.
    #[must_use]
    pub fn means(self, name: &str, meaning: Meaning) -> bool {
        self.meanings().contains(&(name, meaning))
    }

    /// Returns the names of the declarations to which the system gives this meaning.
    pub fn names_meaning(self, meaning: Meaning) -> impl Iterator<Item = &'static str> + use<> {
        let rows = self.meanings().iter();
        rows.filter(move |(_, declared)| *declared == meaning)
            .map(|(name, _)| *name)
    }

    /// Returns the settings that list an entry for each node ([`Meaning::PerNode`]). Each comes with
    /// the length from which its list sets the number of nodes.
    pub fn per_node_settings(self) -> impl Iterator<Item = (&'static str, usize)> + use<> {
        self.meanings().iter().filter_map(|row| match *row {
            (name, Meaning::PerNode(min_length)) => Some((name, min_length.into())),
            _ => None,
        })
    }

    /// Returns the name of the property that stays unchecked until the nodes have decided. The
    /// system need not have a property of this name.
    #[must_use]
    pub fn decision_property(self) -> &'static str {
        let declared = self.names_meaning(Meaning::Termination).next();
        declared.unwrap_or("termination")
    }
}
