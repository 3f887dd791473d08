//! `quorumscope figures`: creates and refreshes the preview images of the figures in Markdown
//! notes.
//!
//! In a note, a figure is an image inside a link to the live simulation. The command finds the
//! notes (`files`), locates their figures (`markdown`), and draws each link's picture (`pictures`).
//! It then edits only the figures' own text, so that the rest of the note stays unchanged. With
//! `--check`, it reports the same changes without writing them.

mod dialects;
mod files;
mod links;
mod markdown;
mod pictures;

use super::limits::Limits;
use super::runner::Runner;
use super::{Outcome, print, style, wildcards};
use files::Note;
use pictures::{Assurance, Pictures};
use quorumscope_export::source::with_line_feeds;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

const HELP: &str = "In Markdown, a figure is a preview image inside a link to the live simulation:
  [![SENTENCE](figures/scaling.svg)](https://example.org/quorumscope/?preset=scaling&figure)

This command turns each ![](LINK) into such a line, and saves the image in the folder `figures` beside the Markdown file. If you have written the sentence yourself, the command keeps it. No image file is ever overwritten: after you edit a link, the command writes a new file.";

#[derive(clap::Args)]
#[command(after_help = HELP)]
pub(crate) struct Args {
    /// Markdown files, or folders that contain them. Each file must be in UTF-8 and at most 16 MiB long
    #[arg(required = true)]
    notes: Vec<PathBuf>,
    /// Change nothing, and exit with status 1 if a figure is outdated or cannot be compared
    #[arg(long)]
    check: bool,
    #[command(flatten)]
    limits: Limits,
}

/// The changes, errors and counts collected over all notes.
#[derive(Default)]
struct Report {
    only_checks: bool,
    /// The files that were written, or that would be written without `--check`.
    changed: Vec<PathBuf>,
    has_errors: bool,
    /// How many figures have a picture with each [`Assurance`].
    compared: usize,
    published: usize,
    unknown: usize,
}

impl Report {
    fn fail(&mut self, message: &str) {
        eprintln!("{}", style::plain(message));
        self.has_errors = true;
    }

    /// Writes a file and records the change, at most once per file. With `--check`, the change is
    /// only recorded.
    fn write(&mut self, file: &Path, contents: &str) -> Result<(), String> {
        if self.changed.iter().any(|earlier| earlier == file) {
            return Ok(());
        }
        if !self.only_checks {
            let replaced = super::file::replace(file, contents.as_bytes());
            replaced.map_err(|error| format!("{}: {error}", file.display()))?;
        }
        self.changed.push(file.into());
        Ok(())
    }
}

impl Args {
    pub(super) fn perform(self, allocated: fn() -> usize) -> Outcome {
        let mut report = Report {
            only_checks: self.check,
            ..Report::default()
        };
        let mut pictures = Pictures::new(Runner::new(self.limits, allocated));
        for note in files::notes(&wildcards::all(&self.notes)) {
            if let Err(error) = note.and_then(|note| refresh(&note, &mut pictures, &mut report)) {
                report.fail(&error);
            }
        }
        let compared = report.compared;
        if compared + report.published + report.unknown == 0 && !report.has_errors {
            style::warn("the notes have no figure; write one as ![](PAGE?preset=scaling&figure)");
        }
        let verb = if self.check { "outdated" } else { "written" };
        print(|out| {
            for file in &report.changed {
                writeln!(out, "{verb}: {}", style::plain(&file.to_string_lossy()))?;
            }
            if report.published > 0 {
                writeln!(
                    out,
                    "pictures that the page's site keeps up to date: {}",
                    report.published
                )?;
            }
            if report.unknown > 0 {
                writeln!(out, "pictures that were not compared: {}", report.unknown)?;
            }
            if !report.changed.is_empty() || report.has_errors {
                return Ok(());
            }
            match compared {
                0 => Ok(()),
                1 => writeln!(out, "1 figure is up to date"),
                _ => writeln!(out, "{compared} figures are up to date"),
            }
        })?;
        let fails_check = self.check && (!report.changed.is_empty() || report.unknown > 0);
        let status = if report.has_errors {
            2
        } else {
            u8::from(fails_check)
        };
        Ok(ExitCode::from(status))
    }
}

/// Refreshes all figures of one note. The pictures are written before the note, so that the note
/// never refers to a missing file.
fn refresh(note: &Note, pictures: &mut Pictures, report: &mut Report) -> Result<(), String> {
    let mut new_text = String::new();
    // The note has been copied up to the byte offset `copied_to`, and its lines have been counted
    // up to `counted_to`.
    let mut copied_to = 0;
    let mut line = 1;
    let mut counted_to = 0;
    let is_mdx = note
        .path
        .extension()
        .is_some_and(|extension| extension.eq_ignore_ascii_case("mdx"));
    for figure in &markdown::figures(&note.text, is_mdx) {
        line += with_line_feeds(&note.text[counted_to..figure.image.start])
            .matches('\n')
            .count();
        counted_to = figure.image.start;
        let location = format!("{}:{line}", note.path.display());
        let edits = pictures.refresh(note, figure, &location, &mut |file, svg| {
            report.write(file, svg)
        });
        match edits {
            Ok((edits, assurance)) => {
                match assurance {
                    Assurance::Compared => report.compared += 1,
                    Assurance::Published => report.published += 1,
                    Assurance::Unknown => report.unknown += 1,
                }
                for (range, replacement) in edits {
                    new_text += &note.text[copied_to..range.start];
                    new_text += &replacement;
                    copied_to = range.end;
                }
            }
            Err(cause) => report.fail(&format!("{location}: {cause}")),
        }
    }
    new_text += &note.text[copied_to..];
    if new_text != note.text {
        note.check_replaceable()?;
        report.write(&note.path, &new_text)?;
    }
    Ok(())
}
