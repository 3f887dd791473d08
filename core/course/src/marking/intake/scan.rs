//! Finds result codes in running text, and explains why a damaged code cannot be read.
//!
//! A code has the form `r=1.DATA`, where the digit is the format's version. The search starts at
//! each dot, and looks backwards for the digit and the prefix.
//!
//! A code may be broken over lines and followed by other words, so its end cannot be seen. The
//! following pieces of text are therefore joined and decompressed, and the compressed data itself
//! says where it ends.

use super::Content;
use crate::code;
use crate::progress::Progress;
use quorumscope_engine::t;
use quorumscope_export::link::payload::{Stream, ends, pieces};
use quorumscope_export::link::{self, MAX_CODE};
use serde::de::IgnoredAny;
use std::ops::Range;

/// The number of consecutive base64url characters from which a text is taken for encoded data
/// rather than a word.
const LONGER_THAN_A_WORD: usize = 20;

/// The prefix before a result code's version digit, such as `#r=` in `#r=1.…`.
#[derive(Clone, Copy, PartialEq, Eq)]
enum CodePrefix {
    /// `#r=`, which begins a result code in a link.
    Link,
    /// `r=`, which begins a result code that was copied as text, but may also occur in a formula.
    Plain,
    /// `#s=`, which begins a link to a run rather than a result code.
    Run,
}

impl CodePrefix {
    const fn text(self) -> &'static str {
        match self {
            Self::Link => "#r=",
            Self::Plain => "r=",
            Self::Run => "#s=",
        }
    }
}

/// A code that was found in a text.
pub(super) struct FoundCode {
    /// The code's byte range in the text, starting at the dot after its version digit.
    pub(super) span: Range<usize>,
    /// The code's base64url payload, without line breaks.
    pub(super) data: String,
    pub(super) content: Content,
    /// Whether this is a link to a run, which may stand beside a result code.
    pub(super) is_run: bool,
}

/// Returns every code in a text, whether it is intact or not.
pub(super) fn codes(text: &str) -> Vec<FoundCode> {
    let dots = text.match_indices('.');
    dots.filter_map(|(dot, _)| at(text, dot)).collect()
}

/// Returns whether a text is a single word that looks like a code, or like a link with a code.
pub(super) fn is_code_like(text: &str) -> bool {
    let is_bare = text.starts_with("1.") && text.len() > 2 * LONGER_THAN_A_WORD;
    let has_prefix = ["r=1.", "R=1.", "#R="]
        .iter()
        .any(|prefix| text.starts_with(prefix));
    (is_bare || has_prefix || text.contains(code::MARK))
        && !text.contains([' ', '\t', ',', ';', '|'])
}

/// Parses a code's version digit and optional prefix from the end of the text before its dot.
fn opening(before: &str) -> Option<(char, Option<CodePrefix>)> {
    // Look only at the last characters, and remove the line breaks and quote marks that mail may
    // have inserted.
    let tail = before.chars().rev().take(24).collect::<Vec<_>>();
    let tail: String = tail.into_iter().rev().collect();
    let mut tail = tail.replace("=\n", "").to_ascii_lowercase();
    tail.retain(|c| !c.is_whitespace() && c != '>');
    let digit = tail.pop().filter(char::is_ascii_digit)?;
    // Quoted-printable text writes `=` as `=3D`.
    let tail = tail.strip_suffix("3d").unwrap_or(&tail);
    let mut prefixes = [CodePrefix::Link, CodePrefix::Plain, CodePrefix::Run].into_iter();
    Some((digit, prefixes.find(|prefix| tail.ends_with(prefix.text()))))
}

/// Returns whether the `word` after `r=1.` is meant as a code, unlike in `r=1.5ms` or `ver=1.beta`.
fn is_plain_code(before: &str, word: &str) -> bool {
    // `before` ends with `r=1`, so the fourth character from the end is the one before the `r`.
    let is_apart = !before
        .chars()
        .nth_back(3)
        .is_some_and(char::is_alphanumeric);
    let letters = word.bytes().filter(u8::is_ascii_alphabetic).count();
    is_apart && letters > 3 || letters > 2 * LONGER_THAN_A_WORD
}

/// Returns whether encoded data seems to have been converted to one letter case. The data must be
/// too long for that to be chance, and must not be hexadecimal.
fn has_lost_case(data: &str) -> bool {
    let has = |case: fn(&u8) -> bool| data.as_bytes().iter().any(case);
    data.len() > 2 * LONGER_THAN_A_WORD
        && has(u8::is_ascii_lowercase) != has(u8::is_ascii_uppercase)
        && has(|byte| !byte.is_ascii_hexdigit())
}

/// Reads the code whose version digit stands just before the dot at offset `dot`. Returns `None` if
/// the text there is not meant as a code.
fn at(text: &str, dot: usize) -> Option<FoundCode> {
    let (digit, prefix) = opening(&text[..dot])?;
    let pieces = pieces(text, dot + 1);
    let joined = |count: usize| -> String {
        let pieces = pieces[..count].iter();
        pieces.map(|piece| &text[piece.clone()]).collect()
    };
    let found = |count: usize, data: String, content| FoundCode {
        span: dot..pieces[count - 1].end,
        data,
        content,
        is_run: prefix == Some(CodePrefix::Run),
    };
    let all_data = joined(pieces.len());
    let is_long = digit == '1' && all_data.len() >= LONGER_THAN_A_WORD;
    if pieces.is_empty() || prefix.is_none() && !is_long {
        return None;
    }
    // Try each possible end of the code, and accept the first that decodes.
    let stream = Stream::of(&all_data);
    let candidates = stream.candidates(&all_data, &pieces).into_iter();
    for data in candidates.filter(|_| prefix != Some(CodePrefix::Run)) {
        if let Ok((progress, engine)) = code::decode(&format!("{digit}.{data}")) {
            let length = data.len().min(all_data.len());
            let count = 1 + ends(&pieces).take_while(|end| *end < length).count();
            return Some(found(count, data, Content::Code(progress, engine)));
        }
    }
    // Nothing decodes, so report a damaged code only if one was evidently meant. The prefix alone,
    // as in "it begins with #r=1.", is not an attempt at a code.
    let is_attempt = pieces[0].start == dot + 1 || pieces[0].len() >= LONGER_THAN_A_WORD;
    let word = &text[pieces[0].clone()];
    let is_evident = match prefix {
        Some(CodePrefix::Link | CodePrefix::Run) => true,
        Some(CodePrefix::Plain) => is_plain_code(&text[..dot], word),
        None => word.len() > 5 * LONGER_THAN_A_WORD && has_lost_case(word),
    };
    // Data that decompresses to the start of a progress document is evidently a code too.
    if !is_attempt || !is_evident && !stream.text.starts_with(b"{\"course\":") {
        return None;
    }
    let count = wrapped(text, &pieces);
    let data = joined(count);
    let cause = cause(digit, prefix, &data);
    Some(found(count, data, Content::Unreadable(cause)))
}

/// Guesses from their lengths and line breaks how many `pieces` belong to an undecodable code.
fn wrapped(text: &str, pieces: &[Range<usize>]) -> usize {
    let is_long = |piece: &&Range<usize>| piece.len() >= LONGER_THAN_A_WORD;
    let count = 1 + pieces[1..].iter().take_while(is_long).count();
    // The last line of a wrapped code may be short. Such a piece counts if it fills the next line
    // by itself.
    let is_last_line = |piece: &Range<usize>| {
        let gap = &text[pieces[count - 1].end..piece.start];
        gap.matches('\n').count() == 1 && text[piece.end..].starts_with('\n')
    };
    count + usize::from(count > 1 && pieces.get(count).is_some_and(is_last_line))
}

/// Explains to the instructor why a code cannot be read, and what to do about it.
fn cause(digit: char, code_prefix: Option<CodePrefix>, data: &str) -> String {
    if code_prefix == Some(CodePrefix::Run) {
        return t!("this is a link to a run, not a result code: ask for the result code")
            .to_owned();
    }
    if digit > '1' {
        return t!("the code was made by a newer Quorumscope: update this one").to_owned();
    }
    let head = format!("{digit}.");
    if head.len() + data.len() > MAX_CODE {
        return t!("the code is longer than {most} characters", most = MAX_CODE);
    }
    if has_lost_case(data) {
        return t!("the code is damaged: all its letters were changed to one case, as Moodle's quiz export does to a heading. Copy it from the student's attempt, or ask for it again").to_owned();
    }
    let stream = Stream::of(data);
    let json = serde_json::from_slice::<IgnoredAny>(&stream.text);
    let intact_so_far = json.as_ref().err().is_none_or(serde_json::Error::is_eof);
    let is_cut = stream.is_cut(data.len());
    match link::read_packed(&format!("{head}{data}")) {
        Ok(document) => {
            let problem = Progress::from_value(&document).err();
            let problem = problem
                .map(|problem| problem.to_string())
                .unwrap_or_default();
            t!("the code holds no valid result: {problem}", problem)
        }
        Err(_) if is_cut && intact_so_far => t!(
            "the code is cut short after {count} characters: ask for it again, in full",
            count = code_prefix.map_or(0, |prefix| prefix.text().len()) + head.len() + data.len()
        ),
        Err(_) => t!("the code is damaged: some of its characters were changed or lost").to_owned(),
    }
}
