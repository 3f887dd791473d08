//! The inputs of a scenario that can be the cause of an outcome, and the scenario without them.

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

/// More actions of one type than this are dropped only together.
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
    /// Its entry in a report.
    pub(crate) fn to_value(&self) -> Value {
        match self {
            Self::Action(index) => json!({ "action": index }),
            Self::Setting(path) => json!({ "setting": path }),
        }
    }

    /// Its action in a scenario, if it is one.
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

/// The script actions of some faults.
pub(crate) fn actions<'a>(faults: impl IntoIterator<Item = &'a Fault>) -> Factor {
    let indices = faults.into_iter().flat_map(|fault| &fault.indices);
    indices.map(|index| Cause::Action(*index)).collect()
}

/// Whether a fault is one of these causes.
pub(crate) fn is_among(fault: &Fault, causes: &[Cause]) -> bool {
    causes.contains(&Cause::Action(fault.indices[0]))
}

/// The faults that acted. Those that differ only in their node are one factor.
pub(crate) fn faults(run: &Record) -> Vec<Factor> {
    let mut groups: Vec<Vec<&Fault>> = Vec::new();
    for fault in run.acted() {
        let is_of_type = |it: &Fault| it.action.fault.name == fault.action.fault.name;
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
    // Of a few, one alone may be what matters.
    let small = groups
        .iter()
        .filter(|group| (2..=MAX_SPLIT).contains(&group.len()));
    let members = Vec::from_iter(small.flatten().map(|fault| actions([*fault])));
    members
        .into_iter()
        .chain(groups.into_iter().map(actions))
        .collect()
}

/// The settings that differ from their defaults. If the failure `needs_faults`, they are only those
/// that decide how many faults are tolerated. Of the workload only the load counts: the rest is the task.
pub(crate) fn settings(run: &Record, finding: &Finding, needs_faults: bool) -> Vec<Factor> {
    let setup = &run.setup;
    let document = run.setup.canonical();
    let fields = top_level::ALL.iter().filter(|it| {
        it.purpose == Purpose::SetUp
            && it.value_type != FieldType::Section
            && document.get(it.name).is_some()
    });
    let mut paths = Vec::from_iter(fields.map(|field| String::from(field.name)));
    for section in ["cast", "settings", "workload"] {
        let fields = document[section].as_object().into_iter().flatten();
        paths.extend(fields.map(|(name, _)| format!("{section}.{name}")));
    }
    let of_bound = run.bound.as_ref().map_or("", |bound| bound.setting);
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
        (_, Some(("settings", name))) if [of_bound, removable::SETTING].contains(&name) => true,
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

/// The scenario in which these actions never begin, if dropping them would renumber a random fault.
/// Its draws depend on its index, so it would then strike other messages.
pub(crate) fn postponed(scenario: &Scenario, causes: &[Cause]) -> Option<Scenario> {
    let mut changed = scenario.unannotated();
    let mut has_gap = false;
    let mut is_redrawn = false;
    for (index, action) in changed.script.iter_mut().enumerate() {
        action.unbind();
        if causes.contains(&Cause::Action(index)) {
            // It is not meant to strike, so it cannot miss.
            action.must_act = false;
            (action.at, action.until, has_gap) = (scenario.until + Span(1), None, true);
        } else {
            is_redrawn |= has_gap && action.is_random();
        }
    }
    is_redrawn.then_some(changed)
}

/// The scenario in which these actions do not occur, and the others keep their random draws.
pub(crate) fn lacking(scenario: &Scenario, actions: &[Cause]) -> Option<Scenario> {
    postponed(scenario, actions).or_else(|| without(scenario, actions))
}

/// The index of the role whose size a path sets.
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

/// The scenario without these actions, and with these settings at their defaults. `None` if it lacks
/// one of them, or would be invalid.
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
    for role in paths.iter().filter_map(|path| role_at(scenario, path)) {
        let membership = changed
            .membership
            .with(role, scenario.spec.roles[role].default_count);
        let (default_size, lost) = resized(&changed, membership, &[]);
        changed = lost.is_empty().then_some(default_size)?;
    }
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
        .filter(|it| it.spec.name == scenario.spec.name)
}
