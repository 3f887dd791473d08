//! Splits a text into rows and cells, at the separator that the text seems to use.
//!
//! Exports use tabs, semicolons, commas or bars. Each separator is tried on the first rows, and the
//! winner is the one that reveals the most known headings, codes and student ids.

use super::headings::Header;
use super::table::TableRow;
use super::{person, scan};
use csv::{ReaderBuilder, StringRecord};

const SEPARATORS: [u8; 4] = *b"\t;,|";
/// The number of rows from which the separator is chosen.
const SAMPLE: usize = 200;

/// Splits a text with LF line ends into rows. If the text is not a table, each line becomes a row
/// of one cell.
pub(super) fn rows(text: &str) -> Vec<TableRow> {
    let scored = SEPARATORS.map(|separator| (score(&split(text, separator, SAMPLE)), separator));
    // `max_by_key` returns the last of equal maximums, so reversing favours the earlier separators.
    match scored.into_iter().rev().max_by_key(|(score, _)| *score) {
        Some((score, separator)) if score > (0, 0) => split(text, separator, usize::MAX),
        _ => (1..)
            .zip(text.lines())
            .map(|(number, line)| TableRow::new(number, [line]))
            .collect(),
    }
}

/// Scores how table-like the rows are: the number of known headings, then of cells with a result
/// code or student id.
fn score(rows: &[TableRow]) -> (usize, usize) {
    let headers = rows.iter().filter_map(|row| Header::of(&row.cells));
    let multi_cell_rows = rows.iter().filter(|row| row.cells.len() > 1);
    let cells = multi_cell_rows.flat_map(|row| &row.cells);
    let telling_cells = cells.filter(|cell| scan::is_code_like(cell) || person::is_id(cell));
    let known_headings = headers.map(|header| header.known()).max();
    (known_headings.unwrap_or(0), telling_cells.count())
}

/// Splits off the first `max_rows` rows at `separator`. A quotation mark that is never closed
/// affects only its own line.
fn split(text: &str, separator: u8, max_rows: usize) -> Vec<TableRow> {
    let mut builder = ReaderBuilder::new();
    builder.has_headers(false).flexible(true);
    builder.delimiter(separator);
    let mut reader = builder.from_reader(text.as_bytes());
    let mut rows = Vec::new();
    let mut record = StringRecord::new();
    // `origin` is the offset at which the CSV reader started; `end` and `line` are the offset and
    // line number after the last row.
    let mut origin = 0;
    let mut end = 0;
    let mut line = 1;
    while rows.len() < max_rows && reader.read_record(&mut record).unwrap_or(false) {
        let consumed = &text[end..origin + reader.position().byte() as usize];
        let mut raw = consumed.trim_start_matches('\n');
        let empty_lines = consumed.len() - raw.len();
        // A cell may span lines only if the source has the whole cell between quotation marks.
        let is_closed = |cell: &str| raw.contains(&format!("\"{}\"", cell.replace('"', "\"\"")));
        if record
            .iter()
            .all(|cell| !cell.contains('\n') || is_closed(cell))
        {
            rows.push(TableRow::new(line + empty_lines, &record));
        } else {
            // An unclosed quotation mark has swallowed the following lines. Split only its own
            // line, and restart the reader after that line.
            raw = raw.split_inclusive('\n').next().unwrap_or(raw);
            let cells = raw.trim_end().split(char::from(separator));
            let cells = cells.map(|cell| cell.trim_matches('"'));
            rows.push(TableRow::new(line + empty_lines, cells));
            origin = end + empty_lines + raw.len();
            reader = builder.from_reader(&text.as_bytes()[origin..]);
        }
        end += empty_lines + raw.len();
        line += empty_lines + raw.matches('\n').count();
    }
    rows
}
