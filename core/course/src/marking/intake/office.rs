//! Reads the text of workbooks and documents in the formats xlsx, docx, ods and odt.
//!
//! Each format is a zip archive of XML parts. A sheet becomes rows of cells, and a text document
//! becomes plain text. The submodule `excel` reads xlsx, and this module reads the other three.

use super::archive::Archive;
use super::table::TableRow;
use super::{MAX_TEXT_MB, Submission, too_large};
use quorumscope_engine::t;
use quorumscope_export::source;
use roxmltree::Node;
use text::{Links, text};
use xml::{attribute, elements, parse};

mod excel;
mod number_format;
mod text;
mod xml;

const WORKBOOK: &str = "xl/workbook.xml";
const WORD: &str = "word/document.xml";
const OPEN_DOCUMENT: &str = "content.xml";
/// The number of columns that a sheet can have.
const MAX_COLUMNS: usize = 16_384;

type OfficeSubmissions = Result<Vec<Submission>, String>;

/// Returns the submissions in an office document, or `None` if the archive is not such a document.
pub(super) fn read(archive: &mut Archive<'_>, file: &str) -> Option<OfficeSubmissions> {
    if archive.has(WORKBOOK) {
        Some(excel::workbook(archive, file))
    } else if archive.has(WORD) {
        Some(document(archive, file, WORD))
    } else if archive.has(OPEN_DOCUMENT) && archive.has("mimetype") {
        Some(document(archive, file, OPEN_DOCUMENT))
    } else {
        None
    }
}

pub(super) fn damaged() -> String {
    t!("the workbook or document is damaged: save it again, as CSV or text").to_owned()
}

/// Unpacks and decodes one XML part of the document.
fn part(archive: &mut Archive<'_>, name: &str) -> Result<String, String> {
    match archive.named(name)? {
        bytes if bytes.len() > MAX_TEXT_MB << 20 => Err(too_large()),
        bytes => source::decode(&bytes).map_err(|_| damaged()),
    }
}

/// Returns the targets of a part's relationships, which are its links and the other parts that it
/// uses.
fn relationships(archive: &mut Archive<'_>, part_name: &str) -> Result<Links, String> {
    let (folder, name) = part_name.rsplit_once('/').unwrap_or_default();
    let name = format!("{folder}/_rels/{name}.rels");
    if !archive.has(&name) {
        return Ok(Links::new());
    }
    let xml = part(archive, &name)?;
    let document = parse(&xml)?;
    let entry = |node| {
        Some((
            attribute(node, "Id")?.into(),
            attribute(node, "Target")?.into(),
        ))
    };
    Ok(elements(document.root(), "Relationship")
        .into_iter()
        .filter_map(entry)
        .collect())
}

fn links_with_codes(archive: &mut Archive<'_>, of: &str) -> Result<Links, String> {
    let mut links = relationships(archive, of)?;
    links.retain(|_, target| text::has_code(target));
    Ok(links)
}

/// The size of the cells that have been read from a file so far. A small file can expand greatly,
/// since a cell can repeat a long text or skip many columns.
#[derive(Default)]
struct Size(usize);

impl Size {
    /// Appends a non-empty value at `column`, padding the row with empty cells. Fails beyond the
    /// size limit.
    fn put(&mut self, cells: &mut Vec<String>, column: usize, value: &str) -> Result<(), String> {
        if !value.is_empty() {
            let column = column.min(MAX_COLUMNS).max(cells.len());
            // Each skipped cell counts as four bytes.
            self.0 += value.len() + 4 * (column - cells.len());
            cells.resize(column, String::new());
            cells.push(value.into());
        }
        if self.0 > MAX_TEXT_MB << 20 {
            Err(too_large())
        } else {
            Ok(())
        }
    }
}

/// Returns a sheet's name in reports: `file/sheet` if the file has several sheets, and otherwise
/// `file`.
fn label(file: &str, sheet: Node<'_, '_>, sheets: usize) -> String {
    match attribute(sheet, "name").filter(|_| sheets > 1) {
        Some(name) => format!("{file}/{name:.100}"),
        None => file.into(),
    }
}

/// Reads a text document, or an OpenDocument spreadsheet.
fn document(archive: &mut Archive<'_>, file: &str, name: &str) -> OfficeSubmissions {
    let xml = part(archive, name)?;
    let document = parse(&xml)?;
    // A document without a spreadsheet is read as plain text.
    let Some(book) = elements(document.root(), "spreadsheet").pop() else {
        let links = links_with_codes(archive, name)?;
        return super::text(archive.reader.finder, file, &text(document.root(), &links)?);
    };
    let sheets = elements(book, "table");
    let mut found = Vec::new();
    let mut size = Size::default();
    for sheet in &sheets {
        let rows = open_rows(*sheet, &mut size)?;
        found.extend((archive.reader.finder)(
            &label(file, *sheet, sheets.len()),
            &rows,
        ));
    }
    Ok(found)
}

/// Reads the rows of an OpenDocument sheet. A repeated cell is copied, but a repeated row is read
/// only once.
fn open_rows(sheet: Node<'_, '_>, size: &mut Size) -> Result<Vec<TableRow>, String> {
    let times = |node, name| {
        let stated = attribute(node, name).and_then(|times| times.parse().ok());
        stated.unwrap_or(1_usize)
    };
    let mut rows = Vec::new();
    let mut row_number = 1_usize;
    for row in elements(sheet, "table-row") {
        let mut cells = Vec::new();
        let mut column = 0;
        for cell in row.children().filter(Node::is_element) {
            let value = text(cell, &Links::new())?;
            let end = column + times(cell, "number-columns-repeated").min(MAX_COLUMNS);
            for column in (column..end).take_while(|_| !value.is_empty()) {
                size.put(&mut cells, column, &value)?;
            }
            column = end.min(MAX_COLUMNS);
        }
        rows.push(TableRow::new(row_number, cells));
        row_number = row_number.saturating_add(times(row, "number-rows-repeated"));
    }
    Ok(rows)
}
