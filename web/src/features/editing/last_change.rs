//! The buttons that compare the run with and without the last change.

use crate::widgets::PageContext;
use quorumscope_engine::t;
use quorumscope_model::action::{Action, History, UiAction};
use quorumscope_model::narration::comparison::{names, short_names};
use quorumscope_model::ui::{PageRegion, Panel};
use yew::prelude::*;

/// Renders a toggle between the runs with and without the last change, at the same simulated time.
pub(crate) fn comparison_toggle(context: &PageContext) -> Html {
    let view = &context.view;
    let is_offered = view.ui.mode.offers_editors();
    let previous = if is_offered {
        view.previous_scenario()
    } else {
        None
    };
    let labels = previous.map(|other_scenario| {
        // After an undo, the run on the stage is the older of the two.
        let (older, newer) = if view.can_redo {
            (&*view.scenario, &other_scenario)
        } else {
            (&other_scenario, &*view.scenario)
        };
        (names(older, newer), short_names(older, newer))
    });
    let Some(([older, newer], [older_short, newer_short])) = labels else {
        return html! { <div class="ways" hidden=true></div> };
    };
    let run_button = |key: &'static str, title: String, short: &'static str, pressed: bool| {
        let onclick = if pressed {
            Callback::noop()
        } else {
            context.on(History::Flip)
        };
        html! {
            <button {key} type="button" class="button" aria-label={title.clone()} title={title.clone()}
                aria-pressed={pressed.to_string()} aria-disabled={pressed.to_string()} {onclick}>
                <span class="full">{ title }</span><span class="short">{ short }</span>
            </button>
        }
    };
    // Turning the comparison on also reveals the outcomes of both runs in the Faults panel.
    let mut actions = vec![UiAction::ShowGhost(!view.shows_previous_run).into()];
    if !view.shows_previous_run {
        actions.extend(
            [
                UiAction::OpenPanel(Panel::Faults),
                UiAction::ScrollTo(PageRegion::OutcomeComparison),
            ]
            .map(Action::Ui),
        );
    }
    html! {
        <div class="ways" role="group" aria-label={t!("The run before and after the last change; hollow messages belong to the other run")}>
            if view.shows_previous_run {
                { run_button("older", older, older_short, view.can_redo) }
                { run_button("newer", newer, newer_short, !view.can_redo) }
            }
            <button type="button" class="button" aria-pressed={view.shows_previous_run.to_string()} title={t!("Compare the run with and without the last change")} onclick={context.on_all(actions)}>{ t!("Compare") }</button>
        </div>
    }
}
