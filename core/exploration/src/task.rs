//! Divides searches and sweeps into tasks that consist of numbered, independent jobs.
//!
//! A task and its results are JSON, and a job's result depends only on the task and the job's
//! number. The page and its Web Workers can therefore share the jobs in any way.

use crate::search::{Coverage, RUNS_PER_TRIAL, Search, Trial};
use crate::sweep::{Execution, Row, Sweep};
use quorumscope_engine::base::json::Field;
use quorumscope_engine::base::problem::Problem;
use serde_json::{Value, json};
use std::cell::RefCell;
use std::rc::Rc;
use std::task::Poll;

/// A job in progress. Each call does a short slice of it; the last returns the result.
pub type Job = Box<dyn FnMut() -> Option<Value>>;

/// Starts the job with a given number. Its result depends only on the task and that number.
pub type Task = Box<dyn Fn(u64) -> Job>;

/// Reads a task of a given kind.
///
/// # Errors
/// Rejects an unknown kind, and an invalid document.
pub fn read(kind: &str, document: &Value) -> Result<Task, Problem> {
    match kind {
        "search" => Search::from_value(document).map(trials),
        "sweep" => Sweep::from_value(document).map(runs),
        _ => Err(Field::new(&kind.into(), "kind").must_be("a kind of task")),
    }
}

/// Makes a task from work that cannot be divided. `start` creates a [`Job`] that continues after
/// each result, and job `n` of the task returns its `n`-th result, counted from 0.
///
/// If jobs are requested in order, each continues the one before. Otherwise the earlier jobs are
/// repeated first.
pub fn sequence(start: impl Fn() -> Job + 'static) -> Task {
    // The state is the running job, together with the number of its next result.
    let shared = Rc::new((start, RefCell::new(None::<(u64, Job)>)));
    Box::new(move |number| {
        let shared = Rc::clone(&shared);
        Box::new(move || {
            let start = &shared.0;
            let mut state = shared.1.borrow_mut();
            // Start again if the requested result has already been passed.
            state.take_if(|(next, _)| *next > number);
            let (next, job) = state.get_or_insert_with(|| (0, start()));
            let result = job()?;
            *next += 1;
            (*next > number).then_some(result)
        })
    })
}

/// Makes a task in which each job is a [`Trial`]. A job's result has a `coverage`, and a `finding`
/// or `null`.
fn trials(search: Search) -> Task {
    Box::new(move |number| {
        let mut trial = Trial::new(&search, number);
        let mut coverage = Coverage::default();
        Box::new(move || {
            let Poll::Ready(finding) = trial.advance(&mut coverage) else {
                return None;
            };
            let finding = finding.map(|found| found.to_value());
            let is_done = finding.is_some() || coverage.runs >= RUNS_PER_TRIAL;
            is_done.then(|| json!({ "coverage": coverage, "finding": finding }))
        })
    })
}

/// Makes a task in which each job is a run, and its result a [`Row`]. All cells get one seed before
/// any gets the next, so that a whole chart appears early.
fn runs(sweep: Sweep) -> Task {
    let sweep = Rc::new(sweep);
    Box::new(move |number| {
        let cells = sweep.cells();
        let sweep = Rc::clone(&sweep);
        let run = number % cells * sweep.seeds() + number / cells;
        let mut execution = sweep.scenario_of(run).ok().as_ref().map(Execution::new);
        Box::new(move || match &mut execution {
            Some(execution) => {
                (execution.advance()).then(|| Row::measured(&sweep, run, execution).to_value())
            }
            None => Some(Row::rejected(&sweep, run).to_value()),
        })
    })
}
