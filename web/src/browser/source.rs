//! Reads the source text of a scenario, and loads the system that it names.

use crate::browser::{parts, sandbox, window};
use quorumscope_engine::base::json;
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_export::{link, source};
use quorumscope_model::edit::draft::SourceProblem;
use quorumscope_systems::{self as systems, Absent, polyfills};

/// Parses a scenario in YAML or JSON, after loading the system that it names.
///
/// # Errors
///
/// Returns the first problem, with its position if it lies in the text.
pub async fn check(text: &str) -> Result<Scenario, SourceProblem> {
    let mut result = source::scenario(text);
    let mut previous = None;
    // Load what the parser lacks and try again. Stop if the same part is still missing.
    while let Some(absent) = result.as_ref().err().and_then(|error| error.problem.absent)
        && previous.replace(absent) != Some(absent)
    {
        result = match load(absent).await {
            Ok(()) => source::scenario(text),
            Err(problem) => Err(problem.into()),
        };
    }
    // A text without a `protocol` may use a field of another system. The parser can say so only if
    // that system is loaded.
    if result.is_err() && text.contains(':') && !text.contains("protocol") {
        let names = systems::names()
            .into_iter()
            .filter(|name| *name != sandbox::SYSTEM);
        parts::fetch_all(
            names
                .filter_map(|name| registry::system(name).missing_to_run())
                .collect(),
        )
        .await;
        result = source::scenario(text);
    }
    // A user's program may need the polyfills.
    if let Some(absent) = result.as_ref().ok().and_then(polyfills::absent_for)
        && let Err(problem) = load(absent).await
    {
        result = Err(problem.into());
    }
    // If the error lies in the text, the text's further errors are reported too.
    result.map_err(|error| {
        let mut errors = error
            .position
            .map_or_else(Vec::new, |_| source::errors(text))
            .into_iter();
        let first_error = errors.next().unwrap_or(error);
        SourceProblem {
            message: first_error.problem.to_string(),
            position: first_error.position.map(|at| (at.line, at.column)),
            further: errors.map(|other| other.to_string()).collect(),
        }
    })
}

/// Loads the system that a JSON document names, then parses the document.
///
/// # Errors
///
/// Returns the parser's problem, or the reason why the system did not load.
pub async fn load_and_parse(text: &str) -> Result<Scenario, Problem> {
    let document = json::parse(text)?;
    while let Some(absent) = link::missing_system(&document) {
        load(absent).await?;
    }
    Scenario::from_value(&document)
}

async fn load(absent: Absent) -> Result<(), Problem> {
    if parts::fetch(absent).await {
        return Ok(());
    }
    let reason = window::missing_part();
    Err(Problem::new("", reason))
}

/// Joins the warnings about a source into one sentence. Returns `None` if there are no warnings.
pub(crate) fn warning(all: &[impl ToString]) -> Option<String> {
    let all = Vec::from_iter(all.iter().map(ToString::to_string));
    (!all.is_empty()).then(|| t!("Warning: {warnings}.", warnings = all.join("; ")))
}
