//! `quorumscope check`: marks result codes, which are the exported course progress that students
//! submit.
//!
//! The command collects the codes from files and folders (`inputs`), and verifies them by replaying
//! the students' runs on several threads (`replays`). It then prints the marks as a table, as CSV,
//! or as a gradebook for a learning management system (LMS). An unreadable submission does not stop
//! the others from being marked, but makes the exit status 2.

pub(super) mod inputs;
mod programs;
mod replays;
mod table;

use super::workers::Threads;
use super::{Outcome, interrupt, lesson, limits, output, print, style, wildcards};
use quorumscope_course::code::{Finding, Marker};
use quorumscope_course::curriculum::{Bundle, MARK};
use quorumscope_course::gradebook::{
    DuplicateLesson, Flag, Gradebook, LessonFile, Lms, Mark, Marking,
};
use quorumscope_course::intake::{Content, Submission};
use std::path::PathBuf;
use std::process::ExitCode;

#[derive(clap::Args)]
pub(crate) struct Args {
    /// Files or folders with result codes, or - for standard input
    #[arg(required = true, value_name = "FILE")]
    files: Vec<String>,
    /// Your own lesson or course file that the codes belong to. Repeat the option for several files
    #[arg(long, value_name = "FILE")]
    lesson: Vec<String>,
    /// The chapters, labs or lessons to mark, such as raft,paxos,lab-echo or labs. By default, the command marks each of your own lessons that some student has worked on. If there is no such lesson, it marks all work in the codes; a gradebook then requires that all of this work is in one chapter
    #[arg(long, value_name = "NAMES")]
    only: Vec<String>,
    /// Your course keyword. Codes with a different keyword or without one are flagged, and every seed is checked against this keyword
    #[arg(long, value_name = "WORD")]
    keyword: Option<String>,
    /// Print CSV with one row for each student and step
    #[arg(long)]
    csv: bool,
    /// Print CSV with one row for each student, to import into a learning management system
    #[arg(long, conflicts_with = "csv")]
    gradebook: bool,
    /// The learning management system that will import the gradebook. The default is the system that exported the input
    #[arg(long, requires = "gradebook", conflicts_with = "csv")]
    #[arg(value_name = "NAME", value_parser = ["moodle", "canvas", "brightspace", "moodle-worksheet"])]
    lms: Option<String>,
    /// The column that identifies the students. Give its heading, or its number counted from 1
    #[arg(long, value_name = "COLUMN")]
    id_column: Option<String>,
    /// Keep a student in the gradebook even if a step fails that was made with another version of Quorumscope. That step earns no point. By default, such a student is left out
    #[arg(long, requires = "gradebook", conflicts_with = "csv")]
    import_other_versions: bool,
    /// Include students whose row can overwrite an earlier grade: in a Moodle grading worksheet, those who already have a grade, and in the other formats, those who have no work in one of the marked lessons. By default, these students are left out
    #[arg(long, requires = "gradebook", conflicts_with = "csv")]
    replace_grades: bool,
    /// Write the students' programs to this new or empty folder
    #[arg(long, value_name = "FOLDER")]
    programs: Option<PathBuf>,
    #[command(flatten)]
    threads: Threads,
}

impl Args {
    pub(super) fn perform(self) -> Outcome {
        let (marking, bundles) = self.marking()?;
        let mut found = inputs::read(&wildcards::all(&self.files));
        let is_code = |entry: &Submission| matches!(entry.content, Content::Code(..));
        // Reading has already reported why there is nothing to mark.
        if found.submissions.is_empty() || self.gradebook && !found.submissions.iter().any(is_code)
        {
            return Ok(ExitCode::from(2));
        }
        found.identify(self.id_column.as_deref())?;
        interrupt::watch();
        // The folder is prepared first, so that a bad folder is reported before the slow replays.
        let programs_folder = self.programs.as_deref();
        programs_folder.map_or(Ok(()), programs::prepare)?;
        let mut marker = Marker::default();
        marking
            .curricula()
            .iter()
            .for_each(|curriculum| marker.add(curriculum));
        let mut book = replays::mark(marking, bundles, found.submissions, self.threads.count());
        if self.import_other_versions {
            book.import_other_versions();
        }
        if self.replace_grades {
            book.replace_grades();
        }
        let are_programs_written =
            programs_folder.is_none_or(|programs_folder| programs::write(&book, programs_folder));
        self.report(&book, &mut marker)?;
        // An interruption takes precedence over every other exit status.
        let students = book.students.iter();
        let unmarked = students.filter(|student| student.flags.contains(&Flag::NotMarked));
        if let unmarked @ 1.. = unmarked.count() {
            let student_count = book.students.len();
            style::warn(&format!(
                "interrupted; students not marked: {unmarked} of {student_count}"
            ));
            if interrupt::lacks_memory() {
                eprintln!("{}", limits::NO_MEMORY);
                return Ok(ExitCode::from(limits::STATUS));
            }
            return Ok(ExitCode::from(interrupt::EXIT));
        }
        // Status 2 reports a file that could not be read or written, and status 1 a refuted claim.
        Ok(ExitCode::from(
            if found.has_errors || !are_programs_written {
                2
            } else {
                u8::from(marks(&book).any(Mark::is_refuted))
            },
        ))
    }

    /// Returns an empty marking with the options applied, together with the files of the
    /// instructor's own lessons.
    fn marking(&self) -> Result<(Marking, Vec<Bundle>), String> {
        if self
            .keyword
            .as_ref()
            .is_some_and(|keyword| keyword.trim().is_empty())
        {
            return Err("--keyword is empty: give your course keyword, or leave it out".into());
        }
        if self
            .only
            .iter()
            .any(|name| !name.contains(char::is_alphanumeric))
        {
            return Err("--only is empty: name a chapter or a lab, or leave it out".into());
        }
        let mut bundles = Vec::new();
        let mut lessons = Vec::new();
        let lesson_paths = wildcards::all(&self.lesson);
        for file in &lesson_paths {
            let bundle = lesson::files::bundle(file)?;
            lessons.push(lesson::files::parse(file, &bundle)?);
            bundles.push(bundle);
        }
        let files = lesson_paths.iter().zip(&bundles).zip(&lessons);
        let files = files.map(|((name, bundle), curriculum)| LessonFile {
            // A lesson that is given as a link is named by its main file, because the link would
            // fill the screen.
            name: if name.contains(MARK) {
                &bundle.main
            } else {
                name
            },
            bundle,
            curriculum,
        });
        if let Some(duplicate) = DuplicateLesson::find(files) {
            return Err(format!("--lesson: {duplicate}"));
        }
        let mut marking = Marking::new(&lessons, self.keyword.as_deref());
        let selected = marking.select(&self.only.join(","));
        selected.map_err(|error| format!("--only: {error}"))?;
        Ok((marking, bundles))
    }

    /// Prints the marks in the requested format, and warns about anything that they leave out.
    fn report(&self, book: &Gradebook, marker: &mut Marker) -> Result<(), String> {
        let lms = self.lms.as_deref().and_then(Lms::named);
        let lms = lms.unwrap_or_else(|| book.lms());
        if lms == Lms::MoodleWorksheet && !book.has_worksheet() {
            return Err("no input is a grading worksheet: download it from the Moodle assignment, with the online text".into());
        }
        let mut warnings = book.setup_warnings();
        if book.is_mixed() {
            warnings.push("Use --only NAMES.".into());
        }
        // A gradebook will be imported, so the warnings are errors for this format.
        if self.gradebook {
            warnings.extend(book.format_error(lms));
            if !warnings.is_empty() {
                return Err(warnings.join(" "));
            }
            if book.imported(lms).is_empty() {
                output::mark_partial();
            }
            self.warn_of_import(book, lms);
        }
        print(|out| match (self.gradebook, self.csv) {
            (true, _) => out.write_all(book.students_csv(lms).as_bytes()),
            (_, true) => out.write_all(book.steps_csv().as_bytes()),
            _ => table::write(book, marker, out),
        })?;
        if !warnings.is_empty() {
            style::warn(&warnings.join(" "));
        }
        if !book.lacks_key() && marks(book).any(|mark| mark.finding == Finding::Unknown) {
            style::warn(
                "some steps are unknown: name the lesson that they belong to with --lesson FILE",
            );
        }
        Ok(())
    }

    /// Warns about problems with importing the gradebook, and names the options that include the
    /// students who were left out.
    fn warn_of_import(&self, book: &Gradebook, lms: Lms) {
        book.import_notes(lms)
            .iter()
            .for_each(|note| style::warn(note));
        if book.has_other_versions() && !self.import_other_versions {
            style::warn(
                "to import them without a point for that step, add --import-other-versions",
            );
        }
        if lms == Lms::MoodleWorksheet && book.has_existing_grades() && !self.replace_grades {
            style::warn("to replace the grades that the worksheet has, add --replace-grades");
        }
        if lms != Lms::MoodleWorksheet && book.has_missing_work() && !self.replace_grades {
            style::warn(
                "to import the other marks of students with missing work, mark one lesson at a time with --only; if there are no earlier marks, add --replace-grades",
            );
        }
    }
}

fn marks(book: &Gradebook) -> impl Iterator<Item = &Mark> {
    book.students.iter().flat_map(|student| &student.marks)
}
