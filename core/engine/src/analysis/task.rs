//! Tasks that consist of numbered, independent jobs. A task and its results are JSON, so that the
//! page and its Web Workers can share the jobs in any way.

use crate::analysis::search::{Coverage, RUNS_PER_TRIAL, Search, Trial};
use crate::analysis::sweep::{Execution, Row, Sweep};
use crate::base::json::Field;
use crate::base::problem::Problem;
use serde_json::{Value, json};
use std::rc::Rc;

/// A job in progress. Each call does a slice of it, at most one run; the last returns the result,
/// which holds no translated text.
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

/// Each job is a [`Trial`]. Its result has a `coverage`, and a `finding` or `null`.
fn trials(search: Search) -> Task {
    Box::new(move |number| {
        let (mut trial, mut coverage) = (Trial::new(&search, number), Coverage::default());
        Box::new(move || {
            let finding = trial.step(&mut coverage).map(|it| it.to_value());
            let is_done = finding.is_some() || coverage.runs >= RUNS_PER_TRIAL;
            is_done.then(|| json!({ "coverage": coverage, "finding": finding }))
        })
    })
}

/// Each job is a run, and its result a [`Row`]. All cells get one seed before any gets the next, so
/// that a whole chart is there early.
fn runs(sweep: Sweep) -> Task {
    let sweep = Rc::new(sweep);
    Box::new(move |number| {
        let (sweep, cells) = (Rc::clone(&sweep), sweep.cells());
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
