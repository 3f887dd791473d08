//! `quorumscope schema`: prints the JSON Schema of scenario files.

use super::{Outcome, print, system};
use crate::reference::schema;
use quorumscope_engine::model::spec::Spec;
use quorumscope_systems as systems;
use std::process::ExitCode;

#[derive(clap::Args)]
pub(crate) struct Args {
    /// Print the schema for this system only. The default is all systems
    #[arg(value_parser = system::named(), ignore_case = true)]
    system: Option<&'static Spec>,
}

impl Args {
    pub(super) fn perform(self) -> Outcome {
        let specs = self.system.map_or_else(systems::known, |spec| vec![spec]);
        print(|out| writeln!(out, "{:#}", schema::scenario_schema(&specs)))?;
        Ok(ExitCode::SUCCESS)
    }
}
