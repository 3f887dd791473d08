//! Decides which students get a row in the file that an LMS imports, and explains who is left out.
//!
//! An import overwrites grades, and an empty cell can erase an earlier mark. A student therefore
//! gets a row only if the format can identify them, and they have points for every column that the
//! format writes. [`Gradebook::import_notes`] tells the instructor about everyone else. This module
//! also writes the rows of Brightspace's format.

use super::lms_words::{END_OF_LINE, ORG_DEFINED_ID, USERNAME};
use super::sheets::{column, joined};
use super::{Flag, Gradebook, Lms, Student, flag};
use quorumscope_engine::t;

impl Gradebook {
    /// Returns whether [`Lms::MoodleWorksheet`] has a worksheet to fill in.
    #[must_use]
    pub fn has_worksheet(&self) -> bool {
        self.worksheet().is_some()
    }

    /// Returns sentences that the instructor should read before importing [`Self::students_csv`].
    #[must_use]
    pub fn import_notes(&self, lms: Lms) -> Vec<String> {
        let mut notes = Vec::new();
        let is_draft = |student: &Student| student.flags.contains(&Flag::Draft);
        let lacks_points = |student: &Student| {
            !self.has_points(student) && !self.is_held_back(student) && !is_draft(student)
        };
        if let Some(names) = self.names(lacks_points) {
            notes.push(t!(
                "Left out of the gradebook, because an empty cell would erase an earlier mark: {some}.",
                some = names
            ));
        }
        if let Some(names) = self.names(is_draft) {
            notes.push(t!(
                "Left out of the gradebook, because the submission is still a draft: {some}.",
                some = names
            ));
        }
        notes.extend(self.review_notes());
        notes.extend(self.missing_work_notes(lms));
        let fits = self.fits(lms);
        if let Some(names) = self.names(|student| self.has_points(student) && !fits(student)) {
            notes.push(t!(
                "Left out of the gradebook, because this import needs another kind of id: {some}.",
                some = names
            ));
        }
        if lms == Lms::MoodleWorksheet {
            notes.extend(self.worksheet_notes());
        }
        if matches!(lms, Lms::Brightspace | Lms::MoodleWorksheet) {
            notes.extend(self.imported(lms).into_iter().filter_map(flags_in_words));
        }
        let has_plain_id = |student: &Student| column(student, &["id"]).is_some();
        if lms == Lms::Canvas && self.lms() != lms && self.students.iter().any(has_plain_id) {
            notes.push(t!("Canvas takes the column ID for its own user ids. If it holds student numbers, rename it to Student ID in the input.").into());
        }
        if lms == Lms::Moodle && self.students.iter().any(has_internal_id) {
            notes.push(t!("The numbers in the paths of a download are not student numbers: do not import marks by them.").into());
        }
        notes
    }

    /// Returns whether some step was made by another version, and is not reproduced by this
    /// version.
    #[must_use]
    pub fn has_other_versions(&self) -> bool {
        self.students.iter().any(Student::has_other_version)
    }

    /// Includes the students with a step that was made by another version and is not reproduced.
    /// That step earns no point. By default such students get no row, because the step may have
    /// passed when they handed it in.
    pub const fn import_other_versions(&mut self) {
        self.imports_other_versions = true;
    }

    /// Returns whether a student gets no row because one of their steps was made by another
    /// version.
    fn is_held_back(&self, student: &Student) -> bool {
        !self.imports_other_versions && student.has_other_version()
    }

    /// Returns the notes on low marks that may not be the student's fault.
    fn review_notes(&self) -> impl Iterator<Item = String> {
        let version_note = self.names(Student::has_other_version).map(|names| if self.imports_other_versions {
            t!(
                "A step that was made by another version earns no point, although it may have passed then: {some}.",
                some = names
            )
        } else {
            t!(
                "Left out of the gradebook until you decide, because a step that fails now was made by another version and may have passed then: {some}.",
                some = names
            )
        });
        let is_changed = |flag: &Flag| matches!(flag, Flag::LessonChanged(_));
        let edit_note = self.names(|student| student.flags.iter().any(is_changed)).map(|names| {
t!("The lesson has changed since these students answered. Mark them with the earlier file, or have them answer again: {some}.", some = names)
});
        version_note.into_iter().chain(edit_note)
    }

    /// Returns whether some student has a readable code, but no work in one of the marked lessons.
    #[must_use]
    pub fn has_missing_work(&self) -> bool {
        self.students.iter().any(|student| self.lacks_work(student))
    }

    /// Returns whether a student's row would have an empty cell or a zero for a lesson, only
    /// because the codes at hand have no work in that lesson.
    fn lacks_work(&self, student: &Student) -> bool {
        let is_missing = |flag: &Flag| matches!(flag, Flag::NoWork(_) | Flag::OtherWork);
        self.has_points(student) && student.flags.iter().any(is_missing)
    }

    /// Returns whether a student gets no row in this format, so that a mark that the LMS already
    /// has stays as it is.
    ///
    /// A worksheet shows its existing grades. No other export does, so any lesson without work may
    /// have a mark from an earlier import.
    fn protects_earlier_mark(&self, student: &Student, lms: Lms) -> bool {
        if lms == Lms::MoodleWorksheet {
            self.keeps_grade(student)
        } else {
            !self.replaces_grades && self.lacks_work(student)
        }
    }

    /// Returns the notes on the students who have no work in one of the marked lessons.
    fn missing_work_notes(&self, lms: Lms) -> Vec<String> {
        let mut notes = Vec::new();
        if lms != Lms::MoodleWorksheet && !self.replaces_grades {
            if let Some(names) = self.names(|student| self.lacks_work(student)) {
                notes.push(t!(
                    "These students are left out of the gradebook, because they have no work in one of the marked lessons, and an import could overwrite an earlier mark for that lesson: {some}.",
                    some = names
                ));
            }
            return notes;
        }
        let has_empty_cell = |student: &Student| {
            let mut flags = student.flags.iter();
            self.has_points(student) && flags.any(|flag| matches!(flag, Flag::NoWork(_)))
        };
        if lms != Lms::MoodleWorksheet
            && let Some(names) = self.names(has_empty_cell)
        {
            notes.push(t!(
                "These students have an empty cell for a lesson without work, and its import can erase an earlier mark: {some}.",
                some = names
            ));
        }
        let has_only_other_work = |student: &Student| {
            self.has_points(student) && student.flags.contains(&Flag::OtherWork)
        };
        if let Some(names) = self.names(has_only_other_work) {
            notes.push(t!(
                "No points, because the code has no step of what is marked: {some}.",
                some = names
            ));
        }
        notes
    }

    /// Returns the students who get a row in this format.
    #[must_use]
    pub fn imported(&self, lms: Lms) -> Vec<&Student> {
        let students = self.students.iter();
        let fits = self.fits(lms);
        students
            .filter(|student| self.has_points(student) && fits(student))
            .filter(|student| !self.protects_earlier_mark(student, lms))
            .collect()
    }

    /// Returns the heading and the rows of an import into Brightspace.
    pub(super) fn brightspace_rows(&self) -> Vec<Vec<String>> {
        let mut head = vec![ORG_DEFINED_ID[0].to_owned(), USERNAME.into()];
        head.extend(self.lesson_headings(Lms::Brightspace));
        head.push(END_OF_LINE.into());
        let mut rows = vec![head];
        for student in self.imported(Lms::Brightspace) {
            let ids = brightspace_ids(student).map(String::from).into_iter();
            // Brightspace expects each row to end with `#`.
            rows.push(
                ids.chain(self.point_cells(student))
                    .chain(["#".into()])
                    .collect(),
            );
        }
        // Drop either column of identifiers if it is empty for every student.
        for id_column in [1, 0] {
            if rows.len() > 1 && rows[1..].iter().all(|row| row[id_column].is_empty()) {
                for row in &mut rows {
                    row.remove(id_column);
                }
            }
        }
        rows
    }

    /// Returns whether the student gets a score. A submission with only unknown steps gets no
    /// score, rather than zero.
    pub(super) fn has_points(&self, student: &Student) -> bool {
        let is_known = student.marks.is_empty() || !student.has_only_unknown_steps();
        student.is_marked() && is_known && !self.is_held_back(student)
    }

    /// Returns a test of whether this format can identify a student.
    fn fits(&self, lms: Lms) -> impl Fn(&Student) -> bool {
        let headings = self.worksheet().map(|(row, _)| &row.layout.headings);
        move |student| match lms {
            Lms::Moodle | Lms::Canvas => true,
            Lms::Brightspace => brightspace_ids(student) != ["", ""],
            Lms::MoodleWorksheet => {
                let mut rows = student.worksheet_rows.iter();
                rows.any(|row| Some(&row.layout.headings) == headings)
            }
        }
    }

    /// Lists the first few students that `wanted` accepts, or returns `None` if there are none.
    pub(super) fn names(&self, wanted: impl Fn(&Student) -> bool) -> Option<String> {
        let matching: Vec<_> = self
            .students
            .iter()
            .filter(|student| wanted(student))
            .collect();
        (!matching.is_empty()).then(|| {
            flag::list(
                matching.iter().map(|student| student.label()),
                matching.len(),
            )
        })
    }
}

/// Returns whether the student's identifier is a number that has a meaning only within one LMS.
pub(super) fn has_internal_id(student: &Student) -> bool {
    student.submission.download().is_some()
}

/// Describes a student's flags in a sentence, for an import that has no column for them.
fn flags_in_words(student: &Student) -> Option<String> {
    let flags = joined(student.flags.iter());
    (!flags.is_empty()).then(|| format!("{}: {flags}.", student.label()))
}

/// Returns the student number and the user name, either of which may be empty.
fn brightspace_ids(student: &Student) -> [&str; 2] {
    let login = column(student, &["username"]).unwrap_or_default();
    let is_number = |id: &&str| *id != login && !id.contains('@') && !has_internal_id(student);
    let number = column(student, &ORG_DEFINED_ID).or_else(|| Some(student.id()).filter(is_number));
    [number.unwrap_or_default(), login]
}
