//! Fills in Moodle's grading worksheet.

use super::{Gradebook, Lms, Student};
use crate::intake::record::{Record, Worksheet};
use quorumscope_engine::t;

const DECIMAL_SIGNS: [char; 2] = ['.', ','];

impl Gradebook {
    pub(super) fn worksheet(&self) -> Option<(&Record, Worksheet)> {
        self.students.iter().find_map(worksheet_row)
    }

    /// The worksheet up to its maximum grade, and the grade's date. Feedback is left out, because
    /// its upload would replace what has been written since.
    pub(super) fn worksheet_rows(&self) -> Vec<Vec<String>> {
        let Some((first, sheet)) = self.worksheet() else {
            return Vec::new();
        };
        let mut kept: Vec<_> = first.layout.headings.iter().enumerate().collect();
        kept.retain(|(it, _)| *it <= sheet.grade + 1 || [sheet.id, sheet.modified].contains(it));
        let mut rows = vec![kept.iter().map(|(_, it)| (*it).clone()).collect()];
        for student in self.imported(Lms::MoodleWorksheet) {
            if let (Some((record, _)), Some(grade)) = (worksheet_row(student), self.grade(student))
            {
                let cells = kept.iter().map(|(index, _)| match *index == sheet.grade {
                    true => written_like(grade, record.cell(sheet.grade + 1)),
                    false => record.cell(*index).into(),
                });
                rows.push(cells.collect());
            }
        }
        rows
    }

    pub(super) fn worksheet_notes(&self) -> Vec<String> {
        let mut notes = Vec::new();
        let maximum = self.worksheet().map(|(row, it)| row.cell(it.grade + 1));
        if maximum.is_some_and(|maximum| hundredths(maximum).is_none()) {
            notes.push(t!("The worksheet has no maximum grade in points. Set one in the assignment, and download it again.").into());
        }
        if let Some(some) = self.names(|student| self.has_higher_grade(student)) {
            notes.push(t!(
                "Left out of the gradebook, because the worksheet has a higher grade: {some}.",
                some
            ));
        }
        let rises = |student: &Student| self.grades(student).is_some_and(|(old, new)| old < new);
        if let Some(some) = self.names(rises) {
            notes.push(t!(
                "The upload replaces a different grade for {some}.",
                some
            ));
        }
        notes
    }

    /// Whether an upload would lower a grade, which an instructor may have raised by hand.
    pub(super) fn has_higher_grade(&self, student: &Student) -> bool {
        self.grades(student).is_some_and(|(old, new)| old > new)
    }

    /// The student's share of the worksheet's maximum grade, in hundredths.
    fn grade(&self, student: &Student) -> Option<u64> {
        let (row, sheet) = worksheet_row(student).filter(|_| self.has_points(student))?;
        let (points, possible) = (self.total(student)? as u64, self.possible().max(1) as u64);
        let maximum = hundredths(row.cell(sheet.grade + 1))?;
        Some((points * maximum + possible / 2) / possible)
    }

    /// The grade in the worksheet and the new one, if there are both.
    fn grades(&self, student: &Student) -> Option<(u64, u64)> {
        let (row, sheet) = worksheet_row(student)?;
        hundredths(row.cell(sheet.grade)).zip(self.grade(student))
    }
}

pub(super) fn worksheet_row(student: &Student) -> Option<(&Record, Worksheet)> {
    let record = student.submission.record.as_deref()?;
    Some((record, record.layout.worksheet?))
}

/// Reads a grade such as `3,50`.
fn hundredths(grade: &str) -> Option<u64> {
    let (whole, fraction) = grade.split_once(DECIMAL_SIGNS).unwrap_or((grade, ""));
    let fraction: u8 = format!("{fraction:0<2.2}").parse().ok()?;
    Some(u64::from(whole.parse::<u32>().ok()?) * 100 + u64::from(fraction))
}

/// A grade with the decimal sign of the `maximum`, since Moodle reads it in its own language.
fn written_like(hundredths: u64, maximum: &str) -> String {
    let sign = maximum.matches(DECIMAL_SIGNS).next().unwrap_or(".");
    match (hundredths / 100, hundredths % 100) {
        (whole, 0) => whole.to_string(),
        (whole, fraction) => format!("{whole}{sign}{fraction:02}"),
    }
}
