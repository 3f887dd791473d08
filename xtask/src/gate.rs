//! Runs the tests of the gate, which is the share of the slow tier that `tests/gate.json` selects.
//!
//! That file lists the Rust tests to skip and the browser tests to run.

use crate::steps;
use anyhow::{Context, Result};
use std::collections::BTreeMap;
use xtask::browser::{CHROMIUM, Selection, run_selected};
use xtask::project;

const FILE: &str = "tests/gate.json";

/// Lists of tests, each under a heading.
type Section = BTreeMap<String, Vec<String>>;

fn section(name: &str) -> Result<Section> {
    let text = project::shell()?.read_file(FILE)?;
    let mut sections: BTreeMap<String, Section> = serde_json::from_str(&text).context(FILE)?;
    sections
        .remove(name)
        .with_context(|| format!("{FILE} lacks {name}"))
}

/// Runs the exhaustive Rust tests, except those that are left to the slow tier. A new test is
/// therefore in the gate by default.
pub(crate) fn rust() -> Result<()> {
    steps::exhaustive_tests(&project::shell()?, &skips()?)
}

/// Returns the arguments that make a test program skip the tests that only the slow tier runs.
pub(crate) fn skips() -> Result<Vec<String>> {
    let names = section("rust_skipped")?.into_values().flatten();
    Ok(names.map(|name| format!("--skip={name}")).collect())
}

/// Runs the listed browser tests on the shipped page.
pub(crate) fn browser() -> Result<()> {
    let files = selections(&section("browser")?);
    CHROMIUM.ensure_installed()?;
    project::release_tools(["for-gate"])?;
    run_selected(&files, &project::dist(), None)
}

/// Groups entries by file. An entry is `STEM: TITLE` for one test, or `STEM` for a whole file.
fn selections(section: &Section) -> Vec<Selection> {
    let mut files = BTreeMap::<_, Vec<_>>::new();
    for entry in section.values().flatten() {
        let mut parts = entry.splitn(2, ": ");
        let titles = files.entry(parts.next().unwrap_or_default()).or_default();
        titles.push(parts.next().map(String::from));
    }
    // An entry without a title makes the collected list `None`, and so selects the whole file.
    let select = |(stem, titles)| Selection {
        file: format!("{stem}.test.mjs"),
        titles: Option::from_iter(titles).unwrap_or_default(),
    };
    files.into_iter().map(select).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::subjects;

    #[test]
    fn each_feature_has_one_of_its_own_tests_in_the_gate() {
        let mut all = section("browser").unwrap();
        for feature in subjects::features() {
            let listed = selections(&Section::from_iter(all.remove_entry(&feature)));
            let own = subjects::browser_files(&feature).unwrap();
            assert!(
                listed.iter().any(|selection| own.contains(&selection.file)),
                "{FILE} needs a test of {feature}, from {own:?}"
            );
        }
    }

    #[test]
    fn a_whole_file_includes_its_single_tests() {
        let entries = ["a: one: two", "b: three", "b", "a: four"].map(String::from);
        let files = selections(&[(String::new(), entries.into())].into());
        let titles = Vec::from_iter(files.into_iter().map(|file| file.titles));
        assert_eq!(titles, [vec!["one: two", "four"], vec![]]);
    }
}
