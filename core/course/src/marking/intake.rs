//! Finds the result codes in the files that a learning management system (LMS) exports.
//!
//! An instructor may supply almost anything: a CSV table, a workbook, a zip archive with one file
//! for each student, or saved mail. [`read`] recognises each file by its contents. Archives and
//! mail are unpacked recursively. Every other format is reduced to rows of cells, in which the
//! codes and their students are found.
//!
//! The files come from students, so their size, number and nesting are limited. A file that cannot
//! be read becomes a [`Submission`] that states the cause, and does not stop the other files from
//! being read.

use crate::gradebook::Lms;
use crate::progress::Progress;
use person::Person;
use quorumscope_engine::t;
use quorumscope_export::source;
use std::collections::BTreeSet;
use std::sync::Arc;

mod archive;
mod delimited;
mod encoding;
mod headings;
mod html;
mod id_column;
mod json;
mod mail;
mod office;
mod paths;
mod person;
pub(crate) mod record;
mod roster;
mod scan;
mod table;

pub use record::{Ambiguity, Column};
pub use roster::{ClassList, ListedStudent};
pub(crate) use roster::{is_mangled, mangled_id};

/// A function that finds the entries in the rows of a file, given the file's path.
type Finder = fn(&str, &[table::TableRow]) -> Vec<Submission>;

/// The maximum size of a text, a mail or a sheet, in megabytes.
const MAX_TEXT_MB: usize = 16;
/// The maximum number of lines in a text.
const MAX_LINES: usize = 500_000;
/// The maximum size of all that is unpacked from one file, in megabytes.
const MAX_UNPACKED_MB: usize = 256;
/// The maximum number of files that are unpacked from one file.
const MAX_FILES: usize = 10_000;
/// The maximum nesting depth of archives and mail attachments.
const MAX_DEPTH: usize = 4;

/// The work that one student handed in, or a place where that work is damaged or missing.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Submission {
    /// The path of the file, including its path inside any archive.
    pub file: String,
    /// The 1-based row or line, if the file has rows.
    pub row: Option<usize>,
    /// The student's identifier in the LMS, if the file gives one.
    pub id: Option<String>,
    /// The student's name in the LMS, if the file gives one.
    pub name: Option<String>,
    /// The columns that identify the student, each with its heading, as the file has them.
    pub columns: Vec<(String, String)>,
    /// What was handed in.
    pub content: Content,
    /// The whole row, if the submission comes from a table of students.
    pub(crate) record: Option<Arc<record::TableRecord>>,
}

/// What a student handed in.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Content {
    /// An intact result code: its progress, and the version of the engine that made it.
    Code(Progress, String),
    /// A code or a file that cannot be read. Holds the cause.
    Unreadable(String),
    /// The student is listed, but without a code.
    Missing,
}

impl Submission {
    fn new(file: &str, row: Option<usize>, person: Person, content: Content) -> Self {
        Self {
            file: file.into(),
            row,
            id: person.id,
            name: person.name,
            columns: person.columns,
            content,
            record: None,
        }
    }

    /// Returns the LMS whose bulk download contains this file, if the id in the file's path is
    /// internal to that LMS.
    pub(crate) fn download(&self) -> Option<Lms> {
        paths::by_lms(&self.file)?.1
    }

    /// Creates the entry for a whole file that cannot be read.
    fn unreadable(file: &str, cause: String) -> Self {
        Self::new(file, None, Person::default(), Content::Unreadable(cause))
    }

    /// Returns what tells this student from the others: the identifier, or else the name.
    fn student(&self) -> Option<&String> {
        self.id.as_ref().or(self.name.as_ref())
    }
}

/// Returns the submissions in a file, in order. The list is empty if the file has neither codes nor
/// students.
///
/// `file` is the file's path, which may name the student. A file that cannot be read, or that
/// exceeds a limit, gives one [`Content::Unreadable`].
#[must_use]
pub fn read(file: &str, bytes: &[u8]) -> Vec<Submission> {
    let mut submissions = FileReader::new(table::submissions).file(file, bytes);
    // A student may have several rows or files, of which only one holds the code. List a student as
    // missing at most once, and only if they handed in nothing.
    let handed_in = submissions
        .iter()
        .filter(|submission| submission.content != Content::Missing);
    let mut accounted_for: BTreeSet<String> =
        handed_in.filter_map(Submission::student).cloned().collect();
    submissions.retain(|submission| {
        submission.content != Content::Missing
            || submission
                .student()
                .is_some_and(|key| accounted_for.insert(key.clone()))
    });
    submissions
}

/// Reads a file and the files inside it, within limits that they share.
struct FileReader {
    bytes_left: usize,
    files_left: usize,
    depth: usize,
    finder: Finder,
}

impl FileReader {
    fn new(finder: Finder) -> Self {
        Self {
            bytes_left: MAX_UNPACKED_MB << 20,
            files_left: MAX_FILES,
            depth: 0,
            finder,
        }
    }

    /// Reads a file, and attributes its submissions to the student that its path names, if any.
    fn file(&mut self, file: &str, bytes: &[u8]) -> Vec<Submission> {
        paths::attribute(file, self.contents(file, bytes))
    }

    /// Recognises a file's format by its first bytes, and reads the submissions in it.
    fn contents(&mut self, file: &str, bytes: &[u8]) -> Vec<Submission> {
        self.depth += 1;
        // The signatures are those of a zip archive, an empty zip archive, a PDF file and an OLE
        // compound file.
        let found = match bytes {
            _ if self.depth > MAX_DEPTH + 1 => Err(t!(
                "the file is inside more than {most} archives or mails: unpack it first",
                most = MAX_DEPTH
            )),
            [b'P', b'K', 3, 4, ..] | [b'P', b'K', 5, 6, ..] => archive::read(self, file, bytes),
            [b'%', b'P', b'D', b'F', ..] => Err(t!(
                "the file is a PDF document, which is not read: copy the code into a text file"
            )
            .to_owned()),
            [0xd0, 0xcf, 0x11, 0xe0, ..] => Err(t!(
                "the file is an old or encrypted Office document: save it as xlsx, CSV or text"
            )
            .to_owned()),
            _ if bytes.len() > MAX_TEXT_MB << 20 => Err(too_large()),
            _ if mail::is_mail(file, bytes) => Ok(mail::read(self, file, bytes)),
            _ => encoding::read(self.finder, file, bytes),
        };
        self.depth -= 1;
        found.unwrap_or_else(|cause| vec![Submission::unreadable(file, cause)])
    }
}

fn too_large() -> String {
    t!(
        "the file is larger than {most} MB: split it",
        most = MAX_TEXT_MB
    )
}

/// Finds the submissions in a decoded text, which may be HTML, JSON, a delimited table or plain
/// lines.
fn text(finder: Finder, file: &str, text: &str) -> Result<Vec<Submission>, String> {
    let mut text = source::with_line_feeds(text);
    let is_page = html::is_page(&text);
    if is_page {
        text = html::text(&text).into();
    }
    if text.lines().count() > MAX_LINES {
        return Err(t!(
            "the file has more than {most} lines: split it",
            most = MAX_LINES
        ));
    }
    let rows = json::rows(&text).unwrap_or_else(|| delimited::rows(&text));
    let mut found = finder(file, &rows);
    // The lines of the extracted text are not those of the page, so a single submission gets no
    // line number.
    if let ([only], true) = (found.as_mut_slice(), is_page) {
        only.row = None;
    }
    Ok(found)
}
