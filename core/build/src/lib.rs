//! Helpers for the build scripts of the core's crates.
//!
//! The presets are written in YAML and the glossary in Markdown. This crate turns those files into
//! Rust constants at build time, so that no program needs their parsers. A mistake in a file fails
//! the build, and is reported with its path and line. The crate depends on no system.
//!
//! This crate is internal: programs use `quorumscope_core`.

pub mod glossary;
pub mod presets;
mod yaml;

use std::path::{Path, PathBuf};
use std::{env, fmt, fs};

/// A mistake in a preset or glossary file, with its location.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mistake {
    /// The path of the file that has the mistake.
    pub file: PathBuf,
    /// The number of the line, counted from 1.
    pub line: usize,
    /// What is wrong.
    pub message: String,
}

impl Mistake {
    fn new(file: &Path, line: usize, message: impl fmt::Display) -> Self {
        Self {
            file: file.into(),
            line,
            message: message.to_string(),
        }
    }
}

impl fmt::Display for Mistake {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}: {}", self.file.display(), self.line, self.message)
    }
}

impl std::error::Error for Mistake {}

/// Returns the path and the text of each file in a folder, sorted by name.
///
/// Hidden files and editors' backups are skipped. Any other file without the given extension is an
/// error, since a file that was silently left out would be hard to find.
fn files(folder: &Path, extension: &str) -> Result<Vec<(PathBuf, String)>, Mistake> {
    let unreadable = |error| Mistake::new(folder, 1, error);
    let mut found = Vec::new();
    for entry in fs::read_dir(folder).map_err(unreadable)? {
        let entry = entry.map_err(unreadable)?;
        let name = entry.file_name();
        let path = entry.path();
        let name = name.to_string_lossy();
        // File managers and editors leave hidden files and backups behind.
        if name.starts_with(['.', '#']) || name.ends_with('~') {
            continue;
        }
        if path.extension().is_none_or(|actual| actual != extension) {
            let message = format!("the name must end in .{extension}");
            return Err(Mistake::new(&path, 1, message));
        }
        let text = fs::read_to_string(&path).map_err(|error| Mistake::new(&path, 1, error))?;
        // Some editors begin a file with a byte order mark, which is not part of the text.
        found.push((path, text.trim_start_matches('\u{feff}').to_owned()));
    }
    found.sort();
    Ok(found)
}

/// Calls `code` on a folder of the package that is being built, and writes the result to
/// `FOLDER.rs` in Cargo's output directory. Fails the build if `code` finds a mistake.
fn generate(folder: &str, code: fn(&Path) -> Result<String, Mistake>) {
    println!("cargo::rerun-if-changed={folder}");
    let variable = |name| PathBuf::from(env::var_os(name).expect("Cargo sets it"));
    match code(&variable("CARGO_MANIFEST_DIR").join(folder)) {
        Ok(code) => {
            let output = variable("OUT_DIR").join(format!("{folder}.rs"));
            fs::write(output, code).expect("Cargo has made the folder");
        }
        Err(mistake) => println!("cargo::error={mistake}"),
    }
}
