//! Encodes a message catalogue.
//!
//! `xtask` includes this file by its path, so that it need not compile the core. It must therefore
//! use nothing but the standard library and `fnv`, which `xtask` includes too.

use super::fnv;

/// Returns the catalogue key of an English text, which is its 32-bit FNV-1a hash.
#[must_use]
pub fn digest(english: &str) -> u32 {
    fnv::hash32(english.bytes())
}

/// Encodes pairs of English text and translation as a catalogue for `load_catalogue`.
///
/// # Errors
/// Fails if the hashes of two English texts collide, and names both texts.
pub fn catalogue(pairs: &[(&str, &str)]) -> Result<Vec<u8>, String> {
    let mut sorted: Vec<_> = pairs.iter().map(|pair| (digest(pair.0), pair)).collect();
    sorted.sort_unstable_by_key(|(key, _)| *key);
    let collision = sorted
        .windows(2)
        .find(|pair_of_entries| pair_of_entries[0].0 == pair_of_entries[1].0);
    if let Some([(_, (one, _)), (_, (other, _))]) = collision {
        return Err(format!("{one:?} and {other:?} have one digest"));
    }
    let mut keys = Vec::new();
    let mut ends = Vec::new();
    let mut texts = String::new();
    for (key, (_, text)) in sorted {
        texts.push_str(text);
        keys.extend(key.to_le_bytes());
        ends.extend((texts.len() as u32).to_le_bytes());
    }
    let count = (pairs.len() as u32).to_le_bytes();
    Ok([&count, keys.as_slice(), &ends, texts.as_bytes()].concat())
}
