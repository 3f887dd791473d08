//! Renders the panel below the stage, which holds the space-time diagram, the replica logs or a
//! chart.

use crate::features::{Slot, loader::fill};
use crate::widgets::dropdown::{self, Dropdown};
use crate::widgets::{PageContext, wrapping};
use quorumscope_engine::declarations::opening::OpeningPanel;
use quorumscope_engine::registry;
use quorumscope_engine::{t, text};
use quorumscope_model::action::{UiAction, commands};
use quorumscope_model::ui::BottomPanel;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// Renders the bottom panel. `is_loading` says whether the feature that draws its contents is still
/// being downloaded.
pub(crate) fn bottom_panel(context: &PageContext, is_loading: bool) -> Html {
    let chosen = context.view.ui.bottom.panel;
    let panels = context.view.bottom_panels();

    let class = match chosen {
        BottomPanel::Hidden if context.view.shown_explanation().is_none() => Some("shut"),
        BottomPanel::Both => Some("both"),
        BottomPanel::SpaceTime if is_main_picture(context) => Some("large"),
        _ => None,
    };
    html! {
        <section class={classes!("deck", class)} aria-label={t!("Below the stage")}>
            <div class="bar">
                { chooser(context, panels) }
                { tools(context) }
                { fill(Slot::BottomBar, context) }
            </div>
            <div class="body" id="deck">
                { fill(Slot::Bottom, context) }
                if is_loading { <p class="placeholder inset" role="status">{ t!("Loading…") }</p> }
            </div>
        </section>
    }
}

/// Returns whether this system gives the space-time diagram more room than the stage. During a
/// comparison it never does.
fn is_main_picture(context: &PageContext) -> bool {
    let panel = registry::system(context.view.scenario.spec.name)
        .opening()
        .panel;
    panel == OpeningPanel::LargeSpaceTime && context.view.comparison.is_none()
}

/// Renders the drop-down list of panels, which includes the outcome's reason once there is one. If
/// there is no choice, only a title is rendered.
fn chooser(context: &PageContext, panels: Vec<(BottomPanel, &'static str)>) -> Html {
    let view = &context.view;
    // The entry for the outcome's reason is no panel, and is represented by `None`.
    let reason = (view.explanation.as_ref()).map(|_| (None, text!("Outcome and reason")));
    let panels = panels
        .into_iter()
        .map(|(panel, title)| (Some(panel), title));
    let panels = Vec::from_iter(panels.chain(reason));
    let chosen = (view.shown_explanation().is_none()).then_some(view.ui.bottom.panel);
    let title = panels
        .iter()
        .find(|panel| panel.0 == chosen)
        .map_or("", |panel| t(panel.1));
    if panels.len() < 2 {
        return html! { <h2>{ title }</h2> };
    }
    let options: Html = panels.iter().map(|(panel, title)| {
        html! { <option key={format!("{title}{}", *panel == chosen)} selected={*panel == chosen}>{ t(title) }</option> }
    }).collect();
    let onchange = context.act.reform(move |event: Event| {
        let index = event
            .target_unchecked_into::<HtmlSelectElement>()
            .selected_index();
        let panel = panels.get(index as usize).map_or(chosen, |panel| panel.0);
        (panel.map_or(UiAction::ShowReason(true), UiAction::ShowBottomPanel)).into()
    });
    wrapping(
        title,
        html! { <select id="bottom-panel" aria-label={t!("Diagram or chart")} {onchange}>{ options }</select> },
    )
}

/// Renders the options menu of the space-time diagram, if the diagram is shown.
fn tools(context: &PageContext) -> Option<Html> {
    let contents = dropdown::contents(context, |context| {
        dropdown::items(context, commands::diagram(&context.view))
    });
    (context.view.ui.bottom.panel.has(BottomPanel::SpaceTime) && !context.view.is_aligned()).then(|| {
        html! { <Dropdown class="zoom" label={t!("Diagram options")} face={html! { t!("Options") }} stays_open=true {contents} /> }
    })
}
