//! Lists the inputs of a scenario that can cause an outcome, and builds the scenario without them.
//!
//! An input is a script action or a setting that differs from its default. Inputs that belong
//! together, such as a crash and its restart, form a *factor*, and a replay removes a factor as a
//! whole.

use super::diagnosis::Finding;
use crate::outcome::explainer;
use crate::outcome::measure::{Fault, Record};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::fault::FaultInjection;
use quorumscope_engine::model::removable;
use quorumscope_engine::model::workload::{CONCURRENCY, RATE, REQUEST_BYTES};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::scenario::resize::resized;
use quorumscope_engine::scenario::top_level::{self, FieldType, Purpose};
use serde_json::{Value, json};

/// If more actions than this have the same type, they are removed only together.
const MAX_SEPARATE: usize = 6;

/// Up to this many faults that differ only in their node are also dropped one by one.
const MAX_SPLIT: usize = 3;

/// An input without which the failure of a run is gone or smaller, as a replay has shown.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Cause {
    /// The action at this index of the script.
    Action(usize),
    /// The field at this path of the scenario, such as `latency` or `settings.w`.
    Setting(String),
}

impl Cause {
    /// Returns the JSON for this cause in a report.
    pub(crate) fn to_value(&self) -> Value {
        match self {
            Self::Action(index) => json!({ "action": index }),
            Self::Setting(path) => json!({ "setting": path }),
        }
    }

    /// Returns the script action that this cause refers to, or `None` for a setting.
    #[must_use]
    pub fn action<'a>(&self, scenario: &'a Scenario) -> Option<&'a FaultInjection> {
        match self {
            Self::Action(index) => scenario.script.get(*index),
            Self::Setting(_) => None,
        }
    }
}

/// Inputs that are dropped together, such as a crash and its restart.
pub(crate) type Factor = Vec<Cause>;

/// Returns the script actions that make up `faults`.
pub(crate) fn actions<'a>(faults: impl IntoIterator<Item = &'a Fault>) -> Factor {
    let indices = faults.into_iter().flat_map(|fault| &fault.indices);
    indices.map(|index| Cause::Action(*index)).collect()
}

/// Returns whether a fault is one of `causes`.
pub(crate) fn is_among(fault: &Fault, causes: &[Cause]) -> bool {
    causes.contains(&Cause::Action(fault.indices[0]))
}

/// Returns the faults that acted, as factors. Faults that differ only in their node form one
/// factor.
pub(crate) fn faults(run: &Record) -> Vec<Factor> {
    // Group the faults that are alike, and all faults of a type that is too numerous to try one by
    // one.
    let mut groups: Vec<Vec<&Fault>> = Vec::new();
    for fault in run.acted() {
        let is_of_type = |other: &Fault| other.action.fault.name == fault.action.fault.name;
        let are_many = run
            .acted()
            .filter(|begun| is_of_type(begun))
            .nth(MAX_SEPARATE)
            .is_some();
        match groups
            .iter_mut()
            .find(|group| are_many && is_of_type(group[0]) || group[0].is_like(fault))
        {
            Some(group) => group.push(fault),
            None => groups.push(vec![fault]),
        }
    }
    // In a small group, a single member may be what matters, so each is also tried alone.
    let small = groups
        .iter()
        .filter(|group| (2..=MAX_SPLIT).contains(&group.len()));
    let members = Vec::from_iter(small.flatten().map(|fault| actions([*fault])));
    members
        .into_iter()
        .chain(groups.into_iter().map(actions))
        .collect()
}

/// Returns the settings that differ from their defaults and might explain the finding.
///
/// If the failure `needs_faults`, only settings that decide how many faults are tolerated count. Of
/// the workload, only the load counts, because the rest defines the task.
pub(crate) fn settings(run: &Record, finding: &Finding, needs_faults: bool) -> Vec<Factor> {
    let setup = &run.setup;
    let document = run.setup.canonical();
    // The canonical document omits defaults, so each field in it is a changed setting.
    let fields = top_level::ALL.iter().filter(|field| {
        field.purpose == Purpose::SetUp
            && field.value_type != FieldType::Section
            && document.get(field.name).is_some()
    });
    let mut paths = Vec::from_iter(fields.map(|field| String::from(field.name)));
    for section in ["cast", "settings", "workload"] {
        let fields = document[section].as_object().into_iter().flatten();
        paths.extend(fields.map(|(name, _)| format!("{section}.{name}")));
    }
    // Keep the settings that could be causes. `role_at` recognises a setting that sets the size of
    // a role.
    let bound_setting = run.bound.as_ref().map_or("", |bound| bound.setting);
    paths.retain(|path| match (role_at(setup, path), path.split_once('.')) {
        // Any cheaper run finishes sooner, which explains nothing.
        _ if matches!(finding, Finding::OutOfTime(_)) => path == "until_ms",
        // A longer queue or timeout only outlasts a short burst of too much load.
        (None, _) if run.overload().is_some() => path == &format!("workload.{}", RATE.name),
        (_, Some(("settings", name))) if explainer(setup).task.contains(&name) => false,
        (Some(0), _) if run.exceeded_bound().is_some() => {
            setup.membership.count(0) < setup.spec.roles[0].default_count
        }
        // In a cluster of another size, the faults would strike elsewhere.
        (Some(_), _) if run.acted().count() > 0 => false,
        (_, Some(("settings", name))) if [bound_setting, removable::SETTING].contains(&name) => {
            true
        }
        (_, Some(("workload", name)))
            if ![RATE.name, REQUEST_BYTES.name, CONCURRENCY.name].contains(&name) =>
        {
            false
        }
        // A timeout is short only in relation to the latency.
        _ if path == "latency" && matches!(finding, Finding::TimeoutTooShort) => true,
        _ => !needs_faults || path == "quorum",
    });
    Vec::from_iter(paths.into_iter().map(|path| vec![Cause::Setting(path)]))
}

/// Returns the scenario with these actions postponed beyond its end, if removing them would
/// renumber a random fault.
///
/// The random choices of a fault depend on its index in the script, so a renumbered fault would
/// strike other messages.
pub(crate) fn postponed(scenario: &Scenario, causes: &[Cause]) -> Option<Scenario> {
    let mut changed = scenario.unannotated();
    let mut follows_removal = false;
    let mut renumbers_random_fault = false;
    for (index, action) in changed.script.iter_mut().enumerate() {
        action.unbind();
        if causes.contains(&Cause::Action(index)) {
            // A postponed action is not meant to strike, so it must not count as a miss.
            action.must_act = false;
            (action.at, action.until, follows_removal) = (scenario.until + Span(1), None, true);
        } else {
            renumbers_random_fault |= follows_removal && action.is_random();
        }
    }
    renumbers_random_fault.then_some(changed)
}

/// Returns the scenario in which `actions` do not occur, and the other actions keep their random
/// choices.
pub(crate) fn lacking(scenario: &Scenario, actions: &[Cause]) -> Option<Scenario> {
    postponed(scenario, actions).or_else(|| without(scenario, actions))
}

/// Returns the index of the role whose size the field at `path` sets.
pub(crate) fn role_at(scenario: &Scenario, path: &str) -> Option<usize> {
    match path.strip_prefix("cast.") {
        Some(plural) => scenario
            .spec
            .roles
            .iter()
            .position(|role| role.plural == plural),
        None => top_level::find(path)?.role(scenario.spec),
    }
}

/// Returns the scenario without the actions in `causes`, and with the settings in `causes` at their
/// defaults.
///
/// Returns `None` if the scenario lacks one of the causes, or if the result would be invalid.
#[must_use]
pub fn without(scenario: &Scenario, causes: &[Cause]) -> Option<Scenario> {
    let mut changed = scenario.unannotated();
    let mut script = Vec::from_iter(scenario.script.iter().map(Some));
    let mut paths = Vec::new();
    for cause in causes {
        match cause {
            Cause::Action(index) => *script.get_mut(*index)? = None,
            Cause::Setting(path) => paths.push(path.as_str()),
        }
    }
    changed.script = script
        .into_iter()
        .flatten()
        .map(FaultInjection::unbound)
        .collect();
    // Reset the sizes of roles first. Give up if the default size would lose any of the script's
    // actions.
    for role in paths.iter().filter_map(|path| role_at(scenario, path)) {
        let membership = changed
            .membership
            .with(role, scenario.spec.roles[role].default_count);
        let (default_size, lost) = resized(&changed, membership, &[]);
        changed = lost.is_empty().then_some(default_size)?;
    }
    // Reset the other settings by removing them from the document and parsing it again.
    let mut document = changed.canonical();
    for path in paths
        .into_iter()
        .filter(|path| role_at(scenario, path).is_none())
    {
        let (section, name) = match path.split_once('.') {
            Some((section, name)) => (document.get_mut(section)?, name),
            None => (&mut document, path),
        };
        section.as_object_mut()?.remove(name)?;
    }
    Scenario::from_value(&document)
        .ok()
        .filter(|parsed| parsed.spec.name == scenario.spec.name)
}
