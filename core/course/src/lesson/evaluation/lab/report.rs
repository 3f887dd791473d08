//! The state of a lab's tests, as it passes from a worker to the page.

use crate::lesson::prose::Computed;
use crate::lesson::{Exhibit, Figures, Outcome, Verdict};
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::scenario::Scenario;
use quorumscope_export::source::{Position, SourceError};
use serde_json::{Value, json};

/// How far the tests of a program are. Its texts are in the language of the thread that made it.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Report {
    /// How many runs have finished, those of the search included.
    pub finished_runs: usize,
    /// The verdict, once it is known, or what is wrong with the lesson. It refers to no events.
    pub result: Option<Result<Outcome, SourceError>>,
    /// Whether nothing follows. Until then, a failing run may still become smaller.
    pub is_final: bool,
}

impl Report {
    /// The report of tests that cannot start.
    #[must_use]
    pub fn of_error(problem: Problem) -> Self {
        Self {
            finished_runs: 0,
            result: Some(Err(problem.into())),
            is_final: true,
        }
    }

    pub(super) fn to_value(&self) -> Value {
        let mut report = json!({ "finished_runs": self.finished_runs, "is_final": self.is_final });
        match &self.result {
            Some(Ok(outcome)) => report["outcome"] = write_outcome(outcome),
            Some(Err(error)) => report["error"] = error.to_string().into(),
            None => {}
        }
        report
    }

    /// Reads the result of a job.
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
    let missing = outcome.missing.iter().map(|it| {
        let at = it.position.unwrap_or(Position::START);
        json!([at.line, at.column, it.problem.to_string()])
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

fn read_outcome(written: &Value) -> Result<Outcome, Problem> {
    let text = |value: &Value| value.as_str().map(String::from);
    let verdict = match (written.get("failed_run"), written.get("stars")) {
        (Some(run), _) => Some(Verdict::FailedTest(Box::new(Scenario::from_value(run)?))),
        (_, stars) => stars.map(|it| Verdict::Reached(it.as_u64().map(|number| number as u8))),
    };
    let figures = written["figures"].as_object().into_iter().flatten();
    let figures = figures.filter_map(|(query, value)| {
        let figure = value.as_f64().map(Computed::Number);
        Some((query.clone(), figure.or(text(value).map(Computed::Text))?))
    });
    let exhibits = written["exhibits"].as_array().into_iter().flatten();
    let exhibits = exhibits.map(|exhibit| Exhibit {
        label: text(&exhibit["label"]).unwrap_or_default(),
        run: exhibit["run"].as_u64().map(|run| run as usize),
        value: text(&exhibit["value"]),
        unit: text(&exhibit["unit"]).unwrap_or_default(),
        number: exhibit["number"].as_f64(),
        ..Exhibit::default()
    });
    let list = |name: &str| written[name].as_array().into_iter().flatten();
    let missing = list("missing").map(|it| {
        let [line, column] = [0, 1].map(|index| it[index].as_u64().unwrap_or(1) as usize);
        Position::new(line, column).refuse(text(&it[2]).unwrap_or_default())
    });
    let clue = |value: &Value| Some((Time(value[0].as_u64()?), text(&value[1])?));
    Ok(Outcome {
        verdict,
        clues: list("clues").filter_map(clue).collect(),
        unchecked: list("unchecked").filter_map(text).collect(),
        missing: missing.collect(),
        failure: text(&written["failure"]),
        stop: Time(written["stop"].as_u64().unwrap_or(0)),
        figures: Figures(figures.collect()),
        exhibits: exhibits.collect(),
        ..Outcome::default()
    })
}
