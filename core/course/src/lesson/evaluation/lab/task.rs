//! The tests of labs as [tasks](quorumscope_exploration::task), for Web Workers.
//!
//! Both kinds run the tests of [`Evaluation::of_attempt`], and each job gives a [`Report`].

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

/// A program for a lab.
#[derive(Clone, Debug)]
pub struct Program {
    step: Rc<Step>,
    /// Any run with the program.
    attempt: Scenario,
}

impl Program {
    /// The program of `attempt`, for the lab of this step.
    #[must_use]
    pub fn new(step: &Rc<Step>, attempt: &Scenario) -> Self {
        Self {
            step: Rc::clone(step),
            attempt: attempt.clone(),
        }
    }

    /// A text that is equal for equal programs with the same tests.
    #[must_use]
    pub fn key(&self) -> String {
        let Step { name, runs, .. } = &*self.step;
        format!("{name} {} {}", runs.len(), self.attempt.canonical())
    }

    /// About how many instances of the JavaScript engine its tests hold at a time.
    #[must_use]
    pub fn engine_instances(&self) -> usize {
        let runs = self.step.scenarios().unwrap_or_default();
        let servers = || runs.iter().map(|run| usize::from(run.servers()));
        let kept = servers().enumerate().filter(|it| is_read(&self.step, it.0));
        kept.map(|it| it.1).sum::<usize>() + servers().max().unwrap_or(1)
    }
}

impl Evaluation {
    /// The program that it tests, if it is an attempt at a lab.
    #[must_use]
    pub fn program(&self) -> Option<Program> {
        let (step, attempt) = self.lab.as_ref()?.program();
        Some(Program::new(step, attempt))
    }

    /// Takes its result from the report on [its program](Self::program).
    pub fn adopt(&mut self, report: &Report) {
        self.result.clone_from(&report.result);
    }
}

/// The document of either kind of task. Only the build that wrote it can read it.
#[must_use]
pub fn document(programs: &[Program]) -> Value {
    let mut steps: Vec<&Rc<Step>> = Vec::new();
    let mut listed = Vec::new();
    for Program { step, attempt } in programs {
        let known = steps.iter().position(|it| Rc::ptr_eq(it, step));
        listed.push(json!([known.unwrap_or(steps.len()), attempt.canonical()]));
        steps.extend(known.is_none().then_some(step));
    }
    let stored = |step| json!(postcard::to_vec(step).unwrap_or_default());
    json!({ "steps": steps.into_iter().map(stored).collect::<Value>(), "programs": listed })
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
    let program = |listed: &Value| {
        let step = listed[0]
            .as_u64()
            .and_then(|number| steps.get(number as usize)?.clone());
        Ok(Program {
            step: step.ok_or_else(invalid)?,
            attempt: Scenario::from_value(&listed[1])?,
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

fn verdict(program: &Program) -> Job {
    let mut tests = Tests::new(&program.step, &program.attempt);
    Box::new(move || {
        let (result, finished_runs) = match &mut tests {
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

/// The tests of a program whose author watches them.
struct Feedback {
    tests: Tests,
    /// The smallest failing run so far, and the work on a smaller one.
    shrinking: Option<(Failure, Shrinking)>,
    /// The smallest failing run, and the same with a later end.
    overtime: Option<(Failure, Box<dyn World>)>,
    report: Report,
}

impl Feedback {
    /// Does one slice of work; true if a report is due.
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
        let before = std::mem::replace(&mut self.report.finished_runs, self.tests.finished_runs());
        before != self.report.finished_runs || self.report.result.is_some()
    }

    fn test(&mut self) -> Result<(), SourceError> {
        if self.tests.have_passed() {
            self.report.result = self.tests.advance()?.map(Ok);
        } else if let Some(failure) = self.tests.find_failure()? {
            self.report.result = Some(Ok(failure.outcome()));
            self.shrinking = shrinking_of(&self.tests).map(|it| (failure, it));
        }
        Ok(())
    }

    /// Continues the shrinking; true after each of its runs.
    fn shrink(&mut self) -> bool {
        let Some((failure, shrinking)) = &mut self.shrinking else {
            return false;
        };
        let mut cause = None;
        let events = shrinking.events();
        let mut on_smaller = |world: &dyn World| cause = first_violation(world);
        let Poll::Ready(has_more) = shrinking.advance(&mut on_smaller) else {
            return false;
        };
        if let Some(cause) = cause {
            (failure.scenario, failure.cause) = (shrinking.best().clone(), cause);
            self.report.result = Some(Ok(failure.outcome()));
        }
        if has_more && shrinking.events() < MAX_SHRINKING_EVENTS {
            return shrinking.events() > events;
        }
        let failure = self.shrinking.take().map(|it| it.0);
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

    /// Continues the longer run, which becomes the failing one if the update arrives; true at its end.
    fn await_late_update(&mut self) -> bool {
        let Some((failure, world)) = &mut self.overtime else {
            return false;
        };
        self.report.is_final = run_slice(&mut **world) || world.events() > MAX_SHRINKING_EVENTS;
        if self.report.is_final
            && let Some(cause) = first_violation(&**world).filter(|it| !it.diagnosis.may_be_late)
        {
            (failure.scenario.until, failure.cause) = (world.scenario().until, cause);
            self.report.result = Some(Ok(failure.outcome()));
        }
        self.report.is_final
    }
}

/// What shrinks the run that has just failed. A fixed run keeps its nodes and workload, so that it
/// stays the test that its label names; one that violates no property is left as it is.
fn shrinking_of(tests: &Tests) -> Option<Shrinking> {
    if let Some((finding, _)) = &tests.found {
        return Some(Shrinking::start(&tests.search, finding).with_all_servers());
    }
    let property = fatal_violation(&tests.step, &**tests.worlds.get(tests.passed)?)?;
    Some(Shrinking::of_script(&tests.fixed[tests.passed], property))
}
