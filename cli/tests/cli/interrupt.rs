//! Tests that Ctrl-C and `--seconds` take effect within a run of a program, and during shrinking.

use serde_json::{Value, json};
use std::io::{BufRead, BufReader, Write};
use std::process::{Child, Command, Output, Stdio};

const ECHO: &str = "const node = require('quorumscope');
node.on('echo', (msg) => node.reply(msg, { echo: msg.body.echo }));";

/// Sends the signal of Ctrl-C.
pub(crate) fn press_ctrl_c(child: &Child) {
    let kill = format!("kill -INT {}", child.id());
    let status = Command::new("sh").args(["-c", &kill]).status();
    assert!(status.expect("there is a shell").success());
}

/// Returns a scenario with a correct program whose run would take hours. A search ends its runs
/// early, so even the beginning must outlast any time limit of these tests.
fn endless() -> Value {
    let code = [
        ECHO,
        "setInterval(() => { for (let i = 0; i < 20000; i++); }, 100);",
    ]
    .concat();
    json!({ "protocol": "own", "code": code, "until_ms": 100_000_000 })
}

/// Returns a scenario that fails only with all its restarts, so that shrinking tries over a hundred
/// runs in vain.
fn irreducible() -> Value {
    let count = "setTimeout(() => {
      node.disk.set('starts', (node.disk.get('starts') ?? 0) + 1);
      if (node.disk.get('starts') > 30) throw new Error('too often');
    }, 10);";
    let action = |number: u64| {
        let name = ["crash", "restart"][number as usize % 2];
        json!({ "do": name, "node": 0, "at_ms": 100 + number * 50 })
    };
    json!({ "protocol": "own", "code": ([ECHO, count].concat()), "until_ms": 4000,
        "settings": { "tolerates": "crashes" }, "script": (0..60).map(action).collect::<Value>() })
}

fn start(arguments: &str, scenario: &Value) -> Child {
    let mut program = Command::new(env!("CARGO_BIN_EXE_quorumscope"));
    program.args(arguments.split(' ')).stdin(Stdio::piped());
    program.stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = program.spawn().expect("it has just been built");
    let mut input = child.stdin.take().expect("it is piped");
    write!(input, "{scenario}").expect("it reads");
    child
}

/// Presses Ctrl-C once standard error has a line with this beginning.
fn interrupt_after(mut child: Child, beginning: &str) -> Output {
    let errors = BufReader::new(child.stderr.as_mut().expect("it is piped"));
    let mut lines = errors.lines().map_while(Result::ok);
    assert!(lines.any(|line| line.starts_with(beginning)), "{beginning}");
    press_ctrl_c(&child);
    child.wait_with_output().expect("it ends")
}

#[test]
fn the_time_limit_ends_a_run_and_no_run_is_no_success() {
    let output = start("search - --seconds 0.3", &endless())
        .wait_with_output()
        .unwrap();
    assert_eq!((output.status.code(), output.stdout.len()), (Some(3), 0));
    let told = String::from_utf8(output.stderr).unwrap();
    assert!(
        told.contains("No run finished") && !told.contains("per second"),
        "{told}"
    );
}

#[test]
fn ctrl_c_ends_a_search_of_endless_runs() {
    let output = interrupt_after(start("search - --runs 1", &endless()), "Fault model");
    assert_eq!(output.status.code(), Some(130));
    assert!(
        output
            .stdout
            .starts_with(b"Counterexamples: none in 0 runs.")
    );
}

#[test]
fn a_finding_is_announced_and_ctrl_c_prints_the_smallest_run_so_far() {
    let search = start("search - --runs 1", &irreducible());
    let output = interrupt_after(search, "Found a violation of no-errors in run 1.");
    assert_eq!(output.status.code(), Some(130));
    assert!(
        String::from_utf8(output.stderr)
            .unwrap()
            .contains("Shrinking was cut short")
    );
    let smallest = serde_json::from_slice(&output.stdout).unwrap();
    let replay = start("run -", &smallest).wait_with_output().unwrap();
    assert_eq!(replay.status.code(), Some(1));
}

#[test]
fn ctrl_c_ends_a_sweep_within_a_run() {
    let arguments = "sweep - --vary until_ms=10,20,100000000 --seeds 1 --threads 1";
    let mut child = start(arguments, &endless());
    let mut lines = BufReader::new(child.stdout.take().unwrap()).lines();
    assert!(lines.any(|line| line.unwrap().ends_with(",complete")));
    press_ctrl_c(&child);
    assert_eq!(child.wait().unwrap().code(), Some(130));
}
