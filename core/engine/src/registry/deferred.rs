//! The declarations that the split page downloads with their system, and not with their readers.
//!
//! Every other program links them into tables. In the split page, those tables hold only the
//! default system, and any other registers its declarations with [`add`].

use super::Extras;
use super::linked::{Table, registry};
use crate::base::table;
use crate::declarations::account::Written;
use crate::declarations::attack::Attacks;
use crate::declarations::cue::Cue;
use crate::declarations::experiment::Experiment;
use crate::declarations::facts::{Facts, Violation};
use crate::declarations::needs::Need;
use crate::declarations::opening::Opening;
use crate::declarations::overview::Overview;
use crate::declarations::point::PresetPoint;
use crate::model::removable::RemovableRule;
use crate::outcome::explainer::Explainer;
use crate::outcome::timeouts::Timeout;
use crate::scenario::Scenario;
use std::sync::{PoisonError, RwLock};

/// The removable rules of a system, and those fields of its [`Extras`] that the player or a feature
/// that is fetched ahead reads. They are read only for the system of a run.
#[derive(Clone, Copy, Debug)]
pub struct Deferred {
    /// What the page says of the system as a whole.
    pub overview: Overview,
    /// The written accounts of its runs.
    pub accounts: &'static [Written],
    /// The point of each preset.
    pub points: &'static [PresetPoint],
    /// The experiments that the page offers.
    pub experiments: &'static [Experiment],
    /// What finds the reasons of its outcomes.
    pub explainer: Option<&'static Explainer>,
    /// The words for the events of its stories.
    pub cues: &'static [Cue],
    /// The facts that show a violation.
    pub facts: fn(&Violation<'_>) -> Option<Facts>,
    /// Its timeouts, and what each waits for.
    pub timeouts: &'static [Timeout],
    /// The term for each rule.
    pub rule_terms: Table<&'static str>,
    /// The opening that fits a scenario, if any.
    pub scenario_opening: fn(&Scenario) -> Option<Opening>,
    /// What each setting needs in order to have an effect.
    pub needs: &'static [Need],
    /// Adapts a scenario to the field that was edited.
    pub after_edit: fn(&mut Scenario, &str),
    /// The attacks that a link can name.
    pub attacks: Attacks,
    /// The rules that the setting `broken` can remove.
    pub removable: &'static [RemovableRule],
}

impl Deferred {
    /// Selects the fields. In a constant, this links none of the others.
    #[must_use]
    pub const fn of(extras: &Extras, removable: &'static [RemovableRule]) -> Self {
        Self {
            overview: extras.overview,
            accounts: extras.accounts,
            points: extras.points,
            experiments: extras.experiments,
            explainer: extras.explainer,
            cues: extras.cues,
            facts: extras.facts,
            timeouts: extras.timeouts,
            rule_terms: extras.rule_terms,
            scenario_opening: extras.scenario_opening,
            needs: extras.needs,
            after_edit: extras.after_edit,
            attacks: extras.attacks,
            removable,
        }
    }
}

/// The declarations that were registered at run time.
static ADDED: RwLock<Vec<(&str, &Deferred)>> = RwLock::new(Vec::new());

/// Registers the declarations of a system.
pub fn add(system: &'static str, declared: &'static Deferred) {
    let mut added = ADDED.write().unwrap_or_else(PoisonError::into_inner);
    added.push((system, declared));
}

/// A system's row of `table`, or else that `field` of its registered declarations. `None` for a
/// system that is not listed.
///
/// # Panics
/// Panics if the system is listed and its declarations have not arrived: a default would be wrong.
#[must_use]
pub fn lookup<T: Copy>(table: Table<T>, system: &str, field: fn(&Deferred) -> T) -> Option<T> {
    table::lookup(table, system).or_else(|| registered(system).map(field))
}

/// `xtask/release/src/isolation.rs` looks for this function in the parts that must not call it.
#[inline(never)]
fn registered(system: &str) -> Option<&'static Deferred> {
    let found = arrived(system);
    assert!(
        found.is_some() || !super::listed().any(|name| name == system),
        "the declarations of {system} are not loaded"
    );
    found
}

/// The declarations that a system has registered so far.
#[must_use]
pub fn arrived(system: &str) -> Option<&'static Deferred> {
    let added = ADDED.read().unwrap_or_else(PoisonError::into_inner);
    added.iter().find(|it| it.0 == system).map(|it| it.1)
}

/// The overview of a loaded system.
#[must_use]
pub fn overview(system: &str) -> Overview {
    let own = lookup(registry().overviews, system, |declared| declared.overview);
    own.unwrap_or(const { Extras::NONE.overview })
}

/// The written accounts of a loaded system.
#[must_use]
pub fn accounts(system: &str) -> &'static [Written] {
    lookup(registry().accounts, system, |declared| declared.accounts).unwrap_or_default()
}

/// The points of the presets of a loaded system.
#[must_use]
pub fn points(system: &str) -> &'static [PresetPoint] {
    lookup(registry().points, system, |declared| declared.points).unwrap_or_default()
}

/// The point of one of them.
#[must_use]
pub fn point_of(system: &str, preset: &str) -> Option<&'static PresetPoint> {
    points(system).iter().find(|point| point.preset == preset)
}
