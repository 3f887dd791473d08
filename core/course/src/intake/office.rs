//! Reads the text of workbooks and documents: xlsx, docx, ods and odt.

use super::archive::Archive;
use super::table::Row;
use super::{MOST_TEXT_MB, Submission, too_large};
use quorumscope_engine::t;
use quorumscope_export::source;
use roxmltree::{Document, Node};

const WORKBOOK: &str = "xl/workbook.xml";
const STRINGS: &str = "xl/sharedStrings.xml";
const WORD: &str = "word/document.xml";
const OPEN_DOCUMENT: &str = "content.xml";
/// The number of columns that a sheet can have.
const MOST_COLUMNS: usize = 16_384;

type Found = Result<Vec<Submission>, String>;

/// The submissions in an archive, if it is an office document.
pub(super) fn read(archive: &mut Archive<'_>, file: &str) -> Option<Found> {
    if archive.has(WORKBOOK) {
        Some(workbook(archive, file))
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

fn part(archive: &mut Archive<'_>, name: &str) -> Result<String, String> {
    match archive.named(name)? {
        bytes if bytes.len() > MOST_TEXT_MB << 20 => Err(too_large()),
        bytes => source::decode(&bytes).map_err(|_| damaged()),
    }
}

fn parse(xml: &str) -> Result<Document<'_>, String> {
    Document::parse(xml).map_err(|_| damaged())
}

/// The elements with this name below a node, in any namespace.
fn elements<'a, 'x>(node: Node<'a, 'x>, name: &'static str) -> impl Iterator<Item = Node<'a, 'x>> {
    let below = node.descendants();
    below.filter(move |node| node.tag_name().name() == name)
}

fn attribute<'a>(node: Node<'a, '_>, name: &str) -> Option<&'a str> {
    let found = node.attributes().find(|it| it.name() == name);
    found.map(|it| it.value())
}

/// The text below a node, with a line for each paragraph; without deleted text and reading aids.
fn text(node: Node<'_, '_>) -> String {
    let mut text = String::new();
    let hides = |node: Node<'_, '_>| ["rPh", "del", "f"].contains(&node.tag_name().name());
    for node in node.descendants() {
        match node.tag_name().name() {
            "p" | "h" | "br" | "line-break" if !text.is_empty() => text.push('\n'),
            "tab" | "s" => text.push(' '),
            _ if node.is_text() && !node.ancestors().take(3).any(hides) => {
                text += node.text().unwrap_or_default();
            }
            _ => {}
        }
    }
    text.replace("_x000D_", "").replace("_x005F_", "_")
}

/// The size of a file's cells so far. A cell can repeat a long text, or skip many columns.
#[derive(Default)]
struct Size(usize);

impl Size {
    /// Puts a value into a row, at a column after those that it has.
    fn put(&mut self, cells: &mut Vec<String>, column: usize, value: &str) -> Result<(), String> {
        if !value.is_empty() {
            let column = column.min(MOST_COLUMNS).max(cells.len());
            self.0 += value.len() + 4 * (column - cells.len());
            cells.resize(column, String::new());
            cells.push(value.into());
        }
        match self.0 > MOST_TEXT_MB << 20 {
            true => Err(too_large()),
            false => Ok(()),
        }
    }
}

/// The name under which a sheet is reported: with its own only if the file has several.
fn label(file: &str, sheet: Node<'_, '_>, sheets: usize) -> String {
    match attribute(sheet, "name").filter(|_| sheets > 1) {
        Some(name) => format!("{file}/{name}"),
        None => file.into(),
    }
}

fn workbook(archive: &mut Archive<'_>, file: &str) -> Found {
    let mut strings = Vec::new();
    if archive.has(STRINGS) {
        let xml = part(archive, STRINGS)?;
        strings.extend(elements(parse(&xml)?.root(), "si").map(text));
    }
    let book = part(archive, WORKBOOK)?;
    let links = part(archive, "xl/_rels/workbook.xml.rels")?;
    let (book, links) = (parse(&book)?, parse(&links)?);
    let sheets: Vec<_> = elements(book.root(), "sheet").collect();
    let (mut found, mut size) = (Vec::new(), Size::default());
    for sheet in &sheets {
        let mut links = elements(links.root(), "Relationship");
        let link = links.find(|link| attribute(*link, "Id") == attribute(*sheet, "id"));
        let target = link.and_then(|link| attribute(link, "Target"));
        let target = target.unwrap_or_default().trim_start_matches("/xl/");
        let xml = part(archive, &format!("xl/{target}"));
        let label = label(file, *sheet, sheets.len());
        match xml.and_then(|xml| excel_rows(&xml, &strings, &mut size)) {
            Ok(rows) => found.extend((archive.reader.finder)(&label, &rows)),
            Err(cause) => found.push(Submission::unreadable(&label, cause)),
        }
    }
    Ok(found)
}

/// The index of the column in a reference such as `AB12`.
fn column(reference: &str) -> usize {
    let letters = reference.bytes().take_while(u8::is_ascii_uppercase).take(3);
    let number = letters.fold(0, |sum, letter| 26 * sum + usize::from(letter - b'A') + 1);
    number.saturating_sub(1)
}

fn excel_rows(xml: &str, strings: &[String], size: &mut Size) -> Result<Vec<Row>, String> {
    let (mut rows, mut number) = (Vec::new(), 0_usize);
    for row in elements(parse(xml)?.root(), "row") {
        let stated = attribute(row, "r").and_then(|number| number.parse().ok());
        number = stated.unwrap_or(number.saturating_add(1));
        let mut cells = Vec::new();
        for (place, cell) in elements(row, "c").enumerate() {
            let own = text(cell);
            let shared = own
                .trim()
                .parse()
                .ok()
                .and_then(|at: usize| strings.get(at));
            let value = match attribute(cell, "t") {
                Some("s") => shared.map_or("", String::as_str),
                None | Some("n") => own.trim_end_matches(".0"),
                _ => own.as_str(),
            };
            size.put(
                &mut cells,
                attribute(cell, "r").map_or(place, column),
                value,
            )?;
        }
        rows.push(Row::new(number, cells));
    }
    Ok(rows)
}

/// Reads a text document, or an OpenDocument spreadsheet.
fn document(archive: &mut Archive<'_>, file: &str, name: &str) -> Found {
    let xml = part(archive, name)?;
    let document = parse(&xml)?;
    let Some(book) = elements(document.root(), "spreadsheet").next() else {
        return super::text(archive.reader.finder, file, &text(document.root()));
    };
    let sheets: Vec<_> = elements(book, "table").collect();
    let (mut found, mut size) = (Vec::new(), Size::default());
    for sheet in &sheets {
        let rows = open_rows(*sheet, &mut size)?;
        found.extend((archive.reader.finder)(
            &label(file, *sheet, sheets.len()),
            &rows,
        ));
    }
    Ok(found)
}

fn open_rows(sheet: Node<'_, '_>, size: &mut Size) -> Result<Vec<Row>, String> {
    let times = |node, name| {
        let stated = attribute(node, name).and_then(|times| times.parse().ok());
        stated.unwrap_or(1_usize)
    };
    let (mut rows, mut number) = (Vec::new(), 1_usize);
    for row in elements(sheet, "table-row") {
        let (mut cells, mut column) = (Vec::new(), 0);
        for cell in row.children().filter(Node::is_element) {
            let value = text(cell);
            let end = column + times(cell, "number-columns-repeated").min(MOST_COLUMNS);
            for column in (column..end).take_while(|_| !value.is_empty()) {
                size.put(&mut cells, column, &value)?;
            }
            column = end.min(MOST_COLUMNS);
        }
        rows.push(Row::new(number, cells));
        number = number.saturating_add(times(row, "number-rows-repeated"));
    }
    Ok(rows)
}
