//! Times the real command: two threads against one, and the search for each removable rule.
//!
//! It prints Markdown tables. Run it on an idle machine.

mod threads;

use quorumscope_systems::{LISTED, removable_rules};
use serde_json::{Value, json};
use std::io::Write;
use std::process::{Command, Stdio};
use std::time::Instant;

/// The seconds that a command takes for a scenario, and its standard error.
fn timed(arguments: &str, scenario: &Value) -> (f64, String) {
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

fn rules() {
    println!("\n| System | Rules found | Most runs | Most seconds |\n|---|--:|--:|--:|");
    for system in LISTED {
        let rules = removable_rules(system.name);
        let (mut found, mut most_runs, mut most_seconds) = (0, 0, 0.0_f64);
        for rule in rules {
            let scenario = json!({ "protocol": system.name, "settings": { "broken": rule.name } });
            let (seconds, told) = timed("search - --seconds 10 --threads 2", &scenario);
            let line = told.lines().find_map(|line| line.strip_prefix("Run "));
            let run = line.and_then(|line| line.split(' ').next()?.parse::<u64>().ok());
            found += usize::from(run.is_some());
            most_runs = most_runs.max(run.unwrap_or(0));
            most_seconds = most_seconds.max(seconds);
        }
        let (name, all) = (system.name, rules.len());
        println!("| {name} | {found} of {all} | {most_runs} | {most_seconds:.1} |");
    }
}

fn main() {
    threads::table();
    rules();
}
