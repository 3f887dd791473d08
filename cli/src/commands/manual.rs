//! `quorumscope completions` and `quorumscope man`: generate shell completions and manual pages.

use super::{Outcome, definition, print};
use clap_complete::{Shell, generate};
use std::process::ExitCode;

#[derive(clap::Args)]
pub(crate) struct Completions {
    /// The shell to generate the script for
    shell: Shell,
}

impl Completions {
    pub(super) fn perform(self) -> Outcome {
        let mut script = Vec::new();
        generate(self.shell, &mut definition(), "quorumscope", &mut script);
        print(|out| out.write_all(&script))?;
        Ok(ExitCode::SUCCESS)
    }
}

#[derive(clap::Args)]
pub(crate) struct Man {
    /// The command to document; omit it for the program's own page
    command: Option<String>,
}

impl Man {
    pub(super) fn perform(self) -> Outcome {
        let mut program = definition();
        // Building gives each subcommand its fully qualified name.
        program.build();
        let page = match &self.command {
            None => Some(&program),
            Some(name) => program.find_subcommand(name),
        };
        let page = page.ok_or("no such command; `quorumscope --help` lists them")?;
        print(|out| clap_mangen::Man::new(page.clone()).render(&mut { out }))?;
        Ok(ExitCode::SUCCESS)
    }
}
