//! The dialog around a sweep, and the banner that leads back to it after one of its runs was
//! opened. The dialog first loads the metrics of the sweep's system.

use crate::browser::{parts, tasks, window};
use crate::widgets::dialog::{dismissed, use_dialog};
use crate::widgets::{PageContext, icon_button};
use quorumscope_engine::audit;
use quorumscope_engine::registry;
use quorumscope_engine::t;
use quorumscope_model::action::UiAction;
use quorumscope_model::ui::Dialog;
use quorumscope_systems as systems;
use yew::prelude::*;

#[component]
pub(super) fn SweepDialog(context: &PageContext) -> Html {
    let open = matches!(context.view.ui.place.dialog, Some(Dialog::Sweep));
    let dialog = use_dialog(open);
    let request = context.view.ui.dialogs.sweep.as_ref();
    let missing = request.and_then(|request| {
        // A sweep may turn the audit on, so the auditor is loaded too.
        let auditor =
            systems::absent_auditor().filter(|_| audit::is_offered(request.scenario.spec));
        registry::system(request.scenario.spec.name)
            .missing_to_show()
            .or(auditor)
    });
    let has_failed = use_state(|| false);
    use_effect_with(missing.filter(|_| open), {
        let has_failed = has_failed.setter();
        move |missing| {
            if let Some(absent) = *missing {
                has_failed.set(false);
                tasks::spawn(async move { has_failed.set(!parts::fetch(absent).await) });
            }
        }
    });
    let contents = match missing {
        None => super::contents(context),
        Some(_) if *has_failed => {
            let text = window::with_cause(t!("The sweep could not be loaded."));
            html! { <p class="editor-blocked" role="alert">{ text }</p> }
        }
        Some(_) => {
            html! { <p class="editor-blocked" role="status">{ t!("Loading the sweep…") }</p> }
        }
    };
    html! {
        <dialog ref={dialog} class="editor sweep" aria-labelledby="sweep-heading" oncancel={dismissed(context)} onclose={dismissed(context)}>
            <div class="sweep-top">
                <h2 id="sweep-heading" tabindex="-1">{ t!("Parameter sweep") }</h2>
                { icon_button("cross", t!("Close"), false, context.on(UiAction::ShowDialog(None))) }
            </div>
            { contents }
        </dialog>
    }
}

/// Renders the banner that leads back to the sweep from which a run was opened.
pub(super) fn return_banner(context: &PageContext) -> Html {
    let ui = &context.view.ui;
    let opened = ui
        .dialogs
        .sweep
        .as_ref()
        .and_then(|sweep| sweep.opened.as_ref());
    let Some((run, caption)) = opened.filter(|_| ui.may_open(Dialog::Sweep)) else {
        return Html::default();
    };
    html! {
        <div class="sweep-return">
            <button type="button" class="button" onclick={context.on(UiAction::ShowDialog(Some(Dialog::Sweep)))}>{ t!("Back to the sweep") }</button>
            <p>{ if *run == context.view.scenario { caption.as_str() } else { "" } }</p>
            { icon_button("cross", t!("Dismiss the sweep"), false, context.on(UiAction::Sweep(None))) }
        </div>
    }
}
