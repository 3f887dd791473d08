//! `cargo xtask test changed`: runs only the checks that concern the paths that differ from a
//! commit.
//!
//! Git lists the changed paths, and a [`Plan`] maps them to lint steps, Rust tests and browser
//! tests. The cheap checks run first, so that a failure shows early.

mod plan;

use crate::{browser_tests, gate, steps, subjects, unit_tests};
use anyhow::{Context, Result, ensure};
use plan::Plan;
use xshell::cmd;
use xtask::costs::cargo_test;
use xtask::project;

/// The name of these checks in `cargo xtask test`.
pub(crate) const NAME: &str = "changed";

/// Checks the files that differ from `commit`, including untracked files. With `keep_going`, a
/// failure does not stop the later checks.
pub(crate) fn test(commit: &str, keep_going: bool) -> Result<()> {
    let shell = project::shell()?;
    // With `--no-renames`, a moved file counts as a change of both its paths.
    let tracked = cmd!(shell, "git diff --name-only --no-renames -z {commit} --").read();
    let tracked = tracked.with_context(|| format!("cannot compare with {commit}"))?;
    let untracked = cmd!(shell, "git ls-files --others --exclude-standard -z").read()?;
    let paths = Vec::from_iter(
        tracked
            .split_terminator('\0')
            .chain(untracked.split_terminator('\0')),
    );
    ensure!(
        !paths.is_empty(),
        "nothing differs from {commit}; name an earlier commit with --since"
    );
    test_paths(&paths, keep_going)
}

/// Checks these paths as if they had changed, the cheap checks first.
pub(crate) fn test_paths(paths: &[&str], keep_going: bool) -> Result<()> {
    let plan = Plan::of(paths)?;
    println!("{plan}");
    let mut failures = Vec::new();
    let mut note = |result: Result<()>| match result {
        Err(error) if keep_going => {
            failures.push(format!("{error:#}"));
            Ok(())
        }
        other => other,
    };
    for name in steps::in_order(&plan.steps) {
        note(steps::run_within(name))?;
    }
    for (targets, filters) in rust_selections(&plan) {
        note(rust_tests(&plan, &targets, &filters))?;
    }
    if !plan.browser.is_empty() {
        let files = Vec::from_iter(plan.browser.iter().map(|stem| format!("{stem}.test.mjs")));
        note(browser_tests::on_draft(&files))?;
    }
    ensure!(failures.is_empty(), failures.join("; "));
    Ok(())
}

/// Returns the targets and the filters for each call of `cargo test`, in the order in which to run
/// them.
fn rust_selections(plan: &Plan) -> Vec<(String, String)> {
    let mut selections = Vec::new();
    for program in plan
        .systems
        .iter()
        .chain(plan.programs.difference(&plan.systems))
    {
        selections.push((format!("--test {program}"), String::new()));
    }
    if !plan.modules.is_empty() && !plan.programs.contains("it") {
        let filters = plan.modules.iter().map(|module| format!("{module}:: "));
        selections.push(("--test it".into(), filters.collect()));
    }
    if !plan.libraries.is_empty() {
        // Unit tests are nearer to the change than the test programs that span systems, so they go
        // first and fail sooner.
        let selection = unit_tests::selection(&plan.libraries);
        selections.insert(plan.systems.len(), (selection, String::new()));
    }
    for tool in &plan.tools {
        selections.push((format!("--package {tool} --profile dev"), String::new()));
    }
    selections
}

/// Runs the quick tests and those of the gate, with every preset and seed of the changed systems.
fn rust_tests(plan: &Plan, targets: &str, filters: &str) -> Result<()> {
    let shell = project::shell()?;
    let arguments = format!(
        "{targets} -- --include-ignored {} {filters}",
        steps::SKIP_WEEKLY
    );
    let systems = Vec::from_iter(plan.systems.iter().map(String::as_str)).join(",");
    cargo_test(&shell, &arguments)
        .args(gate::skips()?)
        .env(subjects::UNSAMPLED, systems)
        .run()
        .map_err(|_| anyhow::anyhow!("`cargo test {targets}` failed"))
}
