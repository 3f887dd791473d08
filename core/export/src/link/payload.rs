//! Finds the end of a link's or a result code's payload in running text.
//!
//! A payload may be broken over several lines and followed by other words, so the text does not
//! show where it ends. Instead, the pieces are joined and inflated. The compressed data then says
//! where the payload ends, and the checksum says whether it is complete.

use super::{CHECK, MAX_CODE, MAX_INFLATED, ZLIB_HEAD};
use base64::Engine as _;
use base64::alphabet::URL_SAFE;
use base64::engine::general_purpose::{GeneralPurpose, NO_PAD};
use miniz_oxide::inflate::core::{DecompressorOxide, decompress, inflate_flags};
use miniz_oxide::inflate::{TINFLStatus, decompress_to_vec_zlib_with_limit};
use std::ops::Range;

const BASE64: GeneralPurpose =
    GeneralPurpose::new(&URL_SAFE, NO_PAD.with_decode_allow_trailing_bits(true));
/// The endings that Markdown and chat programs may drop from a link.
const LOST_ENDS: [&str; 6] = ["", "_", "-", "__", "-_", "_-"];

/// Whether a character belongs to base64url.
#[must_use]
pub(crate) const fn is_code_character(c: char) -> bool {
    c.is_ascii_alphanumeric() || c == '-' || c == '_'
}

/// Skips what mail and Markdown insert into a long word: spaces, line breaks, quoting marks,
/// backslashes and invisible break points. Returns the remaining text.
pub(super) fn after_gap(mut text: &str) -> &str {
    let is_gap = |c: char| c.is_whitespace() || matches!(c, '>' | '\\' | '\u{ad}' | '\u{200b}');
    loop {
        text = text.trim_start_matches(is_gap);
        // Quoted-printable text ends a wrapped line with `=`.
        match text.strip_prefix("=\n").or(text.strip_prefix("=\r")) {
            Some(rest) => text = rest,
            None => return text,
        }
    }
}

/// Returns the consecutive ranges of base64url characters from `start` on, which are separated only
/// by line breaks and similar gaps.
#[must_use]
pub fn pieces(text: &str, mut start: usize) -> Vec<Range<usize>> {
    let mut pieces = Vec::new();
    let mut total = 0;
    while total <= MAX_CODE {
        let rest = after_gap(&text[start..]);
        let length = rest.len() - rest.trim_start_matches(is_code_character).len();
        if length == 0 {
            break;
        }
        start = text.len() - rest.len() + length;
        pieces.push(start - length..start);
        total += length;
    }
    pieces
}

/// Returns the total number of characters up to the end of each piece.
pub fn ends(pieces: &[Range<usize>]) -> impl Iterator<Item = usize> {
    pieces.iter().scan(0, |total, piece| {
        *total += piece.len();
        Some(*total)
    })
}

/// Returns the length of `bytes` bytes in unpadded base64.
const fn characters(bytes: usize) -> usize {
    (4 * bytes).div_ceil(3)
}

/// The result of inflating as much of a base64url payload as possible.
#[derive(Debug)]
pub struct Stream {
    status: TINFLStatus,
    /// The number of compressed bytes that were read.
    read: usize,
    /// The inflated bytes.
    pub text: Vec<u8>,
}

impl Stream {
    /// Inflates base64url characters.
    #[must_use]
    pub fn of(data: &str) -> Self {
        // A single leftover character cannot encode a byte, so it is dropped.
        let usable_length = data.len() - usize::from(data.len() % 4 == 1);
        let packed = BASE64.decode(&data[..usable_length]).unwrap_or_default();
        let flags = inflate_flags::TINFL_FLAG_USING_NON_WRAPPING_OUTPUT_BUF
            | inflate_flags::TINFL_FLAG_HAS_MORE_INPUT;
        let mut state = DecompressorOxide::new();
        let mut text = vec![0; 4096];
        let mut read = 0;
        let mut written = 0;
        // Double the output buffer until the data ends or the limit is reached.
        loop {
            let (status, more_read, more_written) =
                decompress(&mut state, &packed[read..], &mut text, written, flags);
            (read, written) = (read + more_read, written + more_written);
            if status != TINFLStatus::HasMoreOutput || text.len() >= MAX_INFLATED {
                text.truncate(written);
                return Self { status, read, text };
            }
            text.resize(2 * text.len(), 0);
        }
    }

    /// Whether a payload of this many characters ends before its data or its checksum does.
    #[must_use]
    pub const fn is_cut(&self, length: usize) -> bool {
        match self.status {
            TINFLStatus::NeedsMoreInput => true,
            TINFLStatus::Done => length < characters(self.read + CHECK),
            _ => false,
        }
    }

    /// Returns the payload at the start of `data`, if its checksum matches. A lost trailing `_` or
    /// `-` is restored.
    pub(super) fn checked(&self, data: &str) -> Option<String> {
        let length = characters(self.read + CHECK);
        LOST_ENDS.iter().find_map(|end| {
            let payload = [data.get(..length - end.len())?, end].concat();
            let zlib = [&ZLIB_HEAD[..], &BASE64.decode(&payload).ok()?].concat();
            let inflated = decompress_to_vec_zlib_with_limit(&zlib, MAX_INFLATED);
            inflated.is_ok().then_some(payload)
        })
    }

    /// Returns the payload of a code without a checksum, if its compressed data ends exactly where
    /// a piece does.
    pub(super) fn unchecked<'a>(&self, data: &'a str, pieces: &[Range<usize>]) -> Option<&'a str> {
        let length = characters(self.read);
        let is_whole = self.status == TINFLStatus::Done && ends(pieces).any(|end| end == length);
        data.get(..length).filter(|_| is_whole)
    }

    /// Returns the payloads that the joined `pieces` may begin with, best first.
    ///
    /// The first is the payload whose checksum matches, if there is one. For a code without a
    /// checksum, the last is everything up to the end of the piece in which the compressed data
    /// ends.
    #[must_use]
    pub fn candidates(&self, data: &str, pieces: &[Range<usize>]) -> Vec<String> {
        if self.status != TINFLStatus::Done {
            return Vec::new();
        }
        let end = ends(pieces).find(|end| *end >= characters(self.read));
        let unchecked = end.and_then(|end| data.get(..end)).map(String::from);
        self.checked(data).into_iter().chain(unchecked).collect()
    }
}
