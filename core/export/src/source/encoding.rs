//! Decodes a file's bytes into text.
//!
//! UTF-8 is assumed unless a byte order mark says otherwise. Other encodings are never guessed,
//! because most bytes are valid in many of them. Instead, the user can name one, and the front end
//! supplies its decoder through [`NamedEncoding`].

use super::{Position, with_line_feeds};
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::t;
use std::cell::RefCell;
use std::rc::Rc;

/// A front end's way to read files that are not Unicode. The decoders live in the front end,
/// because in the core their tables would be added to every download.
pub trait NamedEncoding {
    /// Decodes the bytes, if the user has named an encoding in which they are valid.
    fn decode(&self, bytes: &[u8]) -> Option<String>;
    /// Extends an error message with advice on how to name the encoding. `line` is the first line
    /// that is not UTF-8.
    fn ask(&self, message: String, line: &[u8]) -> String;
}

thread_local! {
    static NAMED: RefCell<Option<Rc<dyn NamedEncoding>>> = const { RefCell::new(None) };
}

/// Makes [`decode`] use an encoding during `read`, also for the files inside an archive.
pub fn with_encoding<T>(encoding: Rc<dyn NamedEncoding>, read: impl FnOnce() -> T) -> T {
    let outer = NAMED.replace(Some(encoding));
    let result = read();
    NAMED.set(outer);
    result
}

/// Decodes UTF-8, or what a byte order mark says.
///
/// The result has no byte order mark; its line ends are unchanged.
///
/// # Errors
/// Rejects a binary file, and any other bytes, naming the line.
pub fn decode(bytes: &[u8]) -> Result<String, Problem> {
    // The byte order marks are those of UTF-32, UTF-8, and little-endian and big-endian UTF-16.
    let decoded = match bytes {
        [0xff, 0xfe, 0, 0, ..] | [0, 0, 0xfe, 0xff, ..] => {
            let message = t!("is encoded in UTF-32: save it as UTF-8");
            return Err(Problem::new("", message));
        }
        [0xef, 0xbb, 0xbf, body @ ..] => utf8(body).map_err(|intact| ("UTF-8", intact.into())),
        [0xff, 0xfe, body @ ..] => utf16(body, u16::from_le_bytes),
        [0xfe, 0xff, body @ ..] => utf16(body, u16::from_be_bytes),
        _ => return utf8(bytes).or_else(|intact| in_named_encoding(bytes, intact)),
    };
    decoded.map_err(|(encoding, intact)| {
        let message = t!(
            "has bytes that are not valid {encoding}: retype this character, and save the file as UTF-8",
            encoding
        );
        end_of(&intact).refuse(message).into()
    })
}

/// Returns whether a file is binary, meaning that it is not text in any encoding.
#[must_use]
pub fn is_binary(bytes: &[u8]) -> bool {
    // Single zero bytes are allowed, because UTF-16 has them.
    let start = String::from_utf8_lossy(&bytes[..bytes.len().min(4_000)]);
    start.contains("\0\0") || has_control_characters(&start.replace('\0', ""))
}

/// Whether a text has control characters that no text file has.
fn has_control_characters(text: &str) -> bool {
    text.contains(|sign: char| sign.is_control() && !sign.is_whitespace() && sign != '\u{1b}')
}

fn end_of(text: &str) -> Position {
    Position::START.after(&with_line_feeds(text))
}

/// Decodes UTF-8. The error holds the text before the first invalid byte. A zero byte counts as
/// invalid, since no text has one.
fn utf8(bytes: &[u8]) -> Result<String, &str> {
    let valid = bytes.utf8_chunks().next().map_or("", |chunk| chunk.valid());
    match valid.split('\0').next().unwrap_or_default() {
        text if text.len() == bytes.len() => Ok(text.into()),
        intact => Err(intact),
    }
}

fn utf16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> Result<String, (&'static str, String)> {
    let characters = char::decode_utf16(bytes.as_chunks().0.iter().copied().map(unit));
    let text: String = characters.map_while(Result::ok).collect();
    if 2 * text.encode_utf16().count() == bytes.len() {
        Ok(text)
    } else {
        Err(("UTF-16", text))
    }
}

/// Decodes bytes that are not UTF-8 with the user's encoding, or explains how to name one. `intact`
/// is their valid beginning.
fn in_named_encoding(bytes: &[u8], intact: &str) -> Result<String, Problem> {
    let encoding = NAMED.with_borrow(Clone::clone);
    let text = encoding
        .as_ref()
        .and_then(|encoding| encoding.decode(bytes));
    if let Some(text) = text.filter(|text| !has_control_characters(text)) {
        return Ok(text);
    }
    if is_binary(bytes) {
        return Err(Problem::new("", t!("it is no text file")));
    }
    let mut message = t!(
        "line {number} is not UTF-8: save the file as UTF-8 (in Excel, as \"CSV UTF-8\")",
        number = end_of(intact).line.to_string()
    );
    if let Some(encoding) = encoding {
        let rest = &bytes[intact.rfind(['\r', '\n']).map_or(0, |end| end + 1)..];
        let line = rest.split(|byte| b"\r\n".contains(byte)).next();
        message = encoding.ask(message, line.unwrap_or_default());
    }
    Err(Problem::new("", message))
}
