//! Executes the runs of a step, and computes the step's figures, answer and verdict from them.
//!
//! An [`Evaluation`] works in small slices, so that the page stays responsive while it runs. It
//! first plays each of the step's runs to its end. If a learner has attempted a goal that has test
//! runs, it then plays those one at a time. Finally it evaluates the step's queries over the
//! finished runs, which gives the [`Outcome`].
//!
//! A lab, in which the learner writes a program, has its own tests in the submodule `lab`.

pub(super) mod lab;
mod rows;

use super::prose::Computed;
use super::query::{Scope, Value};
use super::{Exhibit, Figures, Goal, Prose, Query, Ruling, Step, Task};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_engine::trace::EventId;
use quorumscope_engine::world::{World, open};
use quorumscope_export::source::SourceError;
use rows::equivalents;
use std::rc::Rc;

/// The maximum number of events in all runs of a step together. The limit exists because all events
/// are kept in memory.
pub const MAX_EVENTS: u64 = 3_000_000;
/// The number of simulation steps between two checks of the time budget.
const SLICE: u64 = 2_000;
/// The number of simulation steps in a slice of a user's program, where a single step may take a
/// tenth of a second.
const PROGRAM_SLICE: u64 = 4;

/// The evaluation of a step's runs, which advances in slices in the background.
pub struct Evaluation {
    step: Rc<Step>,
    worlds: Vec<Box<dyn World>>,
    /// The number of `worlds` that have finished.
    finished: usize,
    /// Whether the first run is an attempt at the step's goal.
    attempted: bool,
    /// The test runs of an attempted set-up that have not passed yet. The last entry is the current
    /// run.
    trials: Vec<Scenario>,
    trial: Option<Box<dyn World>>,
    /// Whether to skip the runs that are neither shown nor read by a query.
    skips_unread: bool,
    lab: Option<Box<dyn ProgramTests>>,
    result: Option<Result<Outcome, SourceError>>,
}

/// The tests of a lab. They are behind a trait so that only programs that call
/// [`Evaluation::of_attempt`] link their code.
trait ProgramTests {
    /// Does one slice of work. Returns the outcome once the tests have finished.
    fn advance(&mut self) -> Result<Option<Outcome>, SourceError>;

    /// Returns the lab's fixed runs, which the lesson lists.
    fn worlds(&self) -> Vec<&dyn World>;

    /// Returns the number of runs that have finished, including the runs of the search.
    fn finished_runs(&self) -> usize;

    /// Returns the lab's step, and the scenario of its first run with the tested program.
    fn program(&self) -> (&Rc<Step>, &Scenario);
}

/// The results of evaluating a step's queries over its finished runs.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Outcome {
    /// The values of the step's placeholders.
    pub figures: Figures,
    /// The simulated time at which the run is paused when the step opens.
    pub start: Time,
    /// The simulated time at which playback stops to show the answer; by default the end of the
    /// displayed runs.
    pub stop: Time,
    /// The event that proves the answer, if the lesson names one.
    pub evidence: Option<Moment>,
    /// The evidence that the step shows with its answer.
    pub exhibits: Vec<Exhibit>,
    /// The times of the events in the displayed runs that the step names. These are the step's
    /// `evidence`, and the events whose time is read by its text, its `figures` or its `show` list.
    pub named_times: Vec<Time>,
    /// The answer to a numeric question.
    pub number: Option<f64>,
    /// The index of the one option whose condition holds, in a question that varies.
    pub option: Option<usize>,
    /// In the plain layout, the index of the result that applies.
    pub result: Option<usize>,
    /// The events of the first run that are correct selections, in order.
    pub accepted: Vec<EventId>,
    /// The times of the events in `accepted`.
    pub(super) accepted_at: Vec<Time>,
    /// The events that describe the same action as an accepted event, in another row of the log.
    pub(super) equivalent: Vec<EventId>,
    /// What the logs prove, in an accusation.
    pub ruling: Option<Ruling>,
    /// The verdict on an attempt at a goal.
    pub verdict: Option<Verdict>,
    /// The reason why a program fails a lab, worded for the learner. `stop` is then the moment that
    /// shows the cause.
    pub failure: Option<String>,
    /// The lines that explain the failure, each with its moment in the failing run.
    pub clues: Vec<(Time, String)>,
    /// The properties that no run of a lab has checked, if that is why the program fails.
    pub(super) unchecked: Vec<String>,
    /// An error for each of the lesson's assertions (`claims`) that is false in these runs.
    pub refuted: Vec<SourceError>,
    /// An error for each placeholder or moment that has no value in these runs.
    pub missing: Vec<SourceError>,
}

/// An event of one of a step's runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Moment {
    /// The index of the run.
    pub run: usize,
    /// The event's identifier in that run.
    pub event: EventId,
    /// The simulated time of the event.
    pub at: Time,
}

/// The verdict on an attempt at a goal, judged on whole runs.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub enum Verdict {
    /// The goal is reached, with one to three stars if it is scored.
    Reached(Option<u8>),
    /// The goal is missed; holds the first condition that fails.
    Missed(SourceError),
    /// The set-up fails in this test run.
    FailedTest(Box<Scenario>),
    /// The attempt changes something that the goal does not allow. Holds a sentence that tells the
    /// learner what.
    NotAllowed(String),
}

impl Evaluation {
    /// Prepares to evaluate a step with these scenarios, which are its [`Step::scenarios`],
    /// possibly with other seeds.
    #[must_use]
    pub fn new(step: &Rc<Step>, scenarios: &[Scenario]) -> Self {
        Self {
            step: Rc::clone(step),
            worlds: scenarios.iter().map(recording).collect(),
            finished: 0,
            attempted: false,
            trials: Vec::new(),
            trial: None,
            skips_unread: false,
            lab: None,
            result: None,
        }
    }

    /// Prepares a step's runs for a learner with this seed, if any; it applies only if the step
    /// [has a personal seed](Step::has_personal_seed).
    ///
    /// # Errors
    /// Fails as [`Step::scenarios`] does.
    pub fn of_learner(step: &Rc<Step>, seed: Option<u64>) -> Result<Self, SourceError> {
        Ok(Self::new(step, &step.scenarios_of_learner(seed)?))
    }

    /// Prepares to judge a learner's scenario, which takes the place of the step's first run. In a
    /// lab, the scenario's program replaces the starter program in every run.
    ///
    /// # Errors
    /// Fails as [`Step::scenarios`] does.
    pub fn of_attempt(step: &Rc<Step>, attempt: &Scenario) -> Result<Self, SourceError> {
        if let Some(goal) = step.goal().filter(|goal| goal.is_lab())
            && let Some(given) = step.runs.first()
            && goal.objection(&given.scenario()?, attempt).is_none()
        {
            return Self::of_program(step, attempt);
        }
        Self::of_changed_run(step, attempt)
    }

    /// Does the same as [`Self::of_attempt`] for a step that is not a lab, without linking the code
    /// that tests labs.
    ///
    /// # Errors
    /// Fails as [`Step::scenarios`] does.
    pub fn of_changed_run(step: &Rc<Step>, attempt: &Scenario) -> Result<Self, SourceError> {
        let mut scenarios = step.scenarios()?;
        let (Some(goal), Some(given)) = (step.goal(), scenarios.first()) else {
            return Ok(Self::new(step, &scenarios));
        };
        if let Some(objection) = goal.objection(given, attempt) {
            let mut evaluation = Self::new(step, &[]);
            evaluation.result = Some(Ok(Outcome {
                verdict: Some(Verdict::NotAllowed(objection)),
                ..Outcome::default()
            }));
            return Ok(evaluation);
        }
        // For a fair comparison, the other runs use the learner's seed too.
        if given.seed != attempt.seed {
            scenarios
                .iter_mut()
                .for_each(|scenario| scenario.seed = attempt.seed);
        }
        scenarios[0] = attempt.clone();
        let mut evaluation = Self::new(step, &scenarios);
        evaluation.attempted = true;
        evaluation.trials = goal.trials(attempt);
        // The test runs are taken from the end of the list.
        evaluation.trials.reverse();
        if goal.is_tested() && evaluation.trials.is_empty() {
            evaluation.result = Some(Ok(Outcome {
                verdict: Some(Verdict::NotAllowed(
                    t!("This set-up has too few servers for the test.").into(),
                )),
                ..Outcome::default()
            }));
        }
        Ok(evaluation)
    }

    /// Skips the runs that are neither shown nor read by a query, such as the hidden tests of a
    /// lab.
    #[must_use]
    pub const fn without_unread_runs(mut self) -> Self {
        self.skips_unread = true;
        self
    }

    /// Continues until the result is known or `more` returns `false`. Calls `more` after each slice
    /// of a run.
    pub fn go_on(&mut self, more: &mut dyn FnMut() -> bool) {
        while self.result.is_none() {
            self.result = self.advance().transpose();
            if !more() {
                return;
            }
        }
    }

    /// Returns the outcome, or an error that points to the query or run at fault. Returns `None`
    /// until all runs have finished.
    #[must_use]
    pub const fn result(&self) -> Option<&Result<Outcome, SourceError>> {
        self.result.as_ref()
    }

    /// Executes all remaining work, and returns the outcome.
    ///
    /// # Errors
    /// Describes an invalid query, or runs that exceed [`MAX_EVENTS`].
    pub fn finish(&mut self) -> Result<Outcome, SourceError> {
        loop {
            if let Some(result) = &self.result {
                return result.clone();
            }
            self.go_on(&mut || true);
        }
    }

    /// Returns the step's runs in their current state. In a lab, a hidden test run without a name
    /// is reset to its start once it has passed.
    #[must_use]
    pub fn worlds(&self) -> Vec<&dyn World> {
        match &self.lab {
            Some(tests) => tests.worlds(),
            None => self.worlds.iter().map(|world| &**world).collect(),
        }
    }

    /// Returns the number of runs that have finished, including the runs of a lab's search.
    #[must_use]
    pub fn finished_runs(&self) -> usize {
        (self.lab.as_ref()).map_or(self.finished, |tests| tests.finished_runs())
    }

    /// Evaluates an author's query on the runs in their current state. Returns one line for each
    /// event or item of the value.
    ///
    /// # Errors
    /// Describes why the query is invalid.
    pub fn query(&self, text: &str) -> Result<Vec<String>, SourceError> {
        let query = Query::parse(text, self.step.at)?;
        let worlds = self.worlds();
        scope(&self.step, &worlds)?.describe(&query)
    }

    /// Does one slice of work. Returns the outcome once all runs have finished or a test run has
    /// failed.
    fn advance(&mut self) -> Result<Option<Outcome>, SourceError> {
        if let Some(tests) = &mut self.lab {
            return tests.advance();
        }
        if self
            .worlds
            .iter()
            .chain(&self.trial)
            .map(|world| world.events())
            .sum::<u64>()
            > MAX_EVENTS
        {
            return Err(self.step.at.refuse(t!(
                "the runs of this step have more than {most} events: shorten them with until_ms",
                most = MAX_EVENTS
            )));
        }
        // First play the step's own runs, in order.
        if let Some(world) = self.worlds.get_mut(self.finished) {
            let is_skipped = self.skips_unread && !is_read(&self.step, self.finished);
            self.finished += usize::from(is_skipped || run_slice(&mut **world));
            return Ok(None);
        }
        // If no test run is left, the outcome can be computed.
        let (Some(goal), Some(scenario)) = (self.step.goal(), self.trials.last()) else {
            return outcome(&self.step, &self.worlds(), self.attempted).map(Some);
        };
        // The step's own runs have finished, so continue with the current test run.
        let mut trial = self.trial.take().unwrap_or_else(|| recording(scenario));
        if !run_slice(&mut *trial) {
            self.trial = Some(trial);
            return Ok(None);
        }
        // Judge the goal with the test run in place of the first run.
        let mut worlds = self.worlds();
        worlds[0] = &*trial;
        if goal.unmet(&scope(&self.step, &worlds)?)?.is_some() {
            let mut outcome = outcome(&self.step, &self.worlds(), false)?;
            outcome.verdict = Some(Verdict::FailedTest(Box::new(scenario.clone())));
            return Ok(Some(outcome));
        }
        self.trials.pop();
        Ok(None)
    }
}

/// Returns whether the run at `index` is needed: the step shows the run, or the run has a name by
/// which queries can read it.
fn is_read(step: &Step, index: usize) -> bool {
    let run = step.runs.get(index);
    index == 0 || run.is_some_and(|run| !run.hidden || !run.name.is_empty())
}

/// Advances a run by one slice, and returns whether the run is over.
fn run_slice(world: &mut dyn World) -> bool {
    let is_program = world.scenario().spec.is_programmable();
    world.run_until(Time::NEVER, if is_program { PROGRAM_SLICE } else { SLICE })
}

/// Opens a run that records its events.
pub(super) fn recording(scenario: &Scenario) -> Box<dyn World> {
    let mut world = open(scenario);
    world.record(true);
    world
}

/// Creates the scope in which the step's queries can read these runs and the step's figures.
fn scope<'a>(step: &'a Step, worlds: &[&'a dyn World]) -> Result<Scope<'a>, SourceError> {
    let names = step.runs.iter().map(|run| run.name.as_str());
    Scope::new(names.zip(worlds.iter().copied()).collect(), &step.figures)
}

/// Evaluates all queries of a step over its finished runs. If `attempted` is set, also judges the
/// step's goal.
pub(crate) fn outcome(
    step: &Step,
    worlds: &[&dyn World],
    attempted: bool,
) -> Result<Outcome, SourceError> {
    let scope = scope(step, worlds)?;
    let mut outcome = Outcome::default();
    let timed_by_figures = scope.take_timed();
    // Find where playback starts and stops. Neither may lie after the end of the displayed runs.
    let shown_runs = step.runs.iter().zip(worlds).filter(|(run, _)| !run.hidden);
    let end = shown_runs
        .map(|(_, world)| world.now())
        .max()
        .unwrap_or(Time::ZERO);
    outcome.start = outcome
        .moment(&scope, step.start.as_ref())?
        .map_or(Time::ZERO, |moment| moment.0.min(end));
    let mut stop = step.stop.as_ref();
    // In the plain layout, the result that applies may have its own stop.
    if let Some(screen) = step.screen() {
        outcome.result = screen.result(&scope)?;
        stop = (outcome
            .result
            .and_then(|index| screen.results[index].stop.as_ref()))
        .or(stop);
    }
    let stop = outcome.moment(&scope, stop)?;
    outcome.stop = stop.map_or(end, |(at, _)| at.min(end));
    let evidence = outcome.moment(&scope, step.evidence.as_ref())?.or(stop);
    outcome.evidence = evidence.and_then(|(_, event)| event);
    // Discard the events that were only read to find `start` and `stop`. They do not count as named
    // events.
    scope.take_timed();
    // Compute the values of the placeholders and the exhibits, and note the events that they name.
    let result = outcome.result.map(|index| step.result_text(Some(index)));
    let texts = (result.as_ref()).map_or_else(|| step.prose(), |text| vec![&step.question, text]);
    for placeholder in texts.into_iter().flat_map(Prose::placeholders) {
        outcome.fill(&scope, &placeholder.query)?;
    }
    outcome.measure(&scope, step)?;
    let evidence = outcome.evidence.map(|moment| (moment.run, moment.at));
    let named_events = timed_by_figures
        .into_iter()
        .chain(scope.take_timed())
        .chain(evidence);
    let named_events = named_events.filter(|(run, _)| *run == 0 || Some(*run) == step.beside());
    outcome.named_times = named_events.map(|(_, at)| at).collect();
    // Check the author's claims, and then compute the answer for this type of task.
    for claim in &step.claims {
        outcome.refuted.extend(refutation(&scope, claim)?);
    }
    match &step.task {
        // An accusation's witnesses are part of the question, so the ruling is needed even when the
        // answer key is withheld.
        Task::Accusation(accusation) => {
            if let Some(world) = worlds.first() {
                outcome.ruling = accusation.ruling(*world, &mut outcome.missing)?;
            }
        }
        _ if step.withheld => {}
        Task::Choice(_) => outcome.decide(&scope, &step.conditions)?,
        Task::Number(number) => {
            outcome.number = scope.read(&number.answer, Value::number)?;
            outcome
                .missing
                .extend(outcome.number.is_none().then(|| no_value(&number.answer)));
        }
        Task::Point(point) => {
            let events: Vec<_> = scope.read(&point.accepted, |value| match value.events()? {
                (0, events) => Ok(events.iter().map(|event| (event.id, event.at)).collect()),
                _ => Err(t!("the learner selects an event of the step's first run").into()),
            })?;
            (outcome.accepted, outcome.accepted_at) = events.into_iter().unzip();
            if let Some(world) = worlds.first() {
                let accepted = outcome.accepted.iter();
                outcome.equivalent = accepted
                    .flat_map(|id| equivalents(world.event_log(), *id))
                    .collect();
            }
        }
        Task::Goal(goal) if attempted => outcome.verdict = Some(goal.verdict(&scope)?),
        _ => {}
    }
    Ok(outcome)
}

impl Outcome {
    /// Returns the events whose selection earns the point. These are the [accepted](Self::accepted)
    /// events, the rule that produced an accepted event, and the effects of an accepted rule.
    pub fn right_selections(&self) -> impl Iterator<Item = EventId> {
        self.accepted.iter().chain(&self.equivalent).copied()
    }

    /// Evaluates a query that gives a time, either in milliseconds or as an event. Returns the
    /// time, together with the event if there is one. A query without a value is added to
    /// `missing`.
    fn moment(
        &mut self,
        scope: &Scope<'_>,
        query: Option<&Query>,
    ) -> Result<Option<(Time, Option<Moment>)>, SourceError> {
        let Some(query) = query else {
            return Ok(None);
        };
        let moment = scope.read(query, |value| match value {
            Value::Events(run, events) => Ok(events.first().map(|event| {
                let run = *run;
                let at = event.at;
                let event = event.id;
                (at, Some(Moment { run, event, at }))
            })),
            _ => Ok(value
                .number()?
                .map(|ms| (Time::ZERO + Span(libm::round(ms * 1000.0) as u64), None))),
        })?;
        self.missing
            .extend(moment.is_none().then(|| no_value(query)));
        Ok(moment)
    }

    /// Measures the step's exhibits.
    fn measure(&mut self, scope: &Scope<'_>, step: &Step) -> Result<(), SourceError> {
        for exhibit_query in &step.exhibits {
            let exhibits = exhibit_query.evaluate(scope, step.beside(), self.stop)?;
            if exhibits.iter().all(|exhibit| exhibit.value.is_none()) {
                self.missing.push(no_value(&exhibit_query.query));
            }
            self.exhibits.extend(exhibits);
        }
        for exhibit in &mut self.exhibits {
            let mut runs = step.runs.iter().enumerate();
            exhibit.is_off_stage = runs.any(|(index, run)| run.hidden && exhibit.read.has(index));
        }
        Ok(())
    }

    /// Finds the one option whose condition holds, if the options have conditions. Records an error
    /// unless exactly one condition holds.
    fn decide(&mut self, scope: &Scope<'_>, conditions: &[Query]) -> Result<(), SourceError> {
        let mut holding = Vec::new();
        for (index, condition) in conditions.iter().enumerate() {
            holding.extend(scope.read(condition, Value::truth)?.then_some(index));
        }
        match (conditions.first(), holding.as_slice()) {
            (None, _) => {}
            (_, [only]) => self.option = Some(*only),
            (Some(first), _) => self.missing.push(first.at().refuse(t!(
                "exactly one condition of \"answer\" must hold, but {count} do",
                count = holding.len()
            ))),
        }
        Ok(())
    }

    /// Stores the value of a placeholder's query in `figures`, or records that the query has no
    /// value.
    fn fill(&mut self, scope: &Scope<'_>, query: &Query) -> Result<(), SourceError> {
        let figure = scope.read(query, |value| match value.single() {
            Value::Text(text) => Ok(Some(Computed::Text(text.to_string()))),
            _ => Ok(value.number()?.map(Computed::Number)),
        })?;
        match figure {
            Some(figure) => drop(self.figures.0.insert(query.text().into(), figure)),
            None => self.missing.push(no_value(query)),
        }
        Ok(())
    }
}

fn no_value(query: &Query) -> SourceError {
    query.refuse(t!("the run has no such event or value"))
}

/// Returns an error that explains why a condition is false, or `None` if the condition is true.
fn refutation(scope: &Scope<'_>, condition: &Query) -> Result<Option<SourceError>, SourceError> {
    if scope.read(condition, Value::truth)? {
        return Ok(None);
    }
    let query = format!("\"{}\"", condition.text());
    let values = scope.operands(condition).join(", ");
    Ok(Some(condition.at().refuse(if values.is_empty() {
        t!("{query} is false", query)
    } else {
        t!("{query} is false; the values are {values}", query, values)
    })))
}

impl Goal {
    /// Returns the error for the goal's first false condition. Evaluates all conditions, so that an
    /// invalid condition never goes unnoticed.
    fn unmet(&self, scope: &Scope<'_>) -> Result<Option<SourceError>, SourceError> {
        let refutations = self
            .conditions
            .iter()
            .map(|condition| refutation(scope, condition));
        Ok(refutations
            .collect::<Result<Vec<_>, _>>()?
            .into_iter()
            .flatten()
            .next())
    }

    /// Decides whether the learner's run meets the goal, and how many stars it earns. A goal that
    /// is judged by separate test runs always counts as met here, because those runs must have
    /// passed beforehand.
    fn verdict(&self, scope: &Scope<'_>) -> Result<Verdict, SourceError> {
        let stars = self.score.as_ref().map(|score| {
            // A count without a value is scored as infinite.
            let count = scope.read(&score.count, Value::number)?;
            Ok::<_, SourceError>(score.stars_for(count.unwrap_or(f64::INFINITY)))
        });
        let stars = stars.transpose()?;
        Ok(match self.unmet(scope)?.filter(|_| !self.is_tested()) {
            Some(condition) => Verdict::Missed(condition),
            None => Verdict::Reached(stars),
        })
    }
}
