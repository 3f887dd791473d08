//! Shows a search's progress, its counterexample, or what its runs covered.

use crate::widgets::PageContext;
use crate::widgets::counterexample::searching::{SearchPhase, SearchReport};
use crate::widgets::counterexample::story;
use quorumscope_engine::t;
use quorumscope_engine::text::language::decimal;
use quorumscope_model::edit::rules;
use yew::prelude::*;

/// Returns the search's status line. The line has no live counter, because screen readers announce
/// each change.
pub(super) fn status(report: &SearchReport) -> String {
    let runs = report.coverage.runs;
    match &report.stage {
        SearchPhase::Searching(_) => t!("Searching…").into(),
        SearchPhase::Shrinking(_) => t!("Found a violation. Shrinking it…").into(),
        SearchPhase::Found(example) => {
            let property = example.scenario.spec.property_title(example.property.name);
            t!(
                "Found a counterexample to {some} just now, in run {runs}.",
                some = property,
                runs
            )
        }
        SearchPhase::NotFound { is_cancelled: true } => {
            t!(
                "Cancelled. Counterexamples: none in {runs:# run|# runs}.",
                runs
            )
        }
        SearchPhase::NotFound { .. } => t!("Counterexamples: none in {runs:# run|# runs}.", runs),
        SearchPhase::Failed(problem) => t!("The search failed: {problem}.", problem),
    }
}

/// Renders the details below the status line.
pub(super) fn details(context: &PageContext, report: &SearchReport) -> Html {
    match &report.stage {
        SearchPhase::Searching(part) => html! {
            <><progress value={part.to_string()} aria-label={t!("Time spent")} />{ rate(report) }</>
        },
        SearchPhase::Shrinking(tries) => html! {
            <div>
                <progress aria-label={t!("Shrinking")} />
                <p class="hint">{ t!("{tries:# simplification|# simplifications} tried", tries = *tries) }</p>
            </div>
        },
        SearchPhase::Found(example) => story::steps(context, example, report.allowance.as_deref()),
        SearchPhase::NotFound { .. } => not_found(report),
        SearchPhase::Failed(_) => Html::default(),
    }
}

/// Renders the number of runs so far, and the runs per second.
fn rate(report: &SearchReport) -> Html {
    let runs = report.coverage.runs;
    let workers = report.workers as u64;
    let rate = runs as f64 / report.seconds.max(0.001);
    if runs == 0 {
        return html! { <p class="hint rate">{ t!("The first runs have not finished.") }</p> };
    }
    // Use enough decimals to give even a very low rate two significant digits.
    let rate = decimal(rate, (1.0 - rate.log10().floor()).max(0.0) as usize);
    let text = match workers {
        0 => t!(
            "{runs:# run|# runs}, {rate} per second, on the main thread",
            runs,
            rate
        ),
        _ => t!(
            "{runs:# run|# runs}, {rate} per second, on {workers:# worker|# workers}",
            runs,
            rate,
            workers
        ),
    };
    html! { <p class="hint rate">{ text }</p> }
}

/// Describes what the runs of an unsuccessful search covered.
fn not_found(report: &SearchReport) -> Html {
    let lines = report.coverage.describe(&report.search);
    html! {
        <>
            <p>{ t!("This is no proof: a run that was not tried may still violate a property.") }</p>
            if rules::removed(&report.search.scenario).is_some() {
                <p>{ t!("The rule is needed: its stored counterexample shows why.") }</p>
            }
            <h3>{ t!("What the runs covered") }</h3>
            <ul class="covered">{ for lines.into_iter().map(|line| html! { <li>{ line }</li> }) }</ul>
            { rate(report) }
        </>
    }
}
