//! File type detection for unsupported input, so that the error can say what the file is.

use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::{t, text};

/// The inputs that the page can open, for error messages.
pub const RUNS: &str =
    "a scenario (YAML or JSON), a report (JSON), a recorded trace (JSON lines), or a link";
/// The description of JSON that contains no scenario.
pub(crate) const JSON: &str = "JSON without a scenario";

/// File signatures with their descriptions, in the order in which they are tried.
///
/// Bytes that are not valid UTF-8 appear as the replacement character, as after lossy decoding.
const BEGINNINGS: [(&str, &str); 20] = [
    ("<svg", "an SVG image"),
    ("<!doctype html", "a web page"),
    ("<html", "a web page"),
    ("<", "XML or HTML"),
    ("%pdf", "a PDF file"),
    ("pk\u{3}\u{4}", "a zip archive"),
    ("\u{fffd}png", "a PNG image"),
    ("gif8", "a GIF image"),
    ("\u{fffd}\u{fffd}\u{fffd}\u{fffd}", "a JPEG image"),
    ("\u{fffd}\u{fffd}", "a text in UTF-16"),
    ("\u{1a}e\u{7e3}", "a video"),
    ("\0asm", "a WebAssembly module"),
    ("sequencediagram", "a Mermaid diagram"),
    ("graph ", "a Mermaid diagram"),
    ("\\documentclass", "a LaTeX document"),
    ("\\begin{", "a LaTeX picture"),
    ("% ", "a LaTeX file"),
    ("(?<", "a ShiViz log"),
    ("#!", "a script"),
    ("---\n", "YAML without a scenario"),
];

/// Only this many characters are examined.
pub(super) const LOOKED_AT: usize = 4_000;

/// The error for unsupported input: what it seems to be, and what can be opened instead.
#[must_use]
pub fn refusal(text: &str) -> Problem {
    seems(kind(text))
}

/// The error for input of the given kind.
pub(crate) fn seems(kind: &str) -> Problem {
    let message = t!(
        "it seems to be {kind}; what can be opened is {runs}",
        kind,
        runs = RUNS
    );
    Problem::new("", message)
}

/// Whether a text may be a single JSON document, as opposed to JSON Lines.
#[must_use]
pub fn may_be_document(text: &str) -> bool {
    let text = text.trim_start();
    let mut lines = text.lines().filter(|line| !line.trim().is_empty());
    let in_lines = lines.next().is_some_and(is_object) && lines.next().is_some_and(is_object);
    let list = text.strip_prefix('[');
    let list = list.is_some_and(|rest| !rest.starts_with(char::is_alphabetic));
    (text.starts_with('{') || list) && !in_lines
}

/// Guesses the file type, as a noun phrase with its article.
fn kind(text: &str) -> &'static str {
    let text: String = text.trim_start().chars().take(LOOKED_AT).collect();
    let start = text.to_lowercase();
    if start.starts_with("<?xml") && start.contains("<svg") {
        return "an SVG image";
    }
    let mut beginnings = BEGINNINGS.iter();
    if let Some((_, kind)) = beginnings.find(|(begins, _)| start.starts_with(begins)) {
        return kind;
    }
    let lines = text.lines().filter(|line| !line.trim().is_empty());
    let lines: Vec<&str> = lines.take(3).collect();
    let all = |like: fn(&str) -> bool| lines.len() > 1 && lines.iter().all(|line| like(line));
    match () {
        () if text.is_empty() => text!("empty"),
        () if is_binary(&text) => "a binary file",
        () if all(is_event) => "the events of a run without its scenario",
        () if all(is_object) => "JSON lines of another program",
        () if may_be_document(&text) => JSON,
        () if all(has_time) => "a log",
        () if [',', ';', '\t']
            .into_iter()
            .any(|mark| is_table(&lines, mark)) =>
        {
            "a table"
        }
        () if all(|line| line.starts_with('[')) => "a log",
        () if text.starts_with('[') => "settings of another program",
        () => "a text",
    }
}

/// Whether a text has control characters that no text file has.
pub(super) fn is_binary(text: &str) -> bool {
    text.contains(|c: char| c.is_control() && !c.is_whitespace() && c != '\u{1b}')
}

fn is_object(line: &str) -> bool {
    line.starts_with('{') && line.trim_end().ends_with('}')
}

/// Whether a line looks like an event of a trace.
fn is_event(line: &str) -> bool {
    is_object(line) && line.contains("\"event\":") && line.contains("\"at_ms\":")
}

/// Whether a line has a log timestamp, such as 12:34, near its start.
fn has_time(line: &str) -> bool {
    let start = &line.as_bytes()[..line.len().min(32)];
    let digits = |pair: &[u8]| pair.iter().all(u8::is_ascii_digit);
    start
        .windows(5)
        .any(|five| digits(&five[..2]) && five[2] == b':' && digits(&five[3..]))
}

/// Whether all lines have the same number of columns, at least two; quoted separators are ignored.
fn is_table(lines: &[&str], mark: char) -> bool {
    let parts = |line: &&str| -> usize {
        let outside = line.split('"').step_by(2);
        outside.map(|part| part.matches(mark).count()).sum()
    };
    let first = lines.first().map_or(0, parts);
    first > 0 && lines.len() > 1 && lines.iter().all(|line| parts(line) == first)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn files_of_other_programs_are_known_by_how_they_begin() {
        let lossy = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
        let table = [
            (
                "<?xml version=\"1.0\"?>\n<svg xmlns=\"a\">".into(),
                "an SVG image",
            ),
            ("  <svg viewBox=\"0 0 1 1\"/>".into(), "an SVG image"),
            ("<!DOCTYPE html><html>".into(), "a web page"),
            ("<feed/>".into(), "XML or HTML"),
            (lossy(b"\x89PNG\r\n\x1a\n"), "a PNG image"),
            (lossy(b"\xff\xd8\xff\xe0\0\x10JFIF"), "a JPEG image"),
            (lossy(b"PK\x03\x04\x14\0"), "a zip archive"),
            (lossy(b"\x1aE\xdf\xa3\x01"), "a video"),
            (lossy(b"\xff\xfe{\0\"\0"), "a text in UTF-16"),
            (lossy(b"\x7fELF\x02\x01\0\0"), "a binary file"),
            (lossy(b"a,\xd3\x05\nb,\x91"), "a binary file"),
            ("sequenceDiagram\n A->>B: hi".into(), "a Mermaid diagram"),
            ("event,at_ms,node\n0,0,1\n1,2,3\n".into(), "a table"),
            ("a,b\n\"c, d\",e\n".into(), "a table"),
            (
                "2026-01-01 12:00:05,1 a\n2026-01-01 12:01:06,2 b\n".into(),
                "a log",
            ),
            (
                "Jan  1 12:00:05 host a\nJan  1 12:01:06 host b, c\n".into(),
                "a log",
            ),
            ("[INFO] a\n[WARN] b\n".into(), "a log"),
            (
                "[package]\nname = \"a\"\n".into(),
                "settings of another program",
            ),
            (
                "{\"event\":\"start\"}\n{\"event\":\"stop\"}\n".into(),
                "JSON lines of another program",
            ),
            (
                "{\"name\": \"a package\"}".into(),
                "JSON without a scenario",
            ),
            ("See https://example.org/?n=7 for the run.".into(), "a text"),
            (
                "{\"event\":0,\"at_ms\":0.0}\n{\"event\":1,\"at_ms\":1.5}\n".into(),
                "the events of a run without its scenario",
            ),
            (" \n".into(), "empty"),
        ];
        for (text, wanted) in table {
            assert_eq!(kind(&text), wanted, "{text:?}");
        }
    }

    #[test]
    fn a_refusal_says_what_can_be_opened() {
        let says = refusal("<svg/>").to_string();
        let wanted = "it seems to be an SVG image; what can be opened is a scenario (YAML or JSON), \
                      a report (JSON), a recorded trace (JSON lines), or a link";
        assert_eq!(says, wanted);
    }
}
