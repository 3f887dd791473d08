//! Holds the page's language, for error messages and the verdicts of labs. Exported files are
//! always in English.

use quorumscope_engine::text::language::{Translator, load_catalogue};
use std::cell::RefCell;
use wasm_bindgen::prelude::wasm_bindgen;

thread_local! {
    static PAGE: RefCell<Translator> = const { RefCell::new(Translator::ENGLISH) };
}

/// Loads a catalogue of the page's language. Returns false if the catalogue is invalid.
#[wasm_bindgen]
#[must_use]
pub fn learn(code: &str, catalogue: Vec<u8>) -> bool {
    translated(|| load_catalogue(code, catalogue))
}

/// Calls `f` in the page's language.
pub(crate) fn translated<T>(f: impl FnOnce() -> T) -> T {
    PAGE.with_borrow_mut(|page| page.with(f))
}
