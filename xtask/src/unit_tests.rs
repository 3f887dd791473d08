//! Runs the unit tests that plain `cargo test` leaves out.
//!
//! The unit tests of the engine and the systems compile their optimised crate a second time, and
//! those of `web` compile Yew natively. That takes minutes, for tests that run in seconds. These
//! libraries therefore set `test = false`, and the gate runs their tests.

use anyhow::{Context, Result};
use serde_json::Value;
use std::fs;
use std::path::Path;
use xshell::cmd;
use xtask::costs::cargo_test;
use xtask::project;

/// Selecting these packages makes Cargo enable the features of the default members, and so reuse
/// their build.
const FOR_FEATURES: &str = "-p quorumscope-core -p quorumscope-tests -p quorumscope-web";

/// Runs the unit tests of all libraries that set `test = false`.
pub(crate) fn run() -> Result<()> {
    let arguments = format!("{} -- --include-ignored", selection(&packages()?));
    Ok(cargo_test(&project::shell()?, &arguments).run()?)
}

/// Returns Cargo's arguments for the unit tests of these packages. `--lib` alone would compile the
/// unit tests of all packages.
pub(crate) fn selection<'a>(packages: impl IntoIterator<Item = &'a String>) -> String {
    let packages = packages.into_iter().flat_map(|name| [" --package ", name]);
    format!("--lib {FOR_FEATURES}{}", String::from_iter(packages))
}

/// Returns the packages whose library has tests and sets `test = false`. The tests are found by
/// searching the source, so that a crate's first unit test cannot be skipped silently.
pub(crate) fn packages() -> Result<Vec<String>> {
    let shell = project::shell()?;
    let metadata = cmd!(shell, "cargo metadata --no-deps --format-version=1").read()?;
    let metadata: Value = serde_json::from_str(&metadata)?;
    let is_left_out = |target: &Value| {
        let root = Path::new(target["src_path"].as_str().unwrap_or_default());
        target["test"] == false && root.ends_with("lib.rs") && root.parent().is_some_and(has_test)
    };
    let mut names = Vec::new();
    for package in metadata["packages"].as_array().context("no packages")? {
        let targets = package["targets"].as_array().context("no targets")?;
        if targets.iter().any(is_left_out) {
            names.extend(package["name"].as_str().map(String::from));
        }
    }
    Ok(names)
}

fn has_test(path: &Path) -> bool {
    match fs::read_dir(path) {
        Ok(entries) => entries.flatten().any(|entry| has_test(&entry.path())),
        Err(_) => fs::read_to_string(path).is_ok_and(|text| text.contains("#[test]")),
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn only_libraries_with_skipped_tests_are_found() {
        let found = super::packages().unwrap();
        let has = |name| found.contains(&format!("quorumscope-{name}"));
        assert!(has("engine") && has("web"), "{found:?}");
        assert!(!has("model") && !has("testkit"), "{found:?}");
    }
}
