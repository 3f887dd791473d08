//! Lists the systems and the page's features, and finds the tests that belong to each.
//!
//! Both are discovered from their folders, so `cargo xtask test NAME` accepts a new system or
//! feature without a list to update.

use crate::steps::SKIP_WEEKLY;
use crate::{browser_tests, unit_tests};
use anyhow::{Context, Result};
use std::collections::BTreeMap;
use xtask::costs::cargo_test;
use xtask::project;

/// The file that lists the browser tests of each feature.
const FEATURE_TESTS: &str = "tests/browser/features.json";
/// The modules of `tests/tests/it/` that hold every system to its contract.
const CONTRACT: [&str; 3] = ["goldens", "removable", "systems"];

/// The environment variable that lists the systems whose long test loops run without sampling; see
/// `core/testkit/src/sample.rs`.
pub(crate) const UNSAMPLED: &str = "UNSAMPLED";

/// Returns the names of the systems.
pub(crate) fn systems() -> Vec<String> {
    folders_with("core/systems", "src/spec.rs")
}

/// Returns the names of the page's features.
pub(crate) fn features() -> Vec<String> {
    folders_with("web/src/features", "mod.rs")
}

/// Returns the sorted names of the folders in `parent` that contain `file`.
fn folders_with(parent: &str, file: &str) -> Vec<String> {
    let entries = project::root()
        .join(parent)
        .read_dir()
        .into_iter()
        .flatten()
        .flatten();
    let folders = entries.filter(|entry| entry.path().join(file).is_file());
    let mut names: Vec<_> = folders
        .flat_map(|entry| entry.file_name().into_string())
        .collect();
    names.sort();
    names
}

/// Runs a system's own tests of all tiers, the contract tests, and its browser test if it has one.
pub(crate) fn test_system(name: &str) -> Result<()> {
    let shell = project::shell()?;
    shell.set_var(UNSAMPLED, name);
    cargo_test(
        &shell,
        &format!("--test {name} -- --include-ignored {SKIP_WEEKLY}"),
    )
    .run()?;
    if unit_tests::packages()?.contains(&format!("quorumscope-{name}")) {
        cargo_test(&shell, &format!("--lib --package quorumscope-{name}")).run()?;
    }
    let modules = CONTRACT.map(|module| format!("{module}::")).join(" ");
    cargo_test(&shell, &format!("--test it -- {modules}")).run()?;
    let file = format!("{name}.test.mjs");
    if shell.path_exists(format!("tests/browser/{file}")) {
        browser_tests::on_draft(&[file])?;
    }
    Ok(())
}

/// Returns the files in `tests/browser/` that test a feature.
pub(crate) fn browser_files(feature: &str) -> Result<Vec<String>> {
    let text = project::shell()?.read_file(FEATURE_TESTS)?;
    let by_feature: BTreeMap<String, Vec<String>> =
        serde_json::from_str(&text).context(FEATURE_TESTS)?;
    let stems = by_feature.get(feature).filter(|stems| !stems.is_empty());
    let stems = stems.with_context(|| format!("{FEATURE_TESTS} lists no test of {feature}"))?;
    Ok(stems
        .iter()
        .map(|stem| format!("{stem}.test.mjs"))
        .collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_selected_test_exists() {
        assert!(!systems().is_empty() && !features().is_empty());
        let own = systems()
            .into_iter()
            .map(|system| format!("core/systems/{system}/tests/{system}/main.rs"));
        let contract = CONTRACT.map(|module| format!("tests/tests/it/{module}.rs"));
        let browser = features()
            .into_iter()
            .flat_map(|feature| browser_files(&feature).unwrap());
        for file in browser
            .map(|name| format!("tests/browser/{name}"))
            .chain(own)
            .chain(contract)
        {
            assert!(project::root().join(&file).is_file(), "{file}");
        }
    }
}
