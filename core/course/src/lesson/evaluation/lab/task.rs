//! Wraps the tests of labs as [tasks](quorumscope_exploration::task), so that Web Workers can run
//! them.
//!
//! There are two kinds of task. [`FEEDBACK`] serves a learner who watches the tests: it reports
//! progress, and shrinks a failing run to a smaller one that still fails. [`VERDICTS`] only judges,
//! but takes many programs. Both kinds run the tests of [`Evaluation::of_attempt`], and each job
//! gives a [`Report`].

pub use super::report::Report;

use super::{Failure, Tests, fatal_violation, first_violation};
use crate::lesson::evaluation::{ProgramTests, is_read, run_slice};
use crate::lesson::{Evaluation, Step};
use quorumscope_engine::base::json::Field;
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::{World, open};
use quorumscope_exploration::search::Shrinking;
use quorumscope_exploration::task::{Job, Task, sequence};
use quorumscope_export::source::SourceError;
use serde_json::{Value, json};
use std::rc::Rc;
use std::task::Poll;

/// The kind of task that tests one program, reports after each run, and shrinks a failing run.
pub const FEEDBACK: &str = "lab-feedback";
/// The kind of task whose job `n` gives the verdict on program `n`, without shrinking.
pub const VERDICTS: &str = "lab-verdicts";

/// Shrinking ends once its runs have had this many events, so that a learner need not wait long.
const MAX_SHRINKING_EVENTS: u64 = 300_000;

/// How much longer a failing run is played, to tell a late update from a lost one.
const OVERTIME: Span = Span::from_ms(10_000);

/// A learner's program, together with the lab that tests it.
#[derive(Clone, Debug)]
pub struct Program {
    step: Rc<Step>,
    /// Any scenario that contains the program.
    attempt: Scenario,
}

impl Program {
    /// Pairs the program of `attempt` with the lab in `step`.
    #[must_use]
    pub fn new(step: &Rc<Step>, attempt: &Scenario) -> Self {
        Self {
            step: Rc::clone(step),
            attempt: attempt.clone(),
        }
    }

    /// Returns a text that is equal for equal programs with the same tests.
    #[must_use]
    pub fn key(&self) -> String {
        let Step { name, runs, .. } = &*self.step;
        format!("{name} {} {}", runs.len(), self.attempt.canonical())
    }

    /// Estimates how many instances of the JavaScript engine the program's tests hold at the same
    /// time.
    #[must_use]
    pub fn engine_instances(&self) -> usize {
        let runs = self.step.scenarios().unwrap_or_default();
        let servers = || runs.iter().map(|run| usize::from(run.servers()));
        // Each server has one instance. The runs that are read stay in memory, and one further run
        // is in progress.
        let kept_runs = servers()
            .enumerate()
            .filter(|run| is_read(&self.step, run.0));
        kept_runs.map(|run| run.1).sum::<usize>() + servers().max().unwrap_or(1)
    }
}

impl Evaluation {
    /// Returns the program under test, if this evaluation is an attempt at a lab.
    #[must_use]
    pub fn program(&self) -> Option<Program> {
        let (step, attempt) = self.lab.as_ref()?.program();
        Some(Program::new(step, attempt))
    }

    /// Takes the evaluation's result from a report on [its program](Self::program).
    pub fn adopt(&mut self, report: &Report) {
        self.result.clone_from(&report.result);
    }
}

/// Writes the document that describes a task of either kind for these programs. Each step is stored
/// only once. Only the build that wrote the document can read it.
#[must_use]
pub fn document(programs: &[Program]) -> Value {
    let mut steps: Vec<&Rc<Step>> = Vec::new();
    let mut entries = Vec::new();
    for Program { step, attempt } in programs {
        // A new step gets the next index, and is then added to the list.
        let step_index = steps.iter().position(|other| Rc::ptr_eq(other, step));
        entries.push(json!([
            step_index.unwrap_or(steps.len()),
            attempt.canonical()
        ]));
        steps.extend(step_index.is_none().then_some(step));
    }
    let stored = |step| json!(postcard::to_vec(step).unwrap_or_default());
    json!({ "steps": steps.into_iter().map(stored).collect::<Value>(), "programs": entries })
}

/// Reads a [`document`] as a task of the kind [`FEEDBACK`] or [`VERDICTS`].
///
/// # Errors
/// Rejects an invalid document.
pub fn read(kind: &str, document: &Value) -> Result<Task, Problem> {
    let invalid = || Field::new(document, "").must_be("a task of a lab");
    let list = |name: &str| document[name].as_array().ok_or_else(invalid);
    let step = |stored: &Value| {
        let bytes = stored.as_array()?.iter().filter_map(Value::as_u64);
        postcard::from_bytes(&bytes.map(|byte| byte as u8).collect::<Vec<_>>()).ok()
    };
    let steps: Vec<Option<Rc<Step>>> = list("steps")?.iter().map(step).collect();
    let program = |entry: &Value| {
        let step = entry[0]
            .as_u64()
            .and_then(|number| steps.get(number as usize)?.clone());
        Ok(Program {
            step: step.ok_or_else(invalid)?,
            attempt: Scenario::from_value(&entry[1])?,
        })
    };
    let programs = list("programs")?.iter().map(program);
    let programs: Vec<_> = programs.collect::<Result<_, Problem>>()?;
    let first = programs.first().ok_or_else(invalid)?.clone();
    Ok(match kind {
        FEEDBACK => sequence(move || feedback(&first)),
        _ => Box::new(move |number| verdict(&programs[number as usize % programs.len()])),
    })
}

/// Returns a job that tests a program, and reports only the final result.
fn verdict(program: &Program) -> Job {
    let mut tests = Tests::new(&program.step, &program.attempt);
    Box::new(move || {
        let (result, finished_runs) = match &mut tests {
            // The `?` ends this call with `None` while the tests are unfinished.
            Ok(tests) => (tests.advance().transpose()?, tests.finished_runs()),
            Err(error) => (Err(error.clone()), 0),
        };
        let report = Report {
            finished_runs,
            result: Some(result),
            is_final: true,
        };
        Some(report.to_value())
    })
}

/// Returns a job that tests a program, and gives a report whenever there is progress.
fn feedback(program: &Program) -> Job {
    let Ok(tests) = Tests::new(&program.step, &program.attempt) else {
        return verdict(program);
    };
    let mut feedback = Feedback {
        tests,
        shrinking: None,
        overtime: None,
        report: Report::default(),
    };
    Box::new(move || feedback.advance().then(|| feedback.report.to_value()))
}

/// The tests of a program whose author is watching. A failure is reported at once, and then refined
/// by shrinking the run.
struct Feedback {
    tests: Tests,
    /// The smallest failing run so far, and the search for a smaller run.
    shrinking: Option<(Failure, Shrinking)>,
    /// The smallest failing run, and a replay of it that lasts longer by [`OVERTIME`].
    overtime: Option<(Failure, Box<dyn World>)>,
    report: Report,
}

impl Feedback {
    /// Does one slice of work, and returns whether a report is due.
    fn advance(&mut self) -> bool {
        if self.report.is_final {
            return true;
        }
        if self.shrinking.is_some() {
            return self.shrink();
        }
        if self.overtime.is_some() {
            return self.await_late_update();
        }
        if let Err(error) = self.test() {
            self.report.result = Some(Err(error));
        }
        self.report.is_final = self.report.result.is_some() && self.shrinking.is_none();
        let previously_finished =
            std::mem::replace(&mut self.report.finished_runs, self.tests.finished_runs());
        previously_finished != self.report.finished_runs || self.report.result.is_some()
    }

    /// Advances the tests by one slice, and starts shrinking if a run fails.
    fn test(&mut self) -> Result<(), SourceError> {
        if self.tests.have_passed() {
            self.report.result = self.tests.advance()?.map(Ok);
        } else if let Some(failure) = self.tests.find_failure()? {
            self.report.result = Some(Ok(failure.outcome()));
            self.shrinking = shrinking_of(&self.tests).map(|shrinking| (failure, shrinking));
        }
        Ok(())
    }

    /// Continues shrinking the failing run. Returns `true` each time that the shrinking has
    /// finished a run.
    fn shrink(&mut self) -> bool {
        let Some((failure, shrinking)) = &mut self.shrinking else {
            return false;
        };
        let mut cause = None;
        let events_before = shrinking.events();
        let mut on_smaller = |world: &dyn World| cause = first_violation(world);
        let Poll::Ready(has_more) = shrinking.advance(&mut on_smaller) else {
            return false;
        };
        if let Some(cause) = cause {
            (failure.scenario, failure.cause) = (shrinking.best().clone(), cause);
            self.report.result = Some(Ok(failure.outcome()));
        }
        if has_more && shrinking.events() < MAX_SHRINKING_EVENTS {
            return shrinking.events() > events_before;
        }
        // Shrinking has ended. If the missing update may only be late, play the run for longer to
        // find out.
        let failure = self.shrinking.take().map(|pair| pair.0);
        self.overtime = failure
            .filter(|failure| failure.cause.diagnosis.may_be_late)
            .map(|failure| {
                let until = (failure.scenario.until + OVERTIME).min(Time::ZERO + Span::MAX);
                let mut world = open(&Scenario {
                    until,
                    ..failure.scenario.clone()
                });
                world.record(false);
                (failure, world)
            });
        self.report.is_final = self.overtime.is_none();
        true
    }

    /// Continues the extended run, and returns whether it has ended. If the missing update arrives
    /// late, the extended run becomes the failing run.
    fn await_late_update(&mut self) -> bool {
        let Some((failure, world)) = &mut self.overtime else {
            return false;
        };
        self.report.is_final = run_slice(&mut **world) || world.events() > MAX_SHRINKING_EVENTS;
        if self.report.is_final
            && let Some(cause) =
                first_violation(&**world).filter(|cause| !cause.diagnosis.may_be_late)
        {
            (failure.scenario.until, failure.cause) = (world.scenario().until, cause);
            self.report.result = Some(Ok(failure.outcome()));
        }
        self.report.is_final
    }
}

/// Starts shrinking the run that has just failed.
///
/// A fixed run keeps its nodes and workload, so that it remains the test that its label names.
/// Returns `None` for a fixed run that violates no property.
fn shrinking_of(tests: &Tests) -> Option<Shrinking> {
    if let Some((finding, _)) = &tests.found {
        return Some(Shrinking::start(&tests.search, finding).with_all_servers());
    }
    let property = fatal_violation(&tests.step, &**tests.worlds.get(tests.passed)?)?;
    Some(Shrinking::of_script(&tests.fixed[tests.passed], property))
}
