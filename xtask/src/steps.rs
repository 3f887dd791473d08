//! `cargo xtask test`: the steps of both tiers, their order, and the table at the end.

use crate::project::QUICK;
use crate::{browser, compatibility, page, project, split, tools, trunk, weight};
use anyhow::{Result, ensure};
use std::time::{Duration, Instant};
use xshell::cmd;

/// One check: its name, what it does, how, and what helps when it fails.
struct Step {
    name: &'static str,
    does: &'static str,
    run: fn() -> Result<()>,
    help: &'static str,
}

/// The quick tier. Fast steps come first, so that small mistakes show early.
const QUICK_STEPS: [Step; 7] = [
    Step {
        name: "fmt",
        does: "formatting",
        run: fmt,
        help: "run `cargo fmt`",
    },
    Step {
        name: "js",
        does: "JavaScript lints and types",
        run: js,
        help: "fix what ESLint or tsc reports above; rerun with `npm run check`",
    },
    Step {
        name: "clippy",
        does: "Rust lints, natively and for wasm",
        run: clippy,
        help: "fix what clippy reports above; each rule gives its reason",
    },
    Step {
        name: "rust",
        does: "the Rust tests",
        run: rust,
        help: "the failing test is named above; rerun it with `cargo test -p PACKAGE NAME`",
    },
    Step {
        name: "tools",
        does: "the tools for the page and the browser",
        run: tools::quick,
        help: "install what is named above, or run `cargo xtask setup` with a network",
    },
    Step {
        name: "wasm",
        does: "the release build of the page",
        run: page::fresh,
        help: "run `cargo xtask build`",
    },
    Step {
        name: "browser",
        does: "every system, a link, a frame and a lesson in Chromium; wasm against native",
        run: browser::quick_tests,
        help: BROWSER_HELP,
    },
];

/// The slow tier. It reuses what the quick tier built, and repeats none of its tests.
const SLOW_STEPS: [Step; 5] = [
    Step {
        name: "weight",
        does: "the download size limits",
        run: weights,
        help: "see which crate is new in Cargo.lock, or move code into a part that loads later",
    },
    Step {
        name: "compatibility",
        does: "programs written for version 0.3.0 compile; the crates can be packaged",
        run: compatibility::check,
        help: "restore the public item that is named above, and mark it `#[deprecated]`",
    },
    Step {
        name: "differential",
        does: "our Raft against TiKV's; lints of that test and of the benchmarks",
        run: differential,
        help: "rerun it with `cargo test -p quorumscope-differential`",
    },
    Step {
        name: "browser-slow",
        does: "the remaining browser tests, in Chromium and Firefox",
        run: browser::slow_tests,
        help: BROWSER_HELP,
    },
    Step {
        name: "trunk",
        does: "`trunk build` gives a complete page",
        run: trunk::test,
        help: "run `trunk build`; its hook is in Trunk.toml",
    },
];

const BROWSER_HELP: &str =
    "run one file: `node --test tests/browser/NAME.test.mjs`; pictures are in tests/browser/shots";

fn all() -> impl Iterator<Item = &'static Step> {
    QUICK_STEPS.iter().chain(&SLOW_STEPS)
}

/// The names that `cargo xtask test NAME` knows.
pub(crate) fn names() -> impl Iterator<Item = &'static str> {
    all().map(|step| step.name)
}

/// Runs the named step, or else one tier, and prints a summary.
pub(crate) fn test(only: Option<&str>, slow: bool) -> Result<()> {
    let chosen: Vec<&Step> = match only {
        Some(name) => all().filter(|step| step.name == name).collect(),
        None if slow => SLOW_STEPS.iter().collect(),
        None => QUICK_STEPS.iter().collect(),
    };
    let done: Vec<_> = chosen.iter().map(|step| (step, timed(step))).collect();
    println!("\nstep          result  seconds");
    for (step, (result, took)) in &done {
        let word = if result.is_ok() { "passed" } else { "FAILED" };
        println!("{:<13} {word}  {:>7.1}", step.name, took.as_secs_f64());
    }
    let failed = done
        .iter()
        .filter(|(_, (result, _))| result.is_err())
        .count();
    println!("\n{} passed, {failed} failed", done.len() - failed);
    ensure!(failed == 0, "a step failed; see above");
    Ok(())
}

fn timed(step: &Step) -> (Result<()>, Duration) {
    println!("\n== {}: {}", step.name, step.does);
    let start = Instant::now();
    let result = (step.run)();
    let took = start.elapsed();
    match &result {
        Ok(()) => println!("== {} passed in {:.1} s", step.name, took.as_secs_f64()),
        Err(reason) => {
            println!(
                "== {} FAILED after {:.1} s: {reason:#}",
                step.name,
                took.as_secs_f64()
            );
            println!("   what to do: {}", step.help);
        }
    }
    (result, took)
}

fn fmt() -> Result<()> {
    let shell = project::shell()?;
    cmd!(shell, "cargo fmt --all --check").run()?;
    Ok(())
}

fn js() -> Result<()> {
    tools::npm_packages()?;
    let (shell, npm) = (project::shell()?, tools::NPM);
    cmd!(shell, "{npm} run check").run()?;
    Ok(())
}

fn clippy() -> Result<()> {
    tools::wasm_target()?;
    // All of the quick tier, and xtask.
    let native = QUICK.iter().filter(|flag| **flag != "--exclude=xtask");
    lint(native.copied().chain(["--all-targets"]))?;
    let packages = "-p quorumscope-web -p quorumscope-files -p quorumscope-in-wasm".split(' ');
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
    cmd!(shell, "cargo test {QUICK...} --locked --no-fail-fast").run()?;
    // With the profile that it runs in, so that its large dependencies are not compiled again.
    cmd!(shell, "cargo test --package xtask --profile dev --locked").run()?;
    Ok(())
}

fn weights() -> Result<()> {
    page::fresh()?;
    let rows = weight::weigh(&split::needs()?)?;
    weight::print(&rows);
    weight::check(&rows)
}

fn differential() -> Result<()> {
    let shell = project::shell()?;
    // Selecting the quick tier's packages too keeps their features, so the core is not rebuilt.
    let packages = QUICK.iter().filter(|flag| !flag.ends_with("differential"));
    cmd!(
        shell,
        "cargo test {packages...} --test differential --locked"
    )
    .run()?;
    lint(["--workspace", "--bench=*", "--test=differential"])
}
