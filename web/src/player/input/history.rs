//! The browser's history: writes the model's entries, and reports Back, Forward and new fragments.

use crate::browser::{app, repair, tasks, window};
use gloo_events::EventListener;
use quorumscope_export::link::needs_repair;
use quorumscope_model::action::External;
use quorumscope_model::state::HistoryEntry;
use std::cell::Cell;
use std::rc::Rc;
use web_sys::Event;

/// The minimum interval between replacements of an entry, in milliseconds. Browsers refuse more.
const WRITE_INTERVAL_MS: f64 = 300.0;

/// What the next animation frame writes. Moves within one frame make one entry.
#[derive(Default)]
struct PendingAddress {
    entry: Option<HistoryEntry>,
    is_new: bool,
    /// The title waits for a new entry, or it would name the one before.
    title: Option<String>,
}

/// The page's part of the history.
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

    pub(crate) fn replace(&self, entry: HistoryEntry) {
        self.with_pending(|it| it.entry = Some(entry));
    }

    pub(crate) fn push(&self, entry: HistoryEntry) {
        if !self.with_pending(|it| it.is_new) {
            self.flush();
        }
        self.with_pending(|it| (it.entry, it.is_new) = (Some(entry), true));
    }

    pub(crate) fn set_title(&self, title: String) {
        self.with_pending(|it| {
            if it.is_new {
                it.title = Some(title);
            } else {
                window::set_title(&title)
            }
        });
    }

    pub(crate) fn is_pending(&self) -> bool {
        self.with_pending(|it| it.entry.is_some())
    }

    pub(super) fn on_frame(&mut self, wall: f64) {
        let is_due =
            self.with_pending(|it| it.is_new) || wall - self.written_at >= WRITE_INTERVAL_MS;
        if is_due && self.is_pending() {
            self.written_at = wall;
            self.flush();
        }
    }

    /// Writes what is pending at once.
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

/// Whether to follow the address. A move may fire both events: `popstate` counts for an entry that
/// the page has written, and `hashchange` for any other.
fn is_news(event: &Event, returned_to: &Cell<Vec<String>>) -> bool {
    let mut known = returned_to.take();
    let url = js_sys::Reflect::get(event, &"newURL".into()).ok();
    let Some(url) = url.and_then(|it| it.as_string()) else {
        let is_return = window::entry_state().is_some();
        if is_return {
            known.push(window::address());
            returned_to.set(known);
        }
        return is_return;
    };
    let is_news = !known.contains(&url);
    returned_to.set(known);
    // The event comes after the change, so a pending write may have replaced the new address since.
    if let Some(history) = window::history().filter(|_| is_news && url != window::address()) {
        drop(history.replace_state_with_url(&wasm_bindgen::JsValue::NULL, "", Some(&url)));
    }
    is_news
}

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
