//! The functions in the generated tables: each evaluates the queries of the step with a given name.

use crate::finding;
use crate::lesson::evaluation::{self, Evaluation, Outcome, Verdict};
use crate::lesson::{Step, Task};
use crate::library;
use crate::trial::Trial;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::Event;
use quorumscope_engine::world::World;
use std::cell::Cell;
use std::rc::Rc;

thread_local! {
    /// The last step, by the name that found it: one verdict takes several calls, and each lookup
    /// parses a chapter.
    static LAST: Cell<Option<(String, Rc<Step>)>> = const { Cell::new(None) };
}

fn step(name: &str) -> Option<Rc<Step>> {
    let known = LAST.take().filter(|(known, _)| known == name);
    let (name, step) = known.or_else(|| Some((name.into(), library::step(name)?)))?;
    LAST.set(Some((name, Rc::clone(&step))));
    Some(step)
}

/// The index of the correct option, if the runs confirm the step's claims.
pub(super) fn right(name: &str, runs: &[&dyn World]) -> Option<usize> {
    let confirmed = outcome(name, runs)?.refuted.is_empty();
    match &step(name)?.task {
        Task::Choice(options) if confirmed => options.iter().position(|option| option.correct),
        _ => None,
    }
}

/// The event of the first run that shows the answer.
pub(super) fn decides<'a>(name: &str, runs: &[&'a dyn World]) -> Option<&'a Event> {
    shown(&outcome(name, runs)?, *runs.first()?)
}

/// The event at which the first run has shown that it reaches the goal.
pub(super) fn reached<'a>(name: &str, runs: &[&'a dyn World]) -> Option<&'a Event> {
    let world = *runs.first()?;
    let outcome = Evaluation::of_attempt(&step(name)?, world.scenario())
        .ok()?
        .finish()
        .ok()?;
    let arrived = world.ended() || world.now() >= outcome.stop;
    shown(&outcome, world)
        .filter(|_| arrived && matches!(outcome.verdict, Some(Verdict::Reached(_))))
}

pub(super) fn trials(name: &str, set_up: &Scenario) -> Vec<Scenario> {
    let trials = step(name).and_then(|step| Some(step.goal()?.trials(set_up)));
    trials.unwrap_or_default()
}

pub(super) fn holds(name: &str, trial: &dyn World) -> bool {
    with_runs(name, &[trial], evaluation::meets_goal).unwrap_or(false)
}

pub(super) fn score(name: &str, scenario: &Scenario) -> u32 {
    let count = step(name).and_then(|step| {
        let mut scenarios = step.scenarios().ok()?;
        *scenarios.first_mut()? = scenario.clone();
        let mut runs = Evaluation::new(&step, &scenarios);
        runs.finish().ok()?;
        evaluation::score(&step, &runs.worlds())
    });
    count.map_or(u32::MAX, |count| libm::ceil(count) as u32)
}

pub(super) fn fits(name: &str, world: &dyn World, event: &Event) -> bool {
    outcome(name, &[world]).is_some_and(|outcome| outcome.accepted.contains(&event.id))
}

fn outcome(name: &str, runs: &[&dyn World]) -> Option<Outcome> {
    with_runs(name, runs, |step, runs| {
        evaluation::outcome(step, runs, false).ok()
    })
}

/// Calls `read` with the lesson step `name` and a simulation of each of its scenarios. `given`
/// holds the first simulations; the remaining ones are run here.
fn with_runs<T>(
    name: &str,
    given: &[&dyn World],
    read: impl Fn(&Step, &[&dyn World]) -> Option<T>,
) -> Option<T> {
    let step = step(name)?;
    let scenarios = step.scenarios().ok()?;
    let mut others = Trial::new(scenarios.get(given.len()..).unwrap_or_default());
    others.go_on(&mut || true);
    read(&step, &[given, &others.worlds()].concat())
}

/// The event that shows the answer if it is in the first run, or else that run's last event up to
/// `outcome.stop`.
fn shown<'a>(outcome: &Outcome, world: &'a dyn World) -> Option<&'a Event> {
    match outcome.evidence.filter(|evidence| evidence.run == 0) {
        Some(evidence) => world.event_log().event(evidence.event),
        None => finding::last(world, &|event| event.at <= outcome.stop),
    }
}
