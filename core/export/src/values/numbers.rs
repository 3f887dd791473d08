//! Reads numbers as people write them: in quotes, with grouped digits or with a unit.
//!
//! The name of a field decides which units it accepts. For example, a field that ends in `_ms`
//! accepts `2 s`. Commas and dots mean different things in different countries, so an ambiguous
//! number such as `1,000` is rejected with a suggestion rather than guessed.

use super::spelling::{bare, narrow};
use quorumscope_engine::base::json::{self, clipped, is_numeral, quoted};
use quorumscope_engine::t;
use serde::{Deserialize, Serialize};
use serde_json::Value;

/// How a scalar was written.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Quoting {
    /// A JSON number, boolean or `null`.
    Literal,
    /// YAML without quotes.
    Plain,
    /// In quotes, or as a YAML block.
    Quoted,
}

/// The field name under which a weight is read: its percentages are fractions of 1.
pub(super) const WEIGHT: &str = "weight";

/// Parses a finite number in decimal or exponent notation.
///
/// The number is rewritten and parsed as JSON, because the standard parsers would add their tables
/// to the page's download.
pub(crate) fn numeral(text: &str) -> Option<Value> {
    let is_negative = text.starts_with('-');
    let text = text.strip_prefix(['-', '+']).unwrap_or(text);
    let (digits, exponent) = text.split_at(text.find(['e', 'E']).unwrap_or(text.len()));
    let (whole, decimals) = digits.split_once('.').unwrap_or((digits, ""));
    let is_digits = |part: &str| part.bytes().all(|byte| byte.is_ascii_digit());
    let is_plain = is_digits(whole) && is_digits(decimals) && exponent.trim() == exponent;
    if whole.is_empty() && decimals.is_empty() || !is_plain {
        return None;
    }
    // Rewrite the number in JSON's syntax: no leading zeros, no plus sign, and digits on both sides
    // of a point.
    let whole = whole.trim_start_matches('0');
    let point = match (digits.contains('.'), decimals) {
        (false, _) => "",
        (true, "") => ".0",
        (true, _) => ".",
    };
    let sign = if is_negative && !(whole.is_empty() && point.is_empty()) {
        "-"
    } else {
        ""
    };
    let whole = if whole.is_empty() { "0" } else { whole };
    json::parse(&[sign, whole, point, decimals, exponent].concat()).ok()
}

/// Multiplies a number by a factor and rounds away the floating-point error, so that 1.1 s is
/// exactly 1100 ms.
pub(super) fn scaled(number: f64, factor: f64) -> f64 {
    libm::round(number * factor * 1e6) / 1e6
}

/// Returns the factor that converts `unit` to the field's own unit, if the field accepts it. The
/// end of the field's name gives its own unit.
fn factor(unit: &str, field: &str) -> Option<f64> {
    // Strip a plural `s`, except from the units `s` and `ms`.
    let singular = unit.strip_suffix('s').filter(|rest| rest.len() > 1);
    Some(
        match (field.rsplit('_').next()?, singular.unwrap_or(unit)) {
            (_, "") | ("ms", "ms" | "msec" | "millisecond") | ("mille", "‰") | ("percent", "%") => {
                1.0
            }
            ("ms", "s" | "sec" | "second") => 1e3,
            ("ms", "min" | "minute") => 6e4,
            ("ms", "h" | "hr" | "hour") => 3.6e6,
            ("ms", "d" | "day") => 8.64e7,
            ("ms", "week") => 7.0 * 8.64e7,
            ("ms", "y" | "yr" | "year") => 365.0 * 8.64e7,
            ("mille", "%") => 10.0,
            (WEIGHT, "%") => 0.01,
            _ => return None,
        },
    )
}

/// Reads the number in a field; `None` if the text is no number.
///
/// # Errors
/// Rejects an ambiguous number, and suggests how to write it.
pub(crate) fn read(text: &str, style: Quoting, field: &str) -> Result<Option<Value>, String> {
    if style == Quoting::Literal {
        return Ok(numeral(text));
    }
    let text = plain(text);
    let Some((digits, unit, factor)) = parts(&text, field) else {
        return Ok(None);
    };
    // A dot is a decimal point in an unquoted YAML 1.234, or before a larger unit such as seconds.
    let is_decimal_point = scales(factor) || style == Quoting::Plain && !digits.ends_with('0');
    check_separator(digits, unit, is_decimal_point, style)?;
    Ok(with_unit(&text, field))
}

/// Rejects a number with a comma, and suggests how to write it.
pub(crate) fn check_comma(text: &str, field: &str) -> Result<(), String> {
    match parts(&plain(text), field) {
        Some((digits, unit, _)) => check_separator(digits, unit, true, Quoting::Plain),
        None => Ok(()),
    }
}

/// Reads a number with a unit of this field. A single dot is a decimal point.
pub(super) fn with_unit(text: &str, field: &str) -> Option<Value> {
    let text = plain(text);
    let (digits, _, factor) = parts(&text, field)?;
    let number = numeral(ungrouped(digits).as_deref().unwrap_or(digits))?;
    if scales(factor) {
        Some(scaled(number.as_f64()?, factor).into())
    } else {
        Some(number)
    }
}

/// Returns the text in lower case, with ASCII digits and minus signs.
fn plain(text: &str) -> String {
    let ascii = |character| match narrow(character) {
        '−' | '–' => '-',
        character => character.to_ascii_lowercase(),
    };
    bare(text).chars().map(ascii).collect()
}

/// Splits a text into its digits and its unit, and adds the unit's factor. Returns `None` if the
/// field does not accept the unit.
fn parts<'a>(text: &'a str, field: &str) -> Option<(&'a str, &'a str, f64)> {
    let mut bytes = text.bytes();
    let end = bytes.rposition(|byte| byte.is_ascii_digit() || byte == b'.');
    let (digits, unit) = text.split_at(end.map_or(0, |last| last + 1));
    Some((digits, unit, factor(unit.trim(), field)?))
}

/// Returns whether a unit's factor differs from 1.
fn scales(factor: f64) -> bool {
    !(0.5..1.5).contains(&factor)
}

/// Removes the separators from a number that is written in groups of three, such as `20 000`.
fn ungrouped(text: &str) -> Option<String> {
    let separator = text.chars().find(|character| !character.is_ascii_digit())?;
    let groups: Vec<&str> = text.split(separator).collect();
    // A single dot or comma may be a decimal sign, so it groups digits only if it occurs more than
    // once.
    let groups_digits = match separator {
        '.' | ',' => groups.len() > 2,
        _ => separator.is_whitespace() || matches!(separator, '_' | '\'' | '’'),
    };
    (groups_digits && are_thousands(&groups)).then(|| groups.concat())
}

/// Whether these parts of a number are its groups of three digits.
pub(crate) fn are_thousands(groups: &[&str]) -> bool {
    groups.iter().enumerate().all(|(index, group)| {
        let has_valid_length = match index {
            0 => (1..=3).contains(&group.len()) && !group.starts_with('0'),
            _ => group.len() == 3,
        };
        has_valid_length && group.bytes().all(|byte| byte.is_ascii_digit())
    })
}

/// Rejects a decimal comma, and a separator that may stand for either thousands or decimals.
fn check_separator(
    digits: &str,
    unit: &str,
    decimal_point: bool,
    style: Quoting,
) -> Result<(), String> {
    let Some((whole, rest)) = digits.split_once(['.', ',']) else {
        return Ok(());
    };
    let has_comma = digits.contains(',');
    let fraction = format!("{whole}.{rest}");
    if !is_numeral(&fraction) || !has_comma && decimal_point {
        return Ok(());
    }
    // Spell the number in both possible readings, for the error message.
    let value = quoted(&clipped(&format!("{digits}{unit}")));
    let fraction = fraction.trim_end_matches('0').trim_end_matches('.');
    let fraction = clipped(&format!("{fraction}{unit}"));
    let thousands = clipped(&format!("{whole}{rest}{unit}"));
    if are_thousands(&[whole, rest]) {
        if style == Quoting::Plain {
            Err(t!(
                "{value} is ambiguous: write {thousands} or {fraction}",
                value,
                thousands,
                fraction
            ))
        } else {
            Err(t!(
                "{value} is ambiguous: write {thousands} or {fraction}, without quotes",
                value,
                thousands,
                fraction
            ))
        }
    } else if has_comma {
        Err(t!(
            "{value} has a decimal comma: write {fraction}",
            value,
            fraction
        ))
    } else {
        Ok(())
    }
}

/// Returns the message for a number that a comma splits into two values.
pub(crate) fn split_by_comma() -> &'static str {
    t!("a number cannot contain a comma: write 1.5 for a fraction, and 1000 for a thousand")
}
