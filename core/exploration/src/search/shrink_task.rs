//! Runs the shrinking of a counterexample as a [task](crate::task), and explains the result in
//! slices.
//!
//! Each job of the task tries a number of simplifications, and reports the smallest failing run so
//! far. The caller can therefore show progress, or stop early and still have a result.

use super::sliced_run::SlicedRun;
use super::{Counterexample, Finding, Search, Shrinking, explanation, shrink};
use crate::task::{Task, sequence};
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::model::removable::{self, RemovableRule};
use serde_json::{Value, json};
use std::task::Poll;

/// The kind of the task.
pub const SHRINK_KIND: &str = "shrink";
/// How many simplifications a job tries, unless they run a program.
const TRIES_PER_JOB: u64 = 32;

/// The state of a shrinking after one of its jobs.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Shrunk {
    /// The smallest failing run so far.
    pub best: Finding,
    /// How many simplifications were tried.
    pub tries: u64,
    /// Whether no simplification is left to try.
    pub is_final: bool,
    /// A translated label, if theory allows the violation even in the correct protocol.
    pub allowance: Option<String>,
}

impl Shrunk {
    /// Returns the state before the first job.
    #[must_use]
    pub const fn new(best: Finding) -> Self {
        Self {
            best,
            tries: 0,
            is_final: false,
            allowance: None,
        }
    }

    /// Reads the result of a job.
    ///
    /// # Errors
    /// Rejects an invalid document.
    pub fn from_value(result: &Value) -> Result<Self, Problem> {
        let best = Finding::from_value(&result["best"])?;
        let is_allowed = result["is_allowed"] == true;
        Ok(Self {
            tries: result["tries"].as_u64().unwrap_or(0),
            is_final: result["is_final"] == true,
            allowance: is_allowed.then(|| shrink::allowance_in(&best.scenario).into()),
            best,
        })
    }
}

/// Returns the document of the task that shrinks a finding of a search.
#[must_use]
pub fn shrink_document(search: &Search, finding: &Finding) -> Value {
    json!({ "scenario": search.scenario.canonical(), "search": search.to_value(),
        "protected": search.protected.map(|property| property.name), "finding": finding.to_value() })
}

/// Reads a [`shrink_document`]. Each job continues the one before, and gives a [`Shrunk`].
///
/// # Errors
/// Rejects an invalid document.
pub fn shrink_task(document: &Value) -> Result<Task, Problem> {
    let mut search = Search::from_value(&document["search"])?;
    let mut properties = search.scenario.spec.properties.iter().copied();
    search.protected = properties.find(|property| document["protected"] == property.name);
    let finding = Finding::from_value(&document["finding"])?;
    let is_program = search.scenario.spec.is_programmable();
    Ok(sequence(move || {
        let mut shrinking = Shrinking::start(&search, &finding);
        let mut tries = 0u64;
        Box::new(move || {
            let Poll::Ready(has_more) = shrinking.advance(&mut |_| ()) else {
                return None;
            };
            tries += u64::from(has_more);
            // A job ends after the last try, after every try of a program, or after a full batch of
            // tries.
            (!has_more || is_program || tries.is_multiple_of(TRIES_PER_JOB)).then(|| {
                json!({ "best": shrinking.finding().to_value(), "tries": tries,
                    "is_final": !has_more, "is_allowed": shrinking.allowance().is_some() })
            })
        })
    }))
}

/// The replay that explains a failing run.
#[derive(Debug)]
pub struct Explaining {
    finding: Finding,
    run: SlicedRun,
}

impl Explaining {
    /// Starts the replay.
    #[must_use]
    pub fn new(finding: Finding) -> Self {
        let run = SlicedRun::new(&finding.scenario, true);
        Self { finding, run }
    }

    /// Executes a short slice. Returns `true` once the replay is over.
    pub fn advance(&mut self) -> bool {
        self.run.advance()
    }

    /// Explains the finished replay; `rules` are those of its system.
    #[must_use]
    pub fn counterexample(self, rules: &[RemovableRule]) -> Counterexample {
        let Finding {
            scenario, property, ..
        } = self.finding;
        let removed = removable::removed(&scenario.settings);
        let rule = rules.iter().find(|rule| Some(rule.name) == removed);
        explanation::explain_run(&self.run.into_world(), &scenario, property, rule)
    }
}
