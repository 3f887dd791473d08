//! Reads the `key` and the `value` of a scripted request.

use crate::base::json::{Field, MAX_WHOLE, Object, quoted};
use crate::base::problem::Problem;
use crate::fault::{Fault, FaultInjection, names};
use crate::model::key_value::{key_name, key_named};
use crate::model::parameter::Value;
use crate::model::spec::Spec;
use crate::primitives::operation::WrittenValue;
use crate::t;

/// Reads a key by its display name.
pub(super) fn key(field: &Field<'_>) -> Result<Value, Problem> {
    let key = key_named(field.text()?.trim());
    let expected = || field.must_be(t!("a key: x, y, z, k3, k4 and so on, or its number from 0"));
    key.map(|key| Value::Number(key.into()))
        .ok_or_else(expected)
}

/// Reads a value to write: a whole number, which may be in quotes, or a short text.
pub(super) fn value(field: &Field<'_>) -> Result<Value, Problem> {
    let max = WrittenValue::MAX_CHARACTERS;
    let text = field.value.as_str().unwrap_or_default().trim();
    // A text counts as a number only in its canonical spelling, and within the range that JSON
    // represents exactly.
    let exact = |number: &i64| number.to_string() == text && number.unsigned_abs() < 1 << 53;
    let number = field.whole(-MAX_WHOLE, MAX_WHOLE).ok();
    if let Some(number) = number.or(text.parse().ok().filter(exact)) {
        return Ok(Value::Number(number));
    }
    if (1..=max).contains(&text.chars().count()) && !text.contains(char::is_control) {
        return Ok(Value::text(text));
    }
    Err(field.must_be(&t!(
        "a whole number, or a text of 1 to {most} characters on one line",
        most = max
    )))
}

/// Rejects a key or a value that the system's operations do not have.
pub(super) fn refuse_unused(
    object: &Object<'_>,
    fault: &Fault,
    spec: &Spec,
) -> Result<(), Problem> {
    let unused = fault
        .parameters
        .iter()
        .filter(|parameter| !fault.uses(parameter, spec));
    for parameter in unused {
        if let Some(field) = object.get(parameter.name) {
            let system = quoted(spec.name);
            return Err(field.refuse(match parameter.name {
                "key" => t!(
                    "does not apply to {system}, whose requests have no keys",
                    system
                ),
                _ => t!("does not apply to {system}, which stores no values", system),
            }));
        }
    }
    Ok(())
}

/// The key and value of each action that has been read so far, in ascending order.
#[derive(Default)]
pub(super) struct Writes(Vec<(i64, WrittenValue)>);

impl Writes {
    /// Records the key and the value of an action, if it has a value.
    pub(super) fn add(&mut self, action: &FaultInjection) {
        if let Some(entry) = entry(action)
            && let Err(place) = self.0.binary_search(&entry)
        {
            self.0.insert(place, entry);
        }
    }

    /// Rejects a write of a value that an earlier action writes to the same key. Values must be
    /// unique, because the consistency checks need to know which write a read returned.
    pub(super) fn refuse_repeated(
        &self,
        object: &Object<'_>,
        action: &FaultInjection,
    ) -> Result<(), Problem> {
        let written = entry(action).filter(|_| action.fault.name == names::WRITE);
        let Some((key, value)) = written.filter(|entry| self.0.binary_search(entry).is_ok()) else {
            return Ok(());
        };
        let message = t!(
            "writes {entry} a second time: each write to a key needs its own value, so that the checks can \
             tell which one a read returned",
            entry = format!("{} = {value}", key_name(key as u32))
        );
        Err(Problem::new(object.path_to("value"), message))
    }
}

/// Returns the key and the value of an action, if it has a value.
fn entry(action: &FaultInjection) -> Option<(i64, WrittenValue)> {
    let value = WrittenValue::of(&action.args)?;
    Some((action.args.number("key").unwrap_or(0), value))
}
