//! Writes flat JSON objects with little code: `json!` takes a hundred bytes and more for each field,
//! and what a message says is loaded with its system.

use serde::Serialize;
use serde_json::{Map, Value};

/// What can be the value of a field.
pub(crate) trait ToValue {
    fn to_value(&self) -> Value;
}

impl<T: Serialize> ToValue for T {
    fn to_value(&self) -> Value {
        serde_json::json!(self)
    }
}

/// The object with these values under these names.
#[inline(never)]
pub(crate) fn of(names: &[&str], values: &[&dyn ToValue]) -> Value {
    let mut fields = Map::new();
    for (name, value) in names.iter().zip(values) {
        fields.insert((*name).into(), value.to_value());
    }
    Value::Object(fields)
}

/// As `json!({ "name": value })`, where each value is an expression.
macro_rules! object {
    ({ $($name:tt: $value:expr),* $(,)? }) => {
        $crate::engine::base::json::object::of(&[$($name),*], &[$(&$value),*])
    };
}

pub(crate) use object;
