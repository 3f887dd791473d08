//! The progress and result of a lab's tests, in a form that can pass from a Web Worker to the page.
//!
//! A [`Report`] travels as JSON. Only the parts of the outcome that do not refer to events are
//! written.

use crate::lesson::prose::Computed;
use crate::lesson::{Exhibit, Figures, Outcome, Verdict};
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::scenario::Scenario;
use quorumscope_export::source::{Position, SourceError};
use serde_json::{Value, json};

/// The progress of a program's tests. The texts are in the language of the thread that made the
/// report.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Report {
    /// The number of runs that have finished, including the runs of the search.
    pub finished_runs: usize,
    /// The outcome once it is known, or an error in the lesson. The outcome refers to no events.
    pub result: Option<Result<Outcome, SourceError>>,
    /// Whether this is the last report. Until then, a failing run may still be shrunk further.
    pub is_final: bool,
}

impl Report {
    /// Creates the final report for tests that cannot start.
    #[must_use]
    pub fn of_error(problem: Problem) -> Self {
        Self {
            finished_runs: 0,
            result: Some(Err(problem.into())),
            is_final: true,
        }
    }

    /// Converts the report to the JSON that [`Self::from_value`] reads.
    pub(super) fn to_value(&self) -> Value {
        let mut report = json!({ "finished_runs": self.finished_runs, "is_final": self.is_final });
        match &self.result {
            Some(Ok(outcome)) => report["outcome"] = write_outcome(outcome),
            Some(Err(error)) => report["error"] = error.to_string().into(),
            None => {}
        }
        report
    }

    /// Reads a report from the JSON result of a job.
    #[must_use]
    pub fn from_value(report: &Value) -> Self {
        let error = report["error"].as_str();
        let result = match error {
            Some(error) => Some(Err(Problem::new("", error))),
            None => report.get("outcome").map(read_outcome),
        };
        Self {
            finished_runs: report["finished_runs"].as_u64().unwrap_or(0) as usize,
            result: result.map(|result| result.map_err(SourceError::from)),
            is_final: report["is_final"] == true,
        }
    }
}

/// Converts the parts of an outcome that a lab reports to JSON.
fn write_outcome(outcome: &Outcome) -> Value {
    let figures = outcome
        .figures
        .0
        .iter()
        .map(|(query, figure)| match figure {
            Computed::Number(number) => (query.clone(), json!(number)),
            Computed::Text(text) => (query.clone(), json!(text)),
        });
    let exhibits = outcome.exhibits.iter().map(|exhibit| {
        json!({ "label": exhibit.label, "run": exhibit.run, "value": exhibit.value, "unit": exhibit.unit,
            "number": exhibit.number })
    });
    let missing = outcome.missing.iter().map(|error| {
        let at = error.position.unwrap_or(Position::START);
        json!([at.line, at.column, error.problem.to_string()])
    });
    let clues = outcome.clues.iter().map(|(at, line)| json!([at.0, line]));
    let mut written = json!({ "failure": outcome.failure, "stop": outcome.stop.0,
        "clues": clues.collect::<Value>(),
        "figures": figures.collect::<Value>(), "exhibits": exhibits.collect::<Value>(),
        "unchecked": outcome.unchecked, "missing": missing.collect::<Value>() });
    match &outcome.verdict {
        Some(Verdict::Reached(stars)) => written["stars"] = json!(stars),
        Some(Verdict::FailedTest(run)) => written["failed_run"] = run.canonical(),
        _ => {}
    }
    written
}

/// Reads what [`write_outcome`] wrote. Fails if the scenario of the failed run is invalid.
fn read_outcome(document: &Value) -> Result<Outcome, Problem> {
    let text = |value: &Value| value.as_str().map(String::from);
    let verdict = match (document.get("failed_run"), document.get("stars")) {
        (Some(run), _) => Some(Verdict::FailedTest(Box::new(Scenario::from_value(run)?))),
        (_, stars) => {
            stars.map(|stars| Verdict::Reached(stars.as_u64().map(|number| number as u8)))
        }
    };
    let figures = document["figures"].as_object().into_iter().flatten();
    let figures = figures.filter_map(|(query, value)| {
        let figure = value.as_f64().map(Computed::Number);
        Some((query.clone(), figure.or(text(value).map(Computed::Text))?))
    });
    let exhibits = document["exhibits"].as_array().into_iter().flatten();
    let exhibits = exhibits.map(|exhibit| Exhibit {
        label: text(&exhibit["label"]).unwrap_or_default(),
        run: exhibit["run"].as_u64().map(|run| run as usize),
        value: text(&exhibit["value"]),
        unit: text(&exhibit["unit"]).unwrap_or_default(),
        number: exhibit["number"].as_f64(),
        ..Exhibit::default()
    });
    let list = |name: &str| document[name].as_array().into_iter().flatten();
    let missing = list("missing").map(|error| {
        let [line, column] = [0, 1].map(|index| error[index].as_u64().unwrap_or(1) as usize);
        Position::new(line, column).refuse(text(&error[2]).unwrap_or_default())
    });
    let clue = |value: &Value| Some((Time(value[0].as_u64()?), text(&value[1])?));
    Ok(Outcome {
        verdict,
        clues: list("clues").filter_map(clue).collect(),
        unchecked: list("unchecked").filter_map(text).collect(),
        missing: missing.collect(),
        failure: text(&document["failure"]),
        stop: Time(document["stop"].as_u64().unwrap_or(0)),
        figures: Figures(figures.collect()),
        exhibits: exhibits.collect(),
        ..Outcome::default()
    })
}
