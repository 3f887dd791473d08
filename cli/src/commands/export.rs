//! `quorumscope export`: a run, or a time range of it, as a file.

use super::input::Input;
use super::{Outcome, print};
use clap::builder::{PossibleValuesParser, TypedValueParser};
use quorumscope_core::engine::base::time::{Span, Time};
use quorumscope_core::engine::world::open;
use quorumscope_core::export::{self, Format, Stretch};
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

impl Args {
    pub(super) fn perform(self) -> Outcome {
        let stretch = Stretch {
            from: self.from.unwrap_or(Stretch::ALL.from),
            to: self.to.unwrap_or(Stretch::ALL.to),
        };
        let mut world = open(&self.input.read()?);
        world.record(true);
        while !world.run_until(Time::NEVER, 1 << 20) {}
        let text = export::export(self.format, world.as_ref(), stretch)
            .map_err(|problem| problem.to_string())?;
        if let Some(warning) = export::warning(self.format, world.scenario()) {
            eprintln!("warning: {warning}");
        }
        print(|out| out.write_all(text.as_bytes()))?;
        Ok(ExitCode::SUCCESS)
    }
}
