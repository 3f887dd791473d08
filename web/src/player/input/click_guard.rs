//! Keeps a gesture from pressing a button that the same gesture has brought under the pointer.
//!
//! A tap on a picture may open buttons under the finger before the browser turns the tap into a
//! click. The first click of a double click may put another button in the same place, or relabel
//! the same button. The listeners here cancel such clicks before any component sees them.

use super::window::picture_of;
use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Document, Element, Event, KeyboardEvent, MouseEvent};

/// The selector of clickable elements.
const BUTTONS: &str = "button, a, summary, [role=tab]";

/// How long after a tap a click still counts as part of the tap, in milliseconds. The limit is
/// needed because a screen reader clicks without a pointer.
const TAP_MS: f64 = 500.0;

/// Installs capturing listeners, which last until they are dropped.
pub(crate) fn listen(document: &Document) -> [EventListener; 3] {
    // The label of the button that the previous click or key press activated.
    let last_label = Rc::new(RefCell::new(None::<String>));
    let key_label = Rc::clone(&last_label);
    // The time at which the last pointer was lifted, if it was lifted on a picture.
    let released_at = Rc::new(Cell::new(None::<f64>));
    let tap_time = Rc::clone(&released_at);
    let options = || EventListenerOptions {
        phase: EventListenerPhase::Capture,
        passive: false,
    };
    [
        EventListener::new_with_options(document, "pointerup", options(), move |event| {
            released_at.set(picture_of(event).map(|_| event.time_stamp()));
        }),
        EventListener::new_with_options(document, "click", options(), move |event| {
            let clicks = event
                .dyn_ref::<MouseEvent>()
                .map_or(0, |event| event.detail());
            let label = button_label(event);
            let previous_label = last_label.borrow().clone();
            let is_of_tap = (tap_time.take()).is_some_and(|at| event.time_stamp() - at < TAP_MS);
            // The tap was on a picture, but its click has landed on something else.
            let has_strayed = is_of_tap && clicks > 0 && picture_of(event).is_none();
            // The empty label matches no labelled button, so a second click of the same gesture is
            // cancelled too.
            if has_strayed {
                last_label.replace(Some(String::new()));
            }
            // Cancel a stray click, or a repeated click on a button with another label. A
            // keyboard's click has a count of 0.
            if has_strayed
                || clicks > 1
                    && previous_label.is_some()
                    && label.is_some()
                    && label != previous_label
            {
                event.stop_immediate_propagation();
                event.prevent_default();
            } else if clicks != 0 {
                last_label.replace(label);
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
                key_label.replace(button_label(event));
            } else if button_label(event) != *key_label.borrow() {
                event.prevent_default();
            }
        }),
    ]
}

/// Returns the label of an event's button. The attribute `data-steady` overrides the label, so that
/// Play and Pause count as one button.
fn button_label(event: &Event) -> Option<String> {
    let target: Element = event.target()?.dyn_into().ok()?;
    let button = target.closest(BUTTONS).ok()??;
    let mut names = ["data-steady", "aria-label"].into_iter();
    let label = names.find_map(|name| button.get_attribute(name));
    label.or_else(|| button.text_content())
}
