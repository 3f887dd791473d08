//! Tells the dollar signs of prices from the dollar signs that delimit formulas.
//!
//! The Markdown library would read the middle of `$1/$2` as a formula. This module finds such signs
//! and masks them before the file is parsed. The reader later restores them from the original text.

use pulldown_cmark::{Event, HeadingLevel, Options, Parser, Tag, TagEnd};

/// The maximum number of passes over a text. Each pass masks every second sign of a series such as
/// `$1/$2/$3`.
const MAX_PASSES: usize = 6;

/// Returns the text with `%` in place of each dollar sign that must not open a formula. That
/// replacement changes neither offsets nor emphasis.
///
/// Formulas in first-level headings are masked too, because a file's identifier may derive from its
/// title. The second result holds their offsets.
pub(crate) fn masked(text: &str, options: Options) -> (String, Vec<usize>) {
    let mut masked = text.to_owned();
    let mut in_titles = Vec::new();
    for _ in 0..if text.contains('$') { MAX_PASSES } else { 0 } {
        let mut sign_offsets = Vec::new();
        let mut in_title = false;
        for (event, range) in Parser::new_ext(&masked, options).into_offset_iter() {
            match event {
                Event::Start(Tag::Heading { level, .. }) => in_title = level == HeadingLevel::H1,
                Event::End(TagEnd::Heading(_)) => in_title = false,
                Event::InlineMath(inner)
                    if is_text(&text[..range.start], &inner, &text[range.end..]) =>
                {
                    sign_offsets.push(range.start);
                }
                Event::InlineMath(_) | Event::DisplayMath(_) if in_title => {
                    sign_offsets.push(range.start);
                    in_titles.push(range.start);
                }
                _ => {}
            }
        }
        if sign_offsets.is_empty() {
            break;
        }
        for offset in sign_offsets {
            masked.replace_range(offset..=offset, "%");
        }
    }
    (masked, in_titles)
}

/// Returns whether two dollar signs belong to amounts or to code, judging by the text around and
/// between them.
fn is_text(before: &str, inner: &str, after: &str) -> bool {
    let is_digit = |character: char| character.is_ascii_digit();
    let is_amount = after.starts_with(is_digit)
        || after.starts_with("{{")
        || before.ends_with(is_digit)
        || before.ends_with("}}");
    // An odd number of backticks means that one of the signs is inside a code span.
    is_amount && !inner.starts_with(['\\', '^', '_']) || inner.matches('`').count() % 2 == 1
}
