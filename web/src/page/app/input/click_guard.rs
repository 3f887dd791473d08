//! Ignores the second click of a double click if the button under the pointer has changed.
//!
//! What a click leads to may put another button under the finger, or other words on the same one.

use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Document, Element, Event, KeyboardEvent, MouseEvent};

/// What can be clicked.
const BUTTONS: &str = "button, a, summary, [role=tab]";

/// Listens for clicks before anything else does, for as long as what it returns is kept.
pub(crate) fn listen(document: &Document) -> [EventListener; 2] {
    let first = Rc::new(RefCell::new(None::<String>));
    let held = Rc::clone(&first);
    let options = || EventListenerOptions {
        phase: EventListenerPhase::Capture,
        passive: false,
    };
    [
        EventListener::new_with_options(document, "click", options(), move |event| {
            let clicks = event
                .dyn_ref::<MouseEvent>()
                .map_or(0, |event| event.detail());
            let (named, before) = (name(event), first.borrow().clone());
            if clicks > 1 && before.is_some() && named.is_some() && named != before {
                event.stop_immediate_propagation();
                event.prevent_default();
            } else if clicks != 0 {
                first.replace(named);
            }
        }),
        // A key that is held down presses a button again and again.
        EventListener::new_with_options(document, "keydown", options(), move |event| {
            let Some(key) = event
                .dyn_ref::<KeyboardEvent>()
                .filter(|key| key.key() == "Enter")
            else {
                return;
            };
            if !key.repeat() {
                held.replace(name(event));
            } else if name(event) != *held.borrow() {
                event.prevent_default();
            }
        }),
    ]
}

/// What the button is called that an event is about; play and pause are one.
fn name(event: &Event) -> Option<String> {
    let target: Element = event.target()?.dyn_into().ok()?;
    let button = target.closest(BUTTONS).ok()??;
    let mut names = ["data-steady", "aria-label"].into_iter();
    let label = names.find_map(|name| button.get_attribute(name));
    label.or_else(|| button.text_content())
}
