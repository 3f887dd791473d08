//! Detects a file's character encoding and decodes it.

use super::{Position, with_line_feeds};
use crate::engine::base::problem::Problem;
use crate::export::foreign;
use crate::t;
use encoding_rs::{Encoding, UTF_8, UTF_16BE, UTF_16LE, WINDOWS_1252};

/// Decodes UTF-8 or UTF-16, with or without a byte order mark, or Windows-1252.
///
/// The result has no byte order mark; its line ends are unchanged.
///
/// # Errors
/// Rejects a binary file by what it seems to be, and damaged text with the line of the damage.
pub fn decode(bytes: &[u8]) -> Result<String, Problem> {
    if bytes.starts_with(b"\xff\xfe\0\0") || bytes.starts_with(b"\0\0\xfe\xff") {
        let message = t!("is encoded in UTF-32: save it as UTF-8");
        return Err(Problem::new("", message));
    }
    let (encoding, mark) = match Encoding::for_bom(bytes) {
        Some(marked) => marked,
        None => (unmarked(bytes)?, 0),
    };
    let (text, damaged) = encoding.decode_without_bom_handling(&bytes[mark..]);
    if !damaged {
        return Ok(text.into_owned());
    }
    let intact = text.split('\u{fffd}').next().unwrap_or_default();
    let message = t!(
        "has bytes that are not valid {encoding}: retype this character, and save the file as UTF-8",
        encoding = encoding.name()
    );
    let position = Position::START.after(&with_line_feeds(intact));
    Err(position.refuse(message).into())
}

/// The encoding of a file without a byte order mark.
fn unmarked(bytes: &[u8]) -> Result<&'static Encoding, Problem> {
    if is_utf16(bytes, 0) {
        return Ok(UTF_16LE);
    }
    if is_utf16(bytes, 1) {
        return Ok(UTF_16BE);
    }
    let (mut multibyte, mut invalid) = (0, 0);
    for chunk in bytes.utf8_chunks() {
        multibyte += chunk.valid().chars().filter(|c| !c.is_ascii()).count();
        invalid += chunk.invalid().len();
    }
    let start = String::from_utf8_lossy(&bytes[..bytes.len().min(foreign::LOOKED_AT)]);
    if invalid > 0 && foreign::is_binary(&start) {
        return Err(foreign::refusal(&start));
    }
    // Windows-1252 rarely forms a UTF-8 sequence by chance, so many of them mean damaged UTF-8.
    Ok(match invalid > multibyte {
        true => WINDOWS_1252,
        false => UTF_8,
    })
}

/// Whether the file begins like UTF-16 whose low byte is at index `low` of each pair.
fn is_utf16(bytes: &[u8], low: usize) -> bool {
    let pairs = || bytes.chunks_exact(2).take(foreign::LOOKED_AT);
    let printable = |byte: u8| byte.is_ascii_graphic() || byte.is_ascii_whitespace();
    let ascii = pairs().filter(|pair| pair[1 - low] == 0 && printable(pair[low]));
    4 * ascii.count() > pairs().count() && pairs().all(|pair| pair != [0, 0])
}
