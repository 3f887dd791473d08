//! The registry of systems: which exist, which are loaded, and what each one brings.

#[forbid(unsafe_code)]
pub mod deferred;
pub mod linked;
#[forbid(unsafe_code)]
pub mod presets;
#[forbid(unsafe_code)]
mod system;

use crate::audit::{self, Accountability};
use crate::base::problem::Absent;
use crate::base::table;
use crate::declarations::chart::Chart;
use crate::declarations::lesson::Reason;
use crate::declarations::metric::{self, Metric};
use crate::declarations::preset::Preset;
use crate::model::spec::Spec;
use crate::scenario::Scenario;
use linked::registry;
use std::sync::{PoisonError, RwLock};
pub use system::System;

/// The systems registered at run time.
static ADDED: RwLock<Vec<&System>> = RwLock::new(Vec::new());

/// Registers a system and its presets, unless it is already loaded with at least as many presets.
pub fn add(system: System) {
    let knows = |known: &System| known.spec.name == system.spec.name;
    let mut added = ADDED.write().unwrap_or_else(PoisonError::into_inner);
    let is_complete = |known: &&System| knows(known) && known.presets.len() >= system.presets.len();
    if !registry()
        .built_in
        .iter()
        .chain(added.iter().copied())
        .any(|known| is_complete(&known))
    {
        added.push(Box::leak(Box::new(system)));
    }
}

/// The name under which the auditor is [`Absent`].
pub const AUDITOR: &str = "auditor";

/// The declarations for the audit that were registered at run time.
static AUDITED: RwLock<Vec<(&str, &Accountability)>> = RwLock::new(Vec::new());

/// Registers the statements and offences of a system, in a program that loads it on demand.
pub fn add_accountability(system: &'static str, declared: &'static Accountability) {
    let mut audited = AUDITED.write().unwrap_or_else(PoisonError::into_inner);
    audited.push((system, declared));
}

/// The statements and offences of a scenario's system, if it is audited and they are loaded.
pub(crate) fn accountability_of(scenario: &Scenario) -> Option<&'static Accountability> {
    if !audit::is_on(&scenario.settings) {
        return None;
    }
    let name = scenario.spec.name;
    let audited = AUDITED.read().unwrap_or_else(PoisonError::into_inner);
    let added = audited.iter().find(|(system, _)| *system == name);
    let built_in = || table::lookup(registry().accountability, name).flatten();
    added.map(|(_, declared)| *declared).or_else(built_in)
}

/// The auditor, if it is not loaded. The page loads it like a system, with all declarations.
#[must_use]
pub fn absent_auditor() -> Option<Absent> {
    let audited = AUDITED.read().unwrap_or_else(PoisonError::into_inner);
    let is_absent = registry().accountability.is_empty() && audited.is_empty();
    is_absent.then_some(Absent::System(AUDITOR))
}

/// The loaded systems, in the order in which they were registered.
#[must_use]
pub fn known() -> Vec<&'static Spec> {
    let mut known: Vec<&'static Spec> = Vec::new();
    each(|system| {
        if !known.iter().any(|spec| spec.name == system.spec.name) {
            known.push(system.spec);
        }
    });
    known
}

/// The names of all loaded or listed systems, in menu order.
#[must_use]
pub fn names() -> Vec<&'static str> {
    let mut names: Vec<_> = listed().collect();
    each(|system| {
        if !names.contains(&system.spec.name) {
            names.push(system.spec.name);
        }
    });
    names
}

/// What must be loaded to run a system, if it is listed but not loaded.
#[must_use]
pub fn absent(name: &str) -> Option<Absent> {
    let listed = listed().find(|listed| *listed == name)?;
    find(name).is_none().then_some(Absent::System(listed))
}

/// The names of the listed systems, loaded or not, in menu order.
fn listed() -> impl Iterator<Item = &'static str> {
    registry().names.iter().copied()
}

/// The latest registration of a system, which is the most complete one.
fn latest(name: &str) -> Option<&'static System> {
    let mut latest = None;
    each(|system| {
        if system.spec.name == name {
            latest = Some(system);
        }
    });
    latest
}

/// The loaded presets of a system, in gallery order.
#[must_use]
pub fn presets_of(name: &str) -> &'static [&'static Preset] {
    latest(name).map_or(&[], |system| system.presets)
}

/// The explanations of a system's phases; empty if it has none.
#[must_use]
pub fn reasons_of(name: &str) -> &'static [Reason] {
    latest(name).map_or(&[], |system| system.vocabulary.reasons)
}

/// The metrics of a system, in report order.
#[must_use]
pub fn metrics_of(name: &str) -> &'static [&'static Metric] {
    latest(name).map_or(metric::DEFAULTS, |system| system.metrics)
}

/// The charts of a system, in tab order.
#[must_use]
pub fn charts_of(name: &str) -> &'static [&'static Chart] {
    latest(name).map_or(&[], |system| system.charts)
}

fn each(mut visit: impl FnMut(&'static System)) {
    let added = ADDED.read().unwrap_or_else(PoisonError::into_inner);
    registry()
        .built_in
        .iter()
        .chain(added.iter().copied())
        .for_each(&mut visit);
}

/// The loaded system with this name.
#[must_use]
pub fn find(name: &str) -> Option<&'static Spec> {
    known().into_iter().find(|spec| spec.name == name)
}

/// The default system, used by a scenario that names none.
pub fn first() -> &'static Spec {
    registry().built_in[0].spec
}
