//! One gesture presses no button that it has brought under the pointer itself.
//!
//! A tap on a picture may open buttons under the finger, before the browser makes a click of it. The
//! first click of a double click may put another button there, or relabel the same one.

use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Document, Element, Event, KeyboardEvent, MouseEvent};

/// The selector of clickable elements.
const BUTTONS: &str = "button, a, summary, [role=tab]";

/// Installs capturing listeners, which last until they are dropped.
pub(crate) fn listen(document: &Document) -> [EventListener; 3] {
    let first = Rc::new(RefCell::new(None::<String>));
    let (held, tapped) = (Rc::clone(&first), Rc::clone(&first));
    let options = || EventListenerOptions {
        phase: EventListenerPhase::Capture,
        passive: false,
    };
    [
        // Pictures act on pointer events, so the click that would follow has nothing left to do.
        EventListener::new_with_options(document, "touchend", options(), move |event| {
            if event.cancelable() && super::window::picture_of(event).is_some() {
                event.prevent_default();
                tapped.replace(Some(String::new()));
            }
        }),
        EventListener::new_with_options(document, "click", options(), move |event| {
            let clicks = event
                .dyn_ref::<MouseEvent>()
                .map_or(0, |event| event.detail());
            let (label, before) = (button_label(event), first.borrow().clone());
            if clicks > 1 && before.is_some() && label.is_some() && label != before {
                event.stop_immediate_propagation();
                event.prevent_default();
            } else if clicks != 0 {
                first.replace(label);
            }
        }),
        // Key repeat must not activate a different button either.
        EventListener::new_with_options(document, "keydown", options(), move |event| {
            let Some(key) = event
                .dyn_ref::<KeyboardEvent>()
                .filter(|key| key.key() == "Enter")
            else {
                return;
            };
            if !key.repeat() {
                held.replace(button_label(event));
            } else if button_label(event) != *held.borrow() {
                event.prevent_default();
            }
        }),
    ]
}

/// The label of an event's button; Play and Pause count as one.
fn button_label(event: &Event) -> Option<String> {
    let target: Element = event.target()?.dyn_into().ok()?;
    let button = target.closest(BUTTONS).ok()??;
    let mut names = ["data-steady", "aria-label"].into_iter();
    let label = names.find_map(|name| button.get_attribute(name));
    label.or_else(|| button.text_content())
}
