//! Distinguishes links to a run from links to other sites, which may use the same parameter names.

use quorumscope_engine::scenario::Scenario;
use quorumscope_export::link::{is_parameter, query_of};
use quorumscope_model::address::options::options;
use quorumscope_model::state::snippet::Snippet;
use quorumscope_systems::{self as systems, presets};

/// Returns the last value of a query parameter, ignoring the case of its name.
fn value(link: &str, wanted: &str) -> Option<String> {
    let mut query = query_of(link).into_iter();
    Some(
        query
            .rfind(|(name, _)| name.eq_ignore_ascii_case(wanted))?
            .1,
    )
}

/// Returns whether a link contains a scenario, or names an existing preset or system.
pub(super) fn names_run(link: &str) -> bool {
    link.contains("#s=1.")
        || value(link, "preset").is_some_and(|name| presets::find(&name).is_some())
        || value(link, "protocol").is_some_and(|name| systems::find(&name).is_some())
}

/// Returns whether a link is meant as a figure, even if it contains a mistake.
pub(super) fn is_figure(link: &str) -> bool {
    let (Some(figure), query) = (value(link, "figure"), query_of(link)) else {
        return false;
    };
    // Journals and plotting services number their figures.
    let is_numbered = figure.starts_with(|letter: char| letter.is_ascii_digit());
    // A link without a run still counts if all of its parameters are valid for a figure.
    let is_bare =
        || options(&query).unknown.is_empty() && Snippet::of(&Scenario::default(), link).is_ok();
    names_run(link)
        || !is_numbered && (query.iter().any(|(name, _)| is_parameter(name)) || is_bare())
}
