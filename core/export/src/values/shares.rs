//! Turns shares, such as `0.3` or `30%`, into the whole numbers of per-mille values and weights.

use super::numbers::{WEIGHT, scaled};
use quorumscope_engine::t;
use serde_json::Value;

const PER_MILLE: f64 = 1000.0;
/// How far the sum of rounded shares, such as three times 33%, may be from 1.
const ROUNDING: f64 = 0.021;
/// A weight has at most this many decimals.
const MAX_DECIMALS: usize = 6;

/// Returns the field name that decides which units the items of a list accept.
pub(crate) const fn unit_field(field: &str, is_weights: bool) -> &str {
    if is_weights { WEIGHT } else { field }
}

fn has_unit(text: &str) -> bool {
    text.contains(['%', '％', '‰'])
}

fn is_fraction(number: &Value) -> bool {
    number
        .as_f64()
        .is_some_and(|number| (number - libm::round(number)).abs() > 0.0)
}

fn scale(number: &mut Value, factor: f64) {
    if let Some(value) = number.as_f64() {
        *number = scaled(value, factor).into();
    }
}

/// Converts a single number that was read from `text`. In a per-mille field, a number below 1
/// without a unit is a share, so 0.3 becomes 300.
pub(crate) fn one(text: &str, mut number: Value, field: &str) -> Value {
    let is_share = number
        .as_f64()
        .is_some_and(|number| number > 0.0 && number < 1.0);
    if is_share && field.ends_with("per_mille") && !has_unit(text) {
        scale(&mut number, PER_MILLE);
    }
    number
}

/// Converts the numbers of a list, which were read from `texts`.
///
/// A single fraction makes all numbers shares. For example, the per-mille values `1, 0.5` become
/// 1000 and 500.
pub(crate) fn all(
    texts: &[&str],
    numbers: &mut [Value],
    field: &str,
    is_weights: bool,
) -> Result<(), String> {
    if is_weights {
        return weights(numbers, texts.iter().any(|text| has_unit(text)));
    }
    let mut items = texts.iter().zip(&*numbers);
    if field.ends_with("per_mille")
        && items.any(|(text, number)| !has_unit(text) && is_fraction(number))
    {
        for (text, number) in texts.iter().zip(numbers) {
            if !has_unit(text) {
                scale(number, PER_MILLE);
            }
        }
    }
    Ok(())
}

/// Multiplies weights by ten until all are whole numbers. Weights given as shares must add up to
/// 100%, or the stated shares would not hold.
fn weights(numbers: &mut [Value], has_percent: bool) -> Result<(), String> {
    let plain = || numbers.iter().filter_map(Value::as_f64);
    let sum: f64 = plain().sum();
    let are_shares = has_percent || sum > 0.0 && plain().all(|weight| weight < 1.0);
    if are_shares && (sum - 1.0).abs() > ROUNDING {
        return Err(t!(
            "has shares that add up to {sum}%: give one for each node, with a sum of 100%",
            sum = libm::round(sum * 100.0) as i64
        ));
    }
    for _ in 0..MAX_DECIMALS {
        if numbers.iter().any(is_fraction) {
            for number in &mut *numbers {
                scale(number, 10.0);
            }
        }
    }
    Ok(())
}
