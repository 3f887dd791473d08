//! Remembers the table row that a submission came from, so that the instructor can choose which
//! column identifies the students.
//!
//! Each submission from a table keeps a [`TableRecord`], and all rows of the table share one
//! [`Layout`]. If the choice of the id column was unclear, [`Ambiguity::find`] reports the
//! candidates. [`Submission::identify_by`] then applies the instructor's choice without reading the
//! file again.

use super::id_column::Decision;
use super::{Submission, headings};
use quorumscope_engine::t;
use std::fmt::{self, Display};
use std::sync::Arc;

/// A table's headings and the roles of its columns, shared by all its rows.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Layout {
    /// The cells of the header row, or an empty list if there is no header.
    pub(crate) headings: Vec<String>,
    pub(crate) worksheet: Option<Worksheet>,
    pub(super) decision: Decision,
}

/// The indices of the columns of Moodle's grading worksheet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Worksheet {
    pub(crate) id: usize,
    pub(crate) grade: usize,
    pub(crate) maximum: usize,
    pub(crate) modified: usize,
    pub(super) status: Option<usize>,
}

/// A row of a table.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct TableRecord {
    pub(crate) layout: Arc<Layout>,
    pub(super) cells: Vec<String>,
}

impl TableRecord {
    /// Returns the value in a column. A placeholder such as `-` is returned as an empty text.
    pub(crate) fn cell(&self, column: usize) -> &str {
        let cell = self
            .cells
            .get(column)
            .filter(|cell| !headings::is_blank(cell));
        cell.map_or("", String::as_str)
    }

    /// Returns the index of the column with this 1-based number or this heading.
    pub(crate) fn find(&self, column: &str) -> Option<usize> {
        let wanted = column.trim().to_lowercase();
        let headings = &self.layout.headings;
        let index = wanted
            .parse::<usize>()
            .ok()
            .and_then(|number| number.checked_sub(1));
        let index = index.filter(|index| *index < self.cells.len().max(headings.len()));
        index.or_else(|| {
            headings
                .iter()
                .position(|heading| heading.to_lowercase() == wanted)
        })
    }

    /// Describes a column for the instructor: by its heading if that is unambiguous, and otherwise
    /// by its number.
    fn column(&self, index: usize) -> Column {
        let headings = &self.layout.headings;
        let number = (index + 1).to_string();
        let is_unique = |text: &&String| !text.is_empty() && self.find(text) == Some(index);
        Column {
            name: headings
                .get(index)
                .filter(is_unique)
                .cloned()
                .unwrap_or(number),
            example: self.cell(index).into(),
        }
    }
}

/// A column that may identify the students.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Column {
    /// The column's heading, or else its number, as [`Submission::identify_by`] takes it.
    pub name: String,
    /// The column's value in the first row.
    pub example: String,
}

impl Display for Column {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let name = self.name.clone();
        let example = self.example.clone();
        f.write_str(&t!("column {some} ({by})", some = name, by = example))
    }
}

/// A table in which it is not clear which column identifies the students.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Ambiguity {
    /// The file that holds the table.
    pub file: String,
    /// The columns that may hold the student ids.
    pub candidates: Vec<Column>,
    /// The column that is used unless the instructor chooses another.
    pub used: Option<Column>,
}

impl Ambiguity {
    /// Finds each ambiguous table among these submissions that lacks the `chosen` column.
    #[must_use]
    pub fn find(submissions: &[Submission], chosen: Option<&str>) -> Vec<Self> {
        let rows = submissions.iter();
        let rows = rows.filter_map(|row| Some((&row.file, row.record.as_deref()?)));
        let mut tables: Vec<_> = rows.collect();
        // The rows of a table are adjacent and share one layout, so this keeps the first row of
        // each table.
        tables.dedup_by(|(_, one), (_, other)| Arc::ptr_eq(&one.layout, &other.layout));
        let ambiguity = |(file, record): (&String, &TableRecord)| {
            let Decision {
                used, candidates, ..
            } = &record.layout.decision;
            let is_chosen = chosen.is_some_and(|column| record.find(column).is_some());
            (!is_chosen && !candidates.is_empty()).then(|| Self {
                file: file.clone(),
                candidates: candidates
                    .iter()
                    .map(|candidate| record.column(*candidate))
                    .collect(),
                used: used.map(|index| record.column(index)),
            })
        };
        tables.into_iter().filter_map(ambiguity).collect()
    }
}

impl Display for Ambiguity {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let candidates: Vec<_> = self.candidates.iter().map(Column::to_string).collect();
        let file = self.file.clone();
        let listed = candidates.join(", ");
        f.write_str(
            &match self.used.as_ref().map(|column| column.name.clone()) {
                None => t!(
                    "{from}: no column is used as the id. Possible: {some}.",
                    from = file,
                    some = listed
                ),
                Some(_) if candidates.len() == 1 => t!(
                    "{from}: {some} is used as the id, but different names share a value in it.",
                    from = file,
                    some = listed
                ),
                Some(used) => t!(
                    "{from}: several columns may hold the id: {some}. Column {by} is used.",
                    from = file,
                    some = listed,
                    by = used
                ),
            },
        )
    }
}

impl Submission {
    /// Returns the submission's row, if it comes from a grading worksheet.
    pub(crate) fn worksheet_row(&self) -> Option<&Arc<TableRecord>> {
        let row = self.record.as_ref();
        row.filter(|row| row.layout.worksheet.is_some())
    }

    /// Returns whether a grading worksheet says that the student has not submitted this work yet.
    pub(crate) fn is_draft(&self) -> bool {
        self.record.as_ref().is_some_and(|row| {
            let status = row.layout.worksheet.and_then(|sheet| sheet.status);
            status.is_some_and(|column| headings::is_draft(row.cell(column)))
        })
    }

    /// Returns an identifier that stays the same for the student in every week. A worksheet's
    /// `Participant 5` is valid in one assignment only, so the mail address is preferred to it.
    pub(crate) fn lasting_id(&self) -> Option<&str> {
        let id = self.id.as_deref()?;
        let is_participant = self.record.as_ref().is_some_and(|row| {
            let sheet = row.layout.worksheet;
            sheet.is_some_and(|sheet| row.cell(sheet.id) == id)
        });
        let mut values = self.columns.iter().map(|(_, value)| value.as_str());
        Some(
            values
                .find(|value| is_participant && value.contains('@'))
                .unwrap_or(id),
        )
    }

    /// Takes the student's identifier from the column with this heading or 1-based number.
    ///
    /// Returns `false`, and changes nothing, if the submission is not from a table with such a
    /// column.
    pub fn identify_by(&mut self, column: &str) -> bool {
        let record = self.record.as_deref();
        let Some((record, index)) = record.and_then(|record| Some((record, record.find(column)?)))
        else {
            return false;
        };
        let id = headings::without_hash(record.cell(index));
        let layout = &record.layout;
        self.id = (!id.is_empty()).then(|| id.into());
        if let Some(heading) = layout
            .headings
            .get(index)
            .filter(|heading| !heading.is_empty())
        {
            let has_columns = !self.columns.is_empty();
            // An import must not find the student by a column that the instructor has rejected.
            let rivals = layout.decision.candidates.iter();
            let rivals: Vec<_> = rivals
                .filter_map(|rival| layout.headings.get(*rival))
                .collect();
            self.columns
                .retain(|(other, _)| other != heading && !rivals.contains(&other));
            if has_columns {
                self.columns.push((heading.clone(), id.into()));
            }
        }
        true
    }
}
