//! Terminal output: styles, warnings, and the removal of control characters from users' text.
//!
//! `anstream` drops styles in a pipe and under `NO_COLOR`, so style alone must never carry meaning.

use super::output;
use anstyle::{AnsiColor, Style};
use std::io::Write;

pub(super) const PLAIN: Style = Style::new();
pub(super) const STRONG: Style = Style::new().bold();
pub(super) const FAINT: Style = Style::new().dimmed();
pub(super) const GOOD: Style = AnsiColor::Green.on_default();
pub(super) const BAD: Style = AnsiColor::Red.on_default().bold();
pub(super) const CAUTION: Style = AnsiColor::Yellow.on_default();
pub(super) const QUOTED: Style = AnsiColor::Cyan.on_default();

/// Turns a text into one line that cannot control a terminal or reorder the text after it.
pub(super) fn plain(text: &str) -> String {
    let harmless = |character: char| match character {
        '\n' | '\r' | '\t' | '\u{2028}' | '\u{2029}' => ' ',
        // The controls for bidirectional text could reorder what follows.
        '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}' => char::REPLACEMENT_CHARACTER,
        _ if character.is_control() => char::REPLACEMENT_CHARACTER,
        _ => character,
    };
    text.chars().map(harmless).collect()
}

/// Formats an error message as one plain line, followed by its source excerpt if it has one.
pub(super) fn refusal(text: &str) -> String {
    let (reason, excerpt) = text.split_at(text.find(super::input::EXCERPT).unwrap_or(text.len()));
    plain(reason) + excerpt
}

/// Prints styled text as the command's result. A file gets no styles.
pub(super) fn print(text: &str) -> Result<(), String> {
    output::print(|out| {
        if output::is_redirected() {
            write!(out, "{}", anstream::adapter::strip_str(text))
        } else {
            anstream::stdout().write_all(text.as_bytes())
        }
    })
}

/// Prints a warning on standard error.
pub(super) fn warn(text: &str) {
    let text = plain(text);
    let _ = writeln!(anstream::stderr(), "{CAUTION}warning:{CAUTION:#} {text}");
}
