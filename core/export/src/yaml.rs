//! Writes a scenario as YAML for people to edit, with the fields in reading order and one line for
//! each action.
//!
//! [`write()`] produces a new text. [`update`] changes an existing text as little as possible, so
//! that the author's layout and comments survive.

use crate::source;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::scenario::top_level::{self, Purpose, TOP_LEVEL_FIELDS, TopLevelField};
use serde_json::{Map, Value};
use std::fmt::Write;

/// The fields that are written even if they have their default value.
const ALWAYS: [&str; 6] = ["protocol", "nodes", "clients", "cast", "seed", "until_ms"];
/// The fields that come first in a nested object.
const NESTED: [&str; 7] = ["at_ms", "do", "model", "node", "from", "to", "text"];
/// Words that some YAML parser reads as something other than text.
const RESERVED: [&str; 12] = [
    "true", "false", "null", "yes", "no", "on", "off", "y", "n", "nan", "inf", "infinity",
];
/// An example for a scenario without a script.
const EXAMPLE: &str = "script:\n  - { at_ms: 500, do: crash, node: 0 }\n";

/// Returns the scenario as YAML, which [`source::scenario`] reads back as the same scenario.
#[must_use]
pub fn write(scenario: &Scenario) -> String {
    let mut document = scenario.canonical();
    let full = scenario.to_value();
    for name in ALWAYS {
        if let Some(value) = full.get(name) {
            document[name] = value.clone();
        }
    }
    source::name_confusable_nodes(&mut document, scenario);
    let fields = document.as_object().into_iter();
    let mut text: String = fields
        .flat_map(|fields| ordered(fields, TOP_LEVEL_FIELDS))
        .filter(|(name, _)| *name != "version")
        .map(|(name, value)| field(name, value))
        .collect();
    // Suggest an example action as a comment, if it is valid for this system.
    if scenario.script.is_empty() && source::scenario(&format!("{text}{EXAMPLE}")).is_ok() {
        text += &commented(EXAMPLE);
    }
    text
}

/// Updates `previous`, the source of a scenario, so that it describes `scenario`.
///
/// If only the title, description, names or notes differ and the source is YAML in block style, all
/// other lines stay as they are. Otherwise the scenario is written anew, and a source that may have
/// comments is kept below it as a comment.
#[must_use]
pub fn update(previous: &str, scenario: &Scenario) -> String {
    if let Ok(before) = source::scenario(previous) {
        let before = before.canonical();
        let after = scenario.canonical();
        let mut text = previous.to_owned();
        for &TopLevelField { name, purpose, .. } in top_level::ALL {
            if purpose == Purpose::Annotation && before.get(name) != after.get(name) {
                text = replace(&text, name, after.get(name));
            }
        }
        // The edited text is used only if it reads back as exactly this scenario.
        if source::scenario(&text).is_ok_and(|read| read == *scenario) {
            return text;
        }
    }
    let text = write(scenario);
    if may_have_comments(previous) {
        format!("{text}\n{}", commented(previous))
    } else {
        text
    }
}

/// Whether a source text has a sign that begins a comment, in YAML or in JSON.
#[must_use]
pub fn may_have_comments(text: &str) -> bool {
    ["#", "//", "/*"].iter().any(|sign| text.contains(sign))
}

fn commented(text: &str) -> String {
    text.lines().flat_map(|line| ["# ", line, "\n"]).collect()
}

/// Sets or removes a top-level field. The comments among its old lines move above it.
fn replace(text: &str, name: &str, value: Option<&Value>) -> String {
    let lines: Vec<&str> = text.lines().collect();
    // A missing field is inserted after the nearest field that precedes it in the usual order.
    let (start, end) = lines_of(&lines, name).unwrap_or_else(|| {
        let earlier = TOP_LEVEL_FIELDS.iter().take_while(|other| **other != name);
        let previous_field = earlier.filter_map(|other| lines_of(&lines, other)).last();
        let first_field_line = lines.iter().position(|line| key_of(line).is_some());
        let insert_at = previous_field.map_or(first_field_line.unwrap_or(0), |(_, end)| end);
        (insert_at, insert_at)
    });
    let comments = lines[start..end].iter().filter_map(|line| comment(line));
    let above = lines[..start].iter().copied().chain(comments);
    let mut text: String = above.flat_map(|line| [line, "\n"]).collect();
    text.extend(value.map(|value| field(name, value)));
    text.extend(lines[end..].iter().flat_map(|line| [*line, "\n"]));
    text
}

/// Returns the key of a line that begins a top-level field.
fn key_of(line: &str) -> Option<&str> {
    let (key, _) = line.split_once(':')?;
    key.starts_with(char::is_alphabetic).then(|| key.trim_end())
}

/// Returns the index of a top-level field's first line, and of the line after its last.
fn lines_of(lines: &[&str], name: &str) -> Option<(usize, usize)> {
    let begins = |line: &&str| key_of(line).is_some_and(|key| key.eq_ignore_ascii_case(name));
    let start = lines.iter().position(begins)?;
    let mut end = start + 1;
    // The field extends over indented lines, list items and closing brackets. Blank lines and
    // comments belong to it only if more of it follows.
    for (index, line) in lines.iter().enumerate().skip(end) {
        if line.trim().is_empty() || line.starts_with('#') {
            continue;
        }
        if !line.starts_with([' ', ']', '}']) && !line.starts_with("- ") {
            break;
        }
        end = index + 1;
    }
    Some((start, end))
}

/// Returns the comment that ends a line. A comment starts at a `#` that follows a space and is not
/// in double quotes.
fn comment(line: &str) -> Option<&str> {
    let mut in_quotes = false;
    let mut previous = ' ';
    for (at, character) in line.char_indices() {
        match character {
            '"' if previous != '\\' => in_quotes = !in_quotes,
            '#' if !in_quotes && previous.is_whitespace() => return Some(&line[at..]),
            _ => {}
        }
        previous = character;
    }
    None
}

/// Returns the fields of an object: those named in `first`, in that order, and then the others.
fn ordered<'a>(fields: &'a Map<String, Value>, first: &[&str]) -> Vec<(&'a str, &'a Value)> {
    let all = || fields.iter().map(|(name, value)| (name.as_str(), value));
    let known = first
        .iter()
        .filter_map(|wanted| all().find(|(name, _)| name == wanted));
    known
        .chain(all().filter(|(name, _)| !first.contains(name)))
        .collect()
}

/// Writes a top-level field, with one line for each of its parts.
fn field(name: &str, value: &Value) -> String {
    if name == "code" {
        return code(name, value, "");
    }
    let parts: Vec<String> = match value {
        Value::Object(fields) => ordered(fields, &NESTED)
            .into_iter()
            .map(|(key, value)| pair(key, value))
            .collect(),
        Value::Array(names) if name == "names" => {
            let named = names.iter().enumerate().filter(|(_, name)| !name.is_null());
            let line = |(node, name)| format!("{node}: {}", inline(name));
            named.map(line).collect()
        }
        Value::Array(entries) => {
            let line = |entry| format!("- {}", inline(entry));
            entries.iter().map(line).collect()
        }
        Value::String(text) if fits_block(text) => {
            let lines: Vec<String> = text.lines().map(|line| format!("  {line}")).collect();
            let lines: Vec<&str> = lines.iter().map(|line| line.trim_end()).collect();
            return format!("{name}: |-\n{}\n", lines.join("\n"));
        }
        Value::String(text) if is_plain(text, " ,?!()'") => return format!("{name}: {text}\n"),
        _ => Vec::new(),
    };
    if parts.is_empty() {
        format!("{}\n", pair(name, value))
    } else {
        format!("{name}:\n  {}\n", parts.join("\n  "))
    }
}

/// Writes a program, with each file as a literal block if that keeps its text exactly.
fn code(name: &str, value: &Value, indent: &str) -> String {
    let key = scalar(name);
    let inner_indent = format!("{indent}  ");
    if let Value::Object(fields) = value {
        let fields = ordered(fields, &["main"]).into_iter();
        let fields: String = fields
            .map(|(name, value)| code(name, value, &inner_indent))
            .collect();
        return format!("{indent}{key}:\n{fields}");
    }
    let text = value.as_str().unwrap_or_default();
    // The style `|` keeps the final line feed, and `|-` drops it.
    let (body, style) = text
        .strip_suffix('\n')
        .map_or((text, "|-"), |body| (body, "|"));
    let is_kept =
        |line: &str| line.chars().all(is_printable) && !line.trim_start().starts_with(['`', '~']);
    if !body.contains('\n') || body != body.trim() || !body.split('\n').all(is_kept) {
        return format!("{indent}{key}: {}\n", inline(value));
    }
    let lines = body
        .lines()
        .flat_map(|line| [if line.is_empty() { "" } else { &inner_indent }, line, "\n"]);
    format!("{indent}{key}: {style}\n{}", lines.collect::<String>())
}

fn pair(name: &str, value: &Value) -> String {
    format!("{}: {}", scalar(name), inline(value))
}

/// Writes a value on one line, in flow style.
fn inline(value: &Value) -> String {
    match value {
        Value::Object(fields) if !fields.is_empty() => {
            let pairs: Vec<String> = ordered(fields, &NESTED)
                .into_iter()
                .map(|(key, value)| pair(key, value))
                .collect();
            format!("{{ {} }}", pairs.join(", "))
        }
        Value::Array(entries) => {
            let entries: Vec<String> = entries.iter().map(inline).collect();
            format!("[{}]", entries.join(", "))
        }
        Value::String(text) => scalar(text),
        _ => value.to_string(),
    }
}

/// Writes a text, in double quotes unless it is a single safe word. An author can then add a comma
/// to a sentence without breaking the YAML.
fn scalar(text: &str) -> String {
    if is_plain(text, "") {
        return text.into();
    }
    let mut quoted = String::new();
    for character in Value::from(text).to_string().chars() {
        if is_printable(character) {
            quoted.push(character);
        } else {
            let _ = write!(quoted, "\\u{:04x}", u32::from(character));
        }
    }
    quoted
}

/// Whether a text needs no YAML quotes; `also` lists further characters that are safe in its
/// context.
fn is_plain(text: &str, also: &str) -> bool {
    let safe = |character: char| character.is_alphanumeric() || "_-./".contains(character);
    text.starts_with(char::is_alphabetic)
        && !text.ends_with(' ')
        && text
            .chars()
            .all(|character| safe(character) || also.contains(character))
        && !RESERVED.iter().any(|word| word.eq_ignore_ascii_case(text))
}

/// Whether a text has several lines, and a literal block keeps all of them exactly.
fn fits_block(text: &str) -> bool {
    // A line that begins with a backtick or a tilde could be taken for a Markdown fence.
    let is_kept_exactly = |line: &str| {
        line == line.trim() && !line.starts_with(['`', '~']) && line.chars().all(is_printable)
    };
    text.contains('\n') && text == text.trim() && text.split('\n').all(is_kept_exactly)
}

/// Whether a character may stand in YAML as it is, and is neither a line break nor an unusual space.
fn is_printable(character: char) -> bool {
    let is_unusual = character.is_control() || character.is_whitespace();
    character == ' ' || !is_unusual && !matches!(character, '\u{feff}' | '\u{fffe}' | '\u{ffff}')
}
