//! The lab's listeners for input anywhere on the page: Ctrl+Enter, clicks on the lesson's buttons,
//! and dropped programs.

use super::{Lab, Message, reading};
use crate::browser::folders::FileSource;
use crate::browser::window;
use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use wasm_bindgen::JsCast;
use web_sys::{DragEvent, Element, Event, KeyboardEvent};
use yew::html::Scope;

type Handler = fn(&Event, &Scope<Lab>) -> Option<()>;

/// Installs the listeners in the capture phase, so that they run before the page's own.
pub(super) fn listen(link: &Scope<Lab>) -> Option<[EventListener; 3]> {
    let window = web_sys::window()?;
    let handlers: [(&str, Handler); 3] =
        [("keydown", on_key), ("drop", on_drop), ("click", on_click)];
    let options = EventListenerOptions {
        phase: EventListenerPhase::Capture,
        passive: false,
    };
    Some(handlers.map(|(name, handle)| {
        let link = link.clone();
        EventListener::new_with_options(&window, name, options, move |event| {
            handle(event, &link);
        })
    }))
}

fn is_within(event: &Event, selector: &str) -> bool {
    let target = event
        .target()
        .and_then(|target| target.dyn_into::<Element>().ok());
    target.is_some_and(|target| matches!(target.closest(selector), Ok(Some(_))))
}

fn on_key(event: &Event, link: &Scope<Lab>) -> Option<()> {
    let key = event.dyn_ref::<KeyboardEvent>()?;
    let is_run_shortcut = (key.ctrl_key() || key.meta_key()) && key.key() == "Enter";
    (is_run_shortcut && !is_within(event, "dialog, a")).then(|| {
        event.prevent_default();
        event.stop_propagation();
        link.send_message(Message::Run);
    })
}

/// Handles clicks on the lesson's buttons. A button with `data-needs-program` acts on the run, so
/// the edited program is put on the stage first.
fn on_click(event: &Event, link: &Scope<Lab>) -> Option<()> {
    if is_within(event, "[data-opens-submitted]") {
        link.send_message(Message::OpenSubmitted);
    }
    if is_within(event, "[data-needs-program]") && link.get_component()?.prepare(link).is_none() {
        event.stop_propagation();
    }
    Some(())
}

/// Reads dropped files into the lab if any of them is a program. Other drops are left to the page.
fn on_drop(event: &Event, link: &Scope<Lab>) -> Option<()> {
    let sources = FileSource::from_transfer(&event.dyn_ref::<DragEvent>()?.data_transfer()?);
    if !sources.iter().any(reading::is_program) || is_within(event, "dialog") {
        return None;
    }
    event.prevent_default();
    event.stop_propagation();
    reading::read(sources, None, link.clone());
    // The page's own handler does not see this drop, so its highlight is removed here.
    let root = window::document()?.document_element()?;
    root.class_list().remove_1("dropping").ok()
}
