//! Writes a gradebook as CSV.
//!
//! There are two layouts. One has a row for each step, for the instructor to review. The other has
//! a row for each student, to import into a learning management system (LMS). Each [`Lms`]
//! identifies students by different columns, so the import reuses the columns of the file that the
//! submissions came from.

use super::imports::has_internal_id;
use super::lms_words::{CANVAS, CANVAS_SECTION_IDS, ORG_DEFINED_ID, POINTS_POSSIBLE, READ_ONLY};
use super::{Flag, Gradebook, Mark, Student};
use crate::intake::Content;
use csv::{Terminator, WriterBuilder};
use quorumscope_export::inert;

/// The learning management system whose import a gradebook is written for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Lms {
    /// Moodle, or any other system that lets the instructor map columns. The columns stay as they
    /// were exported.
    Moodle,
    /// Canvas, which demands its own five columns first.
    Canvas,
    /// Brightspace, which takes only identifiers and columns of grades.
    Brightspace,
    /// The Moodle grading worksheet that the codes were read from, with the grades filled in.
    MoodleWorksheet,
}

impl Lms {
    /// All import formats.
    pub const ALL: &[Self] = &[
        Self::Moodle,
        Self::Canvas,
        Self::Brightspace,
        Self::MoodleWorksheet,
    ];

    /// Returns the format's name on the command line.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Moodle => "moodle",
            Self::Canvas => "canvas",
            Self::Brightspace => "brightspace",
            Self::MoodleWorksheet => "moodle-worksheet",
        }
    }

    /// Returns the import format with this command-line name.
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|lms| lms.name() == name)
    }
}

impl Gradebook {
    /// Guesses the system that the submissions came from, by their columns and paths.
    #[must_use]
    pub fn lms(&self) -> Lms {
        let has = |headings| {
            self.students
                .iter()
                .any(|student| column(student, headings).is_some())
        };
        let is_canvas = |student: &Student| {
            let is_quiz =
                column(student, &["id"]).is_some() && cell(student, &CANVAS_SECTION_IDS).is_some();
            is_quiz || is_canvas_download(student)
        };
        if self.has_worksheet() {
            Lms::MoodleWorksheet
        // Entry 2 of `CANVAS` is the column of SIS user ids.
        } else if has(CANVAS[2].1) || self.students.iter().any(is_canvas) {
            Lms::Canvas
        } else if has(&ORG_DEFINED_ID) {
            Lms::Brightspace
        } else {
            Lms::Moodle
        }
    }

    /// Writes CSV with a row for each step of each student. A student without steps gets one row.
    #[must_use]
    pub fn steps_csv(&self) -> String {
        let head = "who,step,result,stars,right,tries,id,flags,typed,file";
        let mut rows = vec![head.split(',').map(String::from).collect()];
        for student in &self.students {
            for (mark, cells) in student.rows() {
                let step = mark.map(|mark| mark.step.as_str());
                let applies = |flag: &&Flag| flag.step().is_none() || flag.step() == step;
                let source = mark.map_or(&student.submission, |mark| student.submission_for(mark));
                let mut row = vec![student.who().to_owned()];
                row.extend(cells);
                row.extend([
                    student.id().into(),
                    joined(student.flags.iter().filter(applies)),
                    mark.map(|mark| mark.typed.clone()).unwrap_or_default(),
                    source.file.clone(),
                ]);
                rows.push(row);
            }
        }
        write(&rows)
    }

    /// Writes CSV with a row for each student. A row has the student's identity and points by
    /// chapter, and also the total and the flags if the format has room for them.
    ///
    /// Not every student has a row: see [`Self::import_notes`].
    #[must_use]
    pub fn students_csv(&self, lms: Lms) -> String {
        let students = self.imported(lms);
        let mut rows = match lms {
            Lms::Moodle => exported_columns(&students),
            Lms::Canvas => canvas_columns(&students),
            Lms::Brightspace => return write(&self.brightspace_rows()),
            Lms::MoodleWorksheet => return write(&self.worksheet_rows()),
        };
        // Canvas matches columns by name, so next week's total would overwrite this week's.
        let has_total = lms == Lms::Moodle;
        rows[0].extend(self.lesson_headings(lms));
        rows[0].extend(has_total.then(|| "Total".to_owned()));
        rows[0].push("Flags".into());
        for (row, student) in rows[1..].iter_mut().zip(students) {
            row.extend(self.point_cells(student));
            row.extend(has_total.then(|| number(self.total(student))));
            row.push(joined(student.flags.iter()));
        }
        if lms == Lms::Canvas {
            rows.insert(1, self.canvas_maximums());
        }
        write(&rows)
    }

    /// Returns the row from which Canvas takes the maximum of a new assignment. The row also marks
    /// the column of flags as holding no grades.
    fn canvas_maximums(&self) -> Vec<String> {
        let mut row = vec![POINTS_POSSIBLE.to_owned()];
        row.resize(CANVAS.len(), String::new());
        row.extend(
            self.chapters
                .iter()
                .map(|chapter| chapter.possible.to_string()),
        );
        row.push(READ_ONLY.into());
        row
    }

    /// Returns a cell with the student's points for each chapter.
    pub(super) fn point_cells(&self, student: &Student) -> impl Iterator<Item = String> {
        let chapters = self.chapters.iter();
        chapters.map(|chapter| number(student.points(chapter)))
    }
}

impl Student {
    /// Returns a row for each mark, with the step, result, stars, correctness and number of
    /// attempts. A student without marks gets one row that gives the reason.
    #[must_use]
    pub fn rows(&self) -> Vec<(Option<&Mark>, [String; 5])> {
        if self.marks.is_empty() {
            let result = match self.submission.content {
                Content::Code(..) if !self.is_marked() => "not marked",
                Content::Code(..) => "no steps",
                Content::Unreadable(_) => "unreadable",
                Content::Missing => "no code",
            };
            return vec![(None, ["", result, "", "", ""].map(String::from))];
        }
        let cells = |mark: &Mark| {
            let right = mark
                .right
                .map_or("", |is_right| if is_right { "yes" } else { "no" });
            [
                mark.step.clone(),
                mark.finding.name().into(),
                number(mark.stars().map(usize::from)),
                right.into(),
                mark.tries.to_string(),
            ]
        };
        self.marks
            .iter()
            .map(|mark| (Some(mark), cells(mark)))
            .collect()
    }
}

/// Returns the heading and the rows of the identifying columns that the LMS exported. Adds columns
/// for an id and a name if some student needs them.
fn exported_columns(students: &[&Student]) -> Vec<Vec<String>> {
    let mut head: Vec<&str> = Vec::new();
    for (heading, _) in students
        .iter()
        .flat_map(|student| &student.submission.columns)
    {
        if !head.iter().any(|known| same(known, heading)) {
            head.push(heading);
        }
    }
    // Add the columns `id` and `name` if the exported columns do not identify every student.
    let lacks_id = |student: &Student| {
        let mut columns = student.submission.columns.iter();
        !student.id().is_empty() && !columns.any(|(_, value)| value.trim() == student.id())
    };
    let lacks_name = |student: &Student| {
        student.submission.columns.is_empty() || student.submission.name.is_none()
    };
    let needs_id = head.is_empty() || students.iter().copied().any(lacks_id);
    let needs_name = students.iter().copied().any(lacks_name);
    for (heading, is_needed) in [("id", needs_id), ("name", needs_name)] {
        if is_needed && !head.iter().any(|known| same(known, heading)) {
            head.push(heading);
        }
    }
    let cell = |student: &Student, heading: &str| match column(student, &[heading]) {
        Some(value) => value.into(),
        None if same(heading, "id") => student.id().into(),
        None if same(heading, "name") => name(student),
        None => String::new(),
    };
    let mut rows = vec![head.iter().copied().map(String::from).collect()];
    for student in students {
        rows.push(head.iter().map(|heading| cell(student, heading)).collect());
    }
    rows
}

/// Returns the heading and the rows of the five columns that Canvas demands.
fn canvas_columns(students: &[&Student]) -> Vec<Vec<String>> {
    let mut rows = vec![CANVAS.map(|(heading, _)| heading.to_owned()).to_vec()];
    for student in students {
        let cells = CANVAS.map(|(_, headings)| column(student, headings).map(String::from));
        let [listed_name, id, sis_id, login, section] = cells;
        let id = id.or_else(|| is_canvas_download(student).then(|| student.id().into()));
        let section = section.or_else(|| Some(cell(student, &["section", "sectionnames"])?.into()));
        // An identifier of unknown origin could be another student's number within Canvas, so it
        // goes into the SIS column.
        let is_unknown = id.is_none() && !has_internal_id(student);
        let sis_id = sis_id.or_else(|| is_unknown.then(|| student.id().into()));
        let listed_name = listed_name.or_else(|| Some(name(student)));
        let cells = [listed_name, id, sis_id, login, section];
        rows.push(cells.map(Option::unwrap_or_default).to_vec());
    }
    rows
}

fn is_canvas_download(student: &Student) -> bool {
    student.submission.download() == Some(Lms::Canvas)
}

/// Returns a student's name, or else a label that tells whose row it is.
fn name(student: &Student) -> String {
    match student.name() {
        "" => student.label(),
        name => name.into(),
    }
}

/// Returns the student's value in the first identifying column that has one of these headings.
pub(super) fn column<'a>(student: &'a Student, headings: &[&str]) -> Option<&'a str> {
    let mut columns = student.submission.columns.iter();
    let found = columns.find(|(heading, _)| headings.iter().any(|wanted| same(wanted, heading)));
    found.map(|(_, value)| value.as_str())
}

/// Returns a value as [`column()`] does, but searches all columns of the student's row, not only
/// those that identify the student.
fn cell<'a>(student: &'a Student, headings: &[&str]) -> Option<&'a str> {
    let record = student.submission.record.as_deref()?;
    Some(record.cell(headings.iter().find_map(|heading| record.find(heading))?))
}

fn same(one: &str, other: &str) -> bool {
    one.trim().eq_ignore_ascii_case(other.trim())
}

fn number(value: Option<usize>) -> String {
    value.map(|value| value.to_string()).unwrap_or_default()
}

pub(super) fn joined<'a>(flags: impl Iterator<Item = &'a Flag>) -> String {
    flags.map(Flag::to_string).collect::<Vec<_>>().join(" | ")
}

/// Writes rows of equal length as CSV with CRLF line ends.
pub(crate) fn write(rows: &[Vec<String>]) -> String {
    let mut writer = WriterBuilder::new()
        .terminator(Terminator::CRLF)
        // Declare `;` as the comment sign, because the writer then quotes every cell that contains
        // it.
        .comment(Some(b';'))
        .from_writer(Vec::new());
    for row in rows {
        let written = writer.write_record(row.iter().map(|cell| inert(cell)));
        debug_assert!(written.is_ok(), "all rows have the same length");
    }
    String::from_utf8_lossy(&writer.into_inner().unwrap_or_default()).into_owned()
}
