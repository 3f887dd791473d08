//! Splits a lesson or course file into the texts that are translated, and replaces them.
//!
//! A segment is the Markdown source of a paragraph, heading, list item or table cell, or the value
//! of a text field on one line. `xtask` includes this file to extract the same segments.

use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};
use std::ops::Range;

/// The Markdown extensions that lesson files use.
pub(crate) const OPTIONS: Options = Options::ENABLE_TABLES
    .union(Options::ENABLE_TASKLISTS)
    .union(Options::ENABLE_HEADING_ATTRIBUTES)
    .union(Options::ENABLE_STRIKETHROUGH)
    .union(Options::ENABLE_YAML_STYLE_METADATA_BLOCKS);

/// The fields of front matter, runs and tasks whose values are shown, and therefore translated.
const FIELDS: [&str; 11] = [
    "title",
    "summary",
    "topics",
    "label",
    "hint",
    "unit",
    "counts",
    "text",
    "prompt",
    "next",
    "description",
];
/// The fields whose value is a list of names on one line. A name without a lower-case letter, such
/// as `P1`, is the same in every language.
const LISTS: [&str; 3] = ["names", "request_names", "verdicts"];

/// Returns the text with each segment replaced by what `translate` returns for it.
pub(crate) fn replaced(text: &str, translate: &dyn Fn(&str) -> String) -> String {
    let mut result = String::new();
    let mut copied_to = 0;
    for (range, is_field) in segments(text) {
        let source = &text[range.clone()];
        // A segment that spans lines is joined into one, without its indentation and quote marks.
        let lines = source
            .lines()
            .map(|line| line.trim_start_matches([' ', '>']));
        let english = if is_field {
            source.trim_matches('"').into()
        } else {
            lines.collect::<Vec<_>>().join(" ")
        };
        if !english.contains(char::is_alphabetic) {
            continue;
        }
        let translation = translate(&english);
        if translation != english {
            result += &text[copied_to..range.start];
            // A field's value becomes a YAML string in single quotes, in which a quote is doubled.
            result += &if is_field {
                format!("'{}'", translation.replace('\'', "''"))
            } else {
                translation
            };
            copied_to = range.end;
        }
    }
    result + &text[copied_to..]
}

/// Returns the byte range of each segment in order, and whether the segment is the value of a
/// field.
fn segments(text: &str) -> Vec<(Range<usize>, bool)> {
    let mut found = Vec::new();
    // Adjacent inline events are merged into one segment, which ends at the next block boundary.
    let mut pending = None::<Range<usize>>;
    let mut in_yaml = false;
    for (event, range) in Parser::new_ext(text, OPTIONS).into_offset_iter() {
        match event {
            Event::Text(_) if in_yaml => {
                found.extend(fields(text, range).map(|field| (field, true)));
            }
            Event::Text(_)
            | Event::Code(_)
            | Event::SoftBreak
            | Event::Start(Tag::Emphasis | Tag::Strong | Tag::Link { .. } | Tag::Image { .. })
            | Event::End(TagEnd::Emphasis | TagEnd::Strong | TagEnd::Link | TagEnd::Image) => {
                let so_far = pending.unwrap_or_else(|| range.clone());
                pending = Some(so_far.start..so_far.end.max(range.end));
            }
            _ => {
                in_yaml = matches!(
                    event,
                    Event::Start(Tag::CodeBlock(_) | Tag::MetadataBlock(_))
                );
                found.extend(pending.take().map(|range| (range, false)));
            }
        }
    }
    found
}

/// Returns the byte ranges of the translatable values within a range of YAML lines.
fn fields(text: &str, range: Range<usize>) -> impl Iterator<Item = Range<usize>> {
    let mut line_end = range.start;
    text[range].split_inclusive('\n').flat_map(move |line| {
        let line_start = line_end;
        line_end += line.len();
        let (key, value) = line.trim_end().split_once(": ").unwrap_or_default();
        // The value begins after the key and the two characters of `: `.
        let mut value_start = line_start + key.len() + 2;
        let key = key.trim_start_matches([' ', '-']);
        let mut ranges = Vec::from_iter(
            FIELDS
                .contains(&key)
                .then_some(value_start..value_start + value.len()),
        );
        if LISTS.contains(&key) && value.starts_with('[') {
            // Skip the opening bracket. Each name is then followed by the two characters of `, `.
            value_start += 1;
            for name in value.trim_matches(['[', ']']).split(", ") {
                let is_word = name != "null" && name.contains(char::is_lowercase);
                ranges.extend(is_word.then_some(value_start..value_start + name.len()));
                value_start += name.len() + 2;
            }
        }
        ranges
    })
}
