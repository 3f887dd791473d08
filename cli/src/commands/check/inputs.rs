//! Reads the students' submissions from the files and folders that are given to `check`.
//!
//! Reading continues after an error, so that one bad file does not prevent the class from being
//! marked. Each bad entry is reported on standard error.

use crate::commands::output::open_input;
use crate::commands::style;
use quorumscope_course::gradebook::place;
use quorumscope_course::intake::{self, Ambiguity, Content, Submission};
use std::io::{self, Read, Write};
use std::path::Path;
use walkdir::{DirEntry, WalkDir};

/// The maximum size of a file, in MiB.
const MAX_MIB: u64 = 64;

/// The submissions found in the input files.
#[derive(Default)]
pub(super) struct Submissions {
    pub(super) submissions: Vec<Submission>,
    /// Whether an entry could not be read, an input had no code, or its ids are ambiguous.
    pub(super) has_errors: bool,
    /// The number of result codes found plus the number of errors reported.
    entries: usize,
}

/// Reads all inputs, continuing after errors.
pub(super) fn read(inputs: &[String]) -> Submissions {
    let mut found = Submissions::default();
    for input in inputs {
        let entries_before = found.entries;
        let name = match input.as_str() {
            "-" => "standard input",
            path => path,
        };
        if input == "-" {
            found.add(name, limited(io::stdin()));
        } else if Path::new(input).is_dir() {
            found.add_folder(input);
        } else {
            found.add(name, open_input(input).and_then(limited));
        }
        if found.entries == entries_before {
            found.error(&format!("{name}: no result code was found"));
        }
    }
    found
}

impl Submissions {
    /// Takes student ids from `column`, and reports each table whose ids remain ambiguous.
    pub(super) fn identify(&mut self, column: Option<&str>) -> Result<(), String> {
        if let Some(column) = column {
            let mut column_exists = false;
            for submission in &mut self.submissions {
                column_exists |= submission.identify_by(column);
            }
            if !column_exists {
                return Err(format!(
                    "--id-column: no table has a column \"{}\": give its heading, or its number from 1",
                    style::plain(column)
                ));
            }
        }
        for ambiguity in Ambiguity::find(&self.submissions, column) {
            let text = format!("{ambiguity} Choose with --id-column.");
            // An ambiguity is an error only if one of the columns was used for the ids.
            match ambiguity.used {
                Some(_) => self.error(&text),
                None => style::warn(&text),
            }
        }
        Ok(())
    }

    /// Reads every visible file in a folder and its subfolders, in order of name.
    fn add_folder(&mut self, folder: &str) {
        let walk = WalkDir::new(folder).follow_links(true).sort_by_file_name();
        for entry in walk.into_iter().filter_entry(is_visible) {
            match entry {
                Err(error) => self.error(&error.to_string()),
                Ok(entry) if entry.file_type().is_file() => {
                    let name = entry.path().to_string_lossy();
                    let counts_before = (self.entries, self.submissions.len());
                    self.add(&name, open_input(entry.path()).and_then(limited));
                    if counts_before == (self.entries, self.submissions.len()) {
                        style::warn(&format!("{name}: no result code was found"));
                    }
                }
                Ok(_) => {}
            }
        }
    }

    /// Adds the submissions in one file, and reports each submission that has no readable code.
    fn add(&mut self, file: &str, bytes: io::Result<Vec<u8>>) {
        let bytes = match bytes {
            Ok(bytes) => bytes,
            Err(error) => return self.error(&format!("{file}: {error}")),
        };
        for submission in intake::read(file, &bytes) {
            let student_label = submission.name.as_ref().or(submission.id.as_ref());
            let student_label = student_label
                .map(|student| format!(" ({student})"))
                .unwrap_or_default();
            let location = place(&submission) + &student_label;
            match &submission.content {
                Content::Code(..) => self.entries += 1,
                Content::Unreadable(cause) => self.error(&format!("{location}: {cause}")),
                _ => style::warn(&format!("{location}: no code was handed in")),
            }
            self.submissions.push(submission);
        }
    }

    fn error(&mut self, text: &str) {
        self.has_errors = true;
        self.entries += 1;
        let _ = writeln!(io::stderr(), "{}", style::plain(text));
    }
}

/// Returns whether a directory entry should be read. Hidden files and the metadata that macOS adds
/// to archives are skipped.
fn is_visible(entry: &DirEntry) -> bool {
    let name = entry.file_name().to_string_lossy();
    entry.depth() == 0 || !(name.starts_with('.') || name == "__MACOSX")
}

/// Reads the whole input, or fails if it is larger than `MAX_MIB`.
pub(in crate::commands) fn limited(input: impl Read) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    let max_bytes = MAX_MIB << 20;
    // Reading one extra byte shows whether the input exceeds the limit.
    input.take(max_bytes + 1).read_to_end(&mut bytes)?;
    if bytes.len() as u64 > max_bytes {
        Err(io::Error::other(format!(
            "it is larger than {MAX_MIB} MiB: unpack or split it"
        )))
    } else {
        Ok(bytes)
    }
}
