//! Writes the students' programs to a folder, for `check --programs`.

use crate::commands::style;
use quorumscope_course::gradebook::Gradebook;
use std::fs::{self, File};
use std::io::{self, Write};
use std::path::Path;

/// Creates the output folder. An existing folder must be empty, so that no file is replaced or left
/// over from another class.
pub(super) fn prepare(folder: &Path) -> Result<(), String> {
    let entries = fs::create_dir_all(folder).and_then(|()| fs::read_dir(folder));
    match entries.map_err(|error| failure(folder, &error))?.next() {
        None => Ok(()),
        Some(_) => Err(failure(folder, &"it is not empty: name a new folder")),
    }
}

/// Writes all programs, and returns whether every file was written. Each failure prints a warning.
pub(super) fn write(book: &Gradebook, folder: &Path) -> bool {
    let programs = book.programs();
    let mut is_complete = true;
    if programs.is_empty() {
        style::warn("--programs: no code holds a program for what is marked");
    }
    for (name, text) in programs {
        let path = folder.join(name);
        if let Err(error) = create(&path, &text) {
            style::warn(&failure(&path, &error));
            is_complete = false;
        }
    }
    is_complete
}

fn create(path: &Path, text: &str) -> io::Result<()> {
    path.parent().map_or(Ok(()), fs::create_dir_all)?;
    File::create_new(path)?.write_all(text.as_bytes())
}

fn failure(path: &Path, cause: &impl std::fmt::Display) -> String {
    format!("--programs: {}: {cause}", path.display())
}
