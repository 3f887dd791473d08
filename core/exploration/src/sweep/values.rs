//! Parses the values of a varied field: ranges such as `60..400:20`, and lists.

use quorumscope_engine::base::json::{clipped, quoted};
use quorumscope_engine::t;
use serde_json::Value;

/// The maximum number of values for one field.
pub(crate) const MAX_VALUES: usize = 1000;

/// The maximum length of a value that is a name.
const MAX_LETTERS: usize = 60;
/// The largest magnitude of a number.
const LARGEST: f64 = 1e12;

/// Formats a value as tables show it.
#[must_use]
pub fn written(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), Into::into)
}

/// Parses a comma-separated list of numbers, ranges and names.
pub(super) fn parse(text: &str) -> Result<Vec<Value>, String> {
    let mut values = Vec::new();
    for item in text.split(',').map(str::trim) {
        let more = match item.split_once("..") {
            Some((from, rest)) => range(from, rest)?,
            None => vec![single(item)?],
        };
        for value in more {
            if values.contains(&value) {
                return Err(t!("{value} is given twice", value));
            }
            if values.len() == MAX_VALUES {
                return Err(t!("at most {most} values are allowed", most = MAX_VALUES));
            }
            values.push(value);
        }
    }
    Ok(values)
}

/// Expands a range, where `rest` is `end` or `end:step`. Stops at `MAX_VALUES + 1` values, so that
/// the caller can reject it.
fn range(from: &str, rest: &str) -> Result<Vec<Value>, String> {
    let (to, step) = rest.split_once(':').unwrap_or((rest, "1"));
    let from = thousandths(from)?;
    let to = thousandths(to)?;
    let step = thousandths(step)?;
    if step <= 0 {
        return Err(t!("the step must be more than 0").into());
    }
    if from > to {
        return Err(t!("a range must not end below its start").into());
    }
    let values = (0..=(to - from) / step).map(|index| number(from + index * step));
    Ok(values.take(MAX_VALUES + 1).collect())
}

/// Parses one value. Names are restricted so that they need no quoting in CSV and cannot start a
/// spreadsheet formula.
fn single(item: &str) -> Result<Value, String> {
    let is_plain = |letter: char| letter.is_ascii_alphanumeric() || "-_".contains(letter);
    let is_name = item.starts_with(|first: char| first.is_ascii_alphabetic())
        && item.len() <= MAX_LETTERS
        && item.chars().all(is_plain);
    match item {
        "true" => Ok(true.into()),
        "false" => Ok(false.into()),
        "null" => Ok(Value::Null),
        name if is_name => Ok(name.into()),
        numeral if numeral.parse::<f64>().is_ok() => thousandths(numeral).map(number),
        other => Err(t!(
            "expected a range such as 60..400:20 or a list such as 3,5,7, not {value}",
            value = quoted(&clipped(other))
        )),
    }
}

/// Parses a number into whole thousandths. Ranges are computed in that unit, so that `0.1..0.3:0.1`
/// ends at exactly 0.3.
fn thousandths(text: &str) -> Result<i64, String> {
    let parsed = text.trim().parse::<f64>().ok();
    let is_exact = |number: &f64| libm::round(number * 1000.0) / 1000.0 == *number;
    match parsed
        .filter(|number| number.abs() <= LARGEST)
        .filter(is_exact)
    {
        Some(value) => Ok(libm::round(value * 1000.0) as i64),
        None => Err(t!(
            "{value} is not a number of at most 12 digits and three decimals",
            value = quoted(&clipped(text))
        )),
    }
}

pub(super) fn number(thousandths: i64) -> Value {
    match thousandths % 1000 {
        0 => (thousandths / 1000).into(),
        _ => (thousandths as f64 / 1000.0).into(),
    }
}
