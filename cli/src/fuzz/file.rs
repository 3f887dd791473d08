//! Generates scenario files for the fuzzer: JSON and YAML with stray syntax, deep nesting and alias
//! bombs.

use super::json;
use crate::{SeededRng, pick};
use rand::RngExt;
use serde_json::Value;

/// Fragments that mean something to one of the parsers.
const FRAGMENTS: [&str; 40] = [
    "\n", "\r", "\t", " ", "\u{a0}", "\u{feff}", "\0", "é", "“", "”", "’", "\"", "'", "\\", "\\u",
    ",", ":", ": ", "- ", "? ", "{", "}", "[", "]", "#", "//", "/*", "&a ", "*a", "<<: ", "!",
    "!!str ", "|\n", ">-\n", "\n---\n", "\n```\n", ",5", ".000", " s", "%",
];

/// Generates a file from a JSON document, by choosing a syntax and then damaging the text at random
/// places.
pub(super) fn text(document: &str, rng: &mut SeededRng) -> String {
    let value: Value = serde_json::from_str(document).unwrap_or_default();
    let mut text = match rng.random_range(0..200) {
        0 => alias_bomb(rng.random_range(1..40)),
        1 => {
            let opening = pick(rng, &["[", "{a: ", "- ", "? ", "&a ["]);
            format!("script:\n  {}", opening.repeat(rng.random_range(1..5_000)))
        }
        2..=40 => json::mutate(document, rng),
        41..=80 => format!("// A comment\n{value:#}"),
        81..=100 => document.replace('"', "").replace(':', ": "),
        _ => yaml(&value, 0),
    };
    // Damage the text at up to five places, each on a character boundary.
    for _ in 0..pick(rng, &[0, 1, 1, 2, 5]) {
        let mut boundaries = (0..=rng.random_range(0..=text.len())).rev();
        let at = boundaries
            .find(|at| text.is_char_boundary(*at))
            .unwrap_or(0);
        match rng.random_range(0..8) {
            0 => text.truncate(at),
            1 if at < text.len() => drop(text.remove(at)),
            _ => text.insert_str(at, pick(rng, &FRAGMENTS)),
        }
    }
    // Sometimes wrap the text in prose, or change its letter case or its line endings.
    match rng.random_range(0..10) {
        0 => format!("Try this:\n```yaml\n{text}\n```\n"),
        1 => text.to_uppercase(),
        2 => text.replace('\n', "\r\n"),
        _ => text,
    }
}

/// Writes a value in YAML's block style, as it would follow a key or a dash.
fn yaml(value: &Value, depth: usize) -> String {
    let indent = "  ".repeat(depth);
    let line = |start: &str, value| format!("\n{indent}{start} {}", yaml(value, depth + 1));
    match value {
        Value::Object(fields) if !fields.is_empty() => {
            let fields = fields.iter();
            fields
                .map(|(key, value)| line(&format!("{key}:"), value))
                .collect()
        }
        Value::Array(items) if !items.is_empty() => {
            items.iter().map(|item| line("-", item)).collect()
        }
        Value::String(text) if text.chars().all(char::is_alphabetic) => text.clone(),
        other => other.to_string(),
    }
}

/// Returns a YAML script that expands exponentially: each of `levels` items is four aliases of the
/// previous item.
fn alias_bomb(levels: u32) -> String {
    let mut text = String::from("script:\n- &a0 [x]\n");
    for level in 0..levels {
        let copies = format!("*a{level}, ").repeat(4);
        text += &format!("- &a{} [{copies}]\n", level + 1);
    }
    text
}
