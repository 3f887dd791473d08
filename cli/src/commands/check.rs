//! `quorumscope check`: grades result codes, the exported course progress that students submit.

pub(super) mod inputs;
mod table;

use super::progress::Progress;
use super::{Outcome, lesson, print, style};
use quorumscope_core::course::code::Finding;
use quorumscope_core::course::gradebook::{Gradebook, Lms, Mark, Marking};
use quorumscope_core::course::intake::Submission;
use std::process::ExitCode;

#[derive(clap::Args)]
pub(crate) struct Args {
    /// Files or folders with result codes, or - for standard input
    #[arg(required = true, value_name = "FILE")]
    files: Vec<String>,
    /// A lesson or course file of your own that the codes are for; may be repeated
    #[arg(long, value_name = "FILE")]
    lesson: Vec<String>,
    /// Your course keyword: flag codes with another or none, and check all seeds against it
    #[arg(long, alias = "keyword", value_name = "WORD")]
    word: Option<String>,
    /// Print CSV with one row for each student and step
    #[arg(long)]
    csv: bool,
    /// Print CSV with one row for each student, to import into a learning management system
    #[arg(long, conflicts_with = "csv")]
    gradebook: bool,
    /// The system that imports the gradebook; by default, the one that the input came from
    #[arg(long, requires = "gradebook", conflicts_with = "csv")]
    #[arg(value_name = "NAME", value_parser = ["moodle", "canvas", "brightspace", "moodle-worksheet"])]
    lms: Option<String>,
    /// The column that identifies the students, by its heading or its number from 1
    #[arg(long, value_name = "COLUMN")]
    id_column: Option<String>,
}

impl Args {
    pub(super) fn perform(self) -> Outcome {
        if self.word.as_ref().is_some_and(|it| it.trim().is_empty()) {
            return Err("--word is empty: give your course keyword, or leave it out".into());
        }
        let lessons = self.lesson.iter().map(|file| lesson::files::open(file));
        let lessons = lessons.collect::<Result<Vec<_>, _>>()?;
        let mut found = inputs::read(&self.files);
        if found.submissions.is_empty() {
            return Ok(ExitCode::from(2));
        }
        found.identify(self.id_column.as_deref())?;
        let marking = Marking::new(&lessons, self.word.as_deref());
        let book = mark(marking, found.submissions);
        let lms = self.lms.as_deref().and_then(Lms::named);
        let lms = lms.unwrap_or_else(|| book.lms());
        if lms == Lms::MoodleWorksheet && !book.has_worksheet() {
            return Err("no input is a grading worksheet: download it from the Moodle assignment, with the online text".into());
        }
        if self.gradebook {
            book.import_notes(lms).iter().for_each(|it| style::warn(it));
            if self.lms.is_none() && book.has_worksheet() {
                style::warn(
                    "to upload the marks as a grading worksheet, add --lms moodle-worksheet",
                );
            }
        }
        print(|out| match (self.gradebook, self.csv) {
            (true, _) => out.write_all(book.students_csv(lms).as_bytes()),
            (_, true) => out.write_all(book.steps_csv().as_bytes()),
            _ => table::write(&book, out),
        })?;
        let marks = || book.students.iter().flat_map(|student| &student.marks);
        if marks().any(|mark| mark.finding == Finding::Unknown) {
            style::warn(
                "some steps are unknown: name the lesson that they belong to with --lesson FILE",
            );
        }
        Ok(ExitCode::from(match found.has_errors {
            true => 2,
            false => u8::from(marks().any(Mark::is_refuted)),
        }))
    }
}

fn mark(mut marking: Marking, submissions: Vec<Submission>) -> Gradebook {
    let mut progress = Progress::new(true);
    let all = submissions.len();
    for (done, submission) in submissions.into_iter().enumerate() {
        let fraction = done as f64 / all as f64;
        progress.show(|| (fraction, format!("{done} of {all} submissions marked")));
        marking.add(submission);
    }
    marking.finish()
}
