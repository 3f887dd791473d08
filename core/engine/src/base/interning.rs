//! String interning, so that types that are `Copy` can hold names that a scenario supplies.

use std::sync::{Mutex, PoisonError};

/// Interns a string: each distinct text is stored once and never freed.
pub(crate) fn interned(text: &str) -> &'static str {
    static SORTED: Mutex<Vec<&'static str>> = Mutex::new(Vec::new());
    let mut sorted = SORTED.lock().unwrap_or_else(PoisonError::into_inner);
    let place = sorted.partition_point(|other| *other < text);
    if sorted.get(place) != Some(&text) {
        sorted.insert(place, text.to_owned().leak());
    }
    sorted[place]
}
