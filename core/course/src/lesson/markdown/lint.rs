//! Warns about Markdown that is valid, but probably not what the author meant.
//!
//! Some constructs silently lose text, such as an unclosed code block or a table row with too many
//! cells. Others come from another dialect and would appear as plain text, such as LaTeX's `\(`.

use pulldown_cmark::{CodeBlockKind, Event, Options, Parser, Tag};
use quorumscope_engine::t;
use std::ops::Range;

/// Returns the warnings about a file, each with its byte offset.
pub(super) fn warnings(text: &str, options: Options) -> Vec<(usize, &'static str)> {
    let mut warnings = Vec::new();
    let mut columns = 0;
    let mut in_verbatim = false;
    for (event, range) in Parser::new_ext(text, options).into_offset_iter() {
        let source = &text[range.clone()];
        let mut warn = |message| warnings.push((range.start, message));
        match event {
            Event::Start(Tag::MetadataBlock(_)) => in_verbatim = true,
            Event::Start(Tag::CodeBlock(kind)) => {
                in_verbatim = true;
                if matches!(kind, CodeBlockKind::Fenced(_)) && is_unclosed(source) {
                    warn(t!(
                        "this block is not closed, so what follows is part of it"
                    ));
                }
            }
            Event::End(_) => in_verbatim = false,
            Event::Start(Tag::HtmlBlock)
                if source
                    .split("<!--")
                    .skip(1)
                    .any(|part| !part.contains("-->")) =>
            {
                warn(t!(
                    "this comment is not closed, so it hides what follows: end it with \"-->\""
                ));
            }
            Event::Start(Tag::Table(alignments)) => columns = alignments.len(),
            Event::Start(Tag::TableRow) if cells(source) > columns => {
                warn(t!(
                    "this row has more cells than the table has columns, so the last are not shown"
                ));
            }
            Event::InlineMath(latex) | Event::DisplayMath(latex) if latex.contains("{{ ") => {
                warn(t!(
                    "a placeholder is not filled in within a formula: put it after the formula"
                ));
            }
            Event::Text(_) if !in_verbatim => {
                if let Some(message) = foreign(&text[..range.start], &text[range.start..]) {
                    warn(message);
                } else if let Some((offset, message)) = raw_latex(text, range) {
                    // A formula with spaces has two signs, but gets one warning.
                    let is_repeat = |(last_offset, last_message): &(usize, &str)| {
                        *last_message == message
                            && !text[*last_offset.min(&offset)..offset].contains('\n')
                    };
                    if !warnings.last().is_some_and(is_repeat) {
                        warnings.push((offset, message));
                    }
                }
            }
            _ => {}
        }
    }
    warnings
}

/// Returns whether the character after this text is escaped, that is, whether the text ends with an
/// odd number of backslashes.
pub(super) fn escapes(before: &str) -> bool {
    (before.len() - before.trim_end_matches('\\').len()) % 2 == 1
}

/// Returns a warning if the plain text at the start of `rest` was meant as a formula, a footnote or
/// another dialect's note.
fn foreign(before: &str, rest: &str) -> Option<&'static str> {
    let begins = |starts: &[&str]| starts.iter().any(|start| rest.starts_with(start));
    if !begins(&["(", "[", "$$", "!!! ", "??? ", ":::"]) {
        return None;
    }
    let is_escaped = escapes(before);
    if begins(if is_escaped {
        &["(", "[ ", "[\n"]
    } else {
        &["$$"]
    }) {
        Some(t!(
            "this is not read as a formula: put it between dollar signs, with balanced braces, in one paragraph"
        ))
    } else if !is_escaped && begins(&["[^"]) {
        Some(t!(
            "this footnote is not defined: add a line such as \"[^1]: Its text.\""
        ))
    } else if before.ends_with('\n') && begins(&["!!! ", "??? ", ":::"]) {
        Some(t!(
            "this marker is shown as plain text: for a note, begin each line with \">\""
        ))
    } else {
        None
    }
}

/// Finds LaTeX in this range of plain text that was not read as a formula, and returns its offset
/// and a warning.
fn raw_latex(text: &str, range: Range<usize>) -> Option<(usize, &'static str)> {
    let mut signs = text[range.clone()].match_indices(['$', '\\']);
    signs.find_map(|(offset, _)| {
        let (before, rest) = text.split_at(range.start + offset);
        let message = if escapes(before) {
            return None;
        } else if rest.starts_with("\\begin{") {
            t!("this environment is not read as a formula: put it between $$ and $$")
        } else if is_spaced_formula(before, rest) {
            t!("this is not read as a formula: remove the spaces just inside the dollar signs")
        } else {
            return None;
        };
        Some((before.len(), message))
    })
}

/// Returns whether `rest` begins with a formula that has a space just inside a dollar sign. Amounts
/// such as `$5 + tax, or 6 $` are not formulas.
fn is_spaced_formula(before: &str, rest: &str) -> bool {
    let is_digit = |character: char| character.is_ascii_digit();
    let Some((inner, after)) = rest.strip_prefix('$').and_then(|rest| rest.split_once('$')) else {
        return false;
    };
    let latex = inner.trim();
    let has_command = latex
        .split('\\')
        .skip(1)
        .any(|part| part.starts_with(char::is_alphabetic));
    let is_amount = before.trim_end_matches(' ').ends_with(is_digit)
        || after.starts_with(is_digit)
        || latex.starts_with(is_digit) && !(inner.starts_with(' ') && inner.ends_with(' '));
    let is_letter = latex.len() == 1 && latex.starts_with(char::is_alphabetic);
    let has_operator = latex.contains(['^', '_', '=', '<', '>', '+']);
    // Trimming must have removed a space, and the text between the signs must look like LaTeX.
    latex.len() < inner.len()
        && !escapes(inner)
        && !inner.contains(['\n', '`'])
        && !inner.contains("{{")
        && (has_command || !is_amount && (is_letter || has_operator))
}

/// Returns whether a fenced block has no closing fence, or ends at the fence of a later block.
fn is_unclosed(source: &str) -> bool {
    let source = source.trim();
    let fence = &source[..source.len() - source.trim_start_matches(['`', '~']).len()];
    let mut inner_fences = source
        .lines()
        .skip(1)
        .filter_map(|line| line.strip_prefix(fence));
    !source.ends_with(fence) || inner_fences.any(|info| info.starts_with(char::is_alphabetic))
}

/// Counts the cells in the source of a table row, without empty cells at its end.
fn cells(row: &str) -> usize {
    let row = row.trim().replace("\\|", "-");
    let row = row.strip_prefix('|').unwrap_or(&row);
    row.trim_end_matches(['|', ' ']).split('|').count()
}
