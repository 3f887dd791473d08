//! Rules of style and of packages, checked on the source text. `layers.rs` checks imports.
//!
//! Each failure names the file and what is wrong with it.

use quorumscope_tidy::{Source, read, sources};
use std::path::Path;
use std::process::Command;

fn everything() -> Vec<Source> {
    let folders = ["core", "cli", "web", "xtask", "tests"];
    let mut all = sources(&folders);
    all.retain(|source| !source.path.contains("/node_modules/") && !source.path.contains("/pkg/"));
    all
}

#[test]
fn every_file_has_a_module_comment() {
    for source in everything() {
        assert!(source.text.starts_with("//! "), "{}", source.path);
    }
}

#[test]
fn files_are_under_800_lines() {
    for source in everything() {
        let lines = source.text.lines().count();
        assert!(lines < 800, "{} has {lines} lines", source.path);
    }
}

/// The maximum number of lines of code in a function.
const MAX_LINES: usize = 100;

/// Returns the functions of a file, each with its number of lines of code.
///
/// A body ends at the closing brace with the signature's indentation, as rustfmt formats it.
/// Clippy's own limit misses functions that an attribute such as `#[component]` rewrites.
fn functions(text: &str) -> Vec<(&str, usize)> {
    let lines: Vec<&str> = text.lines().collect();
    let begins = |line: &str| {
        let words = line.split(['(', '<', ' ']).filter(|word| !word.is_empty());
        let before = ["pub", "super)", "crate)", "in", "const", "async"];
        words.into_iter().find(|word| !before.contains(word)) == Some("fn")
    };
    let code = |line: &&&str| !line.trim().is_empty() && !line.trim_start().starts_with("//");
    let functions = lines.iter().enumerate().filter(|(_, line)| begins(line));
    functions
        .map(|(first, line)| {
            let indent = line.len() - line.trim_start().len();
            let brace = format!("{}}}", " ".repeat(indent));
            let rest = lines[first..].iter().take_while(|line| **line != brace);
            let mut body = rest.skip_while(|line| !line.ends_with(['{', '}', ';']));
            let has_lines = body.next().is_some_and(|line| line.ends_with('{'));
            (*line, body.filter(|_| has_lines).filter(code).count())
        })
        .collect()
}

#[test]
fn functions_are_within_100_lines() {
    let sample =
        "#[component]\npub fn a(\n    b: u8,\n) {\n    // nothing\n\n    c();\n    d();\n}\n";
    assert_eq!(functions(sample), [("pub fn a(", 2)]);
    for source in everything() {
        for (function, lines) in functions(&source.text) {
            assert!(
                lines <= MAX_LINES,
                "{}: {lines} lines: {function}",
                source.path
            );
        }
    }
}

#[test]
fn no_unfinished_work_is_marked() {
    let marks = ["TODO", "FIXME", "XXX", "todo!(", "unimplemented!("];
    for source in everything()
        .iter()
        .filter(|source| source.name() != "architecture")
    {
        for mark in marks {
            assert!(!source.text.contains(mark), "{}: {mark}", source.path);
        }
    }
}

#[test]
fn no_system_depends_on_randomness_a_browser_or_a_file_reader() {
    let tree = "tree --package quorumscope-systems --edges normal --prefix none --locked";
    let output = Command::new(env!("CARGO"))
        .args(tree.split(' '))
        .output()
        .unwrap();
    let tree = String::from_utf8(output.stdout).unwrap();
    let has = |name| {
        tree.lines()
            .any(|line| line.split(' ').next() == Some(name))
    };
    assert!(has("quorumscope-raft") && has("serde"), "{tree}");
    for name in [
        "getrandom",
        "rand",
        "wasm-bindgen",
        "mail-parser",
        "zip",
        "quorumscope-testkit",
    ] {
        assert!(!has(name), "{name}");
    }
}

#[test]
fn every_source_file_is_declared_as_a_module() {
    for source in sources(&["core", "web"]) {
        let module = source.path.trim_end_matches(".rs").trim_end_matches("/mod");
        let (folder, name) = module.rsplit_once('/').unwrap();
        let parent = match name {
            "lib" | "main" => continue,
            _ if !source.path.contains("/src/") => continue,
            _ if folder.ends_with("/src") => format!("{folder}/lib.rs"),
            // A feature is one folder, with its root inside.
            _ if Path::new(folder).parent() == Some(Path::new("web/src/features")) => {
                format!("{folder}/mod.rs")
            }
            _ => format!("{folder}.rs"),
        };
        let declaration = format!("mod {name};");
        assert!(read(&parent).contains(&declaration), "{}", source.path);
    }
}

#[test]
fn the_soak_stays_out_of_the_page() {
    for manifest in ["web/Cargo.toml", "tests/wasm/Cargo.toml"] {
        let text = read(manifest);
        assert!(!text.contains("quorumscope.workspace"), "{manifest}");
        assert!(!text.contains("proptest"), "{manifest}");
    }
}

#[test]
fn no_system_depends_on_another_or_on_a_crate_above_the_engine() {
    for system in crate::systems() {
        let manifest = read(&format!("core/systems/{system}/Cargo.toml"));
        let (library, _) = manifest.split_once("[dev-dependencies]").unwrap();
        for above in ["quorumscope-explain", "quorumscope-exploration"] {
            assert!(!library.contains(above), "{system}");
        }
        let keys = manifest
            .lines()
            .filter_map(|line| line.split(['.', ' ']).next());
        let internal = keys.filter_map(|key| key.strip_prefix("quorumscope-"));
        // The crates in this list are libraries, not systems.
        let internal = Vec::from_iter(
            internal.filter(|name| !["bft", "build", "explain", "exploration"].contains(name)),
        );
        let spec = read(&format!("core/systems/{system}/src/spec.rs"));
        let allowed: &[&str] = if spec.contains(".programmable(") {
            &["engine", "sandbox", "testkit"]
        } else {
            &["engine", "testkit"]
        };
        assert_eq!(internal, allowed, "{system}");
    }
}

#[test]
fn the_rules_see_the_code_after_a_test_module() {
    for tests in [
        "mod tests;",
        "mod tests {\n    fn b() {\n        c();\n    }\n}",
    ] {
        let source = Source {
            path: "a.rs".into(),
            text: format!("#[cfg(test)]\n{tests}\npub(crate) const fn d() {{}}"),
        };
        let code = Vec::from_iter(source.code().filter(|code| !code.starts_with('#')));
        assert_eq!(code, ["pub(crate) const fn d() {}"]);
    }
}
