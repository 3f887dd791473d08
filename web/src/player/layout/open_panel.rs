//! Renders the panel that is open in the side panel, and the tabs that switch to the others.

use crate::features::{
    Slot,
    loader::{fill, try_fill},
};
use crate::widgets::{PageContext, icon_button, tabs};
use quorumscope_engine::t;
use quorumscope_model::action::UiAction;
use quorumscope_model::action::commands::Command;
use quorumscope_model::ui::Panel;
use yew::prelude::*;

/// Renders the open side panel.
pub(crate) fn open_panel(context: &PageContext, is_loading: bool) -> Html {
    let view = &context.view;
    let ui = &context.view.ui;
    let Some(panel) = ui.shown_panel() else {
        return Html::default();
    };
    let placeholder = || html! { if is_loading { <p class="placeholder">{ t!("Loading…") }</p> } };
    let pane = try_fill(Slot::Panel(panel), context).unwrap_or_else(placeholder);
    if panel == Panel::Overview {
        return pane;
    }
    let offers_comparison = view.comparison.is_some() || panel == Panel::Comparison;
    let candidates = [Panel::Lesson]
        .into_iter()
        .chain(Panel::tabs())
        .chain(offers_comparison.then_some(Panel::Comparison))
        .chain((panel == Panel::Audit).then_some(panel));
    let close = Command::panel(view, Panel::Overview);
    // The audit is a mode of the page, which the user leaves by closing it, so no other tab is
    // offered.
    let is_alone = panel == Panel::Audit && close.enabled;
    let offered = candidates.filter(|tab| ui.offers(*tab) && (!is_alone || *tab == panel));
    let panels: Vec<Panel> = offered.collect();
    let tabs: Vec<_> = panels
        .iter()
        .map(|tab| (tab.title(), *tab == panel))
        .collect();
    let open_index = panels.iter().position(|tab| *tab == panel).unwrap_or(0);
    let choose = context
        .act
        .reform(move |index: usize| UiAction::OpenPanel(panels[index]).into());

    html! {
        <>
            <div class="panel-bar">
                <tabs::Tabs label={t!("Side panel")} controls="pane" {tabs} {choose} />
                if close.enabled { { icon_button("cross", t!("Close the panel"), false, context.on_all(close.actions)) } }
            </div>
            { fill(Slot::AbovePanel, context) }
            <div class="pane" id="pane" role="tabpanel" aria-labelledby={format!("pane-tab-{open_index}")} key={panel.title()}>{ pane }</div>
        </>
    }
}
