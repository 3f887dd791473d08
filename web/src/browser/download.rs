//! Saves files on the user's device.

use super::js;
use gloo_timers::callback::Timeout;
use js_sys::{Array, Uint8Array};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Blob, BlobPropertyBag, HtmlAnchorElement, Url};

/// How long a download may take to begin, in milliseconds. A browser may ask the user first, and
/// does not tell the page when the download starts.
const START_MS: u32 = 60_000;

/// Returns a `Blob` with these contents and this media type.
pub(crate) fn blob(bytes: &[u8], media_type: &str) -> Result<Blob, JsValue> {
    let options = BlobPropertyBag::new();
    options.set_type(media_type);
    Blob::new_with_u8_array_sequence_and_options(&Array::of1(&Uint8Array::from(bytes)), &options)
}

/// Starts a download. Returns false if the browser may have blocked it silently.
///
/// An iframe cannot detect whether it may download.
pub(crate) fn save(name: &str, file: &Blob) -> Result<bool, JsValue> {
    let window = web_sys::window().ok_or("no window")?;
    let document = window.document().ok_or("no document")?;
    // A sandboxed page has the origin "null". So may a local file, which is allowed to download.
    let is_sandboxed = window.origin() == "null" && window.location().protocol()? != "file:";
    let url = Url::create_object_url_with_blob(file)?;
    let link: HtmlAnchorElement = document.create_element("a")?.dyn_into()?;
    link.set_href(&url);
    link.set_download(name);
    link.click();
    // The URL keeps the whole file in memory until it is revoked.
    Timeout::new(START_MS, move || drop(Url::revoke_object_url(&url))).forget();
    let is_framed = JsValue::from(window.parent()?) != JsValue::from(&window);
    Ok(!is_sandboxed && !is_framed)
}

/// Saves a text under exactly this name, as [`save`] does. The error is a message for the user.
pub(crate) fn save_text(name: &str, text: &str) -> Result<bool, String> {
    let file = if name.ends_with(".csv") {
        csv(&text.into())
    } else {
        blob(text.as_bytes(), "application/octet-stream")
    };
    file.and_then(|file| save(name, &file)).map_err(js::message)
}

/// Saves a text, and shows a notice if that fails or may have been blocked.
pub(crate) fn save_or_explain(name: &str, text: &str) {
    if save_text(name, text) != Ok(true) {
        super::loader::explain_download();
    }
}

/// The start of every CSV file. Without this mark, Excel does not read the file as UTF-8.
pub(crate) const BYTE_ORDER_MARK: &str = "\u{feff}";

/// Returns a CSV file for a spreadsheet. `table` is a string or a blob.
pub(crate) fn csv(table: &JsValue) -> Result<Blob, JsValue> {
    let options = BlobPropertyBag::new();
    options.set_type("text/csv");
    Blob::new_with_str_sequence_and_options(&Array::of2(&BYTE_ORDER_MARK.into(), table), &options)
}
