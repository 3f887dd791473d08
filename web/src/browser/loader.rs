//! The global `quorumscope`, which the loader defines in `web/boot/start.js`.

use js_sys::{Promise, Reflect};
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};

/// The window's event when a frame enters or leaves the viewport.
pub(crate) const SIGHT_CHANGED: &str = "QuorumscopeSightChanged";
/// The window's event when the loader has switched the theme.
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

    /// Resolves once the modules of Node.js for programs are there. Fails in the single file.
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

    /// Whether the site is known to have another version than this page.
    #[wasm_bindgen(js_name = isOutdated)]
    pub(crate) fn is_outdated() -> bool;

    /// Sets the texts of the offer of a new version.
    #[wasm_bindgen(js_name = translateOffer)]
    pub(crate) fn translate_offer(message: &str, reload: &str, close: &str);

    /// Sets the texts that explain a blocked download and a blocked tab.
    #[wasm_bindgen(js_name = translateHints)]
    pub(crate) fn translate_hints(download: &str, tab: &str);

    /// Says that the frame may have blocked a download.
    #[wasm_bindgen(js_name = explainDownload)]
    pub(crate) fn explain_download();

    /// Whether the page is a frame out of sight, for whose run no host page waits.
    #[wasm_bindgen(js_name = isSuspended)]
    pub(crate) fn is_suspended() -> bool;

    /// Has the host page's early calls repeated as events. True if the loader has posted `ready`.
    #[wasm_bindgen(js_name = handOverHost)]
    pub(crate) fn hand_over_host() -> bool;
}

/// The relative URL of the folder with the program's files; the single file has none.
pub(crate) fn parts_folder() -> Option<String> {
    text("parts")
}

/// The hosted page to which the single file's links lead.
pub(crate) fn home() -> Option<String> {
    text("home")
}

/// The address before the page rewrote it. A host page finds a frame by it, as its `src`.
pub(crate) fn initial_address() -> String {
    text("initialAddress").unwrap_or_default()
}

fn text(name: &str) -> Option<String> {
    property(name).as_string()
}

pub(super) fn property(name: &str) -> JsValue {
    let loader = Reflect::get(&js_sys::global(), &"quorumscope".into()).unwrap_or_default();
    Reflect::get(&loader, &name.into()).unwrap_or_default()
}
