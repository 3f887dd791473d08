//! Works out which single change has led from one run to the next.
//!
//! A comparison is fair only if the two runs differ in one thing. This module finds that `Cause` by
//! comparing the scenarios, and builds the run that differs from the new run in nothing else.

use crate::edit::setup::{Field, byzantine_nodes, loss, with_loss};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::experiment::Plan;
use quorumscope_engine::fault::{FaultInjection, names};
use quorumscope_engine::scenario::Scenario;
use quorumscope_systems::Presentation;
use std::rc::Rc;

/// The one thing in which two runs differ.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Cause {
    Setting(Field),
    Fault,
    Traitors,
}

/// A change of the run on the stage.
#[derive(Clone)]
pub(super) struct RunChange {
    pub(super) cause: Cause,
    /// The new run with the setting's former value, or without the fault or the traitors.
    pub(super) other: Rc<Scenario>,
}

impl RunChange {
    /// Returns the change from `older` to `newer`, or `None` if no run differs from `newer` in
    /// exactly one thing.
    pub(super) fn between(older: &Scenario, newer: &Scenario) -> Option<Self> {
        let (cause, other) = setting(older, newer, &[])
            .or_else(|| retuned_fault(older, newer))
            .or_else(|| added_faults(older, newer))?;
        Some(Self {
            cause,
            other: Rc::new(other),
        })
    }

    /// Returns whether this change and `later` are moves of the same slider.
    pub(super) fn is_continued_by(&self, later: &Self) -> bool {
        matches!(self.cause, Cause::Setting(_)) && self.cause == later.cause
    }
}

fn changed_fields(older: &Scenario, newer: &Scenario) -> Vec<Field> {
    let mut fields = Field::all(newer.spec);
    fields.retain(|field| field.differs(older, newer));
    fields
}

pub(super) fn differ_in_one_setting(older: &Scenario, newer: &Scenario) -> bool {
    older.script == newer.script && changed_fields(older, newer).len() == 1
}

/// Returns whether one of the experiments of `older` turns it into `newer`.
fn is_experiment(older: &Scenario, newer: &Scenario) -> bool {
    let mut experiments = Presentation::of(older).experiments().iter();
    experiments.any(
        |experiment| matches!(experiment.plan(older), Some(Plan::Rerun(rerun)) if *rerun == *newer),
    )
}

/// Checks whether exactly one setting has moved: a main setting, or one of the `others` on offer.
/// If so, returns the cause and the run to compare with.
///
/// A slider may take further settings with it, as the latency takes the timeouts.
pub(super) fn setting(
    older: &Scenario,
    newer: &Scenario,
    others: &[Field],
) -> Option<(Cause, Scenario)> {
    let mut moved_fields = Field::all(newer.spec);
    let main = Field::main(newer);
    moved_fields.retain(|field| main.contains(field) || others.contains(field));
    moved_fields.retain(|field| match field {
        Field::Byzantine => byzantine_nodes(older) != byzantine_nodes(newer),
        Field::Loss => loss(older) != loss(newer),
        _ => field.differs(older, newer),
    });
    // An experiment may change any field, so all of them count. Its change of the script may only
    // be the loss.
    if is_experiment(older, newer) {
        moved_fields.retain(|field| *field == Field::Loss);
        moved_fields.extend(changed_fields(older, newer));
        if older.script != newer.script && moved_fields != [Field::Loss] {
            return None;
        }
    }
    let field = match moved_fields[..] {
        [Field::Byzantine] if !byzantine_nodes(newer).is_empty() => {
            return Some(without_traitors(newer));
        }
        // Traitors and loss are written in the script, so check that no other fault was added.
        [field @ (Field::Byzantine | Field::Loss)] => {
            let is_known =
                |action: &FaultInjection| faults(older).any(|old| start(old) == start(action));
            let is_alone = faults(&with_loss(newer, 0)).all(is_known);
            return is_alone.then(|| (Cause::Setting(field), older.clone()));
        }
        // A change of size together with the traitors counts as a change of size.
        [field] | [field @ Field::Count(_), Field::Byzantine] => field,
        _ => return None,
    };
    let is_new_kind = |action: &FaultInjection| {
        let mut known = older.script.iter();
        known.all(|old| old.fault.name != action.fault.name)
    };
    if newer.script.iter().any(is_new_kind) {
        return None;
    }
    // Match faults by role rather than by node, because a move renumbers the nodes. Ignore their
    // times if the latency has moved them.
    let outline = |run: &Scenario, action: &FaultInjection| {
        let role = action
            .args
            .node("node")
            .map(|node| run.membership.role_index(node));
        let at = (field != Field::Latency).then_some(action.written_at());
        (action.fault.name, role, at)
    };
    let mut unmatched = Vec::from_iter(faults(newer).map(|action| outline(newer, action)));
    // If a fault was removed together with its node, the runs differ in two things.
    let keeps_all_faults = older.script.iter().all(|action| {
        let matching_index = unmatched
            .iter()
            .position(|new| *new == outline(older, action));
        matching_index
            .map(|index| unmatched.remove(index))
            .is_some()
            || action.is_in_baseline()
    });
    (keeps_all_faults && unmatched.is_empty()).then(|| (Cause::Setting(field), older.clone()))
}

/// Returns the name of an action and its start as written, even if the action was delayed in its
/// run.
fn start(action: &FaultInjection) -> (&'static str, Time) {
    (action.fault.name, action.written_at())
}

fn faults(run: &Scenario) -> impl Iterator<Item = &FaultInjection> {
    run.script.iter().filter(|action| !action.is_in_baseline())
}

/// Checks whether an experiment has changed a parameter of a fault, such as its time to repair.
fn retuned_fault(older: &Scenario, newer: &Scenario) -> Option<(Cause, Scenario)> {
    let outline = |action: &FaultInjection| (start(action), action.subjects());
    let is_alike = (older.script.iter().map(outline)).eq(newer.script.iter().map(outline));
    let first_slider = Presentation::of(newer).sliders.first()?;
    let field = Field::named(newer.spec, first_slider.name)?;
    (is_alike && changed_fields(older, newer).is_empty() && is_experiment(older, newer))
        .then(|| (Cause::Setting(field), older.clone()))
}

fn is_treachery(action: &FaultInjection) -> bool {
    action.args.name("behaviour").is_some() || action.fault.name == names::DICTATE
}

/// Returns the run without any traitors. Traitors act together, so they are all removed for the
/// comparison.
fn without_traitors(run: &Scenario) -> (Cause, Scenario) {
    let mut other = run.unannotated();
    other.script.retain(|action| !is_treachery(action));
    (Cause::Traitors, other)
}

/// Checks whether the script has new faults, and if so returns the run without them. Whatever else
/// has changed is in both runs.
fn added_faults(older: &Scenario, newer: &Scenario) -> Option<(Cause, Scenario)> {
    // An injection that sets up other nodes starts from a run without faults.
    let keeps_faults = older.membership == newer.membership || is_experiment(older, newer);
    // A fault that was ended does not count as new, and neither does a restart, which is a repair.
    let is_added = |action: &FaultInjection| {
        let is_same = |old: &FaultInjection| {
            start(old) == start(action) && old.unbound().args == action.unbound().args
        };
        let is_known = keeps_faults && older.script.iter().any(is_same);
        action.is_failure() && action.fault.name != names::RESTART && !is_known
    };
    let mut added = newer.script.iter().filter(|action| is_added(action));
    // Return `None` if no fault was added.
    added.clone().next()?;
    if added.any(is_treachery) {
        return Some(without_traitors(newer));
    }
    let mut other = newer.unannotated();
    other.script.retain(|action| !is_added(action));
    Some((Cause::Fault, other))
}
