//! *Present*: the run on the stage as a figure that fills the window.

use crate::browser::window;
use crate::features::{Feature, Slot};
use crate::widgets::dialog::{dismissed, use_dialog};
use crate::widgets::{PageContext, icon_button};
use gloo_events::EventListener;
use js_sys::Reflect;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::t;
use quorumscope_model::action::{Navigation, UiAction};
use quorumscope_model::address::share::presentation_link;
use quorumscope_model::ui::Dialog;
use serde::Deserialize;
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{MessageEvent, Window};
use yew::prelude::*;

pub(super) struct Entry;

impl Feature for Entry {
    fn view(&self, slot: Slot, context: &PageContext) -> Option<Html> {
        (slot == Slot::Dialogs).then(|| html! { <Presentation ..context.clone() /> })
    }
}

/// An event of the figure.
#[derive(Deserialize)]
struct Posted {
    event: String,
    data: Details,
}

#[derive(Deserialize)]
struct Details {
    key: Option<String>,
    at_ms: Option<f64>,
}

#[component]
fn Presentation(context: &PageContext) -> Html {
    let is_open = context.view.ui.place.dialog == Some(Dialog::Presentation);
    let dialog = use_dialog(is_open);
    html! {
        <dialog ref={dialog} class="presentation" aria-labelledby="presentation-heading" oncancel={dismissed(context)} onclose={dismissed(context)}>
            if is_open {
                <div class="bar">
                    <h2 id="presentation-heading" tabindex="-1">{ context.view.title() }</h2>
                    { icon_button("cross", t!("Close"), false, context.on(UiAction::ShowDialog(None))) }
                </div>
                <Slide ..context.clone() />
            }
        </dialog>
    }
}

/// The figure. When it goes, the page moves to the step at which it was left.
#[component]
fn Slide(context: &PageContext) -> Html {
    let frame = use_node_ref();
    let link = use_memo((), |()| {
        presentation_link(&window::base_url(), &window::address(), &context.view)
    });
    use_effect_with((), {
        let (frame, act) = (frame.clone(), context.act.clone());
        let close = context.on(UiAction::ShowDialog(None));
        move |()| {
            let left_at = Rc::new(Cell::new(None));
            let listener = listen(frame, Rc::clone(&left_at), close);
            move || {
                drop(listener);
                if let Some(at) = left_at.get() {
                    act.emit(Navigation::PauseAt(at).into());
                }
            }
        }
    });
    match &*link {
        Ok(link) => html! { <iframe ref={frame} src={link.clone()} title={t!("Present")} /> },
        Err(problem) => html! { <p class="warning">{ problem.to_string() }</p> },
    }
}

/// Gives the figure the keys once it is drawn, and follows its steps and its Escape.
fn listen(
    frame: NodeRef,
    left_at: Rc<Cell<Option<Time>>>,
    close: Callback<()>,
) -> Option<EventListener> {
    let window = web_sys::window()?;
    let hear = move |event: &Event| {
        let event = event.dyn_ref::<MessageEvent>()?;
        let source = Reflect::get(&frame.get()?.into(), &"contentWindow".into()).ok()?;
        (JsValue::from(event.source()) == source).then_some(())?;
        let Posted { event, data } = serde_wasm_bindgen::from_value(event.data()).ok()?;
        match (&*event, data.key.as_deref()) {
            ("ready", _) => source.unchecked_into::<Window>().focus().ok()?,
            ("key", Some("Escape")) => close.emit(()),
            ("step", _) if let Some(ms) = data.at_ms => {
                left_at.set(Some(Time((ms * 1e3).round() as u64)));
            }
            _ => {}
        }
        Some(())
    };
    Some(EventListener::new(&window, "message", move |event| {
        hear(event);
    }))
}
