//! Reduces HTML to its text, with a line for each paragraph or table row, and tabs between cells.
//!
//! This is a lenient scanner, not a full HTML parser. A result code may be hidden in a link's
//! address, so such an address is added to the text after the link.

use html_escape::decode_html_entities;

/// The elements that begin and end a line.
const BLOCKS: &str = "p br div li tr table pre blockquote h1 h2 h3 h4 h5 h6 hr body title caption";

/// Returns whether a text begins with an HTML tag.
pub(super) fn is_page(text: &str) -> bool {
    tag(text.trim_start()).is_some()
}

/// Returns the charset that a page's `meta` element names, in either of its forms.
pub(super) fn declared_charset(head: &str) -> Option<String> {
    let head = is_page(head).then(|| head.to_ascii_lowercase())?;
    head.split("<meta").skip(1).find_map(|rest| {
        let (_, value) = rest.split('>').next()?.split_once("charset")?;
        let value = value.trim_start().strip_prefix('=')?;
        let mut words =
            value.split(|character: char| character.is_whitespace() || "\"';/".contains(character));
        words.find(|word| !word.is_empty()).map(String::from)
    })
}

/// Returns the text of a whole page.
pub(super) fn text(html: &str) -> String {
    convert(html, false)
}

/// Returns the text of a cell or line that may contain tags, and keeps its line breaks.
pub(super) fn fragment(html: &str) -> String {
    convert(html, true)
}

/// Reads the tag at the start of a text. Returns the tag's name in lower case, with a leading `/`
/// if it is a closing tag, and the tag's length.
///
/// A link or a mail address in angle brackets is not a tag.
fn tag(text: &str) -> Option<(String, usize)> {
    let rest = text.strip_prefix('<')?;
    if rest.starts_with("!--") {
        return Some(("!".into(), text.find("-->").map_or(text.len(), |at| at + 3)));
    }
    // The tag must be closed before another `<` appears.
    let end = rest
        .find(['<', '>'])
        .filter(|at| rest[*at..].starts_with('>'))?;
    let name = rest[..end].split_whitespace().next()?.trim_end_matches('/');
    let bare_name = name.trim_start_matches(['/', '!', '?']);
    let is_name_character = |c: char| c.is_ascii_alphanumeric() || c == ':';
    let is_name = bare_name.starts_with(|c: char| c.is_ascii_alphabetic())
        && bare_name.chars().all(is_name_character);
    (is_name && rest.starts_with(name)).then(|| (name.to_ascii_lowercase(), end + 2))
}

/// Extracts the URLs with a result code or scenario from a tag's attributes, such as `href`.
fn links(tag: &str) -> String {
    let parts = tag.split(['"', '\'', ' ', '>']);
    let has_code = |part: &&str| {
        ["#r=", "#s=", "%23r"]
            .iter()
            .any(|marker| part.contains(marker))
    };
    let links = parts.filter(has_code);
    links.flat_map(|link| [" (", link, ") "]).collect()
}

/// Converts HTML to text. If `keeps_lines` is set, line breaks in the source are kept outside table
/// cells.
fn convert(mut rest: &str, mut keeps_lines: bool) -> String {
    let mut out = String::new();
    let mut pending_link = String::new();
    let mut in_cell = false;
    let mut in_script_or_style = false;
    while !rest.is_empty() {
        // If no tag comes next, copy the text up to the next `<`.
        let Some((name, length)) = tag(rest) else {
            let next_bracket = rest.match_indices('<').map(|(at, _)| at).find(|at| *at > 0);
            let (words, after) = rest.split_at(next_bracket.unwrap_or(rest.len()));
            let words = decode_html_entities(words);
            match (in_script_or_style, keeps_lines && !in_cell) {
                (true, _) => {}
                (false, true) => out += &words,
                (false, false) => out += &words.replace(['\n', '\t', '\u{a0}'], " "),
            }
            rest = after;
            continue;
        };
        match name.as_str() {
            "script" | "style" => in_script_or_style = true,
            "/script" | "/style" => in_script_or_style = false,
            "pre" => keeps_lines = true,
            // Emit a link's URL after its text: at `</a>`, or at the next `<a>` if it is unclosed.
            "a" | "/a" => out += &std::mem::replace(&mut pending_link, links(&rest[..length])),
            "td" | "th" if in_cell => out.push('\t'),
            "td" | "th" => in_cell = true,
            "tr" | "/tr" | "/table" => in_cell = false,
            _ => {}
        }
        // A block element ends the line, except inside a cell, where it becomes a space.
        if BLOCKS
            .split(' ')
            .any(|part| part == name.trim_start_matches('/'))
        {
            out.truncate(out.trim_end_matches(' ').len());
            if in_cell {
                out.push(' ');
            } else if !out.is_empty() && !out.ends_with('\n') {
                out.push('\n');
            }
        }
        rest = &rest[length..];
    }
    out + pending_link.as_str()
}
