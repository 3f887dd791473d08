//! Renders the clues, the lines that explain why a student's program has failed. Each clue leads to
//! its moment in the run.

use super::PageContext;
use quorumscope_course::lesson::{Outcome, Verdict};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::t;
use quorumscope_model::action::Navigation;
use yew::prelude::*;

/// Renders `clues` as a list of buttons. The style of the list is in the lab's style sheet.
pub(crate) fn list(context: &PageContext, clues: &[(Time, String)]) -> Html {
    let item = |(at, line): &(Time, String)| {
        html! {
            <li><button type="button" title={t!("Go to this moment")} onclick={context.on(Navigation::PauseAt(*at))}>{ line }</button></li>
        }
    };
    html! {
        if !clues.is_empty() {
            <ul class="lab-clues" aria-label={t!("What led to the violation")}>{ for clues.iter().map(item) }</ul>
        }
    }
}

/// Returns the clues of a lab's failed test, as long as that test's run is on the stage.
pub(crate) fn of_failed_test(context: &PageContext) -> &[(Time, String)] {
    let study = context.view.ui.place.study.as_ref();
    match study.and_then(|study| study.runs.attempt.as_deref()) {
        Some(Outcome {
            verdict: Some(Verdict::FailedTest(run)),
            clues,
            ..
        }) if **run == *context.view.scenario => clues,
        _ => &[],
    }
}
