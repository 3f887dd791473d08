//! The value parsers that scenario files and readable links share, one for each type of value.
//!
//! Each parser turns a value as people write it, such as `2 s` or `20..60`, into strict JSON. The
//! scenario parser then validates the result.

use quorumscope_engine::base::json::object::object;
use quorumscope_engine::base::json::{clipped, quoted};
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::model::parameter::{Parameter, ParameterType};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::registry;
use quorumscope_engine::t;
use serde_json::Value;

pub(crate) mod identifiers;
pub(crate) mod numbers;
pub(crate) mod protocols;
pub(crate) mod shares;
pub(crate) mod spelling;

/// Reads the value of a parameter from one line of text.
pub(crate) fn read(parameter: &Parameter, spec: &Spec, text: &str) -> Result<Value, String> {
    let field = parameter.name;
    Ok(match parameter.value_type {
        ParameterType::Span
        | ParameterType::Period
        | ParameterType::Number { .. }
        | ParameterType::Votes => number(text, field)?,
        ParameterType::Flag => flag(text).map_or_else(|| text.into(), Value::Bool),
        ParameterType::TEXT => text.into(),
        ParameterType::Choice(names) => spelling::find(text, names).unwrap_or(text).into(),
        takes if is_list(takes) => list(takes, field, is_weights(field, spec), text)?,
        _ => text.into(),
    })
}

/// Whether a type's values are lists of numbers or nodes.
pub(crate) const fn is_list(takes: ParameterType) -> bool {
    use ParameterType::{Groups, Members, Nodes, Numbers, Paths};
    matches!(takes, Numbers { .. } | Nodes | Members | Groups | Paths)
}

/// Whether a setting lists weights, of which only the ratios count.
pub(crate) fn is_weights(field: &str, spec: &Spec) -> bool {
    registry::system(spec.name).means(field, Meaning::Weights)
}

/// Reads a number for the field of this name, with one of its units or as a share.
pub(crate) fn number(text: &str, field: &str) -> Result<Value, String> {
    let number = amount(text, field)?;
    Ok(shares::one(text, number, field))
}

/// Reads a number with a unit. As in JSON, a dot is a decimal point.
fn amount(text: &str, field: &str) -> Result<Value, String> {
    numbers::check_comma(text, field)?;
    let number = numbers::numeral(text).or_else(|| numbers::with_unit(text, field));
    number.ok_or_else(|| {
        t!(
            "must be a number, not {value}",
            value = quoted(&clipped(text))
        )
    })
}

/// Reads `true`, `yes` or `on`, and their opposites.
pub(crate) fn flag(text: &str) -> Option<bool> {
    let is_among = |words: [&str; 3]| spelling::find(text, &words).is_some();
    let yes = ["true", "yes", "on"];
    let no = ["false", "no", "off"];
    is_among(yes)
        .then_some(true)
        .or(is_among(no).then_some(false))
}

/// Reads a list whose items are separated by commas. `9,10|9|` is three lists, the last one empty.
pub(crate) fn list(
    value_type: ParameterType,
    field: &str,
    is_weights: bool,
    text: &str,
) -> Result<Value, String> {
    let is_numeric = matches!(value_type, ParameterType::Numbers { .. });
    let is_nested = matches!(value_type, ParameterType::Groups | ParameterType::Paths)
        || value_type == ParameterType::SEQUENCES && text.contains('|');
    let mut lists = Vec::new();
    // Only a nested list is split at `|`.
    for list in text.splitn(if is_nested { usize::MAX } else { 1 }, '|') {
        let in_brackets = list
            .trim()
            .strip_prefix('[')
            .and_then(|rest| rest.strip_suffix(']'));
        let mut texts: Vec<&str> = in_brackets
            .unwrap_or(list)
            .split(',')
            .map(str::trim)
            .collect();
        texts.retain(|item| !(is_nested && is_numeric && item.is_empty()));
        let mut items = Vec::new();
        for item in &texts {
            items.push(if is_numeric {
                amount(item, shares::unit_field(field, is_weights))?
            } else {
                Value::from(*item)
            });
        }
        shares::all(&texts, &mut items, field, is_weights)?;
        lists.push(Value::Array(items));
    }
    Ok(if is_nested {
        Value::Array(lists)
    } else {
        lists.pop().unwrap_or_default()
    })
}

/// Reads a constant latency, `40`, or a uniform one: `20..60`, `20-60 ms` or `1 to 2 s`.
pub(crate) fn latency(text: &str) -> Result<Value, String> {
    let constant = number(text, "ms");
    let mut ranges = ["...", "..", "-", "–", " to "].iter();
    let range = ranges.find_map(|separator| text.split_once(separator));
    // A text that reads as one number, such as `1e-3`, is not a range.
    let Some((min, max)) = range.filter(|_| constant.is_err()) else {
        return Ok(object!({ "model": "constant", "ms": constant? }));
    };
    let min = min.trim();
    let max = max.trim();
    // A lower bound without a unit takes that of the upper bound.
    let unit = if min.ends_with(|character: char| character.is_ascii_digit()) {
        &max[max
            .trim_end_matches(|character: char| character.is_ascii_alphabetic())
            .len()..]
    } else {
        ""
    };
    let min = number(&[min, unit].concat(), "ms")?;
    let max = number(max, "ms")?;
    Ok(object!({ "model": "uniform", "min_ms": min, "max_ms": max }))
}

/// Returns the number of nodes that a list among the settings implies. `length` returns the length
/// of a setting's list.
pub(crate) fn node_count(spec: &Spec, length: &dyn Fn(&str) -> Option<usize>) -> Option<usize> {
    registry::system(spec.name)
        .per_node_settings()
        .find_map(|(name, min_length)| length(name).filter(|count| *count >= min_length))
}
