//! Wraps the browser window: its address, history, storage, clock and error messages.

use super::loader;
use js_sys::{Function, Reflect};
use quorumscope_engine::t;
use quorumscope_model::ui::Picture;
use std::cell::Cell;
use std::panic::PanicHookInfo;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Document, HtmlCanvasElement};

/// Returns the DOM document.
#[must_use]
pub fn document() -> Option<Document> {
    web_sys::window()?.document()
}

/// Returns the page's full URL.
#[must_use]
pub fn address() -> String {
    web_sys::window()
        .and_then(|window| window.location().href().ok())
        .unwrap_or_default()
}

/// Returns the page's address without its query and fragment.
#[must_use]
pub fn base_url() -> String {
    let address = address();
    address.split(['?', '#']).next().unwrap_or_default().into()
}

/// Returns the page's public URL. A local file has such a URL only if it was set at build time.
#[must_use]
pub fn home() -> Option<String> {
    let base = base_url();
    if base.starts_with("http") {
        return Some(base);
    }
    loader::home()
}

/// Returns the device's memory in gigabytes, if the browser reports it.
#[must_use]
pub fn device_memory() -> Option<f64> {
    let navigator = web_sys::window()?.navigator();
    let gigabytes = Reflect::get(&navigator, &"deviceMemory".into());
    gigabytes.ok()?.as_f64()
}

/// Returns whether the visitor has asked the browser to use less data (Save-Data).
#[must_use]
pub fn saves_data() -> bool {
    let get = |object: JsValue, name: &&str| Reflect::get(&object, &(*name).into());
    let mut path = ["navigator", "connection", "saveData"].iter();
    path.try_fold(js_sys::global().into(), get)
        .is_ok_and(|flag| flag.is_truthy())
}

/// Sends an event to the page's scripts.
pub(crate) fn dispatch(name: &str) {
    if let (Some(window), Ok(event)) = (web_sys::window(), web_sys::Event::new(name)) {
        let _: Result<bool, JsValue> = window.dispatch_event(&event);
    }
}

/// Reloads the page. An event warns `lms.js`, so that it keeps its session open.
pub fn reload() {
    if let Some(window) = web_sys::window() {
        dispatch("QuorumscopeReloading");
        let _: Result<(), JsValue> = window.location().reload();
    }
}

/// Writes to local storage, if that is available.
pub fn store(name: &str, text: &str) {
    if let Some(storage) = storage() {
        let _: Result<(), JsValue> = storage.set_item(name, text);
    }
}

/// Reads from local storage.
#[must_use]
pub fn stored(name: &str) -> Option<String> {
    storage()?.get_item(name).ok()?
}

pub(super) fn storage() -> Option<web_sys::Storage> {
    web_sys::window()?.local_storage().ok()?
}

/// Returns the parent window, if the page is in a frame.
#[must_use]
pub fn parent() -> Option<web_sys::Window> {
    let window = web_sys::window()?;
    let parent = window.parent().ok()??;
    (JsValue::from(&parent) != JsValue::from(&window)).then_some(parent)
}

/// The end of a time slice, in wall time.
#[derive(Clone, Copy, Debug)]
pub struct Deadline(f64);

/// Returns the deadline that lies `ms` milliseconds from now.
#[must_use]
pub fn deadline(ms: f64) -> Deadline {
    Deadline(now_ms() + ms)
}

impl Deadline {
    /// Returns whether the deadline has passed.
    #[must_use]
    pub fn passed(&self) -> bool {
        now_ms() >= self.0
    }
}

pub(super) fn now_ms() -> f64 {
    web_sys::window()
        .and_then(|window| window.performance())
        .map_or(0.0, |performance| performance.now())
}

/// Shows a panic's message in the page and on the console. This is the panic hook.
pub fn report_panic(panic: &PanicHookInfo<'_>) {
    let details = panic.to_string();
    web_sys::console::error_1(&details.as_str().into());
    let message = t!("Quorumscope stopped because of an internal error. Please report this:");
    loader::show_fatal(message, &details);
}

/// Passes the learner's progress to `lms.js`, if it is loaded.
pub fn report_progress(message: &str) {
    let listener = Reflect::get(&js_sys::global(), &"quorumscopeLearnt".into());
    if let Some(listener) = listener
        .ok()
        .and_then(|value| value.dyn_into::<Function>().ok())
    {
        let _: Result<JsValue, JsValue> = listener.call1(&JsValue::NULL, &message.into());
    }
}

/// Returns the learner's encoded progress, which `lms.js` has restored from the learning management
/// system.
#[must_use]
pub fn lms_progress() -> Option<String> {
    let code = Reflect::get(&js_sys::global(), &"quorumscopeKept".into());
    code.ok()?.as_string()
}

/// Reports that a lazily loaded part has failed to load. The rest of the page keeps working.
pub fn report_load_failure(message: &str) {
    loader::show_error(&with_offline_note(message));
}

/// Returns whether the browser knows that it has no network.
#[must_use]
pub fn is_offline() -> bool {
    web_sys::window().is_some_and(|window| !window.navigator().on_line())
}

/// Returns the reason why a scenario cannot be opened, after a part that it needs has failed to
/// load.
pub(crate) fn missing_part() -> &'static str {
    super::sandbox::unavailable().unwrap_or(if is_offline() {
        t!("you are offline, and a part that it needs is not saved on this device")
    } else {
        t!("a part of the page could not be loaded")
    })
}

/// Adds the likely cause to a message about a part that did not load.
///
/// If the browser is offline, a note about that precedes the message. If the site has a new
/// version, a request to reload replaces the message.
#[must_use]
pub fn with_cause(message: &str) -> String {
    if loader::is_outdated() && !is_offline() {
        t!("Reload the page to use this in the new version.").into()
    } else {
        with_offline_note(message)
    }
}

/// Gives the loader the translated texts of its notices.
pub(crate) fn translate_loader_notices() {
    loader::translate_hints(
        t!(
            "If no file was saved, this frame lacks allow-downloads. Copy the text, or open the page in a tab of its own."
        ),
        t!(
            "If no tab opened, this frame lacks allow-popups, or the browser blocks them. Copy the address:"
        ),
    );
    loader::translate_offer(
        t!("A new version of Quorumscope is available."),
        t!("Reload"),
        t!("Close"),
    );
}

fn with_offline_note(message: &str) -> String {
    if is_offline() {
        format!("{} {message}", t!("You are offline."))
    } else {
        message.into()
    }
}

/// Returns the browser's history.
pub(crate) fn history() -> Option<web_sys::History> {
    web_sys::window()?.history().ok()
}

/// Returns the state that the page has written to the current history entry.
pub(crate) fn entry_state() -> Option<String> {
    history()?.state().ok()?.as_string()
}

/// Returns how the page was loaded: `navigate`, `reload` or `back_forward`.
pub(super) fn navigation_type() -> Option<String> {
    let performance = web_sys::window()?.performance()?;
    let entries = performance.get_entries_by_type("navigation");
    Reflect::get(&entries.get(0), &"type".into())
        .ok()?
        .as_string()
}

/// Replaces the address of the current history entry, and keeps its state.
pub(crate) fn replace_address(url: &str) {
    if let Some(history) = history() {
        drop(history.replace_state_with_url(&history.state().unwrap_or_default(), "", Some(url)));
    }
}

thread_local! {
    /// The document's original title, saved while another replaces it.
    static PAGE_TITLE: Cell<Option<String>> = const { Cell::new(None) };
}

/// Names the browser's tab and bookmarks; an empty title restores the page's own.
pub(crate) fn set_title(title: &str) {
    let Some(document) = document() else {
        return;
    };
    let original = PAGE_TITLE.take();
    if !title.is_empty() {
        // Only the first replacement saves the title, as later ones would save a replaced title.
        PAGE_TITLE.set(original.or_else(|| Some(document.title())));
        document.set_title(&format!("{title} · Quorumscope"));
    } else if let Some(original) = original {
        document.set_title(&original);
    }
}

/// Finds the canvas of one of the main run's pictures.
pub(crate) fn canvas(picture: Picture) -> Option<HtmlCanvasElement> {
    let selector = match picture {
        Picture::Stage => "[data-picture=ring]",
        Picture::Diagram => "[data-picture=diagram]",
        Picture::Chart => "[data-picture=chart]",
    };
    document()?.query_selector(selector).ok()??.dyn_into().ok()
}
