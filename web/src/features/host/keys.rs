//! When embedded in a slide presentation, forwards Page Up and Page Down to it, and gives it the
//! keyboard focus on Escape.
//!
//! Key events do not leave an iframe. So the frame forwards the key that it received, and returns
//! the focus so that the host page gets all later keys.

use super::channel::Channel;
use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use quorumscope_model::embed::calls;
use serde_json::json;
use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent};

/// The selector of elements that handle these keys themselves: dialogs, menus, open lists and text
/// areas.
const KEY_CONSUMERS: &str = "dialog, [role=dialog], [role=menu], .phases:has(.all), textarea";

/// Installs a capturing key listener on the window, which lasts until it is dropped. A figure that
/// `is_presented` keeps Page Up and Page Down, and passes them on only at its ends.
pub(crate) fn listen(channel: Channel, is_presented: bool) -> Option<EventListener> {
    let window = web_sys::window()?;
    let options = EventListenerOptions {
        phase: EventListenerPhase::Capture,
        passive: false,
    };
    let on_key = move |event: &web_sys::Event| {
        if let Some(event) = event.dyn_ref::<KeyboardEvent>()
            && (!is_presented || event.key() == "Escape")
        {
            forward_key(&channel, event);
        }
    };
    Some(EventListener::new_with_options(
        &window, "keydown", options, on_key,
    ))
}

/// Passes Page Up, Page Down or Escape to the host page, unless the focused element needs the key.
fn forward_key(channel: &Channel, event: &KeyboardEvent) {
    let key = event.key();
    // The numbers are the legacy `keyCode` values, which reveal.js expects.
    let key_code = match &*key {
        "PageUp" => Some(33),
        "PageDown" => Some(34),
        "Escape" => None,
        _ => return,
    };
    let focused = event.target().and_then(|target| target.dyn_into().ok());
    let within = |selector: &str| {
        let closest = |focused: &Element| focused.closest(selector).ok().flatten();
        focused.as_ref().and_then(closest).is_some()
    };
    // An element may also list the keys that it needs just now.
    let consumers = format!("{KEY_CONSUMERS}, [data-keys~={key}]");
    if within(&consumers) || event.ctrl_key() || event.meta_key() || event.alt_key() {
        return;
    }
    if let Some(key_code) = key_code {
        event.stop_propagation();
        // Keep a slider or select from changing; elsewhere the browser may scroll the host page.
        if within("input, select") {
            event.prevent_default();
        }
        // reveal.js handles this message natively.
        let reveal = json!({ "method": "triggerKey", "args": [key_code] });
        channel.post(&reveal.to_string().into(), &channel.origin);
    }
    channel.post(
        &calls::event("key", &json!({ "key": key })),
        &channel.origin,
    );
    channel.focus_parent();
}
