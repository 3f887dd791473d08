//! Times the real command.

use serde_json::Value;
use std::io::Write;
use std::process::{Command, Stdio};
use std::time::Instant;

/// The seconds that a command takes for a scenario, and its standard error.
pub(crate) fn timed(arguments: &str, scenario: &Value) -> (f64, String) {
    let began = Instant::now();
    let mut program = Command::new(env!("CARGO_BIN_EXE_quorumscope"));
    program.args(arguments.split(' ')).stdin(Stdio::piped());
    program.stdout(Stdio::null()).stderr(Stdio::piped());
    let mut child = program.spawn().expect("it has just been built");
    write!(child.stdin.take().expect("it is piped"), "{scenario}").expect("it reads");
    let output = child.wait_with_output().expect("it ends");
    let told = String::from_utf8_lossy(&output.stderr).into_owned();
    assert_ne!(output.status.code(), Some(2), "{told}");
    (began.elapsed().as_secs_f64(), told)
}
