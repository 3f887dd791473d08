//! `export figure-html`: prints the HTML that embeds a figure in a web page, as the page's *Share*
//! dialog does.

use super::super::run::warnings;
use super::super::runner::Runner;
use super::super::{Outcome, print, style};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::scenario::Scenario;
use quorumscope_model::state::snippet::Snippet;
use std::process::ExitCode;

/// The name of the format.
pub(super) const NAME: &str = "figure-html";

const EXAMPLE: &str = "https://example.org/quorumscope/";

/// Checks the address of a page: a URL, or a path from the page that will hold the figure.
pub(super) fn page(address: &str) -> Result<String, String> {
    let schemes = ["https://", "http://"];
    let after_scheme = schemes
        .iter()
        .find_map(|scheme| address.strip_prefix(scheme));
    let has_host = after_scheme.is_some_and(|after_scheme| {
        !after_scheme.is_empty() && !after_scheme.starts_with(['/', '?', '#'])
    });
    let is_path = ["/", "./", "../"]
        .iter()
        .any(|start| address.starts_with(start));
    let is_forbidden = |letter: char| letter.is_whitespace() || "\"<>\\".contains(letter);
    if (has_host || is_path) && !address.contains(is_forbidden) {
        return Ok(address.into());
    }
    Err(format!(
        "must be a URL such as {EXAMPLE}, or a path that begins with /, ./ or ../"
    ))
}

/// Prints the figure, with the parameters of its link and the instant of `--at`.
pub(super) fn write(
    scenario: &Scenario,
    link: &str,
    at: Option<Time>,
    page: Option<&str>,
    runner: Runner,
) -> Outcome {
    let page = page.ok_or_else(|| {
        format!(
            "the format {NAME} needs the address of a Quorumscope page, such as --page {EXAMPLE}"
        )
    })?;
    let mut snippet = Snippet::of(scenario, link)?;
    snippet.moment = at.or(snippet.moment);
    for warning in snippet.warnings() {
        style::warn(warning);
    }
    let world = match runner.run_figure(&snippet) {
        Ok(world) => world,
        Err(exceeded) => return Ok(exceeded.exit()),
    };
    warnings::warn(world.as_ref(), Time::NEVER);
    let end = world.now();
    if let Some(at) = snippet.moment.filter(|at| *at > end) {
        style::warn(&format!("the instant is {at}, but the run ends at {end}"));
    }
    if let Some(language) = snippet.language.filter(|code| *code != "en") {
        style::warn(&format!(
            "the preview image is in English, because lang={language} applies only to the live figure; to translate both, use Share in the page"
        ));
    }
    let html = match runner.complete(scenario, snippet.html(page, "en")) {
        Ok(html) => html,
        Err(exceeded) => return Ok(exceeded.exit()),
    };
    print(|out| out.write_all(html.as_bytes()))?;
    Ok(ExitCode::SUCCESS)
}
