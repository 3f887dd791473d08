//! `quorumscope run`: one scenario, one JSON object.

use super::input::Input;
use super::{Outcome, print};
use quorumscope_core::engine::base::time::Time;
use quorumscope_core::engine::check::property::PropertyStatus;
use quorumscope_core::engine::check::verdict::stall;
use quorumscope_core::engine::world::{World, open};
use quorumscope_core::export::report::report;
use quorumscope_core::export::trace_json;
use std::io::{self, Write};
use std::process::ExitCode;

#[derive(clap::Args)]
pub(crate) struct Args {
    #[command(flatten)]
    input: Input,
    /// Override the scenario's random seed: a number, any text, or "random" (the report gives the seed used)
    #[arg(long, value_name = "SEED", value_parser = seed)]
    seed: Option<u64>,
    /// Print the events as JSON Lines instead of the report
    #[arg(long)]
    trace: bool,
}

impl Args {
    pub(super) fn perform(self) -> Outcome {
        let mut scenario = self.input.read()?;
        scenario.seed = self.seed.unwrap_or(scenario.seed);
        let mut world = open(&scenario);
        world.record(self.trace);
        while !world.run_until(Time::NEVER, 1 << 20) {}
        print(|out| match self.trace {
            true => print_events(world.as_ref(), out),
            false => writeln!(out, "{:#}", report(world.as_ref())),
        })?;
        notes(world.as_ref());
        let kept = world.properties().iter().all(PropertyStatus::holds);
        Ok(ExitCode::from(u8::from(!kept)))
    }
}

/// Says on standard error what is easy to miss in a report with exit status 0.
fn notes(world: &dyn World) {
    /// The report lists all actions without effect.
    const MOST: usize = 10;
    let idle = world.event_log().idle.iter().take(MOST);
    let idle = idle.map(|(action, idle)| format!("script[{action}]: {}", idle.why()));
    let stalled = stall(world).map(|stall| match &stall.why {
        Some(why) => format!("{why}; no response since {}", stall.since),
        None => stall.says(),
    });
    for note in idle.chain(stalled) {
        let _ = writeln!(io::stderr(), "note: {note}");
    }
}

/// The largest seed that a number of a document can hold exactly.
const MOST_SEED: u64 = (1 << 53) - 1;

fn seed(text: &str) -> Result<u64, String> {
    match text {
        "random" => match getrandom::u64() {
            Ok(drawn) => Ok(drawn & MOST_SEED),
            Err(error) => Err(error.to_string()),
        },
        _ => {
            quorumscope_core::engine::scenario::parse_seed(text).map_err(|why| why.message.clone())
        }
    }
}

fn print_events(world: &dyn World, out: &mut dyn Write) -> io::Result<()> {
    let mut events = world.event_log().events.iter();
    events
        .try_for_each(|event| writeln!(out, "{}", trace_json::event(event, world.scenario().spec)))
}
