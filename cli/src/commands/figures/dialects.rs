//! Adapts the Markdown dialects of site generators, such as MkDocs and Docusaurus, to the
//! CommonMark parser.
//!
//! These dialects allow figures in places that CommonMark treats as code or as HTML, such as an
//! indented admonition or a tab. This module rewrites a copy of the note so that the parser sees
//! the same blocks as the generator. Every replacement keeps the length of the text, so an offset
//! in the copy is also valid in the original note.

use pulldown_cmark::{Event, Parser, Tag};
use std::ops::Range;

/// The markers of blocks whose indented text is not code: MkDocs admonitions and tabs, and
/// definitions. Each is paired with a list marker of the same length, because the indented text of
/// a list item is not code either.
const CONTAINERS: [(&str, &str); 5] = [
    ("!!! ", "-   "),
    ("??? ", "-   "),
    ("???+ ", "-   a"),
    ("=== \"", "-   \""),
    (":   ", "-   "),
];

/// Converts a note to CommonMark of the same length, with its front matter blanked out.
pub(super) fn as_commonmark(note: &str, is_mdx: bool) -> String {
    let mut text = String::with_capacity(note.len());
    let mut letters = note.chars().peekable();
    // A lone carriage return becomes a line feed. A byte order mark takes three bytes, so three
    // line feeds replace it.
    while let Some(letter) = letters.next() {
        match letter {
            '\r' if letters.peek() != Some(&'\n') => text.push('\n'),
            '\u{feff}' if text.is_empty() => text += "\n\n\n",
            _ => text.push(letter),
        }
    }
    if let Some(range) = front_matter(&text) {
        blank(&mut text, range);
    }
    let mut text: String = text.split_inclusive('\n').map(as_list_item).collect();
    if is_mdx {
        return without_mdx(text);
    }
    // Expose the Markdown in HTML blocks that have a `markdown` attribute.
    let events = Parser::new(&text).into_offset_iter();
    let blocks = events.filter(|(event, _)| matches!(event, Event::Start(Tag::HtmlBlock)));
    for range in Vec::from_iter(blocks.map(|(_, range)| range)) {
        let block = &text[range.clone()];
        // Docusaurus reads every note as MDX.
        if block.trim_start().starts_with("<Tabs") {
            return without_mdx(text);
        }
        if block
            .split('>')
            .next()
            .is_some_and(|tag| tag.contains(" markdown"))
        {
            text.replace_range(range, &without_tags(block));
        }
    }
    text
}

/// Returns the range of the YAML or TOML front matter. Front matter must be at the very beginning,
/// since `---` anywhere else separates two slides.
fn front_matter(text: &str) -> Option<Range<usize>> {
    // The three line feeds are what `as_commonmark` makes of a byte order mark.
    let start = if text.starts_with("\n\n\n") { 3 } else { 0 };
    let mut lines = text[start..].split_inclusive('\n');
    let opening = lines
        .next()
        .filter(|line| ["---", "+++"].contains(&line.trim_end()))?;
    let mut end = start + opening.len();
    for line in lines {
        end += line.len();
        // The front matter ends with its opening delimiter, or with YAML's end marker.
        if [opening.trim_end(), "..."].contains(&line.trim_end()) {
            return Some(start..end);
        }
    }
    None
}

/// Overwrites a range with line feeds, which keeps all offsets.
fn blank(text: &mut String, range: Range<usize>) {
    text.replace_range(range.clone(), &"\n".repeat(range.len()));
}

/// Turns a line that begins one of the `CONTAINERS` into a list item.
fn as_list_item(line: &str) -> String {
    let unindented = line.trim_start_matches(' ');
    let container = CONTAINERS
        .iter()
        .find(|(mark, _)| unindented.starts_with(mark));
    container.map_or_else(|| line.into(), |(mark, item)| line.replacen(mark, item, 1))
}

/// Rewrites a block so that neither an HTML tag nor indentation hides its Markdown from the parser.
/// Each line's indentation moves to the end of the previous line.
fn without_tags(block: &str) -> String {
    let mut text = String::with_capacity(block.len());
    for (index, line) in block.split('\n').enumerate() {
        let unindented = line.trim_start_matches([' ', '\t']);
        text += &line[..line.len() - unindented.len()];
        if index > 0 {
            text.push('\n');
        }
        // Replacing the `<` turns the tag into ordinary text of the same length.
        match unindented
            .strip_prefix('<')
            .filter(|_| !is_verbatim(unindented))
        {
            Some(tag) => text.extend(["(", tag]),
            None => text += unindented,
        }
    }
    text
}

/// Returns whether a piece of HTML begins a comment or code.
pub(super) fn is_verbatim(html: &str) -> bool {
    let starts = ["<!--", "<pre", "<code", "<script", "<style", "<textarea"];
    starts
        .iter()
        .any(|start| html.trim_start().starts_with(start))
}

/// Converts MDX to CommonMark. MDX has no indented code blocks, but has its own comments and
/// JavaScript statements, which are blanked out.
fn without_mdx(mut text: String) -> String {
    while let Some(start) = text.find("{/*")
        && let Some(length) = text[start..].find("*/}")
        && !text[start..start + length].contains("```")
    {
        blank(&mut text, start..start + length);
    }
    let lines = text.split_inclusive('\n').map(|line| {
        if ["import ", "export "]
            .iter()
            .any(|word| line.starts_with(word))
        {
            "\n".repeat(line.len())
        } else {
            line.into()
        }
    });
    without_tags(&String::from_iter(lines))
}
