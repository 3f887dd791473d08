//! Registers systems at run time, and records how much of each one is loaded.
//!
//! Most programs have all their systems built in, and at most [`add`] one of their own. The web page
//! starts with one system, and downloads each further one in two [`Part`]s: the first lets a run
//! play as early as possible, and the second brings what viewers need. The page also downloads the
//! declarations for the audit separately, because few scenarios are audited.

use super::linked::registry;
use super::{System, listed_names, system};
use crate::audit::{self, Accountability};
use crate::base::problem::{Absent, Problem};
use crate::declarations::wording::Vocabulary;
use crate::model::spec::Spec;
use crate::scenario::Scenario;
use crate::t;
use std::sync::{PoisonError, RwLock};

/// How much of a system a program has. Each state includes those before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum LoadState {
    /// The system cannot run. If it is listed, its `always` and `front_end` fields can be read.
    Unloaded,
    /// The system's [`Spec`] has arrived, so its scenarios can be parsed and run.
    Runnable,
    /// The `deferred` fields can be read as well. The page's default system starts in this state,
    /// so that the first screen waits for no part of a system.
    Declared,
    /// The `gallery` fields can be read as well, so nothing is missing.
    Complete,
}

/// A separately downloaded part of a system: some of its fields, and the state that the system
/// reaches with them.
///
/// Build a part in a constant. The compiler then keeps only the fields that the part holds, whereas
/// a call at run time would link the whole [`System`].
#[derive(Debug)]
pub struct Part {
    /// The fields that arrive. All other fields have their default values.
    system: System,
    state: LoadState,
}

impl Part {
    /// Returns the part that runs a system, which holds only the specification.
    #[must_use]
    pub const fn first(spec: &'static Spec) -> Self {
        Self {
            system: System::bare(spec),
            state: LoadState::Runnable,
        }
    }

    /// Returns the part that completes a system, whether or not the first part has arrived.
    ///
    /// `is_linked` says that the program's columns already hold the system's `deferred` fields. The
    /// part then leaves them out, so that nobody downloads them without the code that reads them.
    #[must_use]
    pub const fn second(whole: &System, is_linked: bool) -> Self {
        let mut system = System::bare(whole.spec);
        system.copy_gallery_fields(whole);
        system.vocabulary.reasons = whole.vocabulary.reasons;
        if !is_linked {
            system.copy_deferred_fields(whole);
            // The meanings are in a column for every system, since the parser of links reads them.
            system.vocabulary = Vocabulary {
                meanings: &[],
                ..whole.vocabulary
            };
        }
        Self {
            system,
            state: LoadState::Complete,
        }
    }
}

/// The parts that were registered at run time, oldest first. A later part of a system supersedes
/// the earlier ones.
static PARTS: RwLock<Vec<&Part>> = RwLock::new(Vec::new());

/// Registers a system and its presets, unless it is already loaded with at least as many presets.
pub fn add(system: System) {
    let mut parts = PARTS.write().unwrap_or_else(PoisonError::into_inner);
    let is_redundant = latest_among(&parts, system.spec.name).is_some_and(|(known, state)| {
        state == LoadState::Complete && known.presets.len() >= system.presets.len()
    });
    if !is_redundant {
        let state = LoadState::Complete;
        parts.push(Box::leak(Box::new(Part { system, state })));
    }
}

/// Registers a part of a listed system, unless the system has already reached that part's state.
pub fn load(part: &'static Part) {
    let mut parts = PARTS.write().unwrap_or_else(PoisonError::into_inner);
    if latest_among(&parts, part.system.spec.name).is_none_or(|(_, state)| state < part.state) {
        parts.push(part);
    }
}

/// Returns the most complete registration of a system, with the state that the system is in.
pub(super) fn latest(name: &str) -> Option<(&'static System, LoadState)> {
    latest_among(&PARTS.read().unwrap_or_else(PoisonError::into_inner), name)
}

/// Like [`latest`], for a caller that already holds the lock on [`PARTS`].
fn latest_among(parts: &[&'static Part], name: &str) -> Option<(&'static System, LoadState)> {
    if let Some(part) = parts.iter().rfind(|part| part.system.spec.name == name) {
        return Some((&part.system, part.state));
    }
    let mut built_in = registry().built_in.iter();
    let system = built_in.find(|system| system.spec.name == name)?;
    Some((system, registry().built_in_state))
}

/// Returns the registration that holds a system's `deferred` fields, if they have arrived.
pub(super) fn declarations(name: &str) -> Option<&'static System> {
    let (system, state) = latest(name)?;
    (state >= LoadState::Declared).then_some(system)
}

/// Like [`declarations`], for a reader that cannot wait. Only an unknown name gives `None`.
///
/// `xtask/release/src/isolation.rs` looks for this function by name, to prove that the code which
/// runs before the player cannot reach the panic. So the function must not be inlined.
///
/// # Panics
/// Panics if the system is listed and its fields have not arrived. A default value would be wrong,
/// and would make the page depend on the speed of the network.
#[inline(never)]
pub(super) fn expect_declarations(system: &str) -> Option<&'static System> {
    let found = declarations(system);
    assert!(
        found.is_some() || !listed_names().contains(&system),
        "the declarations of {system} are not loaded"
    );
    found
}

/// Visits the built-in systems, and then each registered part. A system can occur several times.
pub(super) fn for_each_registration(visit: impl FnMut(&'static System)) {
    let parts = PARTS.read().unwrap_or_else(PoisonError::into_inner);
    let added = parts.iter().map(|&part| &part.system);
    registry().built_in.iter().chain(added).for_each(visit);
}

/// The name under which the auditor is [`Absent`].
pub const AUDITOR: &str = "auditor";

/// The declarations for the audit that were registered at run time, by the name of their system.
static AUDITED: RwLock<Vec<(&str, &Accountability)>> = RwLock::new(Vec::new());

/// Registers the statements and offences of a system, in a program that loads them on demand.
pub fn add_accountability(system: &'static str, declared: &'static Accountability) {
    let mut audited = AUDITED.write().unwrap_or_else(PoisonError::into_inner);
    audited.push((system, declared));
}

/// Returns the statements and offences of a scenario's system, if the scenario is audited and they
/// are loaded.
pub(crate) fn accountability_of(scenario: &Scenario) -> Option<&'static Accountability> {
    if !audit::is_on(&scenario.settings) {
        return None;
    }
    let name = scenario.spec.name;
    let audited = AUDITED.read().unwrap_or_else(PoisonError::into_inner);
    let added = audited.iter().find(|(system, _)| *system == name);
    let linked = || *registry().accountability.get(system(name).row())?;
    added.map(|(_, declared)| *declared).or_else(linked)
}

/// Rejects an audited scenario until the auditor is loaded, so that no run goes unaudited.
///
/// # Errors
/// Returns a problem that names the part to load.
pub fn require_auditor(scenario: &Scenario) -> Result<(), Problem> {
    match absent_auditor().filter(|_| audit::is_on(&scenario.settings)) {
        None => Ok(()),
        absent => {
            let message = t!("is a system that is not loaded yet");
            Err(Problem::new("protocol", message).lacking(absent))
        }
    }
}

/// Returns what must be loaded to get the auditor, or `None` if the auditor is loaded. A single
/// download holds the auditor and the audit declarations of all systems.
#[must_use]
pub fn absent_auditor() -> Option<Absent> {
    let audited = AUDITED.read().unwrap_or_else(PoisonError::into_inner);
    let is_absent = registry().accountability.is_empty() && audited.is_empty();
    is_absent.then_some(Absent::System(AUDITOR))
}
