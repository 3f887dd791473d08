//! Reads the page's language, which the loader chooses, and loads the catalogues of translations
//! for it.
//!
//! The translations are split into catalogues, such as one for the course and one for each system,
//! so that each is downloaded only when it is needed. English is the source language and needs
//! none.

use js_sys::{Promise, Uint8Array};
use quorumscope_engine::text::language::load_catalogue;
use quorumscope_model::ui::LANGUAGE_KEY;
use std::cell::RefCell;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::{JsFuture, future_to_promise};
use web_sys::Url;

/// The source language.
const ENGLISH: &str = "en";

thread_local! {
    /// The catalogues that are loaded or loading, by suffix. Each has a promise of whether it has
    /// loaded.
    static REQUESTED: RefCell<Vec<(String, Promise)>> = const { RefCell::new(Vec::new()) };
}

/// Returns the code of the current language, such as `en`.
#[must_use]
pub fn current() -> String {
    let root = super::window::document().and_then(|document| document.document_element());
    let lang = root.and_then(|root| root.get_attribute("data-language"));
    lang.unwrap_or_else(|| ENGLISH.into())
}

/// Loads one translation catalogue. `part` is its name suffix, such as `-course`, or empty for the
/// main one. Returns false on failure, and the texts then stay English.
pub async fn load(part: &str) -> bool {
    let code = current();
    if code == ENGLISH {
        return true;
    }
    // Callers that ask for the same catalogue share one download.
    let requested = REQUESTED
        .with_borrow(|requests| Some(requests.iter().find(|request| request.0 == part)?.1.clone()));
    let loading = requested.unwrap_or_else(|| {
        let name = format!("{code}{part}");
        let loading = future_to_promise(async move {
            let catalogue = fetch(&name).await?;
            Ok(load_catalogue(&code, Uint8Array::new(&catalogue).to_vec()).into())
        });
        REQUESTED.with_borrow_mut(|requests| requests.push((part.into(), loading.clone())));
        loading
    });
    JsFuture::from(loading)
        .await
        .is_ok_and(|loaded| loaded.is_truthy())
}

/// Loads the catalogues of the systems that are compiled in, as no part will be fetched for them.
#[cfg(not(feature = "split"))]
pub(crate) async fn load_built_in_systems() {
    // The default system's texts are in the main catalogue.
    for system in &quorumscope_systems::LISTED[1..] {
        load(&format!("-{}", system.name)).await;
    }
}

/// Downloads the bytes of a catalogue of the current language. Returns `None` in English, or if the
/// download fails.
pub(super) async fn catalogue(part: &str) -> Option<Uint8Array> {
    let code = Some(current()).filter(|code| code != ENGLISH)?;
    Some(Uint8Array::new(
        &fetch(&format!("{code}{part}")).await.ok()?,
    ))
}

async fn fetch(name: &str) -> Result<JsValue, JsValue> {
    JsFuture::from(super::loader::load_file(&format!("{name}.words.bin"))).await
}

/// Stores the choice of a language, and reloads the page.
pub fn switch_to(code: &str) {
    super::window::store(LANGUAGE_KEY, code);
    let Ok(url) = Url::new(&super::window::address()) else {
        return;
    };
    // Without local storage, the language is kept in the URL.
    match super::window::stored(LANGUAGE_KEY) {
        Some(_) => url.search_params().delete("lang"),
        None => url.search_params().set("lang", code),
    }
    super::window::replace_address(&url.href());
    super::window::reload();
}
