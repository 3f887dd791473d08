//! Finds the submissions in rows of cells: each code with its student, and each student without a
//! code.
//!
//! Every file format ends up here as a list of [`TableRow`]s. The rows are first searched for
//! codes. The best header above the first code, and the values below it, then decide which columns
//! identify the students. Without a header, the student is guessed from the form of the cells.

use super::headings::{self, Header};
use super::id_column::Body;
use super::person::{self, Person};
use super::record::{Layout, TableRecord};
use super::scan::{self, FoundCode};
use super::{Content, Submission, html};
use crate::assignment::Learner;
use percent_encoding::percent_decode_str;
use std::sync::Arc;

/// The separator that joins the cells of a row, so that no code continues in the next cell.
const BETWEEN_CELLS: &str = "|";
/// The invisible characters that editors put into a long word where it may be broken.
const INVISIBLE: [char; 4] = ['\u{ad}', '\u{200b}', '\u{2060}', '\u{feff}'];

/// A row of a table, or a line of a text.
pub(super) struct TableRow {
    pub(super) number: usize,
    pub(super) cells: Vec<String>,
}

impl TableRow {
    pub(super) fn new(number: usize, cells: impl IntoIterator<Item = impl AsRef<str>>) -> Self {
        let cells = cells.into_iter();
        let cells = cells.map(|cell| cell.as_ref().trim().into()).collect();
        Self { number, cells }
    }

    pub(super) fn filled(&self) -> impl Iterator<Item = &String> {
        self.cells.iter().filter(|cell| !cell.is_empty())
    }

    pub(super) fn cell(&self, column: usize) -> &str {
        self.cells.get(column).map_or("", String::as_str)
    }

    /// Returns a copy of this row without the identifiers in these columns.
    fn without(&self, columns: &[usize]) -> Self {
        let cells = self.cells.iter().enumerate();
        let cells = cells.map(|(index, cell)| {
            if columns.contains(&index) && person::is_id(cell) {
                ""
            } else {
                cell.as_str()
            }
        });
        Self::new(self.number, cells)
    }

    /// Returns the row's cells as one text, without markup and escapes.
    fn text(&self) -> String {
        let plain = |cell: &String| {
            let mut text = if cell.contains(['<', '&']) {
                html::fragment(cell)
            } else {
                cell.clone()
            };
            // Decode twice, because a mail filter encodes a link once more when it wraps the link
            // in its own.
            for _ in 0..2 {
                text = percent_decode_str(&text).decode_utf8_lossy().into();
            }
            text.replace(INVISIBLE, "")
        };
        let cells: Vec<String> = self.filled().map(plain).collect();
        cells.join(BETWEEN_CELLS)
    }

    /// Guesses the student from the cells' contents, for a row with a result code but no header.
    fn person_by_shape(&self) -> Person {
        let is_code_or_id = |cell: &String| scan::is_code_like(cell) || person::is_id(cell);
        if self.filled().count() > 1 && self.filled().any(is_code_or_id) {
            Person::in_cells(&self.cells)
        } else {
            Person::before_code(&self.text())
        }
    }

    /// Returns the student in this row according to `header`, or `None` for a note, a total or a
    /// repeated header.
    fn listed(&self, header: &Header, headings: &Self) -> Option<Person> {
        let first_cell = self.filled().next()?;
        let may_stand_alone = person::is_id(first_cell)
            || !header.has_id() && self.cells.len() > 1 && person::is_name(first_cell);
        let is_student = (may_stand_alone || self.filled().count() > 1)
            && !headings::is_summary(first_cell)
            && self.cells != headings.cells;
        Some(header.person(&self.cells)).filter(|person| is_student && person.is_known())
    }
}

/// The codes that begin in a row.
#[derive(Default)]
struct RowCodes {
    found: Vec<FoundCode>,
    /// Whether a code from an earlier row continues in this row.
    continued: bool,
}

impl RowCodes {
    /// Returns what was handed in. A link and its text, which may be shortened, count once.
    fn contents(&self) -> Vec<Content> {
        let intact = self.found.iter().filter(|code| is_intact(code));
        let mut intact: Vec<&String> = intact.map(|code| &code.data).collect();
        intact.sort_unstable();
        // In sorted order, an intact code that begins with this code comes directly at or after its
        // position.
        let shortened = |code: &FoundCode| {
            let next = intact.get(intact.partition_point(|intact_data| **intact_data < code.data));
            next.is_some_and(|intact_data| intact_data.starts_with(&code.data))
        };
        let has_intact = !intact.is_empty();
        let counts = |code: &&FoundCode| {
            is_intact(code) || !(has_intact && (code.is_run || shortened(code)))
        };
        let found = self.found.iter().filter(counts);
        let mut contents: Vec<Content> = found.map(|code| code.content.clone()).collect();
        contents.dedup();
        contents
    }
}

const fn is_intact(found: &FoundCode) -> bool {
    matches!(found.content, Content::Code(..))
}

/// Returns the codes of each row. All rows are searched as one text, because a code may span
/// several rows.
fn codes(rows: &[TableRow]) -> Vec<RowCodes> {
    let mut text = String::new();
    let mut starts = Vec::new();
    for row in rows {
        starts.push(text.len());
        text += &row.text();
        text.push('\n');
    }
    let row_at = |offset: usize| starts.partition_point(|start| *start <= offset) - 1;
    let mut by_row: Vec<RowCodes> = rows.iter().map(|_| RowCodes::default()).collect();
    for found in scan::codes(&text) {
        let first_row = row_at(found.span.start);
        let last_row = row_at(found.span.end);
        for codes in &mut by_row[first_row + 1..=last_row] {
            codes.continued = true;
        }
        by_row[first_row].found.push(found);
    }
    by_row
}

/// Finds the header: the row with the most known headings above the first intact code. Returns it
/// with its index.
fn header(rows: &[TableRow], codes: &[RowCodes]) -> Option<(usize, Header)> {
    let above = codes
        .iter()
        .take_while(|code| !code.found.iter().any(is_intact));
    // Reversing makes the earliest row win a tie.
    let rows = rows[..above.count()].iter().enumerate().rev();
    let headers = rows.filter_map(|(index, row)| Some((index, Header::of(&row.cells)?)));
    headers.max_by_key(|(_, header)| header.known())
}

/// Works out a table's layout, and corrects `header` by what the rows below it hold.
fn layout(rows: &[TableRow], codes: &[RowCodes], header: &mut Option<(usize, Header)>) -> Layout {
    let body_start = header.as_ref().map_or(0, |(index, _)| index + 1);
    let below = rows.iter().zip(codes).skip(body_start);
    let with_code = below
        .filter(|(row, _)| row.cells.len() > 1)
        .filter_map(|(row, codes)| {
            Some(match &codes.found.first()?.content {
                Content::Code(progress, _) => (row, Learner::of(&progress.who)),
                _ => (row, Learner::default()),
            })
        });
    let body = Body {
        rows: &rows[body_start..],
        with_code: with_code.collect(),
    };
    let decision = body.decide(header.as_ref().map(|(_, header)| header));
    let mut headings = Vec::new();
    if let Some((index, header)) = header {
        header.apply(&decision, &rows[*index]);
        headings.clone_from(&rows[*index].cells);
    } else if let Some((first_code_row, _)) = body.with_code.first() {
        // Keep a header in an unknown language, because it still lets the instructor name a column.
        let mut above = rows
            .iter()
            .take_while(|row| row.number < first_code_row.number);
        let width = first_code_row.filled().count();
        let head = above.find(|row| row.filled().count() >= width);
        let head = head.filter(|head| !head.filled().any(|cell| person::is_id(cell)));
        headings.extend(head.into_iter().flat_map(|row| row.cells.clone()));
    }
    Layout {
        worksheet: headings::worksheet(&headings),
        headings,
        decision,
    }
}

/// Returns the submissions in the rows of a file.
pub(super) fn submissions(file: &str, rows: &[TableRow]) -> Vec<Submission> {
    let codes = codes(rows);
    let mut header = header(rows, &codes);
    let layout = Arc::new(layout(rows, &codes, &mut header));
    let ignored = &layout.decision.ignored;
    // Without a header, the rows with a code show in which column the identifiers are.
    let mut with_code = rows
        .iter()
        .zip(&codes)
        .filter(|pair| !pair.1.found.is_empty());
    let id_column = with_code.find_map(|(row, _)| {
        let id = row.without(ignored).person_by_shape().id?;
        row.cells.iter().position(|cell| *cell == id)
    });
    let body_start = header.as_ref().map_or(0, |(index, _)| index + 1);
    let mut found = Vec::new();
    for (row, codes) in rows.iter().zip(&codes).skip(body_start) {
        let mut contents = codes.contents();
        // Find the row's student. The cases depend on whether there is a header, and on whether the
        // row lacks a code.
        let person = match (&header, contents.is_empty()) {
            (_, true) if codes.continued => None,
            (Some((index, header)), true) => row.listed(header, &rows[*index]),
            (Some((_, header)), false) if row.cells.len() > 1 => Some(header.person(&row.cells)),
            (None, true) => id_column
                .and_then(|column| row.cells.get(column))
                .filter(|cell| person::is_id(cell))
                .map(|_| Person::in_cells(&row.without(ignored).cells)),
            (_, false) => Some(row.without(ignored).person_by_shape()),
        };
        let Some(person) = person else {
            continue;
        };
        if contents.is_empty() {
            contents.push(Content::Missing);
        }
        let record = (row.cells.len() > 1).then(|| {
            Arc::new(TableRecord {
                layout: Arc::clone(&layout),
                cells: row.cells.clone(),
            })
        });
        let submission = |content| Submission {
            record: record.clone(),
            ..Submission::new(file, Some(row.number), person.clone(), content)
        };
        found.extend(contents.into_iter().map(submission));
    }
    found
}
