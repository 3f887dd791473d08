//! Finds and reads the Markdown notes that are given to `figures`, and checks that a note can
//! safely be rewritten.

use crate::commands::file::identity;
use crate::commands::wildcards;
use quorumscope_export::source;
use std::collections::BTreeSet;
use std::fs::File;
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use walkdir::{DirEntry, WalkDir};

const MAX_MIB: u64 = 16;
const EXTENSIONS: [&str; 5] = ["md", "markdown", "mdx", "qmd", "rmd"];

/// A Markdown file.
pub(super) struct Note {
    pub(super) path: PathBuf,
    /// The decoded text. For a UTF-8 file, the text has exactly the bytes of the file.
    pub(super) text: String,
    bytes: Vec<u8>,
}

/// Reads the named files, and the Markdown files in the named folders. Each file is read once, and
/// each failure yields an error message.
pub(super) fn notes(paths: &[PathBuf]) -> Vec<Result<Note, String>> {
    // An entry at depth 0 was named by the user, so it is accepted whatever its name.
    let is_searched = |entry: &DirEntry| {
        let name = entry.file_name().to_string_lossy();
        entry.depth() == 0 || !name.starts_with('.') && name != "node_modules"
    };
    let is_note = |entry: &DirEntry| {
        let extension = entry.path().extension().unwrap_or_default();
        let is_markdown = EXTENSIONS
            .iter()
            .any(|known| extension.eq_ignore_ascii_case(known));
        entry.path().is_file() && (is_markdown || entry.depth() == 0)
    };
    let mut notes = Vec::new();
    let mut seen_files = BTreeSet::new();
    for path in paths {
        let walk = WalkDir::new(path).sort_by_file_name().into_iter();
        for entry in walk.filter_entry(is_searched) {
            match entry {
                Ok(entry) if is_note(&entry) && seen_files.insert(identity(entry.path())) => {
                    let with_path = |error| format!("{}: {error}", entry.path().display());
                    notes.push(Note::read(entry.path()).map_err(with_path));
                }
                Ok(_) => {}
                Err(error) => {
                    let path = error.path().unwrap_or(path).to_owned();
                    let text = error.to_string();
                    let cause = error
                        .into_io_error()
                        .map_or(text, |cause| wildcards::explain(&path, cause).to_string());
                    notes.push(Err(format!("{}: {cause}", path.display())));
                }
            }
        }
    }
    notes
}

impl Note {
    fn read(path: &Path) -> Result<Self, String> {
        let bytes = read(path).map_err(|error| error.to_string())?;
        let text = match std::str::from_utf8(&bytes) {
            // Without a byte order mark, UTF-16 can look like UTF-8.
            Ok(text) if !text.contains('\0') => text.into(),
            _ => source::decode(&bytes).map_err(|problem| problem.to_string())?,
        };
        let path = path.into();
        Ok(Self { path, text, bytes })
    }

    pub(super) fn folder(&self) -> &Path {
        self.path.parent().unwrap_or(Path::new(""))
    }

    /// Fails if writing the edited text back would change more than the edits, because the file is
    /// not UTF-8 or has changed since it was read.
    pub(super) fn check_replaceable(&self) -> Result<(), String> {
        let cause = if self.text.as_bytes() != self.bytes {
            "its lines were not updated, because it is not in UTF-8: save it as UTF-8"
        } else if read(&self.path).is_ok_and(|current_bytes| current_bytes != self.bytes) {
            "it has changed since it was read: run the command again"
        } else {
            return Ok(());
        };
        Err(format!("{}: {cause}", self.path.display()))
    }
}

/// Reads a file, or fails if it is larger than `MAX_MIB`.
pub(super) fn read(path: &Path) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    let limit = MAX_MIB << 20;
    if File::open(path)?.take(limit + 1).read_to_end(&mut bytes)? as u64 > limit {
        Err(io::Error::other(format!("is larger than {MAX_MIB} MiB")))
    } else {
        Ok(bytes)
    }
}
