//! Exports and imports whole runs through the worker module, a second wasm module that has all
//! systems.
//!
//! The first call downloads that module. Here it runs on the main thread, so an export is done in
//! short slices. The module `pool` runs the same code in Web Workers.

use super::js::method;
use super::{language, loader, tasks};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_engine::trace::EventId;
use quorumscope_export::{Size, Stretch};
use serde::Deserialize;
use std::cell::Cell;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::Blob;

/// The time budget of one export slice, in milliseconds.
const SLICE_MS: f64 = 12.0;
/// The largest file, in bytes, that is read into a string.
const MAX_TEXT_BYTES: f64 = 64e6;

thread_local! {
    /// Whether the module has the catalogue of the page's language.
    static HAS_LANGUAGE: Cell<bool> = const { Cell::new(false) };
}

/// An exported file.
pub struct File {
    /// The extension of the file's name.
    pub extension: String,
    /// The file's contents and media type.
    pub blob: Blob,
    /// Whether the page can import the file again.
    pub is_importable: bool,
    /// Warnings for the file's author, in sentences. Often empty.
    pub warnings: String,
}

/// Exports a time range in slices. `on_progress` gets the fraction done, and returns false to
/// cancel.
///
/// # Errors
/// A message for the user.
pub async fn export(
    scenario: &Scenario,
    format: &str,
    range: Stretch,
    size: Option<Size>,
    on_progress: &dyn Fn(f64) -> bool,
) -> Result<File, String> {
    let args = [
        scenario.to_value().to_string().into(),
        format.into(),
        (range.from.0 as f64).into(),
        (range.to.0 as f64).into(),
        size.map_or(JsValue::UNDEFINED, |size| size.name().into()),
    ];
    let export = call("begin", &args).await?;
    let written = finish(&export, on_progress).await;
    // Frees the run's memory, also after an error.
    let _: Result<JsValue, JsValue> = method(&export, "free", &[]);
    written
}

/// Runs an export to its end in slices, and returns the file.
async fn finish(export: &JsValue, on_progress: &dyn Fn(f64) -> bool) -> Result<File, String> {
    let invoke =
        |name: &str, args: &[JsValue]| method(export, name, args).map_err(|e| error_message(&e));
    // `go_on` works for one slice and returns whether the export is complete. `part` is the
    // fraction done.
    while !invoke("go_on", &[SLICE_MS.into()])?.is_truthy() {
        if !on_progress(invoke("part", &[])?.as_f64().unwrap_or(0.0)) {
            return Err(t!("export cancelled").into());
        }
        tasks::pause().await;
    }
    let blob = invoke("file", &[])?.dyn_into();
    Ok(File {
        extension: invoke("extension", &[])?.as_string().unwrap_or_default(),
        blob: blob.map_err(|_| t!("no file was produced"))?,
        warnings: invoke("warnings", &[])?.as_string().unwrap_or_default(),
        is_importable: invoke("opens", &[])?.is_truthy(),
    })
}

impl File {
    /// Returns the file's contents as a string.
    ///
    /// # Errors
    ///
    /// Rejects a file beyond the size limit.
    pub async fn text(&self) -> Result<JsValue, String> {
        if self.blob.size() > MAX_TEXT_BYTES {
            return Err(t!("is larger than 64 MB: choose a shorter time range").into());
        }
        let text = JsFuture::from(self.blob.text()).await;
        text.map_err(|error| error_message(&error))
    }
}

/// An imported scenario or recorded run.
#[derive(Deserialize)]
pub(crate) struct Imported {
    /// The scenario as JSON. The page may not have loaded its system yet.
    pub(crate) document: String,
    pub(crate) warnings: Vec<String>,
    pub(crate) replay: Option<Replay>,
}

/// How a recording compares with its replay.
#[derive(Deserialize)]
pub(crate) struct Replay {
    pub(crate) matches: bool,
    pub(crate) description: String,
    pub(crate) first_difference: Option<EventId>,
}

/// Why a text was not imported.
#[derive(Deserialize)]
pub(crate) struct ImportError {
    pub(crate) message: String,
    /// Whether the text is a scenario with an error at a known position.
    pub(crate) has_position: bool,
    /// The repaired link, if the text is no scenario but holds one.
    pub(crate) link: Option<String>,
}

impl From<String> for ImportError {
    fn from(message: String) -> Self {
        Self {
            message,
            has_position: false,
            link: None,
        }
    }
}

/// Reads a scenario or a recorded run. A trace without a scenario is compared with `present`.
pub(crate) async fn import(text: &str, present: &Scenario) -> Result<Imported, ImportError> {
    share_language().await;
    let reply = call(
        "read",
        &[text.into(), present.to_value().to_string().into()],
    )
    .await?;
    serde_json::from_str(&reply.as_string().unwrap_or_default())
        .map_err(|error| error.to_string())?
}

/// Passes the translation catalogue to the module, once, so that its errors are translated.
async fn share_language() {
    if !HAS_LANGUAGE.get()
        && let Some(catalogue) = language::catalogue("").await
    {
        let args = [language::current().into(), catalogue.into()];
        HAS_LANGUAGE.set(call("learn", &args).await.is_ok());
    }
}

/// Calls a function of the module. The error is a message for the user.
async fn call(name: &str, args: &[JsValue]) -> Result<JsValue, String> {
    let module = tasks::tracked(JsFuture::from(loader::load_worker())).await;
    let result = module.and_then(|module| method(&module, name, args));
    result.map_err(|error| error_message(&error))
}

/// Turns an exception from loading or calling the module into a message for the user.
fn error_message(error: &JsValue) -> String {
    let message = error.as_string();
    message.unwrap_or_else(|| match error.dyn_ref::<js_sys::Error>() {
        // The module traps only when it runs out of memory.
        Some(error) if error.name() == "RuntimeError" => {
            t!("there is not enough memory: choose a shorter time range").into()
        }
        // A failed download throws a `TypeError`, which the arms below explain.
        Some(error) if error.name() != "TypeError" => String::from(error.message()),
        _ if super::window::is_offline() => {
            t!("you are offline, and the file module is not saved on this device").into()
        }
        _ => t!("the file module could not be loaded").into(),
    })
}
