//! Manages the offline cache, by asking the service worker (`static/sw.js`) what it holds and
//! telling it what to cache.

use super::js::method;
use gloo_events::EventListener;
use js_sys::{JSON, Promise, Reflect};
use serde_json::json;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};

/// What the service worker is doing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Activity {
    /// No download is in progress.
    Idle,
    /// The service worker is downloading the missing files.
    Saving,
    /// A download has failed. The files that arrived before it stay cached.
    Failed,
}

/// The service worker's report on the lazily loaded files of the site.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct CacheStatus {
    /// The service worker's current activity.
    pub activity: Activity,
    /// The total size of the lazily loaded files, in bytes.
    pub total: f64,
    /// The size of the files that are not cached yet, in bytes.
    pub missing: f64,
}

/// Requests a report, and passes on every report until the listener is dropped.
///
/// No report arrives if the page has no service worker, as in the single-file build.
pub fn watch(report: impl Fn(CacheStatus) + 'static) -> Option<EventListener> {
    let workers: web_sys::EventTarget = field(&navigator()?, "serviceWorker")?.unchecked_into();
    send("status".into());
    Some(EventListener::new(&workers, "message", move |event| {
        if let Some(status) = field(event, "data").and_then(|data| status(&data)) {
            report(status);
        }
    }))
}

/// Caches the whole site, and asks the browser not to evict it.
pub fn save_all() {
    if let Some(storage) = navigator().and_then(|navigator| field(&navigator, "storage")) {
        drop(method(&storage, "persist", &[]));
    }
    spawn_local(async {
        // Check for an update first. A browser may put off its own check, and the worker of an
        // earlier release cannot save this release.
        let check = registration()
            .await
            .and_then(|registration| method(&registration, "update", &[]).ok());
        if let Some(check) = check {
            drop(JsFuture::from(Promise::resolve(&check)).await);
        }
        send("keep-all".into());
    });
}

/// Waits for the service worker, and returns true once there is one. Without a service worker, this
/// returns false or never resolves.
pub(crate) async fn is_available() -> bool {
    newest_worker().await.is_some()
}

/// Caches a lesson's files by their URLs, and the parts of the page that are loaded.
///
/// On a first visit, those parts have not passed through the service worker.
pub(crate) fn save_lesson(files: &[String]) {
    let performance = web_sys::window().and_then(|window| window.performance());
    let loaded = performance
        .iter()
        .flat_map(|performance| performance.get_entries_by_type("resource"));
    let parts: Vec<String> = loaded
        .filter_map(|resource| field(&resource, "name")?.as_string())
        .collect();
    let request = json!({ "lesson": files, "parts": parts });
    if let Ok(request) = JSON::parse(&request.to_string()) {
        send(request);
    }
}

fn send(request: JsValue) {
    spawn_local(async move {
        if let Some(worker) = newest_worker().await {
            drop(method(&worker, "postMessage", &[request]));
        }
    });
}

/// Returns the newest service worker. After a release, the worker that is still active lists files
/// that the site no longer has.
async fn newest_worker() -> Option<JsValue> {
    let registration = registration().await?;
    let states = ["installing", "waiting", "active"];
    states.iter().find_map(|state| field(&registration, state))
}

async fn registration() -> Option<JsValue> {
    let ready = field(&field(&navigator()?, "serviceWorker")?, "ready")?;
    JsFuture::from(Promise::resolve(&ready)).await.ok()
}

fn status(data: &JsValue) -> Option<CacheStatus> {
    Some(CacheStatus {
        activity: match field(data, "state")?.as_string()?.as_str() {
            "saving" => Activity::Saving,
            "failed" => Activity::Failed,
            _ => Activity::Idle,
        },
        total: field(data, "total")?.as_f64()?,
        missing: field(data, "missing")?.as_f64()?,
    })
}

fn navigator() -> Option<JsValue> {
    field(&js_sys::global(), "navigator")
}

/// Returns a property, or `None` if it is unset or cannot be read. A sandboxed frame throws on
/// access to `serviceWorker`.
fn field(object: &JsValue, name: &str) -> Option<JsValue> {
    let value = Reflect::get(object, &name.into()).ok()?;
    (!value.is_null_or_undefined()).then_some(value)
}
