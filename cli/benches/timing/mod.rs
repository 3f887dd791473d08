//! Helpers that time the real command, for the benchmarks.

use serde_json::Value;
use std::io::Write;
use std::process::{Command, Stdio};
use std::time::Instant;

/// Runs a command on a scenario, and returns the seconds that it took and its standard error.
pub(crate) fn timed(arguments: &str, scenario: &Value) -> (f64, String) {
    let (seconds, told, is_refused) = attempted(arguments, scenario);
    assert!(!is_refused, "{told}");
    (seconds, told)
}

/// Like [`timed`], but also returns whether the command has refused the scenario.
pub(crate) fn attempted(arguments: &str, scenario: &Value) -> (f64, String, bool) {
    let began = Instant::now();
    let mut program = Command::new(env!("CARGO_BIN_EXE_quorumscope"));
    program.args(arguments.split(' ')).stdin(Stdio::piped());
    program.stdout(Stdio::null()).stderr(Stdio::piped());
    let mut child = program.spawn().expect("it has just been built");
    // A string is a link, which is given without the quotes of JSON.
    let input = scenario
        .as_str()
        .map_or_else(|| scenario.to_string(), String::from);
    write!(child.stdin.take().expect("it is piped"), "{input}").expect("it reads");
    let output = child.wait_with_output().expect("it ends");
    let told = String::from_utf8_lossy(&output.stderr).into_owned();
    (
        began.elapsed().as_secs_f64(),
        told,
        output.status.code() == Some(2),
    )
}
