//! The dialog, URL and return banner of a parameter sweep. The dialog's contents are a separate
//! wasm chunk.

use crate::action::{Navigation, UiAction};
use crate::address::{self, share::LinkOptions};
use crate::browser::{parts, tasks, window};
use crate::components::PageContext;
use crate::components::widgets::dialog::{dismissed, use_dialog};
use crate::components::widgets::icon_button;
use crate::components::widgets::sweep::{Views, load};
use crate::ui::{Dialog, SweepRequest};
use crate::view::Ui;
use quorumscope_core::export::link::query_of;
use quorumscope_core::{systems, t};
use serde_json::{Value, json};
use std::rc::Rc;
use yew::prelude::*;

/// The sweep whose dialog is open.
fn open_sweep(ui: &Ui) -> Option<&Rc<SweepRequest>> {
    ui.dialogs
        .sweep
        .as_ref()
        .filter(|_| ui.dialogs.open == Some(Dialog::Sweep))
}

/// Opens the sweep that a link contains, or that its parameters describe.
pub(super) fn restore(ui: &mut Ui, requested: &address::RequestedRun) {
    let packed = requested.view.as_ref().map(|view| view["sweep"].clone());
    ui.dialogs.open.take_if(|open| *open == Dialog::Sweep);
    if let Some(document) = packed.filter(Value::is_object).or_else(take_parameters)
        && ui.may_open(Dialog::Sweep)
    {
        ui.dialogs.sweep = Some(SweepRequest::new(
            Rc::new(requested.scenario.clone()),
            document,
        ));
        ui.dialogs.open = Some(Dialog::Sweep);
    }
}

/// Builds a sweep from the URL parameters `vary`, `seeds` and `metric`, and removes them: the
/// fragment holds the sweep from then on.
fn take_parameters() -> Option<Value> {
    let (mut document, mut vary) = (json!({}), Vec::new());
    for (name, text) in query_of(&window::address()) {
        match &*name.to_ascii_lowercase() {
            "vary" => vary.push(match text.split_once('=') {
                Some((field, values)) => json!({ "field": field, "values": values }),
                None => json!({ "field": text }),
            }),
            "seeds" => document["seeds"] = text.parse::<u64>().map_or(text.into(), Value::from),
            "metric" => document["metrics"] = json!([text]),
            _ => continue,
        }
        drop(window::take_parameter(&name));
    }
    (!vary.is_empty()).then(|| {
        document["vary"] = vary.into();
        document
    })
}

/// The link of the open sweep's scenario, and the view that reopens the sweep.
pub(super) fn link(ui: &Ui) -> Option<(Rc<str>, LinkOptions)> {
    let request = open_sweep(ui)?;
    let options = LinkOptions {
        view: Some(json!({ "sweep": request.document })),
        ..LinkOptions::default()
    };
    Some((address::link(&request.scenario, None).ok()?.into(), options))
}

/// The banner that leads back to the sweep from which a run was opened.
pub(super) fn return_banner(context: &PageContext) -> Html {
    let ui = &context.view.ui;
    let opened = ui.dialogs.sweep.as_ref().and_then(|it| it.opened.as_ref());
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

/// The dialog. It loads its contents and the system's metrics when it opens.
#[component]
pub(super) fn SweepDialog(context: &PageContext) -> Html {
    let ui = &context.view.ui;
    let open = open_sweep(ui).is_some();
    let dialog = use_dialog(open);
    let missing = ui
        .dialogs
        .sweep
        .as_ref()
        .and_then(|it| systems::unseen(it.scenario.spec.name));
    let (part, failed) = (use_state(|| None::<Views>), use_state_eq(|| false));
    use_effect_with((open, missing), {
        let (part, failed) = (part.clone(), failed.clone());
        let (playing, pause) = (
            context.view.clock.playing,
            context.on::<()>(Navigation::Toggle),
        );
        move |(open, _)| {
            if *open && playing {
                pause.emit(());
            }
            if *open && (part.is_none() || missing.is_some()) {
                failed.set(false);
                tasks::spawn(async move {
                    let has_metrics = parts::fetch_all(missing.into_iter().collect()).await;
                    match load().await {
                        Ok(views) if has_metrics => part.set(Some(views)),
                        _ => failed.set(true),
                    }
                });
            }
        }
    });
    let contents = match *part {
        Some(views) if missing.is_none() => (views.dialog)(context),
        _ if !open => Html::default(),
        _ if *failed => {
            let text = window::with_cause(t!("The sweep could not be loaded."));
            html! { <p class="editor-blocked" role="alert">{ text }</p> }
        }
        _ => html! { <p class="editor-blocked" role="status">{ t!("Loading the sweep…") }</p> },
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
