//! Downloads the precomputed steps of figures, which the build stores for each system's presets and
//! for the primer.

use crate::browser::{app, language, loader, tasks};
use js_sys::Uint8Array;
use quorumscope_model::action::External;
use serde_json::Value;
use std::cell::RefCell;
use std::rc::Rc;
use std::task::Poll;
use wasm_bindgen_futures::JsFuture;

type StepsFile = Poll<Option<Rc<Value>>>;

thread_local! {
    /// The file, once it has been requested. The name of each entry includes its system, so a host
    /// page that loads another system finds no entry here, instead of a wrong one.
    static FILE: RefCell<Option<StepsFile>> = const { RefCell::new(None) };
}

/// Returns the file of stored steps for a system, and starts its download on the first call. Only
/// the shipped page has such files.
pub(super) fn file(system: &'static str) -> StepsFile {
    if !cfg!(feature = "split") {
        return Poll::Ready(None);
    }
    FILE.with_borrow_mut(|file| {
        let requested = file.get_or_insert_with(|| {
            tasks::spawn(download(system));
            Poll::Pending
        });
        requested.clone()
    })
}

async fn download(system: &str) {
    let name = format!("{}-{system}.figures.json", language::current());
    let bytes = JsFuture::from(loader::load_file(&name)).await.ok();
    let bytes = bytes.map(|bytes| Uint8Array::new(&bytes).to_vec());
    let text = bytes.and_then(|bytes| String::from_utf8(bytes).ok());
    let entries = text.and_then(|text| serde_json::from_str(&text).ok());
    FILE.set(Some(Poll::Ready(entries.map(Rc::new))));
    app::send(External::FeaturesChanged);
}
