//! Mutates the values, keys and structure of JSON documents.

use crate::{SeededRng, pick};
use quorumscope_systems as systems;
use rand::RngExt;
use serde_json::Value;

/// Boundary values that tend to cause overflow or rounding errors.
const NUMBERS: [&str; 22] = [
    "0",
    "-0",
    "-1",
    "1",
    "0.5",
    "0.0005",
    "1e-400",
    "1e308",
    "-1e308",
    "1e999",
    "1023",
    "1024",
    "1025",
    "65535",
    "65536",
    "4294967296",
    "9007199254740991",
    "9007199254740993",
    "9223372036854775807",
    "18446744073709551615",
    "18446744073709551616",
    "123456789012345678901234567890",
];
const WORDS: [&str; 11] = [
    "\"\"",
    "null",
    "true",
    "[]",
    "{}",
    "\"crash\"",
    "\"corrupt\"",
    "\"two-faced\"",
    "\"uniform\"",
    "[[0,1],[2,3]]",
    "{\"do\":\"heal\"}",
];

/// Returns a random number as text: a small, a moderate or a boundary value.
pub(super) fn number(rng: &mut SeededRng) -> String {
    match rng.random_range(0..3) {
        0 => rng.random_range(0..2_000).to_string(),
        1 => rng.random_range(0..12).to_string(),
        _ => pick(rng, &NUMBERS).into(),
    }
}

/// Returns the text of a document with some of its values or names replaced.
pub(super) fn mutate(document: &str, rng: &mut SeededRng) -> String {
    let mut value: Value = serde_json::from_str(document).unwrap_or_default();
    for _ in 0..rng.random_range(0..2) {
        remove_or_repeat_action(&mut value, rng);
    }
    let mut text = value.to_string();
    for _ in 0..pick(rng, &[0, 1, 1, 1, 2, 3]) {
        replace_token(&mut text, rng);
    }
    text
}

fn remove_or_repeat_action(value: &mut Value, rng: &mut SeededRng) {
    let Some(script) = value["script"]
        .as_array_mut()
        .filter(|list| !list.is_empty())
    else {
        return;
    };
    let index = rng.random_range(0..script.len());
    let entry = script.remove(index);
    // Rarely exceed the script length limit: such documents are slow to parse.
    let copies = match rng.random_range(0..40) {
        0 => 3_000,
        sample => sample % 5,
    };
    if script.len() < 4_000 {
        script.extend(std::iter::repeat_n(entry, copies));
    }
}

/// Replaces the text between two JSON delimiters.
fn replace_token(text: &mut String, rng: &mut SeededRng) {
    let is_delimiter = |c: char| matches!(c, ':' | ',' | '[' | '{' | ']' | '}');
    let delimiters: Vec<usize> = text.match_indices(is_delimiter).map(|(at, _)| at).collect();
    // Usually replace a value; occasionally also a key or list item.
    let allows_any_delimiter = rng.random_ratio(1, 8);
    let fits = |at: &usize| allows_any_delimiter || text.as_bytes()[*at] == b':';
    let starts: Vec<usize> = delimiters.iter().copied().filter(fits).collect();
    let Some(&start) = starts.get(rng.random_range(0..starts.len().max(1))) else {
        return;
    };
    let end = delimiters
        .iter()
        .copied()
        .find(|at| *at > start)
        .unwrap_or(text.len());
    let replacement = match rng.random_range(0..8) {
        0..=3 => number(rng),
        4..=5 if rng.random_ratio(1, 12) => Value::from(systems::first().name).to_string(),
        4..=5 => pick(rng, &WORDS).into(),
        6 => format!("\"{}\"", "x".repeat(rng.random_range(0..2_000))),
        _ => String::new(),
    };
    text.replace_range(start + 1..end, &replacement);
}
