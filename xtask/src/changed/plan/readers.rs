//! Tests that changing a file selects every Rust test that includes or reads that file.
//!
//! The paths are found by scanning the string literals in each test's source.

use super::*;
use proc_macro2::{TokenStream, TokenTree};
use std::fs;
use std::path::Path;
use xshell::cmd;

/// The names of the macros and attributes whose strings are paths relative to their source file.
const INCLUDES: [&str; 4] = ["include_str", "include_bytes", "include", "path"];

/// Collects the string literals of some code, each with the last identifier before it.
fn strings(code: TokenStream, last_name: &mut String, found: &mut Vec<(String, String)>) {
    for token in code {
        match token {
            TokenTree::Group(group) => strings(group.stream(), last_name, found),
            TokenTree::Ident(name) => *last_name = name.to_string(),
            TokenTree::Literal(literal) => {
                if let syn::Lit::Str(text) = syn::Lit::new(literal) {
                    found.push((last_name.clone(), text.value()));
                }
            }
            TokenTree::Punct(_) => {}
        }
    }
}

/// Returns the folder and the name of the package that contains a file.
fn package(file: &Path) -> (&Path, String) {
    let with_name = |folder| {
        let manifest = fs::read_to_string(Path::join(folder, "Cargo.toml")).ok()?;
        let (_, rest) = manifest.split_once("name = \"")?;
        Some((folder, rest.split('"').next()?.into()))
    };
    file.ancestors().find_map(with_name).unwrap()
}

/// Returns the files and folders that a test's source names, relative to the root. A folder ends
/// with a slash.
fn paths_read(root: &Path, source: &str, code: &str) -> Vec<String> {
    let file = root.join(source);
    let mut literals = Vec::new();
    strings(code.parse().unwrap(), &mut String::new(), &mut literals);
    let resolved = |(name, text): (String, String)| {
        // The path ends where a placeholder of `format!` begins.
        let text = text.split('{').next()?.trim_start_matches('/');
        let bases = if INCLUDES.contains(&&*name) {
            vec![file.parent()?]
        } else if source.starts_with("xtask/") || !text.contains('/') {
            // The tests of the tools name paths as data.
            return None;
        } else {
            vec![package(&file).0, root]
        };
        let existing = |base: &Path| base.join(text).canonicalize().ok();
        let found = bases.into_iter().find_map(existing)?;
        let path = found.strip_prefix(root).ok()?.to_str()?.replace('\\', "/");
        let slash = if found.is_dir() { "/" } else { "" };
        // Leave out the file itself, and the folders that contain it.
        (!file.starts_with(&found)).then(|| path + slash)
    };
    literals.into_iter().filter_map(resolved).collect()
}

/// Returns whether a plan runs the tests of a source file.
fn runs(plan: &Plan, root: &Path, source: &str) -> bool {
    let package = package(&root.join(source)).1;
    let in_program = source
        .rsplit_once("tests/")
        .filter(|_| !source.contains("/src/"));
    // A source outside a test program holds unit tests, which run with their package.
    let Some(program) = in_program.and_then(|(_, rest)| name_in("", rest)) else {
        let is_quick = !source.starts_with("xtask/") && !source.starts_with("web/src/");
        return plan.libraries.contains(&package)
            || plan.tools.contains(&package)
            || plan.steps.contains("rust") && is_quick;
    };
    plan.steps.contains("rust")
        || plan.programs.contains(program)
        || plan.systems.contains(program)
        || name_in("tests/tests/it/", source).is_some_and(|module| plan.modules.contains(module))
}

#[test]
fn a_file_selects_every_test_that_reads_it() {
    let shell = project::shell().unwrap();
    let root = project::root().canonicalize().unwrap();
    let listing = cmd!(
        shell,
        "git ls-files --cached --others --exclude-standard *.rs"
    );
    let sources = listing.read().unwrap();
    let mut readers = BTreeMap::<String, Names>::new();
    for source in sources.lines() {
        let code = fs::read_to_string(root.join(source)).unwrap_or_default();
        let is_test = source.contains("tests/") || code.contains("#[test]");
        // `tidy` runs for any change, `hosts` only weekly, and the others are no tests.
        let others = [
            "tests/tidy/",
            "tests/tests/hosts.rs",
            "tests/benches/",
            "tests/compat/",
        ];
        if is_test && !others.iter().any(|prefix| source.starts_with(prefix)) {
            for path in paths_read(&root, source, &code) {
                readers.entry(path).or_default().insert(source.into());
            }
        }
    }
    // Check that the scan finds each form: an included file, a path from the root, and a folder
    // beside the package.
    for path in [
        "static/page.css",
        "web/model/src/failure_table/verdict.rs",
        "tests/compat/",
    ] {
        assert!(readers.contains_key(path), "{path}");
    }
    let mut missed = Vec::new();
    for (path, sources) in &readers {
        let plan = Plan::of(&[path]).unwrap();
        let skipped = sources.iter().filter(|source| !runs(&plan, &root, source));
        missed.extend(skipped.map(|source| format!("{path} does not select {source}")));
    }
    assert!(missed.is_empty(), "add to {FILE}:\n{}", missed.join("\n"));
}
