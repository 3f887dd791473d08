//! Builds flat JSON objects with a small code size.
//!
//! `json!` compiles to 100 bytes or more per field, and the code that serializes a message is
//! downloaded with its system.

use serde::Serialize;
use serde_json::{Map, Value};

/// An object-safe conversion to a field's value.
pub trait ToValue {
    /// Converts the value to JSON.
    fn to_value(&self) -> Value;
}

impl<T: Serialize> ToValue for T {
    fn to_value(&self) -> Value {
        serde_json::json!(self)
    }
}

/// Builds an object from parallel lists of names and values.
#[inline(never)]
pub fn from_fields(names: &[&str], values: &[&dyn ToValue]) -> Value {
    let mut fields = Map::new();
    for (name, value) in names.iter().zip(values) {
        fields.insert((*name).into(), value.to_value());
    }
    Value::Object(fields)
}

/// Like `json!({ "name": value })`, where each value is an expression.
#[macro_export]
macro_rules! json_object {
    ({ $($name:tt: $value:expr),* $(,)? }) => {
        $crate::base::json::object::from_fields(&[$($name),*], &[$(&$value),*])
    };
}

pub use json_object as object;
