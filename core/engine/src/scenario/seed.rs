//! Reads the random seed, which may be a number or any text, such as a student's ID.

use crate::base::fnv;
use crate::base::json::{Field, MAX_WHOLE, is_numeral};
use crate::base::problem::Problem;
use serde_json::Value;

/// The maximum length of a seed given as text, in characters.
pub(crate) const MAX_SEED_CHARACTERS: usize = 200;

/// Returns the seed that a text stands for. Links and marking rely on this mapping, so it must
/// never change.
///
/// White space around the text is ignored. A whole number from 0 to 2^53 - 1 stands for itself. Any
/// other text gives the low 53 bits of the 64-bit FNV-1a hash of its UTF-8 bytes, so letter case
/// matters.
///
/// Input from users should go through [`parse_seed`], which rejects mistyped numbers.
#[must_use]
pub fn seed_of_text(text: &str) -> u64 {
    let text = text.trim();
    number(text).unwrap_or_else(|| fnv::hash64(text.bytes()) & MAX_WHOLE.unsigned_abs())
}

/// Validates a text as the field `seed` does, and returns its [`seed_of_text`].
///
/// # Errors
/// Rejects a blank or overlong text, and a number that is negative, fractional or too large.
pub fn parse_seed(text: &str) -> Result<u64, Problem> {
    read(&Field::new(&text.into(), "seed"))
}

/// Reads the field `seed`. A text that looks like a number must be a valid seed, and is not hashed.
pub(super) fn read(field: &Field<'_>) -> Result<u64, Problem> {
    match field.value.as_str().map(str::trim) {
        Some(text) if !is_numeral(text) || number(text).is_some() => {
            super::parameter::free_text(field, MAX_SEED_CHARACTERS).map(seed_of_text)
        }
        _ => whole(field),
    }
}

fn whole(field: &Field<'_>) -> Result<u64, Problem> {
    field.whole(0, MAX_WHOLE).map(i64::unsigned_abs)
}

/// Returns the seed that a text spells as a number, such as `42`, `0042`, `42.0` or `4.2e1`.
fn number(text: &str) -> Option<u64> {
    let value: Value = match text.parse::<i64>() {
        Ok(whole) => whole.into(),
        Err(_) => crate::base::json::parse(text)
            .ok()
            .filter(Value::is_number)?,
    };
    whole(&Field::new(&value, "")).ok()
}
