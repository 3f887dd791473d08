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
    if archive.has(STRINGS) {
        for string in elements(parse(&part(archive, STRINGS)?)?.root(), "si") {
            book.strings.push(text(string, &Links::new())?);
        }
    }
    if archive.has(STYLES) {
        book.formats = NumberFormat::of_styles(parse(&part(archive, STYLES)?)?.root());
    }
    let xml = part(archive, WORKBOOK)?;
    let index = parse(&xml)?;
    let mut properties = elements(index.root(), "workbookPr").into_iter();
    book.date1904 =
        properties.any(|property| matches!(attribute(property, "date1904"), Some("1" | "true")));
    let mut targets = relationships(archive, WORKBOOK)?;
    let sheets = elements(index.root(), "sheet");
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
        let mut links: BTreeMap<_, _> = elements(sheet.root(), "hyperlink")
            .into_iter()
            .filter_map(|element| Some((attribute(element, "ref")?.split(':').next()?, element)))
            .collect();
        let mut rows = Vec::new();
        let mut number = 0_usize;
        for row in elements(sheet.root(), "row") {
            let stated = attribute(row, "r").and_then(|number| number.parse().ok());
            number = stated.unwrap_or(number.saturating_add(1));
            let mut cells = Vec::new();
            for (place, cell) in elements(row, "c").into_iter().enumerate() {
                let reference = attribute(cell, "r");
                let mut value = self.value(cell)?;
                let own = cell
                    .children()
                    .chain(reference.and_then(|reference| links.remove(reference)));
                value.extend(
                    own.map(|node| link(node, &targets))
                        .find(|target| !target.is_empty()),
                );
                self.size
                    .put(&mut cells, reference.map_or(place, column), &value)?;
            }
            rows.push(TableRow::new(number, cells));
        }
        Ok(rows)
    }

    /// Returns a cell's text, after looking up a shared string or applying a number format.
    fn value(&self, cell: Node<'_, '_>) -> Result<String, String> {
        let stored = text(cell, &Links::new())?;
        let index = |text: &str| text.trim().parse::<usize>().ok();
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
