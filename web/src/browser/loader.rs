//! Binds the global object `quorumscope`, which the loader defines in `web/boot/start.js`.
//!
//! The loader is the JavaScript that runs before any wasm. It downloads the build's files, shows
//! errors and talks to a host page that embeds this page. "The single file" below is the build in
//! which the whole page is one HTML file.

use js_sys::{Promise, Reflect};
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};

/// The name of the window's event that fires when an embedded page enters or leaves the viewport.
pub(crate) const SIGHT_CHANGED: &str = "QuorumscopeSightChanged";
/// The name of the window's event that fires when the loader has switched the theme.
pub(crate) const THEME_CHANGED: &str = "QuorumscopeThemeChanged";

#[wasm_bindgen(js_namespace = quorumscope)]
extern "C" {
    /// Resolves to the `ArrayBuffer` of one of the build's files.
    #[wasm_bindgen(js_name = loadFile)]
    pub(crate) fn load_file(name: &str) -> Promise;

    /// Resolves to the text of a feature's style sheet, which is empty if it has none.
    #[wasm_bindgen(js_name = loadStyle)]
    pub(crate) fn load_style(feature: &str) -> Promise;

    /// Resolves to whether the page has its typeface.
    #[wasm_bindgen(js_name = loadTypeface)]
    pub(crate) fn load_typeface() -> Promise;

    /// Resolves to the module for jobs and exports.
    #[wasm_bindgen(js_name = loadWorker)]
    pub(crate) fn load_worker() -> Promise;

    /// Resolves to whether the build has the JavaScript engine. Fails in the single file.
    #[wasm_bindgen(js_name = loadEngine, catch)]
    pub(crate) fn load_engine() -> Result<Promise, JsValue>;

    /// Resolves once the polyfills of Node.js modules for users' programs have loaded. Fails in the
    /// single file.
    #[wasm_bindgen(js_name = loadPolyfills, catch)]
    pub(crate) fn load_polyfills() -> Result<Promise, JsValue>;

    /// Resolves to the code editor's module. Fails in the single file.
    #[wasm_bindgen(js_name = loadEditor, catch)]
    pub(crate) fn load_editor() -> Result<Promise, JsValue>;

    /// Posts an event to the host page.
    #[wasm_bindgen(js_name = postEvent)]
    pub(crate) fn post_event(event: &str, data: &JsValue);

    /// Reports an error after which the rest of the page keeps working.
    #[wasm_bindgen(js_name = showError)]
    pub(crate) fn show_error(message: &str);

    /// Reports that the page cannot be used any more.
    #[wasm_bindgen(js_name = showFatal)]
    pub(crate) fn show_fatal(message: &str, details: &str);

    /// Returns whether the site is known to have another version than this page.
    #[wasm_bindgen(js_name = isOutdated)]
    pub(crate) fn is_outdated() -> bool;

    /// Sets the texts of the notice that offers a new version.
    #[wasm_bindgen(js_name = translateOffer)]
    pub(crate) fn translate_offer(message: &str, reload: &str, close: &str);

    /// Sets the texts that explain a blocked download and a blocked tab.
    #[wasm_bindgen(js_name = translateHints)]
    pub(crate) fn translate_hints(download: &str, tab: &str);

    /// Tells the user that the surrounding frame may have blocked a download.
    #[wasm_bindgen(js_name = explainDownload)]
    pub(crate) fn explain_download();

    /// Returns whether the page is a frame that is out of sight, and no host page waits for its
    /// run.
    #[wasm_bindgen(js_name = isSuspended)]
    pub(crate) fn is_suspended() -> bool;

    /// Asks the loader to repeat the host page's early calls as events. Returns true if the loader
    /// has already posted `ready`.
    #[wasm_bindgen(js_name = handOverHost)]
    pub(crate) fn hand_over_host() -> bool;
}

/// Returns the relative URL of the folder with the program's files. The single file has no such
/// folder.
pub(crate) fn parts_folder() -> Option<String> {
    text("parts")
}

/// Returns the URL of the hosted page to which the single file's links lead.
pub(crate) fn home() -> Option<String> {
    text("home")
}

/// Returns the address from before the page rewrote it. A host page identifies a frame by this
/// address, which is the frame's `src`.
pub(crate) fn initial_address() -> String {
    text("initialAddress").unwrap_or_default()
}

fn text(name: &str) -> Option<String> {
    property(name).as_string()
}

/// Returns a property of the global `quorumscope`, or `undefined` if it is missing.
pub(super) fn property(name: &str) -> JsValue {
    let loader = Reflect::get(&js_sys::global(), &"quorumscope".into()).unwrap_or_default();
    Reflect::get(&loader, &name.into()).unwrap_or_default()
}
