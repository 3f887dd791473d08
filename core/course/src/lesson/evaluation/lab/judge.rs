//! Decides whether a program passes one of a lab's fixed runs, and explains a failure to the
//! learner.
//!
//! A run fails if a condition of the goal is false. Since a false condition says little to a
//! learner, [`judge`] looks for a more helpful cause, such as a violated property or an unanswered
//! request. [`Exercised`] tracks which properties the runs have actually checked.

use crate::lesson::evaluation::scope;
use crate::lesson::{Goal, Query, Step};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::programmable::{self, Diagnosis};
use quorumscope_engine::t;
use quorumscope_engine::world::World;
use quorumscope_exploration::search::Coverage;
use quorumscope_export::source::SourceError;

/// When and why a run fails.
pub(super) struct Cause {
    /// A clause or sentence for the learner.
    pub(super) description: String,
    pub(super) diagnosis: Diagnosis,
}

impl Cause {
    /// Creates a cause without clues.
    pub(super) fn new(at: Time, description: String) -> Self {
        let mut diagnosis = Diagnosis::default();
        diagnosis.at = at;
        Self {
            description,
            diagnosis,
        }
    }
}

/// Returns why the run at `index` fails, or `None` if it passes.
///
/// That run has either ended, or was stopped at a violation of a property that the goal requires.
/// Its events are recorded only if a query can read them. The other `worlds` have finished only if
/// the goal names one of them.
pub(super) fn judge(
    step: &Step,
    goal: &Goal,
    worlds: &[&dyn World],
    index: usize,
) -> Result<Option<Cause>, SourceError> {
    let world = worlds[index];
    // A goal's conditions read the first run, so the run to judge takes that place.
    let mut runs = worlds.to_vec();
    runs[0] = world;
    let Some(unmet) = goal.unmet(&scope(step, &runs)?)? else {
        return Ok(None);
    };
    // Collect the possible causes. The preferred cause is a violation, then an unanswered request,
    // and last the false condition itself.
    let condition = unmet.problem.to_string();
    let unanswered =
        programmable::first_unanswered(world).filter(|_| condition.contains("all_answered"));
    let unanswered = unanswered.map(|(at, request)| {
        let description = t!(
            "Every request must succeed, but one did not: {request}",
            request
        );
        Cause::new(at, description)
    });
    let is_required = |name: &str| {
        goal.conditions
            .iter()
            .any(|condition| condition.requires(name))
    };
    let violation = if goal.needs_violation() {
        first_violation_of(world, is_required).or_else(|| missing_violation(goal, world))
    } else {
        first_violation(world)
    };
    let description = match unsent_type(&condition, world) {
        Some(message_name) => t!(
            "No message has the type “{message_name}”, which the lab requires: {condition}",
            message_name,
            condition
        ),
        None => condition,
    };
    Ok(violation
        .or(unanswered)
        .or(Some(Cause::new(world.now(), description))))
}

/// Returns a message type that the condition demands with `messages(TYPE) > 0`, and that the run
/// lacks.
fn unsent_type<'a>(condition: &'a str, world: &dyn World) -> Option<&'a str> {
    let calls = condition.split("messages(").skip(1);
    let required_types = calls
        .filter_map(|call| call.split_once(')'))
        .filter(|call| call.1.starts_with(" > 0"));
    required_types
        .map(|demand| demand.0)
        .find(|name| world.kinds().iter().all(|kind| kind.name != *name))
}

/// If the goal needs a violation that the run lacks, returns a cause that says so and describes
/// what happened instead.
fn missing_violation(goal: &Goal, world: &dyn World) -> Option<Cause> {
    let mut needed = goal.conditions.iter().filter_map(Query::needed_violation);
    // Find a condition for which none of the named properties was violated. A condition without
    // names accepts any property.
    let unviolated = needed.find_map(|names| {
        let is_named = |text: &str| names.iter().any(|name| name.eq_ignore_ascii_case(text));
        let properties = world.properties().iter();
        let candidates: Vec<_> = properties
            .filter(|status| names.is_empty() || is_named(status.promise.name))
            .collect();
        candidates
            .iter()
            .all(|status| status.holds())
            .then_some(candidates)
    })?;
    let (at, actual_course) = programmable::account(world).unwrap_or((world.now(), String::new()));
    let description = match unviolated[..] {
        [only] => t!(
            "“{property}” must be violated, but is not. {reason}",
            property = world.scenario().spec.property_title(only.promise.name),
            reason = actual_course
        ),
        _ => t!(
            "The run lacks the violation that the goal asks for. {reason}",
            reason = actual_course
        ),
    };
    Some(Cause::new(at, description.trim_end().into()))
}

/// Tracks which properties the runs of a lab have checked, and which they have left unchecked.
#[derive(Default)]
pub(super) struct Exercised {
    /// What the search has covered.
    pub(super) searched: Coverage,
    checked: Vec<&'static str>,
    /// The properties that a fixed run has left unchecked, each with its index and the reason.
    unchecked: Vec<(usize, &'static str, String)>,
}

impl Exercised {
    /// Records which properties were checked in a fixed run that has passed.
    pub(super) fn note(&mut self, world: &dyn World) {
        let scenario = world.scenario();
        for (index, status) in world.properties().iter().enumerate() {
            let name = status.promise.name;
            if status.checked {
                self.checked.push(name);
            } else if programmable::applies(scenario, status.promise)
                && self
                    .unchecked
                    .iter()
                    .all(|(_, known_name, _)| *known_name != name)
            {
                let description = t!(
                    "“{property}” was not checked in any run. {reason}",
                    property = scenario.spec.property_title(name),
                    reason = world.why_unchecked(index).unwrap_or_default()
                );
                self.unchecked.push((index, name, description));
            }
        }
    }

    /// Returns the name of each property that no run has checked, with an explanation for the
    /// learner.
    pub(super) fn unchecked(&self) -> impl Iterator<Item = (&'static str, &str)> {
        let is_searched = |index| {
            self.searched
                .checked
                .get(index)
                .is_some_and(|runs| *runs > 0)
        };
        let entries = self.unchecked.iter();
        entries
            .filter(move |(index, name, _)| !self.checked.contains(name) && !is_searched(*index))
            .map(|(_, name, description)| (*name, description.trim_end()))
    }
}

/// Returns the run's earliest violation of any property.
pub(super) fn first_violation(world: &dyn World) -> Option<Cause> {
    first_violation_of(world, |_| true)
}

/// Returns the run's earliest violation among the properties whose names `is_chosen` accepts.
fn first_violation_of(world: &dyn World, is_chosen: impl Fn(&str) -> bool) -> Option<Cause> {
    let properties = world.properties().iter().enumerate();
    let violated = properties
        .filter(|(_, status)| is_chosen(status.promise.name))
        .filter_map(|(index, status)| Some((index, status.promise, status.witnesses.first()?)));
    let (index, property, witness) = violated.min_by_key(|(.., witness)| witness.at)?;
    let title = world.scenario().spec.property_title(property.name);
    let cause = Cause::new(witness.at, format!("{title}: {}", witness.says));
    Some(Cause {
        diagnosis: programmable::diagnose(world, index).unwrap_or(cause.diagnosis),
        ..cause
    })
}
