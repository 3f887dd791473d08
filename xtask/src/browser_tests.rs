//! Runs the tests, screenshots and benchmarks in `tests/browser/`, and builds what they open.

use crate::draft;
use anyhow::Result;
use std::fmt::Display;
use std::path::{Path, PathBuf};
use xshell::cmd;
use xtask::browser::{self, CHROMIUM, Selection, node};
use xtask::module::{self, Profile};
use xtask::{project, stamp};

/// The test files of the quick tier.
const QUICK: [&str; 4] = [
    "core.test.mjs",
    "course.test.mjs",
    "schema.test.mjs",
    "smoke.test.mjs",
];
/// The test files that only the slow tier runs. Each needs another build than the development page,
/// another browser, or many minutes.
pub(crate) const SLOW_ONLY: [&str; 21] = [
    "deaths",
    "determinism",
    "downloads",
    "echo",
    "features",
    "figures-folder",
    "firefox",
    "generators",
    "host-table-engines",
    "loading",
    "manual",
    "monkey",
    "offline",
    "offline-copy",
    "release",
    "sandbox",
    "scorm",
    "solutions",
    "trunk",
    "visits",
    "webkit",
];
/// The test file that `trunk::test` runs.
pub(crate) const TRUNK: &str = "trunk.test.mjs";

/// Returns the folder of the page that the quick tier tests.
///
/// If the shipped page has been built from the present sources, as in `.ci/run`, the tests use it,
/// which saves compiling everything for wasm a second time. Otherwise this builds the development
/// page.
pub(crate) fn page_for_quick_tier() -> Result<PathBuf> {
    if stamp::shipped_page_is_current() {
        println!("the tests use the shipped page, which is up to date");
        return Ok(project::dist());
    }
    draft::build_if_stale()?;
    Ok(draft::folder())
}

/// Runs the browser tests of the quick tier.
pub(crate) fn quick_tests() -> Result<()> {
    CHROMIUM.ensure_installed()?;
    run(&QUICK, &page_for_quick_tier()?)
}

/// Runs the browser tests of the quick tier on the development page, even if the shipped page exists.
pub(crate) fn quick_tests_on_draft() -> Result<()> {
    on_draft(&QUICK)
}

/// Runs these files of `tests/browser/` on the development build.
pub(crate) fn on_draft(files: &[impl Display]) -> Result<()> {
    CHROMIUM.ensure_installed()?;
    draft::build_if_stale()?;
    run(files, &draft::folder())
}

/// Runs every browser test file except Trunk's on the release build. The files are found by listing
/// the folder, so a new one cannot be forgotten.
pub(crate) fn slow_tests() -> Result<()> {
    CHROMIUM.ensure_installed()?;
    browser::install_for_slow_tier()?;
    project::release_tools(["for-tests"])?;
    module::core_for_node(Profile::Draft)?;
    let files = project::shell()?.read_dir("tests/browser")?;
    let names = files.iter().filter_map(|file| file.file_name()?.to_str());
    let slow = |name: &&str| name.ends_with(".test.mjs") && *name != TRUNK;
    run(&names.filter(slow).collect::<Vec<_>>(), &project::dist())
}

/// Runs these files of `tests/browser/` on the page in the folder `page`.
pub(crate) fn run(files: &[impl Display], page: &Path) -> Result<()> {
    let whole = files.iter().map(|file| Selection::whole(file.to_string()));
    browser::run_selected(&Vec::from_iter(whole), page, None)
}

/// Takes the screenshots for review.
pub(crate) fn gallery() -> Result<()> {
    run_script("tests/browser/gallery.mjs", &[])
}

/// Makes the named pictures of the manual, or all of them.
pub(crate) fn pictures(names: &[String]) -> Result<()> {
    run_script("tests/browser/manual/run.mjs", names)
}

/// Runs a script that opens the shipped page.
fn run_script(script: &str, arguments: &[String]) -> Result<()> {
    CHROMIUM.ensure_installed()?;
    project::release_tools(["fresh"])?;
    node(&project::shell()?).arg(script).args(arguments).run()?;
    Ok(())
}

/// Measures the core, native and then in wasm.
pub(crate) fn bench(rest: &[String]) -> Result<()> {
    let shell = project::shell()?;
    cmd!(shell, "cargo bench --package quorumscope-benches {rest...}").run()?;
    if rest.is_empty() {
        cmd!(
            shell,
            "cargo bench --package quorumscope --bench search --bench jobs --bench marking"
        )
        .run()?;
        cmd!(shell, "cargo test --bench scaling").run()?;
    }
    module::core_for_node(Profile::Release)?;
    CHROMIUM.ensure_installed()?;
    node(&shell).arg("tests/browser/speed.mjs").run()?;
    run_script("tests/browser/sandbox-speed.mjs", &[])
}
