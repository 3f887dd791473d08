//! Shows the verdict on a run.

use crate::browser::icons::icon;
use crate::widgets::PageContext;
use quorumscope_engine::t;
use quorumscope_explain::outcome::Grade;
use quorumscope_model::action::{Action, Navigation, UiAction};
use quorumscope_model::ui::PageRegion;
use quorumscope_scene::look::Look;
use quorumscope_session::target::Target;
use quorumscope_session::verdict::Verdict;
use yew::prelude::*;

/// Renders the verdict, as a button if there is somewhere to go.
///
/// A click on a violation goes to its instant, and a click on any other verdict goes to the end of
/// the run. The reason for the outcome is then shown.
pub(crate) fn verdict(context: &PageContext, verdict: Verdict, is_main_run: bool) -> Html {
    let Verdict {
        grade,
        text,
        violation,
    } = verdict;
    let view = &context.view;
    let Look {
        class, icon: sign, ..
    } = Look::of(grade);
    let can_explain = view.can_explain();
    let with_reason = |mut actions: Vec<Action>| {
        let show = [
            UiAction::ShowReason(true),
            UiAction::ScrollTo(PageRegion::Reason),
        ];
        actions.extend(show.into_iter().filter(|_| can_explain).map(Action::from));
        context.on_all(actions)
    };
    let why = can_explain.then(|| t!("Why?"));
    // A verdict without a violation is a button only if the run has a result to explain.
    let Some((index, at)) = violation else {
        // A run in which nothing has gone wrong yet needs no explanation.
        let is_eventful = view.is_over()
            || view.is_resting
            || !view.scenario.script.is_empty()
            || !matches!(grade, Grade::Good | Grade::Unchecked);
        if can_explain && is_eventful {
            // Without a verdict, the button only leads to the reason.
            let (text, why) = if text.is_empty() {
                (t!("Show the result").into(), None)
            } else {
                (text, why)
            };
            let to_end = (!view.is_over() && !view.is_resting).then(|| Navigation::End.into());
            let onclick = with_reason(Vec::from_iter(to_end));
            return html! { <button type="button" class={classes!("verdict", class)} data-why={why} {onclick}>{ icon(sign) }<span>{ text }</span></button> };
        }
        if text.is_empty() {
            // An empty verdict keeps its room, so that the stage does not move when a verdict
            // appears.
            return html! { <span class="verdict" style="visibility:hidden" hidden={view.withholds_verdict()}>{ icon(sign) }<span>{ "\u{a0}" }</span></span> };
        }
        return html! { <span class={classes!("verdict", class)} tabindex="-1" hidden={view.withholds_verdict()}>{ icon(sign) }<span>{ text }</span></span> };
    };
    let event = view
        .violations
        .iter()
        .find(|violation| is_main_run && usize::from(violation.property_index) == index);
    let onclick = with_reason(match event.map(|violation| violation.line.id) {
        // A liveness violation is known only at the end, where its reason is.
        None if can_explain => Vec::new(),
        Some(_) if can_explain => vec![Navigation::PauseAt(at).into()],
        Some(id) => vec![
            Navigation::GoTo(id).into(),
            UiAction::Select(Some(Target::Event(id))).into(),
        ],
        None => vec![Navigation::Seek(at).into()],
    });
    html! {
        <button type="button" class="verdict bad violation" aria-label={t!("{text}: go there", text)} title={event.and_then(|violation| violation.line.why.clone())} data-why={why} {onclick}>
            { icon(sign) }<span>{ text.clone() }</span>
        </button>
    }
}
