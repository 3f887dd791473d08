//! `quorumscope export`: a run, or a time range of it, as a file.

use super::input::Input;
use super::limits::Limits;
use super::run::warnings;
use super::runner::Runner;
use super::{Outcome, print, style};
use clap::builder::{PossibleValuesParser, TypedValueParser};
use quorumscope_core::engine::base::time::{Span, Time};
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::engine::world::World;
use quorumscope_core::export::{self, Format, Piece, Stretch, Way, Writing};
use std::io;
use std::process::ExitCode;

#[derive(clap::Args)]
#[command(override_usage = "quorumscope export [OPTIONS] <FORMAT> <SCENARIO|--preset <NAME>>")]
pub(crate) struct Args {
    /// The file format
    #[arg(value_parser = named())]
    format: &'static Format,
    #[command(flatten)]
    input: Input,
    /// Start of the time range, in milliseconds of simulated time
    #[arg(long, value_name = "MS", value_parser = instant, allow_negative_numbers = true)]
    from: Option<Time>,
    /// End of the time range, in milliseconds of simulated time
    #[arg(long, value_name = "MS", value_parser = instant, allow_negative_numbers = true)]
    to: Option<Time>,
    #[command(flatten)]
    limits: Limits,
}

fn named() -> impl TypedValueParser<Value = &'static Format> {
    let names = export::ALL.iter().map(|format| format.name);
    PossibleValuesParser::new(names).try_map(|name| export::find(&name).ok_or("unknown format"))
}

fn instant(text: &str) -> Result<Time, String> {
    let ms = text
        .parse()
        .map_err(|_| "must be a number of milliseconds")?;
    Ok(Time::ZERO + Span::try_from_ms(ms)?)
}

/// Warns of actions without effect up to the end of the range, and of a range after the run.
fn warn(world: &dyn World, Stretch { from, to }: Stretch) {
    warnings::warn(world, to);
    let end = world.now();
    if from > end {
        style::warn(&format!(
            "the time range is empty: --from is {from}, but the run ends at {end}"
        ));
    }
}

impl Args {
    pub(super) fn perform(self, allocated: fn() -> usize) -> Outcome {
        let stretch = Stretch {
            from: self.from.unwrap_or(Stretch::ALL.from),
            to: self.to.unwrap_or(Stretch::ALL.to),
        };
        let (scenario, runner) = (self.input.read()?, Runner::new(self.limits, allocated));
        match self.format.write {
            Way::Lines(head, _) => self.stream(&scenario, stretch, runner, head),
            Way::Whole(_) => self.whole(&scenario, stretch, runner),
        }
    }

    fn whole(&self, scenario: &Scenario, stretch: Stretch, runner: Runner) -> Outcome {
        let world = match runner.record(scenario, stretch.to) {
            Ok(world) => world,
            Err(exceeded) => return Ok(exceeded.exit()),
        };
        let text = export::export(self.format, world.as_ref(), stretch)
            .map_err(|problem| problem.to_string())?;
        warn(world.as_ref(), stretch);
        if let Some(warning) = export::warning(self.format, world.scenario()) {
            eprintln!("warning: {warning}");
        }
        print(|out| out.write_all(text.as_bytes()))?;
        Ok(ExitCode::SUCCESS)
    }

    /// Runs twice, so that no file is held in memory: for the header, which may depend on the end
    /// of the run, and then for the lines.
    fn stream(
        &self,
        scenario: &Scenario,
        stretch: Stretch,
        runner: Runner,
        head: fn(&dyn World) -> String,
    ) -> Outcome {
        /// The number of steps whose lines are written at a time.
        const STEPS: u64 = 1 << 10;
        let mut writing =
            Writing::new(scenario, self.format, stretch).map_err(|problem| problem.to_string())?;
        let (header, events) = match runner.run(scenario) {
            Ok(world) => {
                warn(world.as_ref(), stretch);
                (head(world.as_ref()), world.events())
            }
            Err(exceeded) => return Ok(exceeded.exit()),
        };
        let mut progress = runner.printing().progress();
        let (end, mut within) = (stretch.to.min(scenario.until), Ok(()));
        print(|out| {
            out.write_all(header.as_bytes())?;
            while within.is_ok() {
                let piece = writing.go_on(STEPS);
                match piece.map_err(|problem| io::Error::other(problem.to_string()))? {
                    Piece::More(lines) => out.write_all(lines.as_bytes())?,
                    Piece::Last(lines, _) => return out.write_all(lines.as_bytes()),
                }
                let done = writing.events() as f64 / events as f64;
                progress.show(|| (done, "writing".into()));
                // The first run has passed the limit on events, but recording takes more memory.
                let now = Time((writing.part() * end.0 as f64) as u64);
                within = runner.check(scenario, now, 0, || done);
            }
            Ok(())
        })?;
        drop(progress);
        Ok(within.map_or_else(|exceeded| exceeded.exit(), |()| ExitCode::SUCCESS))
    }
}
