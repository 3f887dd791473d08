//! Mutation tests: each lab accepts differently built solutions, and rejects the classic bugs.
//!
//! `solutions.json` lists the solutions. Each has a short and a long value for its constant `TIMEOUT`,
//! and bugs as single edits: a name, a text that occurs once, and its replacement. `ONLY=TEXT` selects
//! the programs whose description has that text, and `--nocapture` prints why each fails.
//!
//! Short timeouts make many events, which take long in the interpreter. So they are tried only with
//! `ALL_TIMEOUTS=1`, which `cargo xtask weekly labs` sets.

use super::{attempt, lab};
use quorumscope_course::labs;
use quorumscope_course::lesson::{Evaluation, Verdict};
use quorumscope_tests::sample;
use rayon::prelude::*;
use serde::Deserialize;
use std::collections::BTreeSet;
use std::fs;

type Edit = (String, String, String);

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Solution {
    lab: String,
    file: String,
    timeouts: Vec<u32>,
    bugs: Vec<Edit>,
    /// The bugs that pass, which the lab's notes must name.
    #[serde(default)]
    missed: Vec<Edit>,
}

struct Program {
    lab: String,
    description: String,
    text: String,
}

fn read(file: &str) -> String {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/it/labs");
    fs::read_to_string(format!("{folder}/{file}")).expect(file)
}

fn solutions() -> Vec<Solution> {
    serde_json::from_str(&read("solutions.json")).expect("a list of solutions")
}

impl Solution {
    /// Returns the program with this edit, once for each of its timeouts.
    fn programs(&self, edit: Option<&Edit>) -> Vec<Program> {
        let mut text = read(&self.file);
        let mut description = self.file.clone();
        if let Some((name, old, new)) = edit {
            assert_eq!(text.matches(old).count(), 1, "{description}: {name}");
            (text, description) = (text.replace(old, new), format!("{description}: {name}"));
        }
        let program = |description, text| Program {
            lab: self.lab.clone(),
            description,
            text,
        };
        let Some(written) = self.timeouts.first() else {
            return vec![program(description, text)];
        };
        let line = |ms| format!("const TIMEOUT = {ms};");
        assert!(text.contains(&line(written)), "{description}");
        let timed = |ms| {
            let text = text.replace(&line(written), &line(ms));
            program(format!("{description} ({ms} ms)"), text)
        };
        let tries_all = std::env::var_os("ALL_TIMEOUTS").is_some();
        let skipped = if tries_all {
            0
        } else {
            self.timeouts.len() - 1
        };
        self.timeouts[skipped..].iter().map(timed).collect()
    }

    fn mutants(&self, edits: &[Edit]) -> Vec<Program> {
        let programs = edits.iter().flat_map(|edit| self.programs(Some(edit)));
        programs.collect()
    }
}

impl Program {
    /// Returns why the program fails its lab, or `None` if it passes.
    fn failure(&self) -> Option<String> {
        let step = lab(&self.lab);
        let attempt = attempt(&step, &self.text);
        let mut evaluation = Evaluation::of_attempt(&step, &attempt).expect("a valid attempt");
        let outcome = evaluation.finish().expect("the tests run");
        let is_reached = outcome.verdict == Some(Verdict::Reached(None));
        assert_eq!(is_reached, outcome.failure.is_none());
        assert!(!is_reached || outcome.missing.is_empty());
        let runs = evaluation.finished_runs();
        let verdict = outcome.failure.as_deref();
        let verdict = verdict.unwrap_or("passes");
        println!("{}, {runs} runs: {verdict}", self.description);
        outcome.failure
    }
}

/// Returns the descriptions of the programs whose result is not as `expected`.
fn surprises(mut programs: Vec<Program>, expected: fn(Option<&str>) -> bool) -> Vec<String> {
    let only = std::env::var("ONLY").unwrap_or_default();
    programs.retain(|program| program.description.contains(&only));
    let all = programs.into_par_iter().with_max_len(1);
    let surprising = all.filter(|program| !expected(program.failure().as_deref()));
    surprising.map(|program| program.description).collect()
}

#[test]
fn each_lab_has_two_solutions_and_its_notes_name_the_bugs_that_pass() {
    let all = solutions();
    for name in labs::names() {
        let own: Vec<_> = all.iter().filter(|solution| solution.lab == name).collect();
        assert!(own.len() >= 2, "{name}");
        assert!(
            own.iter().any(|solution| solution.timeouts.len() >= 2),
            "{name}"
        );
        let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../course");
        let notes = fs::read_to_string(format!("{folder}/lab-{name}.md")).unwrap();
        for solution in own {
            assert!(!solution.mutants(&solution.bugs).is_empty());
            for (bug, ..) in &solution.missed {
                assert!(notes.contains(bug), "{name}: {bug}");
            }
        }
    }
}

/// Returns the first solution of each lab, which the gate samples, and then the others. A lab's
/// first mutant is an edit of that solution, so the gate shows that the bug alone makes it fail.
fn first_and_other_solutions() -> (Vec<Program>, Vec<Program>) {
    let all = solutions();
    let mut labs = BTreeSet::new();
    let programs = all.iter().flat_map(|solution| solution.programs(None));
    programs.partition(|program| labs.insert(program.lab.clone()))
}

/// Returns the first mutant of each lab, which the gate samples, and then the others.
fn first_and_other_mutants() -> (Vec<Program>, Vec<Program>) {
    let all = solutions();
    let mut labs = BTreeSet::new();
    let mutants = all
        .iter()
        .flat_map(|solution| solution.mutants(&solution.bugs));
    mutants.partition(|mutant| labs.insert(mutant.lab.clone()))
}

/// Returns whether a mutant fails for a real reason. An edit that merely breaks the syntax or a
/// name would prove nothing.
fn is_caught(why: Option<&str>) -> bool {
    why.is_some_and(|why| !why.contains("SyntaxError") && !why.contains("ReferenceError"))
}

#[test]
#[ignore = "slow tier"]
fn each_lab_accepts_its_first_solution() {
    let (programs, _) = first_and_other_solutions();
    let programs = sample::part("own", programs).collect();
    assert_eq!(surprises(programs, |why| why.is_none()), [""; 0]);
}

#[test]
#[ignore = "slow tier"]
fn each_lab_accepts_its_other_solutions() {
    let (_, programs) = first_and_other_solutions();
    assert_eq!(surprises(programs, |why| why.is_none()), [""; 0]);
}

#[test]
#[ignore = "slow tier"]
fn each_lab_rejects_its_first_bug() {
    let (programs, _) = first_and_other_mutants();
    let programs = sample::part("own", programs).collect();
    assert_eq!(surprises(programs, is_caught), [""; 0]);
}

#[test]
#[ignore = "slow tier"]
fn each_lab_rejects_its_other_bugs() {
    let (_, programs) = first_and_other_mutants();
    assert_eq!(surprises(programs, is_caught), [""; 0]);
}

#[test]
#[ignore = "slow tier"]
fn the_bugs_that_the_notes_name_still_pass() {
    let all = solutions();
    let programs = all
        .iter()
        .flat_map(|solution| solution.mutants(&solution.missed))
        .collect();
    assert_eq!(surprises(programs, |why| why.is_none()), [""; 0]);
}
