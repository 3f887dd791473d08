//! `quorumscope chapters`: the course, chapter by chapter.

use super::{Outcome, print};
use quorumscope_core::course::chapters::ALL;
use serde_json::json;
use std::process::ExitCode;

#[derive(clap::Args)]
pub(crate) struct Args {
    /// Print each chapter's details as one line of JSON
    #[arg(long)]
    json: bool,
}

impl Args {
    pub(super) fn perform(self) -> Outcome {
        print(|out| {
            for chapter in ALL {
                match self.json {
                    true => writeln!(
                        out,
                        "{}",
                        json!({ "name": chapter.name, "title": chapter.title, "story": chapter.story,
                            "minutes": chapter.minutes, "covers": chapter.covers,
                            "steps": chapter.steps.len(), "teacher": chapter.teacher })
                    )?,
                    false => writeln!(out, "{:24}{}", chapter.name, chapter.title)?,
                }
            }
            Ok(())
        })?;
        Ok(ExitCode::SUCCESS)
    }
}
