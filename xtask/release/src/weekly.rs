//! `cargo xtask weekly`: runs the checks that take too long for every push, or that can start to
//! fail without any change to the code.
//!
//! These checks include soak tests with random scenarios, long property tests, mutation tests of
//! the labs, and checks of the dependencies and of the oldest supported Rust.

use crate::{cli, programs};
use anyhow::{Context, Result, bail, ensure};
use std::path::Path;
use std::process::Command;
use std::thread;
use std::time::{Duration, Instant};
use xshell::cmd;
use xtask::{project, tools};

/// The test modules to run. The first two have property tests that take a seed, and the last is
/// skipped by the slow tier.
const MODULES: [&str; 3] = ["scenarios::", "determinism::", "weekly::"];
const CASES: u64 = 2000;
const SOAK_MILLISECONDS: u64 = 120_000;
/// The number of seeds in one batch. Small batches help to locate a panic or a hang, neither of
/// which prints its seed.
const BATCH: u64 = 200;
const BATCH_TIMEOUT: Duration = Duration::from_secs(600);
const CARGO_DENY: &str = "0.22.3";

#[derive(clap::Subcommand)]
pub(crate) enum WeeklyStep {
    /// Soak safety, liveness, the settings and every system, for two minutes each
    Soak {
        #[command(flatten)]
        sample: Sample,
        #[command(flatten)]
        build: cli::Build,
    },
    /// Run 2,000 cases of each property test of parsing and determinism, and the longest tests
    Tests(Sample),
    /// Check that wasmi and wasmtime agree on the sandbox's tests, the presets and the labs
    Hosts,
    /// Test the labs by mutation, with short timeouts too
    Labs,
    /// Check the dependencies against deny.toml
    Dependencies {
        /// Checks of cargo-deny: advisories, bans, licenses or sources; by default all
        checks: Vec<String>,
    },
    /// Check that the project compiles with the oldest supported Rust
    OldestRust {
        /// The name or absolute path of that toolchain; by default rustup installs it
        #[arg(long)]
        toolchain: Option<String>,
    },
}

#[derive(clap::Args)]
pub(crate) struct Sample {
    /// The first seed
    #[arg(long, default_value_t = 1, value_parser = clap::value_parser!(u64).range(..1 << 63))]
    seed: u64,
    /// The size of the run, as a percentage of the weekly one
    #[arg(long, default_value_t = 100, value_parser = clap::value_parser!(u64).range(1..=100))]
    percent: u64,
}

impl Sample {
    fn scale(&self, full: u64) -> u64 {
        (full * self.percent).div_ceil(100)
    }
}

pub(crate) fn run(step: WeeklyStep) -> Result<()> {
    let shell = project::shell()?;
    match step {
        WeeklyStep::Soak { sample, build } => {
            let program = build.program()?;
            let mut plans = Vec::from(
                [
                    "safety",
                    "liveness",
                    "given --no-faults",
                    "given --audit",
                    "given --light-load",
                ]
                .map(String::from),
            );
            let systems = cli::systems(&shell, &program)?;
            plans.extend(systems.iter().map(|name| format!("given --system {name}")));
            all(plans.iter().map(|plan| soak(&program, plan, &sample)))
        }
        WeeklyStep::Tests(sample) => all(MODULES.iter().map(|module| test(module, &sample))),
        WeeklyStep::Hosts => Ok(cmd!(
            shell,
            "cargo test --locked --no-fail-fast --features jit --test sandbox --test hosts"
        )
        .run()?),
        WeeklyStep::Labs => Ok(cmd!(
            shell,
            "cargo test --locked --features jit --test it -- --ignored labs::mutation"
        )
        .env("UNSAMPLED", "all")
        .env("ALL_TIMEOUTS", "1")
        .run()?),
        WeeklyStep::Dependencies { checks } => {
            let deny = programs::install("cargo-deny", CARGO_DENY, &[])?;
            Ok(cmd!(shell, "{deny} --locked --workspace check {checks...}").run()?)
        }
        WeeklyStep::OldestRust { toolchain } => oldest_rust(toolchain.as_deref()),
    }
}

/// Checks that the workspace and the wasm packages compile with the `rust-version` in `Cargo.toml`.
fn oldest_rust(toolchain: Option<&str>) -> Result<()> {
    let shell = project::shell()?;
    let wasm = tools::WASM;
    let manifest = shell.read_file("Cargo.toml")?;
    let oldest = manifest
        .lines()
        .find_map(|line| line.strip_prefix("rust-version = "));
    let oldest = oldest.context("no rust-version")?.trim_matches('"');
    if toolchain.is_none() {
        cmd!(
            shell,
            "rustup toolchain install {oldest} --profile minimal --target {wasm} --no-self-update"
        )
        .run()?;
    }
    let toolchain = toolchain.unwrap_or(oldest);
    let installed = cmd!(shell, "rustup run {toolchain} rustc --version").read()?;
    ensure!(
        installed.starts_with(&format!("rustc {oldest}.")),
        "{installed} is not Rust {oldest}"
    );
    let check = || cmd!(shell, "rustup run {toolchain} cargo check --locked");
    check()
        .args(["--workspace", "--all-targets"])
        .arg("--features=quorumscope/jit")
        .run()?;
    let page = ["--package=quorumscope-web", "--package=quorumscope-worker"];
    Ok(check().args(page).args(["--target", wasm]).run()?)
}

/// Runs every check, and then reports the failures together.
fn all(results: impl Iterator<Item = Result<()>>) -> Result<()> {
    let failures: String = results
        .filter_map(Result::err)
        .map(|error| format!("\n{error:#}"))
        .collect();
    if failures.is_empty() {
        return Ok(());
    }
    let shell = project::shell()?;
    let commit = cmd!(shell, "git rev-parse HEAD").read().unwrap_or_default();
    bail!("these commands fail at commit {commit}:{failures}")
}

/// Runs batches of a soak `plan` with consecutive seeds, until the sample's time is up.
fn soak(program: &Path, plan: &str, sample: &Sample) -> Result<()> {
    let end = Instant::now() + Duration::from_millis(sample.scale(SOAK_MILLISECONDS));
    let mut from = sample.seed;
    let batch = sample.scale(BATCH);
    // Run at least one batch, however short the time is.
    while from == sample.seed || Instant::now() < end {
        let arguments = format!("soak {plan} --from {from} --seeds {batch}");
        run_batch(program, &arguments).with_context(|| format!("`cargo xtask {arguments}`"))?;
        from += batch;
    }
    println!(
        "{plan}: {} scenarios from seed {} passed",
        from - sample.seed,
        sample.seed
    );
    Ok(())
}

/// Runs the program without printing its output, and kills it after [`BATCH_TIMEOUT`]. If the
/// program fails, the error contains its output.
fn run_batch(program: &Path, arguments: &str) -> Result<()> {
    let path = project::target().join("soak.log");
    let log = std::fs::File::create(&path)?;
    let started = Instant::now();
    let mut child = Command::new(program)
        .args(arguments.split(' '))
        .stdout(log.try_clone()?)
        .stderr(log)
        .spawn()?;
    while child.try_wait()?.is_none() {
        if started.elapsed() > BATCH_TIMEOUT {
            child.kill()?;
            child.wait()?;
            bail!("no result after {BATCH_TIMEOUT:?}");
        }
        thread::sleep(Duration::from_millis(10));
    }
    let status = child.wait()?;
    ensure!(
        status.success(),
        "{status}\n{}",
        std::fs::read_to_string(path)?
    );
    Ok(())
}

/// Runs the tests of a module with the sample's seed and number of cases. Fails if the module has
/// no tests.
fn test(module: &str, sample: &Sample) -> Result<()> {
    let shell = project::shell()?;
    let Sample { seed, percent } = sample;
    let command = || {
        cmd!(
            shell,
            "cargo test --tests --locked --quiet --no-fail-fast -- --include-ignored {module}"
        )
    };
    let list = command().arg("--list").read()?;
    ensure!(list.contains(": test"), "`{}` selects no test", command());
    command()
        .env("UNSAMPLED", "all")
        .env("PROPTEST_RNG_SEED", seed.to_string())
        .env("PROPTEST_CASES", sample.scale(CASES).to_string())
        .env("WEEKLY_PERCENT", percent.to_string())
        .run()
        .with_context(|| format!("`cargo xtask weekly tests --seed {seed} --percent {percent}`"))
}
