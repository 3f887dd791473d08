//! Expands `*` and `?` in the names of input files.
//!
//! Windows shells leave wildcards to the program, and so does every shell if the path is quoted.

use glob::{MatchOptions, Pattern};
use std::io;
use std::path::Path;

/// Replaces each pattern in `paths` by its matches. A pattern without a match is kept as it is.
pub(super) fn all<T: AsRef<Path> + Clone + From<String>>(paths: &[T]) -> Vec<T> {
    let expand = |path: &T| match matches(path.as_ref()) {
        found if found.is_empty() => vec![path.clone()],
        found => found.into_iter().map(T::from).collect(),
    };
    paths.iter().flat_map(expand).collect()
}

/// Parses an argument that may match at most one file. An argument without a match is kept, since
/// it may be a link.
pub(super) fn one(argument: &str) -> Result<String, String> {
    let mut found = matches(argument.as_ref());
    match found.len() {
        0 | 1 => Ok(found.pop().unwrap_or_else(|| argument.into())),
        count => Err(format!("it matches {count} files: name one")),
    }
}

/// Returns the error to show for a path that cannot be opened. For a pattern, Windows would
/// misleadingly report an invalid name.
pub(super) fn explain(path: &Path, error: io::Error) -> io::Error {
    match pattern(path) {
        Some(_) => io::Error::other("no file matches"),
        None => error,
    }
}

/// Returns the path as a pattern, if it has a wildcard and is not an existing file, a query or a
/// link.
fn pattern(path: &Path) -> Option<&str> {
    let text = path.to_str()?;
    let is_link = text.contains("://") || text.starts_with('?') && text.contains('=');
    let has_wildcard = text.contains(['*', '?']) && text != "?";
    (has_wildcard && !is_link && path.symlink_metadata().is_err()).then_some(text)
}

/// Returns the matches of a pattern in alphabetical order. As in shells, a wildcard does not match
/// a hidden file.
fn matches(path: &Path) -> Vec<String> {
    let Some(text) = pattern(path) else {
        return Vec::new();
    };
    let options = MatchOptions {
        case_sensitive: !cfg!(windows),
        // Hidden files are filtered below, because glob's option for a leading dot panics in a
        // folder that has a non-Unicode name.
        ..MatchOptions::new()
    };
    // Brackets are ordinary characters, as in the shells of Windows.
    let escaped = Pattern::escape(text)
        .replace("[*]", "*")
        .replace("[?]", "?");
    let matched = glob::glob_with(&escaped, options).into_iter().flatten();
    matched
        .flatten()
        .filter(|entry| hidden_parts(entry) <= hidden_parts(path))
        .filter_map(|entry| entry.into_os_string().into_string().ok())
        .collect()
}

fn hidden_parts(path: &Path) -> usize {
    path.iter()
        .filter(|part| *part != "." && part.as_encoded_bytes().starts_with(b"."))
        .count()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_query_or_a_link_is_not_a_pattern() {
        for text in ["week*.md", "week?.md", "?.md", r"codes\*"] {
            assert!(pattern(text.as_ref()).is_some(), "{text}");
        }
        for text in [
            "?",
            "?protocol=raft",
            "?seed=*",
            "https://a.example/?n=7",
            "[1,2]",
        ] {
            assert!(pattern(text.as_ref()).is_none(), "{text}");
        }
    }
}
