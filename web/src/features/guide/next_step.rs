//! The suggested next step: what to watch for in this run, and what to try after it.

use crate::widgets::{PageContext, collapsible, glossed};
use quorumscope_engine::fault::behaviours::PUPPET;
use quorumscope_engine::registry;
use quorumscope_engine::t;
use quorumscope_model::action::{Action, Change, UiAction};
use quorumscope_model::edit::experiments::offered;
use quorumscope_model::edit::setup::with_traitors;
use quorumscope_model::ui::{PageRegion, Panel, Part};
use quorumscope_systems::presets;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// Returns whether the run cannot be changed, in which case no next run is suggested.
fn is_read_only(context: &PageContext) -> bool {
    let ui = &context.view.ui;
    ui.mode.locked || ui.mode.hidden.contains(&Part::SideTab(Panel::Settings))
}

/// Returns whether there is a suggestion to show. A read-only page has one only for a preset.
#[must_use]
pub(crate) fn has_suggestion(context: &PageContext) -> bool {
    context.view.has_room_for_suggestion()
        && (!is_read_only(context) || context.view.preset.is_some())
}

/// Renders the suggestion: what to watch for in this run, and a button that opens the preset's
/// counterpart or else the first experiment.
pub(crate) fn next(context: &PageContext) -> Html {
    let view = &context.view;
    if let Some(preset) = view.preset
        && is_read_only(context)
    {
        return html! { <p><b>{ t!("Watch for:") }{ " " }</b>{ glossed(t(preset.watch)) }</p> };
    }
    let counterpart = view
        .preset
        .and_then(|preset| presets::find(preset.counterpart?));
    let step = match counterpart {
        Some(counterpart) => Some((
            t!("Compare: {run}", run = t(counterpart.title)),
            Change::Watch(Rc::new(counterpart.scenario())),
        )),
        None => (offered(&view.scenario).next())
            .map(|experiment| (t(experiment.title).into(), Change::Experiment(experiment))),
    };
    let (button, onclick) = step
        .map(|(title, next)| (title, change(context, next)))
        .unzip();
    let text = match view.preset {
        Some(preset) => t(preset.watch),
        None if view.scenario.script.is_empty() => t(view.scenario.spec.description),
        None => t!("This is your own scenario."),
    };
    let story = view
        .preset
        .map(|preset| html! { <span class="story">{ glossed(t(preset.story)) }</span> });
    // Collapse the opening preset's description, so that the settings come first.
    let opening = registry::system(view.scenario.spec.name).opening().preset;
    let (story, about) = if view.preset.map(|preset| preset.name) == opening {
        (None, story)
    } else {
        (story, None)
    };
    let about = about.map(|story| collapsible(context, "about", t!("About this scenario"), story));
    html! {
        <>
            <p key="says" tabindex="-1">{ story }<b hidden={view.preset.is_none()}>{ t!("Watch for:") }{ " " }</b>{ glossed(text) }</p>
            <button key="next" type="button" class="button strong" hidden={button.is_none()} {onclick}>{ button.clone() }</button>
            { play_byzantine_button(context) }
            { about }
        </>
    }
}

/// Renders a button that adds a Byzantine node under the user's control, if the script is empty and
/// the system allows one.
fn play_byzantine_button(context: &PageContext) -> Html {
    let scenario = &context.view.scenario;
    let is_offered = scenario.script.is_empty() && scenario.spec.behaviour(PUPPET.name).is_some();
    if !is_offered {
        return Html::default();
    }
    let run = Rc::new(with_traitors(scenario, 1, PUPPET.name));
    html! { <button key="yours" type="button" class="button" onclick={change(context, Change::Watch(run))}>{ t!("Play a Byzantine node") }</button> }
}

/// Returns a callback that changes the run and scrolls to the stage.
///
/// The click changes what the button does, so the focus moves to the text before the button.
fn change(context: &PageContext, change: Change) -> Callback<MouseEvent> {
    let act = context.act.clone();
    Callback::from(move |event: MouseEvent| {
        // Ignore the second click of a double click.
        if event.detail() > 1 {
            return;
        }
        let button = event.target_unchecked_into::<Element>();
        let text = button
            .parent_element()
            .and_then(|card| card.query_selector("p").ok()?);
        if let Some(text) = text.and_then(|text| text.dyn_into::<HtmlElement>().ok()) {
            let _ = text.focus();
        }
        act.emit(Action::Change(change.clone()));
        act.emit(Action::Ui(UiAction::ScrollTo(PageRegion::Stage)));
    })
}
