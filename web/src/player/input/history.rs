//! Connects the model to the browser's history.
//!
//! The model's entries are written here, and Back, Forward and new fragments are reported to the
//! model. Writes are not immediate. They wait for the next animation frame, so that several moves
//! make one entry, and replacements are throttled because browsers limit their rate.

use crate::browser::{app, repair, tasks, window};
use gloo_events::EventListener;
use quorumscope_export::link::needs_repair;
use quorumscope_model::action::External;
use quorumscope_model::state::HistoryEntry;
use std::cell::Cell;
use std::rc::Rc;
use web_sys::Event;

/// The minimum interval between replacements of an entry, in milliseconds. Browsers refuse more
/// frequent writes.
const WRITE_INTERVAL_MS: f64 = 300.0;

/// What the next animation frame writes. Moves within one frame make one entry.
#[derive(Default)]
struct PendingAddress {
    entry: Option<HistoryEntry>,
    is_new: bool,
    /// The title that waits for the new entry. Setting it earlier would rename the previous entry.
    title: Option<String>,
}

/// Writes the page's history entries, and listens for moves between them.
pub(crate) struct History {
    pending: Rc<Cell<PendingAddress>>,
    written_at: f64,
    _listeners: Option<[EventListener; 2]>,
}

impl History {
    pub(super) fn new() -> Self {
        let pending = Rc::<Cell<PendingAddress>>::default();
        let returned_to = Rc::<Cell<Vec<String>>>::default();
        let listeners = web_sys::window().map(|target| {
            ["popstate", "hashchange"].map(|name| {
                let pending = Rc::clone(&pending);
                let returned_to = Rc::clone(&returned_to);
                EventListener::new(&target, name, move |event| {
                    if is_news(event, &returned_to) {
                        pending.take();
                        follow();
                    }
                })
            })
        });
        Self {
            pending,
            written_at: f64::NEG_INFINITY,
            _listeners: listeners,
        }
    }

    fn with_pending<R>(&self, change: impl FnOnce(&mut PendingAddress) -> R) -> R {
        let mut pending = self.pending.take();
        let result = change(&mut pending);
        self.pending.set(pending);
        result
    }

    /// Schedules `entry` to replace the current entry.
    pub(crate) fn replace(&self, entry: HistoryEntry) {
        self.with_pending(|pending| pending.entry = Some(entry));
    }

    /// Schedules a new entry. A pending replacement belongs to the current entry, so it is written
    /// first.
    pub(crate) fn push(&self, entry: HistoryEntry) {
        if !self.with_pending(|pending| pending.is_new) {
            self.flush();
        }
        self.with_pending(|pending| (pending.entry, pending.is_new) = (Some(entry), true));
    }

    pub(crate) fn set_title(&self, title: String) {
        self.with_pending(|pending| {
            if pending.is_new {
                pending.title = Some(title);
            } else {
                window::set_title(&title);
            }
        });
    }

    pub(crate) fn is_pending(&self) -> bool {
        self.with_pending(|pending| pending.entry.is_some())
    }

    /// Writes the pending entry if it is new, or if the last write was long enough ago.
    pub(super) fn on_frame(&mut self, wall: f64) {
        let is_due = self.with_pending(|pending| pending.is_new)
            || wall - self.written_at >= WRITE_INTERVAL_MS;
        if is_due && self.is_pending() {
            self.written_at = wall;
            self.flush();
        }
    }

    /// Writes the pending entry and title at once.
    pub(crate) fn flush(&self) {
        let pending = self.pending.take();
        if let (Some(entry), Some(history)) = (pending.entry, window::history()) {
            let state = entry.state.into();
            let url = Some(&*entry.address);
            drop(if pending.is_new {
                history.push_state_with_url(&state, "", url)
            } else {
                history.replace_state_with_url(&state, "", url)
            });
        }
        if let Some(title) = pending.title {
            window::set_title(&title);
        }
    }
}

/// Returns whether the page should follow the address after this event.
///
/// One move may fire both `popstate` and `hashchange`, and must be followed only once. `popstate`
/// counts for an entry that the page has written, and `hashchange` counts for any other.
fn is_news(event: &Event, returned_to: &Cell<Vec<String>>) -> bool {
    let mut followed_addresses = returned_to.take();
    let url = js_sys::Reflect::get(event, &"newURL".into()).ok();
    // Only `hashchange` has a new URL, so an event without one is `popstate`.
    let Some(url) = url.and_then(|url| url.as_string()) else {
        let is_return = window::entry_state().is_some();
        if is_return {
            followed_addresses.push(window::address());
            returned_to.set(followed_addresses);
        }
        return is_return;
    };
    let is_news = !followed_addresses.contains(&url);
    returned_to.set(followed_addresses);
    // The event comes after the change, so a pending write may have replaced the new address since.
    if let Some(history) = window::history()
        && is_news
        && url != window::address()
    {
        drop(history.replace_state_with_url(&wasm_bindgen::JsValue::NULL, "", Some(&url)));
    }
    is_news
}

/// Tells the model about the new address, after repairing the address if necessary.
fn follow() {
    let address = window::address();
    if !needs_repair(&address) {
        return app::send(External::Address);
    }
    tasks::spawn(async move {
        repair::replace_address(&address).await;
        app::send(External::Address);
    });
}
