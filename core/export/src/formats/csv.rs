//! Writes the cells of CSV files, with quoting and with protection against formula injection.

use serde_json::Value;

/// Neutralises a cell, so that no spreadsheet reads it as a formula and it cannot control a
/// terminal.
///
/// A spreadsheet that splits at semicolons or tabs ignores quotes that begin in mid-cell, so each
/// part that could become a cell of its own is guarded.
#[must_use]
pub fn inert(cell: &str) -> String {
    let is_numeral =
        |character: char| character.is_ascii_digit() || character == '.' || character == ',';
    // A negative number starts with a minus sign, but is harmless.
    if (cell.strip_prefix('-')).is_some_and(|rest| !rest.is_empty() && rest.chars().all(is_numeral))
    {
        return cell.into();
    }
    let harmless = |character: char| match character {
        '\r' => '\n',
        '\n' | '\t' => character,
        '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}' => char::REPLACEMENT_CHARACTER,
        _ if character.is_control() => char::REPLACEMENT_CHARACTER,
        _ => character,
    };
    let cell: String = cell.replace("\r\n", "\n").chars().map(harmless).collect();
    // A leading apostrophe makes a spreadsheet treat the part as text.
    let mut guarded = String::new();
    for part in cell.split_inclusive([';', '\t', '\n']) {
        let start = part
            .trim_start_matches(|character: char| character.is_whitespace() || character == '"');
        if start.starts_with(['=', '+', '-', '@', '＝', '＋', '－', '＠']) {
            guarded.push('\'');
        }
        guarded.push_str(part);
    }
    guarded
}

/// Formats a text as a cell, quoted if necessary. Any text may come from a user, so all are guarded
/// with [`inert`].
#[must_use]
pub fn text_cell(text: &str) -> String {
    // Take a fast path for plain names, which make up nearly all cells of a long table.
    if let [first, rest @ ..] = text.as_bytes()
        && first.is_ascii_alphanumeric()
        && (rest.iter()).all(|byte| matches!(byte, b'0'..=b'9' | b'A'..=b'Z' | b'a'..=b'z' | b'-'))
    {
        return text.into();
    }
    let text = inert(text);
    if text.contains([',', ';', '"', '\n']) {
        format!("\"{}\"", text.replace('"', "\"\""))
    } else {
        text
    }
}

/// Formats a JSON value as a cell. `null` becomes an empty cell.
pub(super) fn cell(value: &Value) -> String {
    match value {
        Value::Null => String::new(),
        Value::String(text) => text_cell(text),
        Value::Array(_) | Value::Object(_) => text_cell(&value.to_string()),
        other => other.to_string(),
    }
}

#[cfg(test)]
mod tests {
    use super::text_cell;

    #[test]
    fn no_separator_exposes_a_formula() {
        let cells = ["=1", "a;=2+2", "a\t@b", "a,=1", "-1.5"].map(text_cell);
        assert_eq!(cells, ["'=1", "\"a;'=2+2\"", "a\t'@b", "\"a,=1\"", "-1.5"]);
    }
}
