//! Reads the sheets of an xlsx workbook.
//!
//! A cell does not hold its text directly. It may refer to a string that all sheets share, or hold
//! a number whose meaning depends on the cell's style. The [`Workbook`] loads those shared tables
//! first, and then turns each sheet into rows of text.

use super::number_format::NumberFormat;
use super::text::{Links, link, text};
use super::xml::{attribute, elements, parse};
use super::{OfficeSubmissions, Size, WORKBOOK, label, links_with_codes, part, relationships};
use crate::intake::Submission;
use crate::intake::archive::Archive;
use crate::intake::table::TableRow;
use roxmltree::Node;
use std::collections::BTreeMap;

const STRINGS: &str = "xl/sharedStrings.xml";
const STYLES: &str = "xl/styles.xml";

/// The data that all sheets of a workbook share.
#[derive(Default)]
struct Workbook {
    strings: Vec<String>,
    formats: Vec<NumberFormat>,
    date1904: bool,
    size: Size,
}

/// Returns the submissions in all sheets. A sheet that cannot be read gives one unreadable entry.
pub(super) fn workbook(archive: &mut Archive<'_>, file: &str) -> OfficeSubmissions {
    let mut book = Workbook::default();
    // Load the shared strings, the number formats and the epoch of dates.
    if archive.has(STRINGS) {
        for string in elements(parse(&part(archive, STRINGS)?)?.root(), "si") {
            book.strings.push(text(string, &Links::new())?);
        }
    }
    if archive.has(STYLES) {
        book.formats = NumberFormat::of_styles(parse(&part(archive, STYLES)?)?.root());
    }
    let xml = part(archive, WORKBOOK)?;
    let workbook_xml = parse(&xml)?;
    let mut properties = elements(workbook_xml.root(), "workbookPr").into_iter();
    book.date1904 =
        properties.any(|property| matches!(attribute(property, "date1904"), Some("1" | "true")));
    // Each sheet names its XML part through a relationship.
    let mut targets = relationships(archive, WORKBOOK)?;
    let sheets = elements(workbook_xml.root(), "sheet");
    let mut found = Vec::new();
    for sheet in &sheets {
        let target = attribute(*sheet, "id").and_then(|id| targets.remove(id));
        let name = format!(
            "xl/{}",
            target.unwrap_or_default().trim_start_matches("/xl/")
        );
        let label = label(file, *sheet, sheets.len());
        match book.rows(archive, &name) {
            Ok(rows) => found.extend((archive.reader.finder)(&label, &rows)),
            Err(cause) => found.push(Submission::unreadable(&label, cause)),
        }
    }
    Ok(found)
}

/// Returns the index of the column in a reference such as `AB12`.
fn column(reference: &str) -> usize {
    // The letters are a number in base 26, with A as 1. A column has at most three letters.
    let letters = reference.bytes().take_while(u8::is_ascii_uppercase).take(3);
    let number = letters.fold(0, |sum, letter| 26 * sum + usize::from(letter - b'A') + 1);
    number.saturating_sub(1)
}

impl Workbook {
    /// Reads the rows of the sheet in the part `name`. The target of a link that holds a code is
    /// appended to its cell.
    fn rows(&mut self, archive: &mut Archive<'_>, name: &str) -> Result<Vec<TableRow>, String> {
        let xml = part(archive, name)?;
        let targets = links_with_codes(archive, name)?;
        let sheet = parse(&xml)?;
        // Index the hyperlinks by the first cell of their range.
        let mut links: BTreeMap<_, _> = elements(sheet.root(), "hyperlink")
            .into_iter()
            .filter_map(|element| Some((attribute(element, "ref")?.split(':').next()?, element)))
            .collect();
        let mut rows = Vec::new();
        let mut row_number = 0_usize;
        for row in elements(sheet.root(), "row") {
            // Rows and cells may state their position in the attribute `r`. Otherwise each follows
            // the previous one.
            let stated = attribute(row, "r").and_then(|row_number| row_number.parse().ok());
            row_number = stated.unwrap_or(row_number.saturating_add(1));
            let mut cells = Vec::new();
            for (position, cell) in elements(row, "c").into_iter().enumerate() {
                let reference = attribute(cell, "r");
                let mut value = self.value(cell)?;
                let link_nodes = cell
                    .children()
                    .chain(reference.and_then(|reference| links.remove(reference)));
                value.extend(
                    link_nodes
                        .map(|node| link(node, &targets))
                        .find(|target| !target.is_empty()),
                );
                self.size
                    .put(&mut cells, reference.map_or(position, column), &value)?;
            }
            rows.push(TableRow::new(row_number, cells));
        }
        Ok(rows)
    }

    /// Returns a cell's text, after looking up a shared string or applying a number format.
    fn value(&self, cell: Node<'_, '_>) -> Result<String, String> {
        let stored = text(cell, &Links::new())?;
        let index = |text: &str| text.trim().parse::<usize>().ok();
        // The type `s` marks an index into the shared strings, and `n` or no type marks a number.
        Ok(match attribute(cell, "t") {
            Some("s") => index(&stored)
                .and_then(|at| self.strings.get(at).cloned())
                .unwrap_or_default(),
            None | Some("n") => {
                let format = attribute(cell, "s").and_then(|style| self.formats.get(index(style)?));
                format
                    .unwrap_or(&NumberFormat::General)
                    .apply(&stored, self.date1904)
            }
            _ => stored,
        })
    }
}
