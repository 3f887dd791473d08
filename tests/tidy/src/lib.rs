//! Reads the project's own files, for the tests that check the source code and the guides.

pub mod guides;
pub mod items;

use std::fs;
use std::path::{Path, PathBuf};

/// Returns the repository root.
#[must_use]
pub fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

/// Reads a file by its path from the repository root.
///
/// # Panics
/// If the file cannot be read.
#[must_use]
pub fn read(file: &str) -> String {
    fs::read_to_string(root().join(file)).unwrap_or_else(|error| panic!("{file}: {error}"))
}

/// Returns every file at or below these paths, relative to the root and with `/` on every platform.
#[must_use]
pub fn files(roots: &[&str]) -> Vec<String> {
    let mut found = Vec::new();
    let mut pending: Vec<String> = roots.iter().map(ToString::to_string).collect();
    while let Some(path) = pending.pop() {
        match fs::read_dir(root().join(&path)) {
            Ok(entries) => pending.extend(entries.flatten().map(|entry| {
                let name = entry.file_name().to_string_lossy().into_owned();
                format!("{}/{name}", path.trim_end_matches('/'))
            })),
            Err(_) => found.push(path),
        }
    }
    // File managers and editors leave hidden files, such as `.DS_Store`.
    found.retain(|path| !path.contains("/."));
    found.sort();
    found
}

/// A Rust source file.
pub struct Source {
    /// The file's path from the repository root.
    pub path: String,
    /// The file's contents.
    pub text: String,
}

impl Source {
    /// Returns the lines that are compiled into the program, without comments and tests.
    pub fn code(&self) -> impl Iterator<Item = &str> {
        let whole = if self.is_test() { "" } else { &self.text };
        let compiled = items::items(whole).into_iter().filter(|item| !item.is_test);
        compiled.flat_map(|item| item.lines).map(|(_, line)| line)
    }

    /// Returns the name of the file's module.
    #[must_use]
    pub fn name(&self) -> &str {
        let file = self.path.rsplit('/').next().unwrap_or_default();
        file.trim_end_matches(".rs")
    }

    /// Returns whether the file contains only tests or their helpers.
    #[must_use]
    pub fn is_test(&self) -> bool {
        self.path.ends_with("/tests.rs")
            || self.path.ends_with("/src/testing.rs")
            || self.path.contains("/tests/")
    }
}

/// Reads every Rust file at or below these paths.
///
/// # Panics
/// If there is none, which means that the paths are wrong.
#[must_use]
pub fn sources(roots: &[&str]) -> Vec<Source> {
    let mut paths = files(roots);
    paths.retain(|path| path.ends_with(".rs"));
    assert!(!paths.is_empty(), "no Rust at {roots:?}");
    let source = |path: String| Source {
        text: read(&path),
        path,
    };
    paths.into_iter().map(source).collect()
}

/// Returns whether `name` occurs in `text` as a whole identifier.
#[must_use]
pub fn has_name(text: &str, name: &str) -> bool {
    let inner = |c: char| c.is_alphanumeric() || c == '_';
    text.match_indices(name).any(|(at, _)| {
        let before = text[..at].chars().next_back();
        let after = text[at + name.len()..].chars().next();
        let apart = |end: bool, next: Option<char>| !end || !next.is_some_and(inner);
        apart(name.starts_with(inner), before) && apart(name.ends_with(inner), after)
    })
}
