//! The cells of CSV files.

use serde_json::Value;

/// Escapes user text so that a spreadsheet does not evaluate it as a formula.
pub(super) fn inert(text: &str) -> String {
    let signs = ['=', '+', '-', '@', '＝', '＋', '－', '＠'];
    let formula = text.trim_start().starts_with(signs);
    match formula && !text.parse().is_ok_and(f64::is_finite) {
        true => format!("'{text}"),
        false => text.into(),
    }
}

/// A cell with text that may come from the user.
pub(super) fn text_cell(text: &str) -> String {
    cell(&inert(text).into())
}

/// A JSON value as a cell; `null` becomes an empty cell.
pub(super) fn cell(value: &Value) -> String {
    match value {
        Value::Null => String::new(),
        Value::String(text) if text.contains([',', '"', '\n', '\r']) => {
            format!("\"{}\"", text.replace('"', "\"\""))
        }
        Value::String(text) => text.clone(),
        Value::Array(_) => cell(&value.to_string().into()),
        other => other.to_string(),
    }
}
