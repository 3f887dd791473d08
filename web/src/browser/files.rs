//! Calls the lazily loaded `files` module, which exports and imports runs.

use crate::browser::{loader, tasks};
use js_sys::{Array, Function, Promise, Reflect};
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::export::Stretch;
use quorumscope_core::t;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::Blob;

/// The time budget of one export slice, in milliseconds.
const SLICE_MS: f64 = 12.0;
/// The largest file, in bytes, that is read into a string.
pub const MAX_TEXT_BYTES: f64 = 64e6;

/// An exported file.
pub struct File {
    /// Its file name extension.
    pub extension: String,
    /// Its contents and media type.
    pub blob: Blob,
    /// Whether the page can import it again.
    pub is_importable: bool,
}

/// Exports a time range in slices. `on_progress` gets the fraction done, and returns false to
/// cancel.
///
/// # Errors
/// A message for the user.
pub async fn write(
    scenario: &Scenario,
    format: &str,
    range: Stretch,
    on_progress: &dyn Fn(f64) -> bool,
) -> Result<File, String> {
    let args = [
        scenario.to_value().to_string().into(),
        format.into(),
        (range.from.0 as f64).into(),
        (range.to.0 as f64).into(),
    ];
    let export = call("begin", &args).await?;
    let written = finish(&export, on_progress).await;
    // Frees the run's memory, also after an error.
    let _: Result<JsValue, JsValue> = method(&export, "free", &[]);
    written
}

async fn finish(export: &JsValue, on_progress: &dyn Fn(f64) -> bool) -> Result<File, String> {
    let invoke =
        |name: &str, args: &[JsValue]| method(export, name, args).map_err(|e| error_message(&e));
    while !invoke("go_on", &[SLICE_MS.into()])?.is_truthy() {
        if !on_progress(invoke("part", &[])?.as_f64().unwrap_or(0.0)) {
            return Err(t!("export cancelled").into());
        }
        pause().await;
    }
    let blob = invoke("file", &[])?.dyn_into();
    Ok(File {
        extension: invoke("extension", &[])?.as_string().unwrap_or_default(),
        blob: blob.map_err(|_| t!("no file was produced"))?,
        is_importable: invoke("opens", &[])?.is_truthy(),
    })
}

impl File {
    /// Its contents as a string.
    ///
    /// # Errors
    /// Rejects a file beyond the size limit.
    pub async fn text(&self) -> Result<JsValue, String> {
        if self.blob.size() > MAX_TEXT_BYTES {
            return Err(t!("is larger than 64 MB: choose a shorter time range").into());
        }
        let text = JsFuture::from(self.blob.text()).await;
        text.map_err(|error| error_message(&error))
    }
}

/// Yields to the browser's event loop.
pub(crate) async fn pause() {
    let timeout = Promise::new(&mut |resolve, _| {
        if let Some(window) = web_sys::window() {
            let _: Result<i32, JsValue> = window.set_timeout_with_callback(&resolve);
        }
    });
    drop(JsFuture::from(timeout).await);
}

/// Whether the browser has `CompressionStream`.
#[must_use]
pub fn can_compress() -> bool {
    Reflect::has(&js_sys::global(), &"CompressionStream".into()).unwrap_or(false)
}

/// Calls an exported function of the module, and awaits its result.
///
/// # Errors
/// A message for the user.
pub async fn call(name: &str, args: &[JsValue]) -> Result<JsValue, String> {
    try_call(name, args)
        .await
        .map_err(|error| error_message(&error))
}

/// Converts a JavaScript array to strings.
#[must_use]
pub fn to_strings(list: &JsValue) -> Vec<String> {
    let text = |value: JsValue| value.as_string().unwrap_or_default();
    Array::from(list).iter().map(text).collect()
}

async fn try_call(name: &str, args: &[JsValue]) -> Result<JsValue, JsValue> {
    let module = tasks::tracked(JsFuture::from(loader::load_worker())).await?;
    let result = method(&module, name, args)?;
    JsFuture::from(Promise::resolve(&result)).await
}

pub(crate) fn method(object: &JsValue, name: &str, args: &[JsValue]) -> Result<JsValue, JsValue> {
    let function: Function = Reflect::get(object, &name.into())?.dyn_into()?;
    function.apply(object, &args.iter().collect())
}

fn error_message(error: &JsValue) -> String {
    let message = error.as_string();
    message.unwrap_or_else(|| match error.dyn_ref::<js_sys::Error>() {
        // The module traps only when it runs out of memory.
        Some(error) if error.name() == "RuntimeError" => {
            t!("there is not enough memory: choose a shorter time range").into()
        }
        Some(error) if error.name() != "TypeError" => String::from(error.message()),
        _ if super::window::is_offline() => {
            t!("you are offline, and the file module is not saved on this device").into()
        }
        _ => t!("the file module could not be loaded").into(),
    })
}
