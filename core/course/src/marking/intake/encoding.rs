//! Finds the submissions in the bytes of a text file, without guessing the file's encoding.
//!
//! A wrong guess would silently garble students' names. A file that is not UTF-8 is therefore read
//! only if its encoding is known, or if the encoding makes no difference to the result.

use super::{Content, Finder, Submission, html, text};
use mail_parser::Charset;
use quorumscope_engine::t;
use quorumscope_export::source;

/// The number of bytes at the start of a page in which its declaration of a charset is looked for.
const HEAD_BYTES: usize = 4096;

/// Decodes a text file and finds its submissions. An error is a message for the instructor.
pub(super) fn read(finder: Finder, file: &str, bytes: &[u8]) -> Result<Vec<Submission>, String> {
    // A text that is not UTF-8 and has no zero bytes, as UTF-16 would, is in some legacy encoding.
    if str::from_utf8(bytes).is_err() && !bytes.contains(&0) {
        if let Some(page) = as_declared(bytes) {
            return text(finder, file, &page);
        }
        if let Some(found) = in_any_encoding(finder, file, bytes) {
            return Ok(found);
        }
    }
    match source::decode(bytes) {
        Ok(decoded) => text(finder, file, &decoded),
        Err(_) if source::is_binary(bytes) => Err(t!(
            "the file is not a text, a workbook or a zip archive, so no code can be read from it"
        )
        .to_owned()),
        Err(problem) => Err(problem.to_string()),
    }
}

/// Decodes an HTML page in the charset that it declares. Returns `None` if the page declares none,
/// or is not valid in that charset.
fn as_declared(bytes: &[u8]) -> Option<String> {
    let head = String::from_utf8_lossy(&bytes[..bytes.len().min(HEAD_BYTES)]);
    let label = html::declared_charset(&head)?;
    let page = Charset::from_label(label.as_bytes())?.decode(bytes);
    (!page.contains(char::REPLACEMENT_CHARACTER)).then(|| page.into_owned())
}

/// Returns the intact codes of a text, if its encoding matters neither for them nor for their
/// students.
///
/// A code is ASCII, so a greeting with an umlaut does it no harm. Each other byte is read as one
/// capital letter, which shows up in the result if it is part of a name. A table does not qualify,
/// since its headings and cells may be copied into the gradebook.
fn in_any_encoding(finder: Finder, file: &str, bytes: &[u8]) -> Option<Vec<Submission>> {
    let letter = |byte: &u8| {
        if byte.is_ascii() {
            char::from(*byte)
        } else {
            'Ä'
        }
    };
    let found = text(finder, file, &String::from_iter(bytes.iter().map(letter))).ok()?;
    let is_certain = |entry: &Submission| {
        let mut identity = entry.id.iter().chain(&entry.name);
        matches!(entry.content, Content::Code(..))
            && entry.record.is_none()
            && identity.all(|value| value.is_ascii())
    };
    (!found.is_empty() && found.iter().all(is_certain)).then_some(found)
}
