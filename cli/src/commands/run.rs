//! `quorumscope run`: runs one scenario, and prints a summary, a JSON report or a trace.
//!
//! The default is the readable summary on a terminal, and the report otherwise. Most submodules
//! build parts of the summary. In every format, the exit status is 1 if a property was violated.

mod abridge;
mod audit;
mod console;
mod moments;
mod properties;
mod sheet;
mod summary;
mod timeline;
pub(super) mod warnings;

use super::input::{Input, MainFile};
use super::limits::{Exceeded, Limits};
use super::link::Page;
use super::runner::Runner;
use super::{Outcome, output, print, style};
use moments::Moments;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::check::property::PropertyStatus;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::World;
use quorumscope_export::{report, trace_json};
use std::io::Write;
use std::process::ExitCode;

#[derive(clap::Args)]
pub(crate) struct Args {
    #[command(flatten)]
    input: Input,
    /// Override the scenario's random seed with a number, any text, or "random". The report says which seed was used
    #[arg(long, value_name = "SEED", value_parser = seed)]
    seed: Option<u64>,
    /// Print a readable summary. This is the default on a terminal
    #[arg(long, group = "format")]
    summary: bool,
    /// Print the report as JSON. This is the default when the output goes to a pipe or a file
    #[arg(long, group = "format")]
    json: bool,
    /// Print the events as JSON Lines instead of the report
    #[arg(long, group = "format")]
    trace: bool,
    /// For the system `own`: print the servers' console output to standard error
    #[arg(long)]
    log: bool,
    #[command(flatten)]
    page: Page,
    #[command(flatten)]
    limits: Limits,
}

/// A run after its output was printed: finished, or stopped by a limit.
type Printed = Result<Box<dyn World>, Exceeded>;

impl Args {
    pub(super) fn perform(self, allocated: fn() -> usize) -> Outcome {
        let (mut scenario, main) = self.input.read_with_main()?;
        scenario.seed = self.seed.unwrap_or(scenario.seed);
        let runner = Runner::new(self.limits, allocated);
        let is_summary = self.summary || !self.json && !self.trace && output::is_terminal();
        let printed = match (is_summary, self.trace) {
            (true, _) => print_summary(&scenario, runner, &self.page, &main)?,
            (_, true) => print_trace(&scenario, runner)?,
            _ => print_report(&scenario, runner)?,
        };
        let world = match printed {
            Ok(world) => world,
            Err(exceeded) => return Ok(exceeded.exit()),
        };
        if self.log {
            console::print(world.as_ref(), &main);
        }
        warnings::warn(world.as_ref(), Time::NEVER);
        if !is_summary {
            console::note_bundling(world.as_ref(), &main);
            warnings::note_stall(world.as_ref());
        }
        let all_hold = world.properties().iter().all(PropertyStatus::holds);
        Ok(ExitCode::from(u8::from(!all_hold)))
    }
}

fn print_summary(
    scenario: &Scenario,
    runner: Runner,
    page: &Page,
    main: &MainFile,
) -> Result<Printed, String> {
    let mut moments = Moments::default();
    let run = runner.follow(scenario, |world, events| moments.read(world, events));
    if let Ok(world) = &run {
        let text = summary::summary(scenario, world.as_ref(), &moments, page, main);
        style::print(&text)?;
    }
    Ok(run)
}

fn print_report(scenario: &Scenario, runner: Runner) -> Result<Printed, String> {
    let run = runner.run(scenario);
    if let Ok(world) = &run {
        print(|out| {
            serde_json::to_writer_pretty(&mut *out, &report::streamed(world.as_ref()))?;
            writeln!(out)
        })?;
    }
    Ok(run)
}

/// Prints events as they occur. If the reader closes the pipe, the run continues in order to
/// determine the exit status.
fn print_trace(scenario: &Scenario, runner: Runner) -> Result<Printed, String> {
    let mut written = Ok(());
    let run = runner.printing().follow(scenario, |world, events| {
        if written.is_ok() {
            let mut out = output::stream();
            let mut lines = events
                .iter()
                .map(|event| trace_json::event(event, world.scenario().spec));
            let result = lines.try_for_each(|line| writeln!(out, "{line}"));
            written = result.and_then(|()| out.flush());
        }
    });
    print(|_| written)?;
    Ok(run)
}

/// The largest seed that a JSON number represents exactly.
const MAX_SEED: u64 = (1 << 53) - 1;

/// Parses the value of `--seed`. The word `random` takes a random seed from the operating system.
fn seed(text: &str) -> Result<u64, String> {
    match text {
        "random" => match getrandom::u64() {
            Ok(random) => Ok(random & MAX_SEED),
            Err(error) => Err(error.to_string()),
        },
        _ => quorumscope_engine::scenario::parse_seed(text)
            .map_err(|problem| problem.message.clone()),
    }
}
