//! `quorumscope link`: a scenario as a link.

use super::input::Input;
use super::{Outcome, print};
use quorumscope_core::engine::base::time::Time;
use quorumscope_core::engine::world::open;
use quorumscope_core::export::link::{ENGINE, LinkExtras, fragment};
use std::process::ExitCode;

/// A link says how its run ends, if that is found out in so many steps: some seconds.
const STEPS: u64 = 1 << 24;

#[derive(clap::Args)]
pub(crate) struct Args {
    #[command(flatten)]
    input: Input,
    /// The URL of a Quorumscope page, used as the link's prefix
    #[arg(
        long,
        value_name = "ADDRESS",
        default_value = "",
        hide_default_value = true
    )]
    page: String,
}

impl Args {
    pub(super) fn perform(self) -> Outcome {
        let scenario = self.input.read()?;
        let mut world = open(&scenario);
        let ended = world.run_until(Time::NEVER, STEPS);
        let extras = LinkExtras {
            engine: Some(ENGINE.into()),
            trace: ended.then(|| (world.trace_hash() >> 32) as u32),
            ..LinkExtras::default()
        };
        let link = fragment(&scenario, &extras).map_err(|problem| problem.to_string())?;
        print(|out| writeln!(out, "{}{link}", self.page))?;
        Ok(ExitCode::SUCCESS)
    }
}
