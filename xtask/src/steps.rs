//! `cargo xtask test`: defines the steps of all test tiers, runs them in order, and prints a
//! summary.
//!
//! There are three tiers. [`QUICK`] runs by default, [`GATE`] is what every change must pass in
//! addition, and [`SLOW`] runs weekly and before a release. A name on the command line can also
//! select a single step, a system or a feature of the page.

use crate::{browser_tests, changed, gate, new_system, packaging, subjects, trunk, unit_tests};
use anyhow::{Context, Result, ensure};
use std::collections::BTreeSet;
use std::time::{Duration, Instant};
use xshell::{Shell, cmd};
use xtask::costs::{self, cargo_test};
use xtask::{project, tools};

/// A named check, with advice to print if it fails.
struct Step {
    name: &'static str,
    description: &'static str,
    run: fn() -> Result<()>,
    help: &'static str,
}

/// The quick tier. Fast steps come first, so that small mistakes show early.
pub(crate) const QUICK: [&str; 6] = ["fmt", "tidy", "rust", "tools", "wasm", "browser"];
/// The gate: the steps that every change must pass after the quick tier, whose builds they reuse.
pub(crate) const GATE: [&str; 7] = [
    "js",
    "clippy",
    "package",
    "unit",
    "rust-gate",
    "weight",
    "browser-gate",
];
/// The slow tier, which runs for a release and once a week. This tier covers every check of
/// [`GATE`].
pub(crate) const SLOW: [&str; 11] = [
    "js",
    "clippy",
    "package",
    "differential",
    "weight",
    "unit",
    "rust-slow",
    "browser-slow",
    "draft",
    "trunk",
    "new-system",
];

const STEPS: &[Step] = &[
    Step {
        name: "fmt",
        description: "formatting",
        run: fmt,
        help: "run `cargo fmt`",
    },
    Step {
        name: "tidy",
        description: "rules about the text of the source and the guides",
        run: tidy,
        help: "the rule and the file are named above",
    },
    Step {
        name: "rust",
        description: "the Rust tests",
        run: rust,
        help: RUST_HELP,
    },
    Step {
        name: "tools",
        description: "the tools for the page and the browser",
        run: tools::install_for_quick_tier,
        help: "install what is named above, or run `cargo xtask setup` with a network",
    },
    Step {
        name: "wasm",
        description: "the development build of the page, unless the shipped page is up to date",
        run: || browser_tests::page_for_quick_tier().map(drop),
        help: "run `cargo xtask serve`",
    },
    Step {
        name: "browser",
        description: "every system, a link, a frame and a lesson in Chromium; wasm against native",
        run: browser_tests::quick_tests,
        help: BROWSER_HELP,
    },
    Step {
        name: "js",
        description: "JavaScript lints and types; the style sheets against the oldest browsers",
        run: js,
        help: "fix what ESLint, tsc or Stylelint reports above; rerun with `npm run check`",
    },
    Step {
        name: "clippy",
        description: "Rust lints, natively and for wasm",
        run: clippy,
        help: "fix what clippy reports above; each rule gives its reason",
    },
    Step {
        name: "unit",
        description: "the unit tests of the engine, the systems and the page's components",
        run: unit_tests::run,
        help: "the failing test is named above; rerun it with `cargo test --lib NAME`",
    },
    Step {
        name: "rust-gate",
        description: "every system's property tests, and the other exhaustive tests but the longest",
        run: gate::rust,
        help: EXHAUSTIVE_HELP,
    },
    Step {
        name: "rust-slow",
        description: "the Rust tests with every preset and seed, and those of the release tools",
        run: rust_slow,
        help: EXHAUSTIVE_HELP,
    },
    Step {
        name: "weight",
        description: "the download size limits",
        run: || project::release_tools(["weight"]),
        help: "see which crate is new in Cargo.lock, or move code into a part that loads later",
    },
    Step {
        name: "package",
        description: "the crates can be packaged",
        run: packaging::check,
        help: "give each dependency of a published crate a version",
    },
    Step {
        name: "differential",
        description: "our Raft against TiKV's",
        run: differential,
        help: "rerun it with `cargo xtask test differential`",
    },
    Step {
        name: "browser-gate",
        description: "one path through each feature on the shipped page, in Chromium",
        run: gate::browser,
        help: BROWSER_HELP,
    },
    Step {
        name: "browser-slow",
        description: "all browser tests on the shipped page, in Chromium, Firefox and WebKitGTK",
        run: browser_tests::slow_tests,
        help: BROWSER_HELP,
    },
    Step {
        name: "draft",
        description: "the quick tier's browser tests on the development page",
        run: browser_tests::quick_tests_on_draft,
        help: "run `cargo xtask serve`",
    },
    Step {
        name: "trunk",
        description: "`trunk build` gives a complete page",
        run: trunk::test,
        help: "run `trunk build`; its hook is in Trunk.toml",
    },
    Step {
        name: "new-system",
        description: "in a copy of the checkout, a new system passes the quick tier",
        run: new_system::trial::test,
        help: "mend tests/echo/ or xtask/templates/; the copy is in target/new-system/",
    },
];

/// The argument that skips the longest tests, which only the weekly workflow runs.
pub(crate) const SKIP_WEEKLY: &str = "--skip=weekly::";

const RUST_HELP: &str = "the failing test is named above; rerun it with `cargo test NAME`";
const EXHAUSTIVE_HELP: &str = "the failing test is named above; rerun it with `UNSAMPLED=all cargo test NAME -- --include-ignored`";
const CHANGED_HELP: &str = "rerun the failing test with `UNSAMPLED=all cargo test NAME -- --include-ignored`, or \
    with `QUORUMSCOPE_PAGE=target/draft-page node --test tests/browser/NAME.test.mjs`";
const BROWSER_HELP: &str =
    "run one file: `node --test tests/browser/NAME.test.mjs`; pictures are in tests/browser/shots";

/// Returns the names that `cargo xtask test NAME` accepts: the steps, `changed`, the systems and
/// the features.
pub(crate) fn names() -> Vec<String> {
    let steps = STEPS.iter().map(|step| step.name.into()).collect();
    [
        steps,
        vec![changed::NAME.into()],
        subjects::systems(),
        subjects::features(),
    ]
    .concat()
}

/// Returns whether `name` is a step, as opposed to a system or a feature.
pub(crate) fn is_step(name: &str) -> bool {
    STEPS.iter().any(|step| step.name == name)
}

/// Returns the named steps in the order of `.ci/run`, which has the lints first.
pub(crate) fn in_order(names: &BTreeSet<String>) -> impl Iterator<Item = &'static str> {
    let lints = ["fmt", "tidy", "js", "clippy"];
    let others = STEPS
        .iter()
        .map(|step| step.name)
        .filter(move |name| !lints.contains(name));
    lints
        .into_iter()
        .chain(others)
        .filter(|name| names.contains(*name))
}

/// Runs a step as a part of the step that is already running.
pub(crate) fn run_within(name: &str) -> Result<()> {
    let step = STEPS
        .iter()
        .find(|step| step.name == name)
        .context("no such step")?;
    (step.run)().with_context(|| format!("{name} ({})", step.help))
}

/// Runs these steps, systems or features, and prints their costs and a summary. Without
/// `keep_going`, the first failure skips the rest. `changed` compares with the commit `since`.
pub(crate) fn test(chosen: &[&str], since: &str, keep_going: bool) -> Result<()> {
    let mut results = Vec::new();
    for name in chosen {
        let (result, elapsed) = run(name, since, keep_going);
        let stops = result.is_err() && !keep_going;
        results.push((name, (result, elapsed)));
        if stops {
            break;
        }
    }
    let (done, skipped) = chosen.split_at(results.len());
    costs::print(done)?;
    println!("\nstep          result  seconds");
    for (name, (result, elapsed)) in &results {
        let status = if result.is_ok() { "passed" } else { "FAILED" };
        println!("{name:<13} {status}  {:>7.1}", elapsed.as_secs_f64());
    }
    for name in skipped {
        println!("{name:<13} skipped; --keep-going runs it");
    }
    let failed = results
        .iter()
        .filter(|(_, (result, _))| result.is_err())
        .count();
    println!("\n{} passed, {failed} failed", results.len() - failed);
    ensure!(failed == 0, "a step failed; see above");
    Ok(())
}

/// Runs the step, system or feature called `name`, and returns its result and duration.
fn run(name: &str, since: &str, keep_going: bool) -> (Result<()>, Duration) {
    if let Some(step) = STEPS.iter().find(|step| step.name == name) {
        timed(name, step.description, step.help, step.run)
    } else if name == changed::NAME {
        let description = format!("what differs from {since}");
        timed(name, &description, CHANGED_HELP, || {
            changed::test(since, keep_going)
        })
    } else if subjects::systems().iter().any(|system| system == name) {
        timed(name, "a system", RUST_HELP, || subjects::test_system(name))
    } else {
        timed(name, "a feature", CHANGED_HELP, || {
            changed::test_paths(
                &[&format!("web/src/features/{name}/"), "web/model/"],
                keep_going,
            )
        })
    }
}

fn timed(
    name: &str,
    description: &str,
    help: &str,
    run: impl Fn() -> Result<()>,
) -> (Result<()>, Duration) {
    println!("\n== {name}: {description}");
    let start = Instant::now();
    let result = costs::step(name, run);
    let elapsed = start.elapsed();
    let seconds = elapsed.as_secs_f64();
    match &result {
        Ok(()) => println!("== {name} passed in {seconds:.1} s"),
        Err(reason) => {
            println!("== {name} FAILED after {seconds:.1} s: {reason:#}");
            println!("   what to do: {help}");
        }
    }
    (result, elapsed)
}

fn fmt() -> Result<()> {
    let shell = project::shell()?;
    cmd!(shell, "cargo fmt --all --check").run()?;
    Ok(())
}

fn tidy() -> Result<()> {
    let shell = project::shell()?;
    cargo_test(&shell, "--package quorumscope-tidy").run()?;
    Ok(())
}

fn js() -> Result<()> {
    tools::npm_packages()?;
    let shell = project::shell()?;
    let npm = tools::NPM;
    cmd!(shell, "{npm} run check").run()?;
    Ok(())
}

fn clippy() -> Result<()> {
    tools::wasm_target()?;
    lint(["--workspace", "--all-targets"])?;
    let packages = "-p quorumscope-web -p quorumscope-worker -p quorumscope-in-wasm".split(' ');
    let split = "--features=quorumscope-web/split";
    lint(packages.chain(["--target", tools::WASM, split]))
}

fn lint<'a>(selection: impl IntoIterator<Item = &'a str>) -> Result<()> {
    let shell = project::shell()?;
    cmd!(shell, "cargo clippy --locked {selection...} -- -D warnings").run()?;
    Ok(())
}

fn rust() -> Result<()> {
    let shell = project::shell()?;
    cargo_test(&shell, "").run()?;
    // Test xtask with the profile that `cargo xtask` uses, so that its large dependencies are not
    // compiled again.
    cargo_test(&shell, "--package xtask --profile dev").run()?;
    Ok(())
}

/// Runs the tests that the quick tier ignores, with further arguments for their programs, and the
/// tests of the release tools.
pub(crate) fn exhaustive_tests(shell: &Shell, arguments: &[String]) -> Result<()> {
    cargo_test(shell, &format!("--tests -- --ignored {SKIP_WEEKLY}"))
        .args(arguments)
        .run()?;
    cargo_test(shell, "--package xtask-release --profile dev").run()?;
    Ok(())
}

fn rust_slow() -> Result<()> {
    let shell = project::shell()?;
    shell.set_var(subjects::UNSAMPLED, "all");
    // The quick tests also sample their loops, so run them again without sampling.
    cargo_test(&shell, "--tests").run()?;
    exhaustive_tests(&shell, &[])?;
    cargo_test(&shell, "--package xtask-manual --profile dev").run()?;
    Ok(())
}

fn differential() -> Result<()> {
    let shell = project::shell()?;
    // Selecting the default members too keeps their features, so the core is not rebuilt.
    let packages = "--workspace --exclude=xtask* --exclude=quorumscope-benches";
    cargo_test(&shell, &format!("{packages} --test differential")).run()?;
    Ok(())
}
