//! Loads the files that only the system `own`, which runs the user's code, needs: the JavaScript
//! engine, its polyfills and the code editor.

use super::{loader, tasks, window};
use quorumscope_engine::t;
use std::cell::Cell;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::JsFuture;

/// The name of the system that runs the user's code.
pub(crate) const SYSTEM: &str = quorumscope_systems::own::SPEC.name;

/// The names of the site's files that only this system needs.
pub(crate) const FILES: [&str; 4] = [
    "quickjs.wasm",
    "polyfills.txt",
    "editor.js",
    "lab-licences.txt",
];

thread_local! {
    static UNAVAILABLE: Cell<Option<&'static str>> = const { Cell::new(None) };
}

/// Downloads and compiles the JavaScript engine, unless that is already done. Returns whether the
/// engine is available.
pub(crate) async fn load() -> bool {
    let result = match loader::load_engine() {
        Ok(promise) => JsFuture::from(promise).await,
        Err(_) => {
            UNAVAILABLE.set(Some(t!(
                "the single-file page cannot run your own code, so use the hosted page"
            )));
            return false;
        }
    };
    let is_missing = result.as_ref().is_ok_and(|found| !found.is_truthy());
    UNAVAILABLE.set(is_missing.then(|| {
        t!("this copy of the page has no JavaScript engine; if you built it, install Node.js with npm and build it again")
    }));
    result.is_ok() && !is_missing
}

/// Downloads the polyfills of Node.js modules, unless that is already done. Returns whether they
/// are available.
pub(crate) async fn load_polyfills() -> bool {
    match loader::load_polyfills() {
        Ok(pending) => JsFuture::from(pending).await.is_ok(),
        Err(_) => false,
    }
}

/// Returns a clause that tells the user what to do, if [`load`] has found that this copy of the
/// page lacks the engine.
pub(crate) fn unavailable() -> Option<&'static str> {
    UNAVAILABLE.get()
}

/// Loads the editor's module. The error is a message for the user.
pub(crate) async fn editor() -> Result<JsValue, String> {
    let failed = |_| window::with_cause(t!("The editor could not be loaded."));
    let pending = loader::load_editor().map_err(failed)?;
    let module = tasks::tracked(JsFuture::from(pending)).await;
    module.map_err(failed)
}
