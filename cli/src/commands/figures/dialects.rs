//! Makes the parser of CommonMark see the blocks that site generators see. No offset changes.

use pulldown_cmark::{Event, Parser, Tag};
use std::ops::Range;

/// What begins a block whose indented text is no code: an admonition or a tab of MkDocs, or a
/// definition. That of a list item is the same.
const CONTAINERS: [(&str, &str); 5] = [
    ("!!! ", "-   "),
    ("??? ", "-   "),
    ("???+ ", "-   a"),
    ("=== \"", "-   \""),
    (":   ", "-   "),
];

/// A note as CommonMark, without its front matter.
pub(super) fn as_commonmark(note: &str, is_mdx: bool) -> String {
    let mut text = String::with_capacity(note.len());
    let mut letters = note.chars().peekable();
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

/// YAML or TOML at the very beginning. Anywhere else, `---` parts two slides.
fn front_matter(text: &str) -> Option<Range<usize>> {
    let start = if text.starts_with("\n\n\n") { 3 } else { 0 };
    let mut lines = text[start..].split_inclusive('\n');
    let first = lines
        .next()
        .filter(|line| ["---", "+++"].contains(&line.trim_end()))?;
    let mut end = start + first.len();
    for line in lines {
        end += line.len();
        if [first.trim_end(), "..."].contains(&line.trim_end()) {
            return Some(start..end);
        }
    }
    None
}

fn blank(text: &mut String, range: Range<usize>) {
    text.replace_range(range.clone(), &"\n".repeat(range.len()));
}

fn as_list_item(line: &str) -> String {
    let rest = line.trim_start_matches(' ');
    let container = CONTAINERS.iter().find(|(mark, _)| rest.starts_with(mark));
    container.map_or_else(|| line.into(), |(mark, item)| line.replacen(mark, item, 1))
}

/// Lines in which neither a tag nor an indentation hides Markdown. The indentation moves to the end
/// of the line before.
fn without_tags(block: &str) -> String {
    let mut text = String::with_capacity(block.len());
    for (index, line) in block.split('\n').enumerate() {
        let rest = line.trim_start_matches([' ', '\t']);
        text += &line[..line.len() - rest.len()];
        if index > 0 {
            text.push('\n');
        }
        match rest.strip_prefix('<').filter(|_| !is_verbatim(rest)) {
            Some(tag) => text.extend(["(", tag]),
            None => text += rest,
        }
    }
    text
}

/// Whether some HTML is a comment or code.
pub(super) fn is_verbatim(html: &str) -> bool {
    let starts = ["<!--", "<pre", "<code", "<script", "<style", "<textarea"];
    starts
        .iter()
        .any(|start| html.trim_start().starts_with(start))
}

/// MDX has no indented code, but comments and JavaScript of its own.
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
