//! `quorumscope chapters`: lists the chapters of the built-in course, as text or as JSON.

use super::{Outcome, print};
use quorumscope_course::lesson::Figures;
use quorumscope_course::library;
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
            for chapter in library::course().lessons.iter().map(|entry| &entry.lesson) {
                if self.json {
                    writeln!(
                        out,
                        "{}",
                        json!({ "name": chapter.id, "title": chapter.title, "story": chapter.summary,
                            "minutes": chapter.minutes, "covers": chapter.topics,
                            "steps": chapter.steps.len(), "teacher": chapter.instructor_notes.plain(&Figures::default()) })
                    )?;
                } else {
                    writeln!(out, "{:24}{}", chapter.id, chapter.title)?;
                }
            }
            Ok(())
        })?;
        Ok(ExitCode::SUCCESS)
    }
}
