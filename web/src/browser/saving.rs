//! Protects the user's work in local storage.
//!
//! The functions here verify that a write has succeeded, report the writes of other tabs, and make
//! the browser ask before a page with unsaved work is closed.

use super::window;
use gloo_events::{EventListener, EventListenerOptions};
use std::cell::Cell;

thread_local! {
    /// Whether the open progress has changes that the browser refused to store.
    pub(crate) static PROGRESS_IS_UNSAVED: Cell<bool> = const { Cell::new(false) };
}

/// Stores a text, and reads it back to check. Returns false if the storage is full or blocked.
pub(crate) fn write(key: &str, text: &str) -> bool {
    window::store(key, text);
    window::stored(key).as_deref() == Some(text)
}

/// Deletes an entry. Deleting succeeds even if the storage is full.
pub(crate) fn remove(key: &str) {
    if let Some(storage) = window::storage() {
        drop(storage.remove_item(key));
    }
}

/// Makes the browser ask before the page is closed or left while `has_unsaved` holds.
pub(crate) fn guard_unload(has_unsaved: impl Fn() -> bool + 'static) -> Option<EventListener> {
    let window = web_sys::window()?;
    let options = EventListenerOptions::enable_prevent_default();
    Some(EventListener::new_with_options(
        &window,
        "beforeunload",
        options,
        move |event| {
            if has_unsaved() {
                event.prevent_default();
            }
        },
    ))
}

/// Calls back whenever another tab changes an entry whose key has one of these prefixes.
pub(crate) fn watch(
    prefixes: &'static [&'static str],
    on_change: impl Fn() + 'static,
) -> Option<EventListener> {
    let window = web_sys::window()?;
    Some(EventListener::new(&window, "storage", move |event| {
        let key = js_sys::Reflect::get(event, &"key".into()).unwrap_or_default();
        let key = key.as_string().unwrap_or_default();
        if prefixes.iter().any(|prefix| key.starts_with(prefix)) {
            on_change();
        }
    }))
}
