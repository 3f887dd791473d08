//! The guides for contributors name only files, identifiers, commands and examples that exist.

use quorumscope_tidy::guides::{blocks, check, spans};
use quorumscope_tidy::{files, has_name, read, root};

const SOURCES: [&str; 5] = ["core", "cli", "web", "tests", "xtask"];

/// Returns all source text, for looking up identifiers. Hyphens become underscores, as in crate
/// names.
fn code() -> String {
    let kinds = [".rs", ".mjs", ".toml"];
    let mut all = files(&SOURCES);
    all.retain(|file| kinds.iter().any(|end| file.ends_with(end)) && !file.ends_with("/docs.rs"));
    all.push("Cargo.toml".into());
    all.iter()
        .map(|file| read(file).replace('-', "_"))
        .collect()
}

#[test]
fn every_path_in_backticks_exists() {
    let endings = [".rs", ".mjs", ".toml", ".css", ".html", ".md", ".json"];
    let all = files(&SOURCES);
    let ignored = read(".gitignore");
    // What a build leaves in an ignored folder does not count, since a fresh clone lacks it.
    let is_built = |path: &str| {
        let mut folders = ignored.lines().map(|line| line.trim_start_matches('/'));
        folders.any(|folder| path.starts_with(folder))
    };
    let exists = |path: &str| {
        root().join(path).exists() && !is_built(path)
            || ignored.contains(path)
            || all.iter().any(|file| file.ends_with(&format!("/{path}")))
    };
    check(|text| {
        let spans = spans(text).into_iter();
        let paths = spans.filter(|span| {
            !span.contains([' ', '?', '<', ':'])
                && (span.ends_with('/') || endings.iter().any(|end| span.ends_with(end)))
        });
        paths
            .filter(|path| !exists(path))
            .map(|path| format!("no file {path}"))
            .collect()
    });
}

#[test]
fn every_name_in_backticks_is_in_the_code() {
    let code = code();
    let part = |c: char| c.is_alphanumeric() || c == '_' || c == ':';
    check(|text| {
        let names = spans(text)
            .into_iter()
            .filter(|span| span.chars().all(part));
        let parts = names.flat_map(|name| name.split("::").filter(|part| !part.is_empty()));
        parts
            .filter(|name| !has_name(&code, name))
            .map(|name| format!("no `{name}`"))
            .collect()
    });
}

#[test]
fn every_named_test_exists() {
    let code = code();
    check(|text| {
        let lines = blocks(text, "sh").into_iter().flat_map(str::lines);
        let calls = lines.filter_map(|line| line.split('#').next()?.strip_prefix("cargo test "));
        let last = calls.filter_map(|call| call.split_whitespace().last());
        last.filter(|word| !code.contains(word))
            .map(|word| format!("no test {word}"))
            .collect()
    });
}

/// A Rust block begins with a file name. Its lines must occur in that file in order; `// …` marks a
/// gap.
#[test]
fn every_example_is_taken_from_the_code() {
    check(|text| {
        let stray = |block: &&str| {
            let (file, example) = block.split_once('\n')?;
            let source = read(file.trim_start_matches("// "));
            let mut lines = source.lines().map(str::trim);
            let missing = example
                .lines()
                .map(str::trim)
                .filter(|line| *line != "// …")
                .find(|line| !lines.any(|other| other == *line))?;
            Some(format!("{file} has no line: {missing}"))
        };
        blocks(text, "rust").iter().filter_map(stray).collect()
    });
}
