//! Strict JSON parser: limits the input size and rejects duplicate keys.

use super::clipped;
use crate::base::problem::Problem;
use crate::t;
use serde::de::{self, Deserialize, Deserializer, MapAccess, SeqAccess, Visitor};
use serde_json::{Map, Value};
use std::fmt;

/// The maximum input size, in bytes.
pub const MAX_TEXT: usize = 1_000_000;

/// Parses a JSON text.
///
/// # Errors
/// Fails if the text is too long, is not JSON, or has a duplicate key.
pub fn parse(text: &str) -> Result<Value, Problem> {
    if text.len() > MAX_TEXT {
        let message = t!("is longer than {most} bytes", most = MAX_TEXT);
        return Err(Problem::new("", message));
    }
    let refuse = |error: serde_json::Error| Problem::new("", t!("not valid JSON: {error}", error));
    serde_json::from_str::<Strict>(text)
        .map(|strict| strict.0)
        .map_err(refuse)
}

/// A JSON value without duplicate keys in any object.
struct Strict(Value);

impl<'de> Deserialize<'de> for Strict {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        from.deserialize_any(Builder).map(Strict)
    }
}

/// Builds a [`Value`] as the parser visits it, and fails on a duplicate key.
struct Builder;

impl<'de> Visitor<'de> for Builder {
    type Value = Value;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("JSON")
    }

    fn visit_unit<E>(self) -> Result<Value, E> {
        Ok(Value::Null)
    }

    fn visit_bool<E>(self, value: bool) -> Result<Value, E> {
        Ok(value.into())
    }

    fn visit_i64<E>(self, value: i64) -> Result<Value, E> {
        Ok(value.into())
    }

    fn visit_u64<E>(self, value: u64) -> Result<Value, E> {
        Ok(value.into())
    }

    fn visit_f64<E>(self, value: f64) -> Result<Value, E> {
        Ok(value.into())
    }

    fn visit_str<E>(self, value: &str) -> Result<Value, E> {
        Ok(value.into())
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut from: A) -> Result<Value, A::Error> {
        let mut entries = Vec::new();
        while let Some(Strict(entry)) = from.next_element()? {
            entries.push(entry);
        }
        Ok(Value::Array(entries))
    }

    fn visit_map<A: MapAccess<'de>>(self, mut from: A) -> Result<Value, A::Error> {
        let mut fields = Map::new();
        while let Some(name) = from.next_key::<String>()? {
            let Strict(value) = from.next_value()?;
            if fields.contains_key(&name) {
                let name = format!("{:?}", clipped(&name));
                return Err(de::Error::custom(t!("field {name} is given twice", name)));
            }
            fields.insert(name, value);
        }
        Ok(Value::Object(fields))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn valid_json_round_trips() {
        let text = r#"{"a":[1,-2,2.5,null,true,"x"],"b":{}}"#;
        assert_eq!(parse(text).unwrap().to_string(), text);
    }

    #[test]
    fn hostile_texts_are_refused() {
        let deep = "[".repeat(100_000);
        let long = " ".repeat(MAX_TEXT + 1);
        let twice = r#"{"seed":1,"seed":2}"#;
        for text in [deep.as_str(), &long, twice, "", "{", "1e999", "{}{}"] {
            assert!(parse(text).is_err());
        }
        assert!(
            parse(twice)
                .unwrap_err()
                .message
                .contains("\"seed\" is given twice")
        );
    }
}
