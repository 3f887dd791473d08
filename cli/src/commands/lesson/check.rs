//! `quorumscope lesson check`: runs every claim and solution of the given lessons, and reports each
//! problem with its line number.

use super::files;
use crate::commands::{Outcome, print, style, wildcards};
use quorumscope_course::lesson::check::{self, Diagnostic};
use std::process::ExitCode;

#[derive(clap::Args)]
pub(crate) struct Args {
    /// Lesson or course files, or - for standard input
    #[arg(required = true, value_name = "FILE")]
    files: Vec<String>,
    /// How many seeds to try in addition to each step's own seed
    #[arg(long, value_name = "N", default_value_t = check::SEEDS, value_parser = clap::value_parser!(u32).range(..=10_000))]
    seeds: u32,
}

impl Args {
    pub(super) fn perform(self) -> Outcome {
        let mut status = 0;
        for input in &wildcards::all(&self.files) {
            // A file that cannot be read does not keep the others from being checked.
            let file_status = self.check(input).unwrap_or_else(|refusal| {
                eprintln!("{}", style::refusal(&refusal));
                2
            });
            status = status.max(file_status);
        }
        Ok(ExitCode::from(status))
    }

    /// Checks one input, and returns its exit status.
    fn check(&self, input: &str) -> Result<u8, String> {
        let mut bundle = files::bundle(input)?;
        let course = files::parse(input, &bundle)?;
        let mut failed = false;
        for failure in files::add_images(input, &mut bundle) {
            failed = true;
            line(&format!(
                "{failure} (an image of {})",
                files::name_of(input, &bundle.main)
            ))?;
        }
        for entry in &course.lessons {
            let Some(file) = &entry.file else { continue };
            let name = files::name_of(input, file);
            let diagnostics = check::lesson(&entry.lesson, self.seeds);
            for diagnostic in &diagnostics {
                line(&described(&name, diagnostic))?;
            }
            let errors = diagnostics
                .iter()
                .filter(|diagnostic| diagnostic.is_error)
                .count();
            let counts = [
                (entry.lesson.steps.len(), "step"),
                (errors, "error"),
                (diagnostics.len() - errors, "warning"),
            ];
            let counts = counts.map(|(count, noun)| {
                format!("{count} {noun}{}", if count == 1 { "" } else { "s" })
            });
            line(&format!("{name}: {}", counts.join(", ")))?;
            failed |= errors > 0;
        }
        Ok(failed.into())
    }
}

/// Formats a diagnostic as compilers do: `FILE:LINE:COLUMN: error: reason`.
fn described(name: &str, diagnostic: &Diagnostic) -> String {
    let at = diagnostic.error.position;
    let at = at.map_or_else(String::new, |at| format!(":{}:{}", at.line, at.column));
    let severity = if diagnostic.is_error {
        "error"
    } else {
        "warning"
    };
    format!("{name}{at}: {severity}: {}", diagnostic.message())
}

fn line(text: &str) -> Result<(), String> {
    print(|out| writeln!(out, "{}", style::plain(text)))
}
