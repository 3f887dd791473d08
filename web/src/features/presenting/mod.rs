//! The command *Present*, which shows the run on the stage as a figure that fills the window.
//!
//! The figure is a second copy of the page, in a frame inside a dialog. This module acts as its
//! host page: it forwards the keys of a presenter's remote control, and listens for the figure's
//! events. When the dialog closes, the main page moves to the step at which the figure was left.

use crate::browser::window;
use crate::features::{Feature, Slot};
use crate::widgets::dialog::{dismissed, use_dialog};
use crate::widgets::{PageContext, icon_button};
use gloo_events::{EventListener, EventListenerOptions};
use js_sys::Reflect;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::t;
use quorumscope_model::action::{Navigation, UiAction};
use quorumscope_model::address::share::presentation_link;
use quorumscope_model::embed::calls::CONTEXT;
use quorumscope_model::ui::Dialog;
use serde::{Deserialize, Serialize};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, MessageEvent, Window};
use yew::prelude::*;

pub(super) struct Entry;

impl Feature for Entry {
    fn view(&self, slot: Slot, context: &PageContext) -> Option<Html> {
        (slot == Slot::Dialogs).then(|| html! { <Presentation ..context.clone() /> })
    }
}

/// An event that the figure has posted.
#[derive(Deserialize)]
struct FigureEvent {
    event: String,
    data: Details,
}

#[derive(Deserialize)]
struct Details {
    key: Option<String>,
    at_ms: Option<f64>,
}

/// The call that moves the figure by some steps.
#[derive(Serialize)]
struct StepCall {
    context: &'static str,
    v: u8,
    id: u8,
    method: &'static str,
    params: StepCount,
}

#[derive(Serialize)]
struct StepCount {
    unit: &'static str,
    count: i32,
}

/// Forwards to the figure the key presses that the dialog gets instead, which happens before the
/// figure has the focus or while *Close* has it.
struct Remote {
    frame: NodeRef,
    /// The directions of the presses that are waiting for the figure to load; `None` once the
    /// figure can take them.
    waiting: RefCell<Option<Vec<i32>>>,
}

impl Remote {
    fn window(&self) -> Option<Window> {
        let window = Reflect::get(&self.frame.get()?.into(), &"contentWindow".into()).ok()?;
        window.is_object().then(|| window.unchecked_into())
    }

    /// Moves the figure by `count` steps, or queues the press if the figure is not ready.
    fn press(&self, count: i32) -> Option<()> {
        if let Some(mut waiting) = self.waiting.take() {
            waiting.push(count);
            self.waiting.replace(Some(waiting));
            return None;
        }
        let call = StepCall {
            context: CONTEXT,
            v: 1,
            id: 0,
            method: "step",
            params: StepCount {
                unit: "sentence",
                count,
            },
        };
        let call = serde_wasm_bindgen::to_value(&call).ok()?;
        self.window()?.post_message(&call, "*").ok()
    }

    /// Sends the queued presses to the figure, and gives it the focus.
    fn hand_over(&self) -> Option<()> {
        for count in self.waiting.take().unwrap_or_default() {
            self.press(count);
        }
        self.window()?.focus().ok()
    }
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

/// The frame with the figure. When the frame is removed, the page moves to the step at which the
/// figure was left.
#[component]
fn Slide(context: &PageContext) -> Html {
    let frame = use_node_ref();
    let link = use_memo((), |()| {
        presentation_link(&window::base_url(), &window::address(), &context.view)
    });
    use_effect_with((), {
        let frame = frame.clone();
        let act = context.act.clone();
        let close = context.on(UiAction::ShowDialog(None));
        move |()| {
            let left_at = Rc::new(Cell::new(None));
            let waiting = RefCell::new(Some(Vec::new()));
            let remote = Rc::new(Remote { frame, waiting });
            let keys = forward_keys(Rc::clone(&remote));
            let events = listen(remote, Rc::clone(&left_at), close);
            move || {
                drop((keys, events));
                if let Some(at) = left_at.get() {
                    act.emit(Navigation::PauseAt(at).into());
                }
            }
        }
    });
    match &*link {
        Ok(link) => {
            html! { <iframe ref={frame} src={link.clone()} title={t!("Present as slides")} /> }
        }
        Err(problem) => html! { <p class="warning">{ problem.to_string() }</p> },
    }
}

/// Sends the keys of a presenter's remote to the figure.
fn forward_keys(remote: Rc<Remote>) -> Option<EventListener> {
    let window = web_sys::window()?;
    let options = EventListenerOptions::enable_prevent_default();
    let on_key = move |event: &Event| {
        let Some(event) = event.dyn_ref::<KeyboardEvent>() else {
            return;
        };
        let target = event.target().and_then(|target| target.dyn_into().ok());
        let is_on_button = target.is_some_and(|target: Element| target.tag_name() == "BUTTON");
        let count = match &*event.key() {
            _ if event.ctrl_key() || event.meta_key() || event.alt_key() => return,
            " " if is_on_button => return,
            " " if event.shift_key() => -1,
            "PageDown" | "ArrowRight" | "ArrowDown" | " " => 1,
            "PageUp" | "ArrowLeft" | "ArrowUp" => -1,
            _ => return,
        };
        event.prevent_default();
        remote.press(count);
    };
    Some(EventListener::new_with_options(
        &window, "keydown", options, on_key,
    ))
}

/// Listens for the figure's events. The listener hands over the keys once the figure is drawn,
/// records each step's time in `left_at`, and calls `close` on Escape.
fn listen(
    remote: Rc<Remote>,
    left_at: Rc<Cell<Option<Time>>>,
    close: Callback<()>,
) -> Option<EventListener> {
    let window = web_sys::window()?;
    let hear = move |event: &Event| {
        let event = event.dyn_ref::<MessageEvent>()?;
        // Accept messages only from the figure's frame.
        (JsValue::from(event.source()) == JsValue::from(remote.window()?)).then_some(())?;
        let FigureEvent { event, data } = serde_wasm_bindgen::from_value(event.data()).ok()?;
        match (&*event, data.key.as_deref()) {
            ("drawn", _) => remote.hand_over()?,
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
