//! Renders the side panel, which has the main settings, and below them the overview or one open
//! panel.

use super::commentary;
use super::open_panel::open_panel;
use crate::browser::icons::icon;
use crate::features::{Inset, Slot, loader};
use crate::widgets::PageContext;
use quorumscope_engine::t;
use quorumscope_model::action::commands::{self, Command};
use quorumscope_model::ui::Panel;
use quorumscope_model::view::View;
use yew::prelude::*;

/// Renders the side panel. The panel is marked as busy while any feature that the page needs
/// `is_loading`.
pub(crate) fn side_panel(context: &PageContext, is_loading: bool) -> Html {
    let busy = is_loading.then_some("true");
    let ui = &context.view.ui;
    let Some(panel) = ui.shown_panel() else {
        return html! { <aside class="side" aria-busy={busy} hidden=true></aside> };
    };
    let is_overview = panel == Panel::Overview;
    let term = ui.side.term.as_ref().filter(|_| is_overview);
    // The main settings are left out in two panels. The Settings panel begins with the same fields,
    // and the audit must hide the number of traitors.
    let has_settings =
        ui.offers(Panel::Overview) && !matches!(panel, Panel::Settings | Panel::Audit);
    html! {
        <aside class={classes!("side", is_overview.then_some("overview"))} aria-label={t!("Side panel")} aria-busy={busy}>
            { commentary::card(context) }
            <dl class="example-term" hidden={term.is_none()}>
                <dt>{ term.map(|(term, _)| t(term.name)) }</dt><dd>{ term.map(|(term, _)| t(term.definition)) }</dd>
            </dl>
            if is_overview && !context.view.has_commentary() && context.view.topic_above_stage().is_none() { { introduction(&context.view) } }
            if has_settings { { loader::fill(Slot::MainSettings, context) } }
            { open_panel(context, is_loading) }
            if is_overview { { panel_list(context) } }
        </aside>
    }
}

/// Renders the introduction of a topic, if it belongs above the stage.
pub(crate) fn topic(view: &View) -> Html {
    html! { if view.topic_above_stage().is_some() { <div class="topic-heading">{ introduction(view) }</div> } }
}

/// Renders the overview's introduction: the chosen preset's title and viewing hint, or else the
/// system's title and guiding question.
fn introduction(view: &View) -> Html {
    let gloss = |text| loader::inset(Inset::Glossed(text)).unwrap_or_else(|| text.into());
    let spec = view.scenario.spec;
    let preset = view.introduced_preset();
    let (title, text) = preset.map_or((spec.title, t(spec.question).into()), |preset| {
        (preset.title, gloss(t(preset.watch)))
    });
    html! { <div class="introduction"><h2>{ t(title) }</h2><p class={preset.is_none().then_some("asked")}>{ text }</p></div> }
}

/// Renders the overview's links to the other panels.
fn panel_list(context: &PageContext) -> Html {
    let link = |command: Command| {
        html! { <button type="button" onclick={context.on_all(command.actions)}>{ t(command.title) }{ icon("right") }</button> }
    };
    html! { <nav class="panel-list" aria-label={t!("Panels")}>{ for commands::panel_links(&context.view).into_iter().map(link) }</nav> }
}
