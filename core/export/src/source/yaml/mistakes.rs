//! Handles common mistakes in hand-written YAML.
//!
//! No-break spaces in the layout are repaired silently. Some other mistakes are valid YAML by
//! accident, such as `{do:crash}`, and are rejected here. For real syntax errors, the parser's
//! message is replaced by the likely cause, in words that a newcomer can act on.

use crate::source::spelling;
use crate::source::spelling::{CURLY_DOUBLE, curly_quotes, is_odd_space};
use crate::source::tree::{Content, Entry, Node, Quoting, too_deep};
use crate::source::warnings::TEXTS;
use crate::source::{Position, SourceError, numbers};
use quorumscope_engine::scenario::TOP_LEVEL_FIELDS;
use quorumscope_engine::t;

/// Replaces no-break spaces in indentation and after a line's key, but not inside values.
pub(super) fn with_plain_spaces(text: &str) -> String {
    if text.is_ascii() {
        return text.into();
    }
    let mut plain = String::with_capacity(text.len());
    // The indentation of the key whose block of text is being copied.
    let mut block_indent: Option<usize> = None;
    for line in text.split_inclusive('\n') {
        let content = line.trim_start();
        let indent = line[..line.len() - content.len()].chars().count();
        block_indent = block_indent.filter(|key_indent| content.is_empty() || indent > *key_indent);
        // Split the line into its layout and its value. Within a block of text, only the
        // indentation is layout.
        let mut value = content;
        if block_indent.is_none() {
            let item = content.trim_start_matches(|character: char| {
                character == '-' || character.is_whitespace()
            });
            value = after_key(item).map_or(item, str::trim_start);
            if value.starts_with(['|', '>']) {
                let dashes = content[..content.len() - item.len()].chars().count();
                block_indent = Some(indent + if value == item { 0 } else { dashes });
            }
        }
        let (layout, value) = line.split_at(line.len() - value.len());
        plain += &layout.replace(is_odd_space, " ");
        plain += value;
    }
    plain
}

/// Returns the text after the colon, if `text` begins with a one-word key.
fn after_key(text: &str) -> Option<&str> {
    let (key, rest) = text.split_once(':')?;
    let key = key.trim_end();
    let in_key = |character: char| character.is_alphanumeric() || "_-$".contains(character);
    let key = key
        .strip_prefix('"')
        .and_then(|key| key.strip_suffix('"'))
        .unwrap_or(key);
    (!key.is_empty() && key.chars().all(in_key)).then_some(rest)
}

/// Describes the mistake in a text that should be `key: value`, if it is a well-known one.
fn in_field(text: &str) -> Option<&'static str> {
    match after_key(text) {
        _ if text.starts_with("//") || text.starts_with("/*") => {
            Some(t!("a comment in YAML begins with #"))
        }
        _ if text.starts_with(['–', '—', '•']) => Some(t!(
            "a list item begins with a hyphen (-), not with a word processor's dash or bullet"
        )),
        Some(rest) if rest.starts_with(is_odd_space) => Some(t!(
            "a no-break space follows the colon: replace it with an ordinary space"
        )),
        Some(rest) if rest.starts_with(|sign: char| !sign.is_whitespace()) => {
            Some(t!("a space must follow the colon"))
        }
        _ => None,
    }
}

fn invalid(at: Position, error: &str) -> SourceError {
    at.refuse(t!("not valid YAML: {error}", error))
}

/// Rejects a document that YAML reads as one text, such as `nodes:3`.
pub(super) fn check_root(root: &Node) -> Result<(), SourceError> {
    let mistake = root.text().and_then(in_field);
    mistake.map_or(Ok(()), |mistake| Err(invalid(root.at, mistake)))
}

/// Rejects an unquoted key that is valid YAML only by accident, as in `{do:crash}` or `{ms: 1,5}`.
pub(super) fn check_key(entry: &Entry, previous: Option<&Entry>) -> Result<(), SourceError> {
    if let Some(mistake) = in_field(&entry.key) {
        return Err(invalid(entry.at, mistake));
    }
    let is_digit = |character: char| character.is_ascii_digit();
    let follows_number = previous.is_some_and(|previous| {
        let number = previous
            .value
            .text()
            .filter(|text| text.ends_with(is_digit));
        number.is_some_and(|number| previous.value.at.after(number).after(",") == entry.at)
    });
    if follows_number && entry.key.starts_with(is_digit) && entry.value.is_null() {
        Err(entry.at.refuse(numbers::split_by_comma()))
    } else if previous.is_some_and(|previous| continues_text(entry, previous)) {
        Err(entry.at.refuse(t!(
            "a comma ends a text between braces: put the text in quotes"
        )))
    } else {
        Ok(())
    }
}

/// Whether a key without a value follows an unquoted text on the same line.
fn continues_text(entry: &Entry, previous: &Entry) -> bool {
    let is_text = matches!(previous.value.content, Content::Scalar(_, Quoting::Plain))
        && spelling::find(&previous.key, &TEXTS).is_some();
    is_text
        && entry.value.is_null()
        && entry.at.line == previous.value.at.line
        && spelling::find(&entry.key, TOP_LEVEL_FIELDS).is_none()
}

/// Turns the parser's message `info` into an error that names the likely cause.
///
/// The parser often notices a mistake only on the next line, so the previous line is examined too.
pub(super) fn explained(text: &str, at: Position, info: &str) -> SourceError {
    if info.contains("tab")
        && let Some(tab) = indenting_tab(text, at.line)
    {
        return invalid(tab, t!("this line is indented with a tab: use spaces"));
    }
    // Look for a well-known mistake in the last two lines with content.
    let lines = (1..=at.line).zip(text.lines());
    let lines = lines.filter(|(_, line)| !line.trim().is_empty() && !line.trim().starts_with('#'));
    let lines: Vec<(usize, &str)> = lines.collect();
    let last_two_lines = &lines[lines.len().saturating_sub(2)..];
    for &(number, line) in last_two_lines {
        let field = line.trim_start_matches([' ', '-']);
        if let Some(mistake) = in_field(field) {
            let column = line.len() - field.len() + 1;
            let line = number;
            return invalid(Position { line, column }, mistake);
        }
    }
    // Otherwise guess the cause from the line's value and the parser's wording. The first guess
    // that applies wins.
    let line = last_two_lines.last().map_or("", |(_, line)| line);
    let value = line.split_once(": ").map_or("", |(_, value)| value.trim());
    let cause = match () {
        () if value.starts_with(CURLY_DOUBLE) => curly_quotes(),
        () if last_two_lines.iter().any(|(_, line)| hides_bracket(line)) => {
            t!("# begins a comment, which hides the closing bracket: put the text in quotes")
        }
        () if info.contains("recursion") => return at.refuse(too_deep()),
        () if info.contains("flow") || info.contains("placement") => {
            t!("a comma or a closing bracket is missing")
        }
        () if value.starts_with(['[', '{', '@', '%', '`']) && !value.ends_with([']', '}']) => {
            t!("a text that begins with a bracket or a symbol must be in quotes")
        }
        () if info.contains("escape") => {
            t!("a backslash in double quotes begins an escape: double it, or use single quotes")
        }
        () if info.contains("quoted scalar") => {
            t!("a quote is missing, or a text goes on after its closing quote")
        }
        () if info.contains("anchor") => {
            t!("an alias needs an earlier anchor; put a text that begins with * or & in quotes")
        }
        () if info.starts_with("mapping values")
            && (value.contains(": ") || value.ends_with(':')) =>
        {
            t!("a text that contains a colon must be in quotes")
        }
        () if info.starts_with("simple key") => {
            let line_without_colon = last_two_lines.iter().rfind(|(_, line)| !line.contains(':'));
            let at = line_without_colon.map_or(at, |&(line, _)| Position { line, column: 1 });
            return invalid(at, t!("a colon must follow the field's name"));
        }
        () if ["mapping", "block", "indentation"]
            .iter()
            .any(|word| info.contains(word)) =>
        {
            t!(
                "check the indentation: the fields of an object, like the items of a list, must begin in the same column"
            )
        }
        () => info,
    };
    invalid(at, cause)
}

/// Finds the first tab in the indentation of any line from line `first` on.
fn indenting_tab(text: &str, first: usize) -> Option<Position> {
    let mut lines = (1..).zip(text.lines()).skip(first.saturating_sub(1));
    lines.find_map(|(line, text)| {
        let rest = text.trim_start_matches([' ', '-']);
        let column = text.len() - rest.len() + 1;
        rest.starts_with('\t').then_some(Position { line, column })
    })
}

/// Whether a line opens a bracket, and closes it only in its comment.
fn hides_bracket(line: &str) -> bool {
    line.split_once(" #").is_some_and(|(code, comment)| {
        let is_open = code.matches(['{', '[']).count() > code.matches(['}', ']']).count();
        is_open && !code.contains('"') && comment.contains(['}', ']'])
    })
}
