//! Fills in Moodle's grading worksheet.
//!
//! A worksheet is a table that Moodle exports for one assignment, and that the instructor uploads
//! again with grades. This module scales each student's points to the assignment's maximum grade. A
//! grade that the worksheet already has is changed only on request, because the instructor may have
//! set it by hand.

mod values;

use super::{Gradebook, Lms, Student};
use crate::intake::record::{TableRecord, Worksheet};
use quorumscope_engine::t;
use std::collections::{BTreeMap, BTreeSet};
use values::{Decimal, portable_date};

impl Gradebook {
    /// Returns whether a worksheet already has a grade for a student who has points.
    #[must_use]
    pub fn has_existing_grades(&self) -> bool {
        let mut students = self.students.iter();
        students.any(|student| self.has_points(student) && existing_grade(student).is_some())
    }

    /// Replaces the grades that a worksheet already has. By default their students get no row,
    /// because the instructor may have set those grades by hand. In the other formats, this method
    /// includes the students with [missing work](Self::has_missing_work).
    pub const fn replace_grades(&mut self) {
        self.replaces_grades = true;
    }

    /// Returns whether the student's existing grade is left as it is.
    pub(super) fn keeps_grade(&self, student: &Student) -> bool {
        !self.replaces_grades && existing_grade(student).is_some()
    }

    /// Returns the first row of any worksheet, with the positions of its columns. The output uses
    /// that row's headings.
    pub(super) fn worksheet(&self) -> Option<(&TableRecord, Worksheet)> {
        self.students.iter().flat_map(rows).next()
    }

    /// Returns why the worksheets cannot be filled in, or `None` if they can.
    pub(super) fn worksheet_error(&self) -> Option<String> {
        if self.has_several_assignments {
            return Some(t!("The grading worksheets belong to different assignments. Mark one worksheet at a time, or choose another form of the gradebook.").into());
        }
        let mut maximums = self
            .students
            .iter()
            .flat_map(rows)
            .map(|(row, sheet)| row.cell(sheet.maximum));
        let unreadable = maximums.find(|maximum| Decimal::read(maximum).is_none())?;
        Some(if Decimal::is_ambiguous(unreadable) {
            t!(
                "The worksheet's maximum grade, {some}, may have decimals or a thousands separator. Write it with two decimals, such as 100.00.",
                some = unreadable
            )
        } else {
            t!("The worksheet has no maximum grade in points. Set one in the assignment, and download it again.").into()
        })
    }

    /// Returns the filled-in worksheet, with the columns up to the maximum grade and the grade's
    /// date. The feedback is left out, because uploading it would replace what has been written
    /// since.
    pub(super) fn worksheet_rows(&self) -> Vec<Vec<String>> {
        let Some((first_row, sheet)) = self.worksheet() else {
            return Vec::new();
        };
        let headings = &first_row.layout.headings;
        let mut kept_columns = Vec::from_iter(0..headings.len());
        // In Moodle's own order of the columns, the feedback comes after the grade.
        let has_moodle_order = sheet.maximum == sheet.grade + 1;
        let needed = [sheet.id, sheet.grade, sheet.maximum, sheet.modified];
        kept_columns
            .retain(|column| has_moodle_order && *column < sheet.grade || needed.contains(column));
        let mut table = vec![Vec::from_iter(
            kept_columns.iter().map(|column| headings[*column].clone()),
        )];
        for student in self.imported(Lms::MoodleWorksheet) {
            let row = rows(student).find(|(row, _)| row.layout.headings == *headings);
            let (Some((row, _)), Some(grade)) = (row, self.grade(student)) else {
                continue;
            };
            let cell = |column: &usize| {
                if *column == sheet.grade {
                    grade.to_string()
                } else if *column == sheet.modified {
                    rows(student)
                        .map(|(row, sheet)| date(row, sheet))
                        .max()
                        .unwrap_or_default()
                } else {
                    row.cell(*column).into()
                }
            };
            table.push(kept_columns.iter().map(cell).collect());
        }
        table
    }

    /// Returns notes that name every student who has both points and a grade in the worksheet.
    pub(super) fn worksheet_notes(&self) -> Vec<String> {
        let mut notes = Vec::new();
        let mut unchanged = Vec::new();
        for student in &self.students {
            let (Some(old), Some(new)) = (existing_grade(student), self.grade(student)) else {
                continue;
            };
            let label = student.label();
            if Decimal::read(old).is_some_and(|old| old.hundredths == new.hundredths) {
                unchanged.push(label);
                continue;
            }
            notes.push(if self.replaces_grades {
                t!(
                    "The upload changes the grade of {by} from {old} to {new}.",
                    by = label,
                    old,
                    new
                )
            } else {
                t!(
                    "{by} keeps the grade {old} that the worksheet has. The code earns {new}.",
                    by = label,
                    old,
                    new
                )
            });
        }
        if !unchanged.is_empty() {
            notes.push(t!(
                "The worksheet already has the grade that the code earns for these students: {some}.",
                some = unchanged.join(", ")
            ));
        }
        notes
    }

    /// Scales the student's points to the worksheet's maximum grade.
    fn grade(&self, student: &Student) -> Option<Decimal> {
        let (row, sheet) = rows(student).next().filter(|_| self.has_points(student))?;
        let points = self.total(student)? as u64;
        let possible = self.possible().max(1) as u64;
        let maximum = Decimal::read(row.cell(sheet.maximum))?;
        Some(Decimal {
            // Cap the points. An earlier version of a chapter may have had more steps, and Moodle
            // skips a grade above the maximum. Adding half the divisor rounds to the nearest
            // hundredth.
            hundredths: (points.min(possible) * maximum.hundredths + possible / 2) / possible,
            ..maximum
        })
    }
}

/// Returns the student's rows in all worksheets, each with the positions of its columns.
fn rows(student: &Student) -> impl Iterator<Item = (&TableRecord, Worksheet)> {
    let rows = student.worksheet_rows.iter();
    rows.filter_map(|row| Some((&**row, row.layout.worksheet?)))
}

/// Returns the date on which a row's grade was last changed, or an empty text if it never was.
fn date(row: &TableRecord, sheet: Worksheet) -> String {
    let date = row.cell(sheet.modified);
    portable_date(date).unwrap_or_else(|| date.into())
}

/// Returns the student's latest grade in any worksheet, whether or not it is a number.
fn existing_grade(student: &Student) -> Option<&str> {
    let graded = rows(student).filter(|(row, sheet)| !row.cell(sheet.grade).is_empty());
    let (row, sheet) = graded.max_by_key(|(row, sheet)| date(row, *sheet))?;
    Some(row.cell(sheet.grade))
}

/// Returns whether the worksheets belong to different assignments, rather than being downloads of
/// one assignment at different times. `class` holds all marked submissions of each student.
///
/// A worksheet does not name its assignment. But each assignment numbers its participants anew, and
/// has its own maximum grade and its own lessons.
pub(super) fn has_several_assignments(class: &[Vec<Student>]) -> bool {
    let mut maximums = BTreeSet::new();
    let mut lessons_by_file: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    for submissions in class {
        let mut participants = BTreeSet::new();
        for code in submissions {
            for (row, sheet) in rows(code) {
                participants.insert(row.cell(sheet.id));
                let maximum = Decimal::read(row.cell(sheet.maximum));
                maximums.extend(maximum.map(|maximum| maximum.hundredths));
                for mark in code.marks.iter().filter(|_| !code.has_only_unknown_steps()) {
                    let lessons = lessons_by_file.entry(&code.submission.file).or_default();
                    lessons.insert(&mark.lesson);
                }
            }
        }
        // A student with two participant numbers appears in two assignments.
        if participants.len() > 1 {
            return true;
        }
    }
    let files = || lessons_by_file.values();
    maximums.len() > 1
        || files().any(|one| files().any(|other_lessons| one.is_disjoint(other_lessons)))
}
