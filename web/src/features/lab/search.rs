//! The button that searches for a counterexample to the edited program, and opens it.

use crate::widgets::PageContext;
use crate::widgets::counterexample::form::SearchForm;
use crate::widgets::counterexample::searching::{SearchPhase, SearchReport, Searcher};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_model::action::Change;
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub(super) context: PageContext,
    /// The number of changes to the edited program. Each change ends the search.
    pub(super) revision: u32,
    /// Puts the edited program on stage, and returns its scenario if it is valid.
    pub(super) prepare: Callback<(), Option<Scenario>>,
}

/// The last counterexample, and the scenario in which it was found.
type Found = Option<(Scenario, Scenario)>;

/// Returns the scenario in which the last counterexample was found, with the current program, if
/// `scenario` is that counterexample.
///
/// Shrinking removes nodes and requests, so the next search starts from the original scenario
/// instead.
fn original_scenario(scenario: &Scenario, found: &Found) -> Option<Scenario> {
    let (example, original) = found.as_ref()?;
    let code = scenario.code()?;
    let is_example = example.with_code(&code).ok()?.unannotated() == scenario.unannotated();
    original.with_code(&code).ok().filter(|_| is_example)
}

#[component]
pub(super) fn SearchButton(props: &Props) -> Html {
    let report = use_state(|| None::<SearchReport>);
    let found = use_mut_ref(|| None);
    let searcher = use_memo((), |()| Searcher::new(report.setter()));
    // An edit of the program, or the removal of the button, clears the search.
    use_effect_with(props.revision, {
        let searcher = Rc::clone(&searcher);
        |_| move || searcher.clear()
    });
    let result = report
        .as_ref()
        .and_then(|report| Some((Rc::clone(report.example()?), Rc::clone(&report.search))));
    // Put each new counterexample on the stage, paused at its violation.
    use_effect_with(result.as_ref().map(|result| Rc::as_ptr(&result.0)), {
        let context = props.context.clone();
        let found = Rc::clone(&found);
        move |_| {
            if let Some((example, search)) = result {
                found.replace(Some((example.scenario.clone(), search.scenario.clone())));
                context
                    .act
                    .emit(Change::Revise(Rc::new(example.scenario.clone())).into());
                super::pause_at(&context, example.at).emit(());
            }
        }
    });
    let is_busy = report.as_ref().is_some_and(SearchReport::is_busy);
    let prepare = props.prepare.clone();
    let onclick = Callback::from(move |_| {
        if is_busy {
            searcher.stop();
        } else if let Some(scenario) = prepare.emit(()) {
            let scenario = original_scenario(&scenario, &found.borrow()).unwrap_or(scenario);
            searcher.start(&SearchForm::new(&scenario), None);
        }
    });
    html! {
        <>
            <button type="button" class="button" {onclick}>{ if is_busy { t!("Stop the search") } else { t!("Find a counterexample") } }</button>
            <p class="lab-status" role="status" aria-busy={is_busy.to_string()}>{ report.as_ref().map(status) }</p>
            { report.as_ref().and_then(progress) }
        </>
    }
}

/// Renders a bar for the part of the time limit that the search has used. Shrinking has no known
/// end, so its bar has no value.
fn progress(report: &SearchReport) -> Option<Html> {
    match report.stage {
        SearchPhase::Searching(part) => {
            Some(html! { <progress value={part.to_string()} aria-label={t!("Time spent")} /> })
        }
        SearchPhase::Shrinking(_) => Some(
            html! { <div class="lab-shrinking"><progress aria-label={t!("Shrinking")} /></div> },
        ),
        _ => None,
    }
}

fn status(report: &SearchReport) -> String {
    let runs = report.coverage.runs;
    match &report.stage {
        SearchPhase::Searching(_) => t!("Searching. Runs so far: {runs}.", runs),
        SearchPhase::Shrinking(_) => t!("Found a violation. Shrinking the run…").into(),
        SearchPhase::Found(_) => t!(
            "Found a counterexample in run {runs}. Run repeats its faults.",
            runs
        ),
        SearchPhase::NotFound { .. } => t!(
            "No counterexample was found, which is not a proof. Runs: {runs}.",
            runs
        ),
        SearchPhase::Failed(problem) => problem.to_string(),
    }
}
