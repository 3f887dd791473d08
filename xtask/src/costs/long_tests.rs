//! Reads the times of single tests from a test runner's report.

use super::LONG;
use anyhow::{Context, Result};
use std::io::{BufRead, BufReader};
use std::process::{Command, ExitStatus, Stdio};

/// Runs a Rust test program so that it times each test. Prints the program's report, and also
/// returns it.
pub(super) fn run_timed(program: &mut Command) -> Result<(ExitStatus, String)> {
    // The option is unstable. `RUSTC_BOOTSTRAP` unlocks it in the compiled test program only, and
    // affects no compiler.
    let mut child = program
        .args(["-Zunstable-options", "--report-time"])
        .env("RUSTC_BOOTSTRAP", "1")
        .stdout(Stdio::piped())
        .spawn()?;
    let output = child.stdout.take().context("no output")?;
    let mut report = String::new();
    for bytes in BufReader::new(output).split(b'\n') {
        let line = format!("{}\n", String::from_utf8_lossy(&bytes?));
        print!("{line}");
        report += &line;
    }
    Ok((child.wait()?, report))
}

/// Returns the name and the wall seconds of each long test in a report.
pub(super) fn durations(report: &str) -> impl Iterator<Item = (&str, f64)> {
    report
        .lines()
        .filter_map(|line| rust_test(line).or_else(|| node_test(line)))
        .filter(|(_, seconds)| *seconds > LONG)
}

fn rust_test(line: &str) -> Option<(&str, f64)> {
    let (name, result) = line.strip_prefix("test ")?.split_once(" ... ")?;
    let (_, seconds) = result.strip_suffix("s>")?.rsplit_once('<')?;
    Some((name, seconds.parse().ok()?))
}

fn node_test(line: &str) -> Option<(&str, f64)> {
    let passed = line.trim_start().strip_prefix("✔ ")?;
    let (title, milliseconds) = passed.strip_suffix("ms)")?.rsplit_once(" (")?;
    Some((title, milliseconds.parse::<f64>().ok()? / 1000.0))
}

#[cfg(test)]
mod tests {
    #[test]
    fn only_long_tests_of_either_runner_are_listed() {
        let report = "test a::b ... ok <5.250s>\ntest c ... ok <4.999s>\ntest d ... ignored\n\
                      ✔ it plays (dark) (7500ms)\n✔ it stops (80.5ms)\n";
        let long = Vec::from_iter(super::durations(report));
        assert_eq!(long, [("a::b", 5.25), ("it plays (dark)", 7.5)]);
    }
}
