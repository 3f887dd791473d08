//! Downloads files from the page's own folder, such as an instructor's lessons.
//!
//! The page never fetches from anywhere else, so a path that could leave the folder is refused.
//! Every download also has a size limit.

use super::js::method;
use super::window;
use js_sys::{JSON, Promise, Uint8Array, encode_uri_component};
use quorumscope_engine::t;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{ReadableStreamDefaultReader, ReadableStreamReadResult, Response};

/// Returns whether a path is relative and stays within its base folder.
pub(crate) fn is_inside(path: &str) -> bool {
    let is_forbidden = |c: char| c.is_control() || matches!(c, ':' | '\\' | '?' | '#');
    let escapes = |part: &str| matches!(part.trim(), "" | "." | "..");
    !path.contains(is_forbidden) && !path.split('/').any(escapes)
}

/// Returns whether a file's extension is that of a lesson. Several are accepted, because some hosts
/// convert or refuse `.md` files.
pub(crate) fn is_lesson_name(path: &str) -> bool {
    let path = path.to_ascii_lowercase();
    [".md", ".markdown", ".txt"]
        .iter()
        .any(|end| path.ends_with(end))
}

/// Resolves `file` relative to the folder that contains `path`.
pub(crate) fn sibling_path(path: &str, file: &str) -> String {
    let folder = &path[..path.rfind('/').map_or(0, |slash| slash + 1)];
    format!("{folder}{file}")
}

/// Encodes a path as a relative URL.
pub(crate) fn url(path: &str) -> String {
    let encoded = |part| String::from(encode_uri_component(part));
    path.split('/').map(encoded).collect::<Vec<_>>().join("/")
}

/// Returns whether the page comes from a web server, and not from a disk.
pub(crate) fn is_served() -> bool {
    window::base_url().starts_with("http")
}

/// Downloads the current version of a file of at most `limit` bytes. The empty path stands for the
/// page itself.
///
/// The error is a clause that gives the reason.
pub(crate) async fn download(path: &str, limit: usize) -> Result<Vec<u8>, String> {
    if !path.is_empty() && !is_inside(path) {
        return Err(t!("it is not in the page's own folder").into());
    }
    if !is_served() {
        return Err(t!("a page that was opened from a disk cannot read other files").into());
    }
    let failed = |_| {
        if window::is_offline() {
            t!("you are offline, and it is not saved on this device")
        } else {
            t!("it could not be downloaded from this site")
        }
    };
    let response = request(path).await.map_err(failed)?;
    match response.status() {
        200 => {}
        404 => return Err(t!("the site has no such file (error 404)").into()),
        status => return Err(t!("the site answered with error {status}", status)),
    }
    let body = body(&response, limit).await.map_err(failed)?;
    body.ok_or_else(|| too_large(limit))
}

/// Returns the reason for refusing a file of more than `limit` bytes.
pub(crate) fn too_large(limit: usize) -> String {
    t!("it is larger than {limit} kB", limit = limit / 1000)
}

async fn request(path: &str) -> Result<Response, JsValue> {
    // Not a system: an option of `fetch`.
    let options = JSON::parse(r#"{"cache":"no-cache"}"#)?;
    let address = format!("./{}", url(path));
    let pending = method(&js_sys::global(), "fetch", &[address.into(), options])?;
    JsFuture::from(Promise::resolve(&pending)).await?.dyn_into()
}

/// Reads the body of a response. Returns `None` as soon as the body exceeds `limit` bytes.
async fn body(response: &Response, limit: usize) -> Result<Option<Vec<u8>>, JsValue> {
    let mut bytes = Vec::new();
    let Some(stream) = response.body() else {
        return Ok(Some(bytes));
    };
    let reader: ReadableStreamDefaultReader = stream.get_reader().unchecked_into();
    while bytes.len() <= limit {
        let chunk: ReadableStreamReadResult = JsFuture::from(reader.read()).await?.unchecked_into();
        if chunk.get_done().unwrap_or(true) {
            return Ok(Some(bytes));
        }
        bytes.extend(chunk.get_value().unchecked_into::<Uint8Array>().to_vec());
    }
    drop(JsFuture::from(reader.cancel()).await);
    Ok(None)
}

/// Encodes a file's contents as a `data:` URL.
pub(crate) fn data_url(media_type: &str, bytes: &[u8]) -> Option<String> {
    // `btoa` takes a string with one character for each byte.
    let binary: String = bytes.iter().copied().map(char::from).collect();
    let encoded = web_sys::window()?.btoa(&binary).ok()?;
    Some(format!("data:{media_type};base64,{encoded}"))
}

/// Decodes the contents of a `data:` URL in base64.
pub(crate) fn data_url_bytes(url: &str) -> Option<Vec<u8>> {
    let binary = web_sys::window()?
        .atob(url.split_once(";base64,")?.1)
        .ok()?;
    binary.chars().map(|byte| u8::try_from(byte).ok()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_paths_below_the_folder_are_inside() {
        for path in ["a.md", "week 3/Übung.md", "a..b.md"] {
            assert!(is_inside(path), "{path}");
        }
        let outside = ["", "/a.md", "//host/a.md", "https://host/a.md", "../a.md"];
        for path in outside.into_iter().chain(["a/../../b.md", "..\\a.md"]) {
            assert!(!is_inside(path), "{path}");
        }
    }
}
