//! Decides which column of a table identifies its students.
//!
//! A known heading settles the question if there is one. Otherwise the choice depends on the
//! values: a column of identifiers looks like ids, differs between students, and holds neither
//! dates nor row numbers. The strongest evidence is a column that agrees with the ids inside the
//! result codes. If the choice remains unclear, the [`Decision`] lists candidates for the
//! instructor.

use super::headings::Header;
use super::person::{self, Person};
use super::table::TableRow;
use crate::assignment::Learner;
use std::collections::BTreeSet;

/// The number of columns that are searched for identifiers.
const MAX_COLUMNS: usize = 64;

/// Which column holds the student ids. All fields are column indices.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Decision {
    pub(super) used: Option<usize>,
    /// The columns that must not be taken for identifiers.
    pub(super) ignored: Vec<usize>,
    /// The columns among which the instructor should choose. Empty if the choice is clear.
    pub(super) candidates: Vec<usize>,
}

/// The rows of a table, without its header.
pub(super) struct Body<'a> {
    pub(super) rows: &'a [TableRow],
    /// The multi-cell rows that contain a result code, each with the student named in that code.
    pub(super) with_code: Vec<(&'a TableRow, Learner)>,
}

impl Body<'_> {
    /// Chooses the column of identifiers by its heading, or else by the form of its values.
    pub(super) fn decide(&self, header: Option<&Header>) -> Decision {
        let headed = header.and_then(|header| self.by_heading(header));
        headed.unwrap_or_else(|| self.by_shape(header.is_some()))
    }

    /// Chooses among the columns with known headings. Returns `None` if those columns are all
    /// empty.
    fn by_heading(&self, header: &Header) -> Option<Decision> {
        let mut decision = Decision::default();
        for mut columns in header.id_columns() {
            columns.truncate(MAX_COLUMNS);
            columns.retain(|column| self.values(*column).next().is_some());
            let Some(&first) = columns.first() else {
                continue;
            };
            // A column headed just `ID` may only number the rows.
            if header.is_plain_id(first) && self.is_serial(first) && !self.is_in_codes(first) {
                decision.ignored.push(first);
                decision.candidates.push(first);
                continue;
            }
            // Further columns of this kind are rivals only if their values differ from the first.
            columns.retain(|column| *column == first || self.differ(first, *column));
            if columns.len() + decision.candidates.len() > 1 {
                decision.candidates.extend(columns);
            }
            decision.used = Some(first);
            break;
        }
        Some(decision).filter(|decision| *decision != Decision::default())
    }

    /// Chooses a column by the form of its values, when no heading names an identifier.
    fn by_shape(&self, has_header: bool) -> Decision {
        // Classify the columns: mail addresses, other ids, and row numbers.
        let has_ids = |number: &usize| self.is_usual(|row, _| person::is_id(row.cell(*number)));
        let has_mail = |number: &usize| self.values(*number).any(|value| value.contains('@'));
        let (mail_columns, number_columns): (Vec<_>, Vec<_>) =
            (0..MAX_COLUMNS).filter(has_ids).partition(has_mail);
        let serial_columns: Vec<_> = (0..MAX_COLUMNS)
            .filter(|column| self.is_serial(*column))
            .collect();
        let student_count = self.students();
        let is_plausible = |number: &usize| {
            !serial_columns.contains(number)
                && !self.values(*number).all(person::is_date)
                && 2 * self.distinct(*number) > student_count
        };
        // Below an unknown heading, a number may as well be a score.
        let mut plausible = number_columns.clone();
        plausible.retain(|column| !has_header && is_plausible(column));
        if plausible.is_empty() {
            plausible.extend(mail_columns.iter().copied().filter(is_plausible));
        }
        // A column that agrees with the ids in the codes wins. Otherwise the first plausible column
        // is used, and any doubt is reported through the candidates.
        let confirmed = number_columns
            .iter()
            .copied()
            .find(|number| self.is_in_codes(*number));
        let used = confirmed.or_else(|| plausible.first().copied());
        let candidates = match used {
            _ if confirmed.is_some() => Vec::new(),
            None => number_columns.clone(),
            Some(used) if plausible.len() > 1 || self.distinct(used) < student_count => plausible,
            Some(_) => Vec::new(),
        };
        // In a table without a header, every other column that looks like ids is ignored.
        let shared_mail_columns = mail_columns.into_iter().filter(|mail| !is_plausible(mail));
        let rejected = number_columns
            .into_iter()
            .chain(shared_mail_columns)
            .chain(serial_columns.clone());
        Decision {
            used,
            ignored: rejected
                .filter(|number| !has_header && Some(*number) != used)
                .collect(),
            candidates,
        }
    }

    /// Returns the cells of a column that are not blank, in the rows that have a code.
    fn values(&self, column: usize) -> impl Iterator<Item = &str> {
        let cells = self.with_code.iter().map(move |(row, _)| row.cell(column));
        cells.filter(|cell| !super::headings::is_blank(cell))
    }

    /// Counts the different values in a column. Each blank cell counts as a value of its own.
    fn distinct(&self, column: usize) -> usize {
        let blank = self.with_code.len() - self.values(column).count();
        blank + self.values(column).collect::<BTreeSet<_>>().len()
    }

    /// Counts the different students by the names in the rows, or else in their codes.
    fn students(&self) -> usize {
        let names = self.with_code.iter().map(|(row, learner)| {
            let listed = Person::in_cells(&row.cells).name;
            listed.as_ref().unwrap_or(&learner.name).to_lowercase()
        });
        let names: BTreeSet<_> = names.filter(|name| !name.is_empty()).collect();
        names.len()
    }

    /// Returns whether a condition holds for more than half of the rows that have a code.
    fn is_usual(&self, holds: impl Fn(&TableRow, &Learner) -> bool) -> bool {
        let rows = self.with_code.iter();
        2 * rows.filter(|(row, learner)| holds(row, learner)).count() > self.with_code.len()
    }

    /// Returns whether most codes hold the identifier that their row has in this column.
    fn is_in_codes(&self, column: usize) -> bool {
        self.is_usual(|row, learner| !learner.id.is_empty() && same(row.cell(column), &learner.id))
    }

    /// Returns whether two columns have different values in some row where both are filled.
    fn differ(&self, one: usize, other: usize) -> bool {
        self.with_code.iter().any(|(row, _)| {
            let cells = [row.cell(one), row.cell(other)];
            !cells.contains(&"") && !same(cells[0], cells[1])
        })
    }

    /// Returns whether a column holds row numbers, allowing for reordering and for up to half the
    /// rows being deleted.
    fn is_serial(&self, column: usize) -> bool {
        let cells = self.rows.iter().map(|row| row.cell(column));
        let numbers: Vec<u64> = cells.filter_map(|cell| cell.parse().ok()).collect();
        let distinct: BTreeSet<_> = numbers.iter().collect();
        distinct.len() == numbers.len()
            && numbers.len() >= self.values(column).count().max(2)
            && numbers
                .iter()
                .all(|number| *number <= 2 * numbers.len() as u64)
    }
}

/// Returns whether two identifiers are equal. Leading zeros are ignored, because spreadsheets drop
/// them.
fn same(one: &str, other: &str) -> bool {
    let [one, other] = [one, other].map(|id| id.trim_start_matches('0'));
    one.eq_ignore_ascii_case(other)
}
