//! Reads Markdown, and replaces parts of it while keeping the rest as it is.

use pulldown_cmark::{Event, Options, Parser};
use std::ops::Range;

/// A range of bytes, and the text that replaces it.
pub(crate) type Edit = (Range<usize>, String);

/// Parses a page into Markdown events, each with its range of bytes.
pub(crate) fn events(text: &str) -> impl Iterator<Item = (Event<'_>, Range<usize>)> {
    Parser::new_ext(text, Options::ENABLE_TABLES).into_offset_iter()
}

/// Applies edits that do not overlap.
pub(crate) fn edited(text: &str, mut edits: Vec<Edit>) -> String {
    edits.sort_by_key(|(range, _)| range.start);
    let mut text = text.to_owned();
    // Apply the edits from the end, so that the earlier ranges stay valid.
    for (range, new) in edits.into_iter().rev() {
        text.replace_range(range, &new);
    }
    text
}

/// Extracts the label from the source of an inline link.
pub(crate) fn label(link: &str) -> &str {
    let label = link.rsplit_once("](").map_or(link, |(label, _)| label);
    label.split_once('[').map_or(label, |(_, label)| label)
}
