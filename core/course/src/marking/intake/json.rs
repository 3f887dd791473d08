//! Reads a table that is exported as JSON: a list of records, or a list of such lists.

use super::headings::Header;
use super::table::TableRow;
use serde_json::Value;

/// Converts the JSON to rows: the keys as a header, and then the records from row 1 on. Returns
/// `None` unless the text is a table of students.
pub(super) fn rows(text: &str) -> Option<Vec<TableRow>> {
    text.trim_start().strip_prefix('[')?;
    let document: Value = serde_json::from_str(text).ok()?;
    let records = document.as_array()?.iter().flat_map(|item| match item {
        Value::Array(sheet) => sheet.as_slice(),
        record => std::slice::from_ref(record),
    });
    let records: Vec<_> = records.map(Value::as_object).collect::<Option<_>>()?;
    let keys: std::collections::BTreeSet<_> =
        records.iter().flat_map(|record| record.keys()).collect();
    // Refuse a sparse table that would have more cells than the text has bytes.
    if keys.len().saturating_mul(records.len()) > text.len() {
        return None;
    }
    let mut rows = vec![TableRow::new(0, &keys)];
    Header::of(&rows[0].cells)?;
    for (number, record) in (1..).zip(records) {
        let cells = keys.iter().map(|key| match record.get(*key) {
            None | Some(Value::Null) => String::new(),
            Some(Value::String(text)) => text.clone(),
            Some(other) => other.to_string(),
        });
        rows.push(TableRow::new(number, cells));
    }
    Some(rows)
}
