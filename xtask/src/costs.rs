//! Records what the checks cost: the wall and CPU seconds of each step, and of the step's parts.
//!
//! Each step has a file in `target/costs/`, which holds the rows of its last run. A program adds
//! its row by running under `xtask measure`, so that programs that run at the same time are
//! measured separately. Cargo also runs each compiler under xtask, as a `RUSTC_WRAPPER`, whichever
//! tool of the step has started the build.

mod cpu;
mod long_tests;
mod table;

use crate::{project, tools};
use anyhow::{Context, Result};
use std::env;
use std::ffi::OsString;
use std::fs::{self, File};
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Command, ExitStatus};
use std::sync::{Mutex, PoisonError};
use std::time::Instant;
use xshell::{Cmd, Shell, cmd};

/// The name of the step that is running.
static STEP: Mutex<String> = Mutex::new(String::new());
/// The name of the part that stands for a whole step, including its builds.
const WHOLE: &str = "(whole step)";
/// The prefix of a part's name if the part is a run of the compiler.
const COMPILE: &str = "compile ";
/// A test or a crate gets a row of its own if it takes more than this many seconds.
const LONG: f64 = 5.0;
/// The environment variable that tells the compiler's wrapper the name of the step.
const STEP_VARIABLE: &str = "QUORUMSCOPE_STEP";

fn folder() -> PathBuf {
    project::target().join("costs")
}

fn file(step: &str) -> PathBuf {
    folder().join(format!("{step}.tsv"))
}

/// Runs a step, and replaces the record of its last run.
pub fn step(name: &str, run: impl FnOnce() -> Result<()>) -> Result<()> {
    project::shell()?.write_file(file(name), "")?;
    *STEP.lock().unwrap_or_else(PoisonError::into_inner) = name.into();
    record(name, WHOLE, run)
}

fn running_step() -> String {
    STEP.lock().unwrap_or_else(PoisonError::into_inner).clone()
}

/// Calls `run`, and appends its wall and CPU time to the step's file.
fn record<T>(step: &str, part: &str, run: impl FnOnce() -> Result<T>) -> Result<T> {
    let start = Instant::now();
    let cpu_before = cpu::seconds();
    let result = run();
    let cpu = cpu::seconds()
        .zip(cpu_before)
        .map(|(now, cpu_before)| now - cpu_before);
    append(step, part, start.elapsed().as_secs_f64(), cpu)?;
    result
}

fn append(step: &str, part: &str, wall: f64, cpu: Option<f64>) -> Result<()> {
    let cpu = cpu.map_or("-".into(), |seconds| format!("{seconds:.2}"));
    // Use a single write, because two programs may finish at the same time.
    let row = format!("{wall:.2}\t{cpu}\t{step}\t{part}\n");
    let mut file = File::options().append(true).open(file(step))?;
    Ok(file.write_all(row.as_bytes())?)
}

/// Records the long tests in a report of Rust's or Node's test runner.
fn record_tests(step: &str, program: &str, report: &str) -> Result<()> {
    for (test, seconds) in long_tests::durations(report) {
        append(step, &format!("test {program}: {test}"), seconds, None)?;
    }
    Ok(())
}

/// Records the long tests in the report of a browser file.
pub(crate) fn record_browser_tests(file: &str, report: &str) -> Result<()> {
    record_tests(&running_step(), file, report)
}

/// `xtask measure`: runs a command as a part of a step, and exits with the command's status.
/// Without a `name`, the command is taken to be a test program of Cargo's.
pub fn measure(step: &str, name: Option<String>, words: &[String]) -> Result<()> {
    let (program, arguments) = words.split_first().context("no command")?;
    let target = target_name(program).filter(|_| name.is_none());
    let name = name.unwrap_or_else(|| {
        let package = env::var("CARGO_PKG_NAME").unwrap_or_default();
        format!("{package}: {}", target.unwrap_or("doctests"))
    });
    let mut command = Command::new(program);
    command.args(arguments);
    let run = || {
        let Some(target) = target else {
            return Ok(command.status()?);
        };
        let (status, report) = long_tests::run_timed(&mut command)?;
        record_tests(step, target, &report)?;
        Ok(status)
    };
    exit_with(record(step, &name, || cpu::with_descendants(run))?, &name)
}

/// Exits with the same code as the measured command, because Cargo uses the code to tell a failure
/// from a crash.
fn exit_with(status: ExitStatus, name: &str) -> Result<()> {
    std::process::exit(status.code().with_context(|| format!("{name}: {status}"))?)
}

/// Makes the builds of a shell count towards the running step, unless the user has chosen a
/// compiler or a wrapper. Setting a wrapper does not make Cargo rebuild anything.
pub(crate) fn configure(shell: &Shell) {
    let step = running_step();
    let choices = ["RUSTC", "RUSTC_WRAPPER", "RUSTC_WORKSPACE_WRAPPER"];
    if !step.is_empty() && choices.iter().all(|name| env::var_os(name).is_none()) {
        shell.set_var("RUSTC_WRAPPER", xtask());
        shell.set_var(STEP_VARIABLE, step);
    }
}

/// If Cargo has started this process as the compiler's wrapper, runs the compiler and exits.
pub fn wrap_compiler() -> Result<()> {
    let words: Vec<OsString> = env::args_os().skip(1).collect();
    let (Ok(step), [compiler, arguments @ ..]) = (env::var(STEP_VARIABLE), &words[..]) else {
        return Ok(());
    };
    let stem = Path::new(compiler).file_stem().unwrap_or_default();
    if stem != "rustc" && stem != "clippy-driver" {
        return Ok(());
    }
    let mut name = COMPILE.to_owned() + &env::var("CARGO_CRATE_NAME").unwrap_or_default();
    for (argument, suffix) in [("--test", " with tests"), (tools::WASM, " for wasm")] {
        if arguments.contains(&argument.into()) {
            name += suffix;
        }
    }
    let run = || Ok(Command::new(compiler).args(arguments).status()?);
    exit_with(record(&step, &name, run)?, &name)
}

/// Returns the name of a test program, without Cargo's hash. Returns `None` for the programs of
/// rustdoc, which have no hash.
fn target_name(program: &str) -> Option<&str> {
    let stem = Path::new(program).file_stem()?.to_str()?;
    stem.rsplit_once('-').map(|(name, _)| name)
}

/// Returns the path of this program. `current_exe` is unsuitable, because its file is replaced if a
/// source of xtask is edited meanwhile.
fn xtask() -> String {
    project::target().join("debug/xtask").display().to_string()
}

/// Returns the words to put before a command, so that it is measured as a part of the running step.
pub(crate) fn runner(name: Option<&str>) -> Vec<String> {
    let mut words = vec![xtask(), "measure".into(), running_step()];
    words.extend(name.into_iter().chain(["--"]).map(String::from));
    words
}

/// Returns a `cargo test` command with these space-separated arguments, which measures each test
/// program.
pub fn cargo_test<'a>(shell: &'a Shell, arguments: &str) -> Cmd<'a> {
    eprintln!("$ cargo test {arguments}");
    let runner = serde_json::Value::from(runner(None));
    let config = format!("target.'cfg(all())'.runner = {runner}");
    let command = cmd!(
        shell,
        "cargo test --locked --no-fail-fast --config {config}"
    );
    command.args(arguments.split_whitespace()).quiet()
}

/// Prints the costs of the last run of these steps, or of all steps if none is named.
pub fn print(steps: &[&str]) -> Result<()> {
    let files = match steps {
        [] => project::shell()?
            .read_dir(folder())
            .context("run `cargo xtask test` first")?,
        _ => steps.iter().map(|step| file(step)).collect(),
    };
    let rows: Result<String, _> = files.iter().map(fs::read_to_string).collect();
    print!("\n{}", table::cost_tables(&rows?));
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_test_program_is_named_without_its_hash() {
        assert_eq!(target_name("my-clone/deps/raft-0a1b.exe"), Some("raft"));
        assert_eq!(target_name("my-clone/rust_out"), None);
    }
}
