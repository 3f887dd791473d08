//! Fuzzes the link and file parsers: every input must be accepted, or rejected with a message, at
//! bounded cost.
//!
//! Within one version, a seed determines the input, so failures are reproducible. [`check`] has the
//! invariants.

mod file;
pub mod heavy;
mod hostile;
mod json;

use crate::SeededRng;
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::open;
use quorumscope_export::link::{self, LinkExtras};
use quorumscope_export::source;
use rand::SeedableRng;
use std::cell::Cell;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

pub use hostile::Seeds;

/// The maximum length of an error message, in bytes. A message must not echo the whole input.
const MAX_ERROR_LENGTH: usize = 2_000;
/// An accepted link has at most one notice per query parameter.
const MAX_NOTICES: usize = 20;
/// The maximum size of an accepted scenario's canonical document, in bytes.
const MAX_DOCUMENT_LENGTH: usize = 1_000_000;
/// Every `RUN_EVERY`th accepted input is also simulated, for `STEPS` steps.
const RUN_EVERY: u64 = 64;
const STEPS: u64 = 200;
/// The number of inputs that a thread takes at a time.
const CHUNK: u64 = 1_000;

/// The statistics of a fuzzing run.
#[derive(Clone, Debug, Default)]
pub struct Tally {
    /// The number of accepted inputs.
    pub accepted: u64,
    /// The number of rejected inputs.
    pub refused: u64,
    /// The number of accepted inputs that were also simulated.
    pub run: u64,
    /// The length of the longest error message, in bytes.
    pub longest_refusal: usize,
    /// The duration and seed of the slowest input; informational only.
    pub slowest: (Duration, u64),
}

impl Tally {
    fn add(&mut self, other: &Self) {
        self.accepted += other.accepted;
        self.refused += other.refused;
        self.run += other.run;
        self.longest_refusal = self.longest_refusal.max(other.longest_refusal);
        self.slowest = self.slowest.max(other.slowest);
    }
}

thread_local! {
    static CURRENT_SEED: Cell<u64> = const { Cell::new(0) };
}

/// Returns the seed of the input that this thread is parsing, for the panic hook.
#[must_use]
pub(crate) fn read_now() -> u64 {
    CURRENT_SEED.get()
}

/// Generates the input for a seed.
#[must_use]
pub fn input(seeds: &Seeds, number: u64) -> String {
    hostile::text(seeds, &mut SeededRng::seed_from_u64(number))
}

/// Checks `count` inputs in parallel, starting at seed `from`.
///
/// # Errors
/// Returns the seed of a failing input and a description of the failure.
pub fn fuzz(seeds: &Seeds, from: u64, count: u64, threads: u64) -> Result<Tally, (u64, String)> {
    let next = AtomicU64::new(from);
    let end = from.saturating_add(count);
    let work = || {
        let mut tally = Tally::default();
        loop {
            let start = next.fetch_add(CHUNK, Ordering::Relaxed);
            if start >= end {
                return Ok(tally);
            }
            for number in start..end.min(start + CHUNK) {
                CURRENT_SEED.set(number);
                let text = input(seeds, number);
                let begun = Instant::now();
                if let Err(failure) = check(&text, &mut tally) {
                    // Moving the counter to the end stops the other threads after their current
                    // chunks.
                    next.store(end, Ordering::Relaxed);
                    return Err((number, failure));
                }
                tally.slowest = tally.slowest.max((begun.elapsed(), number));
            }
        }
    };
    std::thread::scope(|scope| {
        let workers: Vec<_> = (0..threads.max(1)).map(|_| scope.spawn(work)).collect();
        let mut total = Tally::default();
        for worker in workers {
            let result = worker.join();
            total.add(&result.unwrap_or_else(|panic| std::panic::resume_unwind(panic))?);
        }
        Ok(total)
    })
}

/// Checks the invariants that hold for any input. A panic is a failure too.
fn check(text: &str, tally: &mut Tally) -> Result<(), String> {
    let is_valid_file = check_file(text, tally)?;
    match link::open(text) {
        Err(problem) => {
            tally.accepted += u64::from(is_valid_file);
            tally.refused += u64::from(!is_valid_file);
            check_error(&problem, tally)?;
        }
        Ok((scenario, extras)) => {
            tally.accepted += 1;
            check_round_trip(&scenario, &extras)?;
            if tally.accepted.is_multiple_of(RUN_EVERY) {
                tally.run += 1;
                let _ = open(&scenario).run_until(Time::NEVER, STEPS);
            }
        }
    }
    // The page parses leniently: it keeps the valid parameters and shows notices for the rest.
    let (scenario, notices) = link::read_query(&link::query_of(text));
    if notices.len() > MAX_NOTICES {
        return Err(format!("{} notices", notices.len()));
    }
    for notice in &notices {
        check_error(notice, tally)?;
    }
    if notices.is_empty() {
        Ok(())
    } else {
        check_round_trip(&scenario, &LinkExtras::default())
    }
}

/// Reads the text as a scenario file, and returns whether it is one.
fn check_file(text: &str, tally: &mut Tally) -> Result<bool, String> {
    let read = source::decode(text.as_bytes()).map_err(Into::into);
    match read.and_then(|text| source::scenario(&text)) {
        // An accepted file must survive a round trip through its canonical document.
        Ok(scenario) => match Scenario::from_value(&scenario.canonical()) {
            Ok(reparsed) if reparsed == scenario => Ok(true),
            _ => Err("the file's canonical document is not the same scenario".into()),
        },
        Err(error) => {
            let lines = text.split(['\n', '\r']).count();
            // A parser may report the end of the text on the line after the last.
            if error.position.is_some_and(|at| at.line > lines + 1) {
                return Err(format!("an error beyond the last line: {error}"));
            }
            check_error(&error.into(), tally).map(|()| false)
        }
    }
}

/// Checks that an error message is neither empty nor too long.
fn check_error(problem: &Problem, tally: &mut Tally) -> Result<(), String> {
    let message = problem.to_string();
    tally.longest_refusal = tally.longest_refusal.max(message.len());
    if problem.message.trim().is_empty() {
        return Err("the error message is empty".into());
    }
    if message.len() > MAX_ERROR_LENGTH {
        return Err(format!(
            "an error message of {} bytes: {message:.200}",
            message.len()
        ));
    }
    Ok(())
}

/// Checks that an accepted scenario has bounded size and survives encoding as a link.
fn check_round_trip(scenario: &Scenario, extras: &LinkExtras) -> Result<(), String> {
    let document = scenario.canonical().to_string();
    if document.len() > MAX_DOCUMENT_LENGTH {
        return Err(format!(
            "the input expands to a scenario of {} bytes",
            document.len()
        ));
    }
    let code = link::encode(scenario, extras);
    if code.len() > link::MAX_CODE {
        // Such a scenario could be opened but not shared.
        return Err(format!(
            "the input was accepted, but its link has {} characters",
            code.len()
        ));
    }
    match link::decode(&code) {
        Ok((decoded, decoded_extras)) if decoded == *scenario && decoded_extras == *extras => {
            Ok(())
        }
        Ok(_) => Err("the scenario's own link decodes to a different scenario".into()),
        Err(problem) => Err(format!("the scenario's own link is rejected: {problem}")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorumscope_testkit::sample;

    #[test]
    fn a_seed_determines_the_input() {
        let seeds = Seeds::new("");
        assert_eq!(input(&seeds, 7), input(&seeds, 7));
        assert_ne!(input(&seeds, 7), input(&seeds, 8));
    }

    #[test]
    #[ignore = "slow tier"]
    fn inputs_are_both_accepted_and_rejected_without_failures() {
        let tally = fuzz(&Seeds::new(""), 0, sample::count(sample::MIXED, 4_000), 1).unwrap();
        assert!(
            tally.accepted > sample::least(200) && tally.refused > sample::least(1_000),
            "{tally:?}"
        );
    }

    #[test]
    fn empty_and_overlong_errors_are_failures() {
        let says = |message: &str| check_error(&Problem::new("n", message), &mut Tally::default());
        assert!(says("must be a number").is_ok());
        assert!(says(" ").is_err());
        assert!(says(&"x".repeat(MAX_ERROR_LENGTH)).is_err());
    }
}
