//! Turns shares, such as `0.3` or `30%`, into the whole numbers of per-mille values and weights.

use super::numbers::{WEIGHT, scaled};
use quorumscope_engine::t;
use serde_json::Value;

const PER_MILLE: f64 = 1000.0;
/// How far rounded shares, such as three times 33%, may be from the whole.
const ROUNDING: f64 = 0.021;
/// A weight has at most this many decimals.
const MAX_DECIMALS: usize = 6;

/// The field name under which the items of a list are read.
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
    if let Some(plain) = number.as_f64() {
        *number = scaled(plain, factor).into();
    }
}

/// The value of a number that was read from `text`: a per-mille value below 1 is a share.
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
/// One fraction decides for all: the per-mille values `1, 0.5` are 1000 and 500.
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
    if field.ends_with("per_mille") && items.any(|(text, it)| !has_unit(text) && is_fraction(it)) {
        for (text, number) in texts.iter().zip(numbers) {
            if !has_unit(text) {
                scale(number, PER_MILLE);
            }
        }
    }
    Ok(())
}

/// Multiplies weights by ten until all are whole. Shares must add up, or they would not hold.
fn weights(numbers: &mut [Value], has_percent: bool) -> Result<(), String> {
    let plain = || numbers.iter().filter_map(Value::as_f64);
    let sum: f64 = plain().sum();
    let are_shares = has_percent || sum > 0.0 && plain().all(|it| it < 1.0);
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
