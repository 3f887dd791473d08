//! Benchmarks `check` on a class whose solutions of the register lab are all correct and all
//! different.
//!
//! An argument gives the number of students. Run the benchmark on an idle machine.

use quorumscope_course::progress::Progress;
use quorumscope_course::{code, labs};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::scenario::code::Code;
use quorumscope_export::link::{self, LinkExtras};
use std::io::Write;
use std::process::{Command, Stdio};
use std::time::Instant;

const SOLUTION: &str = include_str!("../../tests/tests/it/labs/register.js");
const THREADS: &str = "2";
/// The size of the class that the time is scaled to.
const CLASS: f64 = 200.0;

/// Returns a student's result code. A constant makes each program different, so that each is tested
/// separately.
fn result_code(lab: &Scenario, student: usize) -> String {
    let program = Code::single(&format!("{SOLUTION}\nconst student = {student};\n"));
    let run = lab.with_code(&program).expect("it is a program");
    let mut progress = Progress {
        who: format!("Student [s{student}]"),
        ..Progress::default()
    };
    let run = link::encode(&run, &LinkExtras::default());
    progress.record_attempt("lab-register.program", true, Some(run));
    format!("r={}\n", code::encode(&progress))
}

fn main() {
    let students = std::env::args()
        .find_map(|argument| argument.parse().ok())
        .unwrap_or(8);
    let lab = labs::scenario("register").expect("it is a lab");
    let codes: String = (0..students)
        .map(|student| result_code(&lab, student))
        .collect();
    let began = Instant::now();
    let mut program = Command::new(env!("CARGO_BIN_EXE_quorumscope"));
    program.args(["check", "-", "--csv", "--threads", THREADS]);
    program.stdin(Stdio::piped()).stdout(Stdio::piped());
    let mut child = program.spawn().expect("it has just been built");
    write!(child.stdin.take().expect("it is piped"), "{codes}").expect("it reads");
    let output = child.wait_with_output().expect("it ends");
    let seconds = began.elapsed().as_secs_f64();
    let steps = String::from_utf8_lossy(&output.stdout);
    assert_eq!(steps.matches(",reproduced,").count(), students, "{steps}");
    let minutes = seconds / students as f64 * CLASS / 60.0;
    println!("{students} register labs on {THREADS} threads: {seconds:.1} s");
    println!("{CLASS} at that rate: {minutes:.1} minutes");
}
