//! Reads and writes the source text of scenarios, through the lazily loaded file module.

use crate::browser::{files, language, parts, sandbox};
use quorumscope_core::engine::base::json;
use quorumscope_core::engine::base::problem::Problem;
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::export::link;
use quorumscope_core::t;
use quorumscope_model::edit::draft::SourceProblem;

/// Reads YAML or JSON, and loads the system that it names.
///
/// # Errors
/// The problem, with its position if it lies in the text.
pub async fn check(text: &str) -> Result<Scenario, SourceProblem> {
    let without_position = |message| SourceProblem {
        message,
        position: None,
    };
    language::share_with_files().await;
    let response = files::call("check_source", &[text.into()]).await;
    let response = files::to_strings(&response.map_err(without_position)?);
    let part = |index: usize| response.get(index).map_or("", String::as_str);
    if part(0).is_empty() {
        return Err(SourceProblem {
            message: part(1).into(),
            position: part(2).parse().ok().zip(part(3).parse().ok()),
        });
    }
    let scenario = load_and_parse(part(0)).await;
    scenario.map_err(|problem| without_position(problem.to_string()))
}

/// The scenario as YAML, with the layout and comments of its `previous` source.
///
/// # Errors
/// Says why the file module is not available.
pub async fn write(scenario: &Scenario, previous: &str) -> Result<String, String> {
    let args = [scenario.to_value().to_string().into(), previous.into()];
    let text = files::call("write_source", &args).await?;
    Ok(text.as_string().unwrap_or_default())
}

/// Offers a source as a download; false if the browser may have blocked that.
///
/// # Errors
/// Says why the file module is not available.
pub async fn download(name: &str, text: &str) -> Result<bool, String> {
    let file = files::call("blob", &[text.into(), "application/octet-stream".into()]).await?;
    Ok(files::call("keep", &[name.into(), file]).await?.is_truthy())
}

/// Loads the system that a JSON document names, then parses the document.
///
/// # Errors
/// Those of the parser, which also reports a system that did not load.
pub async fn load_and_parse(text: &str) -> Result<Scenario, Problem> {
    let document = json::parse(text)?;
    if let Some(absent) = link::missing_system(&document)
        && !parts::fetch(absent).await
        && let Some(reason) = sandbox::unavailable()
    {
        return Err(Problem::new("", reason));
    }
    Scenario::from_value(&document)
}

/// The warnings about a valid source as one text, if it has any.
pub(crate) async fn warnings(text: &str) -> Option<String> {
    let all = files::to_strings(&files::call("source_warnings", &[text.into()]).await.ok()?);
    (!all.is_empty()).then(|| t!("Warning: {warnings}.", warnings = all.join("; ")))
}
