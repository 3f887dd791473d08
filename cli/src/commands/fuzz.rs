//! `quorumscope fuzz`: fuzzes the parsers with malformed input, and runs resource-heavy scenarios.

use super::output::open_input;
use super::{Outcome, print, wildcards};
use crate::fuzz::heavy::{self, heavy};
use crate::fuzz::{Seeds, fuzz, input, read_now};
use quorumscope_engine::analysis::budget::Budget;
use std::process::ExitCode;
use std::thread::available_parallelism;
use std::time::{Duration, Instant};

#[derive(clap::Args)]
pub(crate) struct Args {
    /// Number of inputs to generate
    #[arg(long, value_name = "N", default_value_t = 100_000)]
    inputs: u64,
    /// Seed of the first input
    #[arg(long, value_name = "SEED", default_value_t = 0)]
    from: u64,
    /// A file of links to mutate, one per line
    #[arg(long, value_name = "FILE", value_parser = wildcards::one)]
    corpus: Option<String>,
    /// Print the inputs instead of testing them
    #[arg(long)]
    show: bool,
    /// Generate valid, resource-heavy scenarios, and run each within the page's memory budget
    #[arg(long)]
    heavy: bool,
}

/// The step limit for a heavy scenario.
const STEPS: u64 = 2_000_000;

impl Args {
    pub(super) fn perform(self, allocated: fn() -> usize) -> Outcome {
        if self.heavy {
            return play(self.from, self.inputs, self.show, Budget::new(allocated));
        }
        let corpus = self.corpus.as_ref().map_or(Ok(String::new()), |file| {
            let text = open_input(file).and_then(std::io::read_to_string);
            text.map_err(|error| format!("{file}: {error}"))
        })?;
        let seeds = Seeds::new(&corpus);
        if self.show {
            show(&seeds, self.from, self.inputs)
        } else {
            search(&seeds, self.from, self.inputs)
        }
    }
}

/// Prints `count` generated inputs, starting with the seed `from`.
fn show(seeds: &Seeds, from: u64, count: u64) -> Outcome {
    print(|out| {
        let mut inputs = (from..from.saturating_add(count)).map(|number| input(seeds, number));
        inputs.try_for_each(|text| writeln!(out, "{text:?}"))
    })?;
    Ok(ExitCode::SUCCESS)
}

/// Runs `count` heavy scenarios, and stops at the first that exceeds its budget.
fn play(from: u64, count: u64, show: bool, budget: Budget) -> Outcome {
    // Both records hold a duration and the number of its scenario.
    let mut slowest_scenario = (Duration::ZERO, 0);
    let mut longest = (Duration::ZERO, 0);
    let mut outcomes = Vec::new();
    for number in from..from.saturating_add(count) {
        let scenario = heavy(number);
        if show {
            print(|out| writeln!(out, "{}", scenario.canonical()))?;
            continue;
        }
        let begun = Instant::now();
        match heavy::play(&scenario, budget, STEPS) {
            Ok((outcome, longest_slice)) => {
                outcomes.push(outcome);
                longest = longest.max((longest_slice, number));
            }
            Err(failure) => {
                eprintln!("scenario {number}: {failure}");
                print(|out| writeln!(out, "{}", scenario.canonical()))?;
                return Ok(ExitCode::from(1));
            }
        }
        slowest_scenario = slowest_scenario.max((begun.elapsed(), number));
    }
    let came = |wanted| {
        outcomes
            .iter()
            .filter(|outcome| **outcome == wanted)
            .count()
    };
    print(|out| {
        writeln!(
            out,
            "{} heavy scenarios from seed {from}: {} finished, {} reached the memory budget, {} were interrupted after \
             {STEPS} steps; scenario {} took longest, {:.1} s; the longest time slice was in scenario {}, {} ms",
            outcomes.len(),
            came(heavy::HeavyOutcome::Ended),
            came(heavy::HeavyOutcome::Outgrew),
            came(heavy::HeavyOutcome::Interrupted),
            slowest_scenario.1,
            slowest_scenario.0.as_secs_f64(),
            longest.1,
            longest.0.as_millis()
        )
    })?;
    Ok(ExitCode::SUCCESS)
}

/// Feeds `count` hostile inputs to the parsers, and prints either the first that fails a check or a
/// summary.
fn search(seeds: &Seeds, from: u64, count: u64) -> Outcome {
    // Make a panic name the input that caused it.
    let usual = std::panic::take_hook();
    std::panic::set_hook(Box::new(move |panic| {
        eprintln!("input {}: panic", read_now());
        usual(panic);
    }));
    let threads = available_parallelism().map_or(1, |count| count.get() as u64);
    let begun = Instant::now();
    match fuzz(seeds, from, count, threads) {
        Ok(tally) => {
            let seconds = begun.elapsed().as_secs_f64();
            let (slowest_time, number) = tally.slowest;
            print(|out| {
                writeln!(
                    out,
                    "{count} inputs from seed {from}, {:.0} per second: {} accepted ({} of them run), {} rejected; \
                     the longest error message has {} bytes; input {number} took longest, {:.1} ms",
                    count as f64 / seconds,
                    tally.accepted,
                    tally.run,
                    tally.refused,
                    tally.longest_refusal,
                    slowest_time.as_secs_f64() * 1000.0
                )
            })?;
            Ok(ExitCode::SUCCESS)
        }
        Err((number, failure)) => {
            eprintln!("input {number}: {failure}");
            let text: String = input(seeds, number).chars().take(2_000).collect();
            print(|out| writeln!(out, "{text}"))?;
            Ok(ExitCode::from(1))
        }
    }
}
