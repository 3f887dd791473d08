//! Applies the number formats of an Excel workbook that change what a number means.
//!
//! Excel stores a date as a count of days, and a student number such as `00123` as 123 with a
//! format that pads it. All other formats are ignored.

use super::xml::{attribute, elements};
use mail_parser::DateTime;
use roxmltree::Node;
use std::collections::BTreeMap;

/// The day number of 1 January 1970.
const UNIX_EPOCH: f64 = 25_569.0;
/// The number of days by which a workbook with `date1904` starts counting later.
const OFFSET_OF_1904: f64 = 1_462.0;
/// The day number after the year 9999.
const END_OF_CALENDAR: f64 = 2_958_466.0;
const MAX_DIGITS: usize = 30;

#[derive(Clone, Copy)]
pub(super) enum NumberFormat {
    General,
    /// A date or time, in days since the workbook's epoch.
    Date,
    /// Zero-padded to this number of digits.
    Padded(usize),
}

impl NumberFormat {
    /// Returns the format of each cell style in `styles.xml`.
    pub(super) fn of_styles(styles: Node<'_, '_>) -> Vec<Self> {
        let id = |node| attribute(node, "numFmtId")?.parse::<u32>().ok();
        let list = |list, item| {
            elements(styles, list)
                .into_iter()
                .flat_map(move |element| elements(element, item))
        };
        let custom: BTreeMap<u32, Self> = list("numFmts", "numFmt")
            .filter_map(|element| {
                Some((id(element)?, Self::parse(attribute(element, "formatCode")?)))
            })
            .collect();
        // The built-in formats are those of ECMA-376, part 1, section 18.8.30.
        let format = |id| match (custom.get(&id), id) {
            (Some(format), _) => *format,
            (None, 14..=22 | 27..=36 | 45..=47 | 50..=58) => Self::Date,
            (None, _) => Self::General,
        };
        list("cellXfs", "xf")
            .map(|style| format(id(style).unwrap_or(0)))
            .collect()
    }

    /// Classifies a custom format code by the symbols of its first section, ignoring literal text
    /// and anything in brackets.
    fn parse(code: &str) -> Self {
        let mut symbols = String::new();
        let mut rest = code.chars();
        while let Some(next) = rest.next() {
            match next {
                ';' => break,
                '"' => _ = rest.find(|character| *character == '"'),
                '[' => _ = rest.find(|character| *character == ']'),
                '\\' | '_' | '*' => _ = rest.next(),
                _ => symbols.push(next.to_ascii_lowercase()),
            }
        }
        if symbols.contains(['y', 'm', 'd', 'h', 's']) {
            Self::Date
        } else if symbols.bytes().all(|byte| byte == b'0') {
            Self::Padded(symbols.len().min(MAX_DIGITS))
        } else {
            Self::General
        }
    }

    /// Formats a stored number as text. A date is always written as in ISO 8601, whatever its
    /// format.
    pub(super) fn apply(self, stored: &str, date1904: bool) -> String {
        let stored = stored.trim().trim_end_matches(".0");
        match (self, stored.parse::<f64>()) {
            (Self::Padded(width), Ok(_)) => format!("{stored:0>width$}"),
            (Self::Date, Ok(days)) if (0.0..END_OF_CALENDAR).contains(&days) => {
                let days = days - UNIX_EPOCH + if date1904 { OFFSET_OF_1904 } else { 0.0 };
                let date = DateTime::from_timestamp((days * 86_400.0).round() as i64);
                // The first 16 characters hold the date, the hours and the minutes. Midnight is
                // omitted.
                format!("{:.16}", date.to_rfc3339())
                    .replace("T00:00", "")
                    .replace('T', " ")
            }
            _ => stored.into(),
        }
    }
}
