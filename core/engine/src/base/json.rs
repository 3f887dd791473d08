//! Reads and validates JSON documents, such as scenarios.
//!
//! People write these documents by hand, so an error must say which field is wrong and what was
//! expected there. [`Field`] and [`Object`] therefore carry their path in the document, such as
//! `script[2].node`, and every method that reads a value reports a [`Problem`] at that path. For a
//! misspelt name, the message suggests the closest known name.

use crate::base::problem::Problem;
use crate::base::time::{Span, max_ms_of};
use crate::{mark_text as text, t};
use serde_json::{Map, Value};

mod closest;
pub mod object;
mod strict;

pub use closest::closest;
pub use strict::MAX_TEXT;
pub use strict::parse;

/// The largest integer that every JSON parser represents exactly: 2^53 - 1.
pub const MAX_WHOLE: i64 = 9_007_199_254_740_991;

/// A value in a document, with its path.
#[derive(Clone, Debug)]
pub struct Field<'a> {
    /// The value.
    pub value: &'a Value,
    /// The path of the value, such as `script[2].node`.
    pub path: String,
}

/// An object in a document, with its path.
#[derive(Clone, Debug)]
pub struct Object<'a> {
    fields: &'a Map<String, Value>,
    path: String,
}

impl<'a> Field<'a> {
    /// Wraps the value that was found at `path`.
    pub fn new(value: &'a Value, path: impl Into<String>) -> Self {
        Self {
            value,
            path: path.into(),
        }
    }

    /// Returns an error at this value's path.
    pub fn refuse(&self, message: impl Into<String>) -> Problem {
        Problem::new(&self.path, message)
    }

    /// Returns an error which says that the value must be `what`, and shows the actual value.
    pub fn must_be(&self, what: &str) -> Problem {
        let value = shown(self.value);
        self.refuse(t!("must be {what}, not {value}", what, value))
    }

    /// Returns whether the value is `null`.
    pub fn is_null(&self) -> bool {
        self.value.is_null()
    }

    /// Reads an object.
    pub fn object(self) -> Result<Object<'a>, Problem> {
        match self.value.as_object() {
            Some(fields) => Ok(Object {
                fields,
                path: self.path,
            }),
            None => Err(self.must_be("an object")),
        }
    }

    /// Reads a list of at most `max` entries.
    pub fn list(self, max: usize) -> Result<Vec<Field<'a>>, Problem> {
        let Some(entries) = self.value.as_array() else {
            return Err(self.must_be("a list"));
        };
        if entries.len() > max {
            let count = entries.len();
            let message = t!(
                "has {count} entries; at most {most} are allowed",
                count,
                most = max
            );
            return Err(self.refuse(message));
        }
        let entry = |(at, value)| Field::new(value, format!("{}[{at}]", self.path));
        Ok(entries.iter().enumerate().map(entry).collect())
    }

    /// Reads an integer in `min..=max`.
    pub fn whole(&self, min: i64, max: i64) -> Result<i64, Problem> {
        self.number()
            .filter(|number| (min..=max).contains(number))
            .ok_or_else(|| self.must_be(&t!("a whole number from {min} to {max}", min, max)))
    }

    /// Reads an integer, which may be written with a decimal point.
    fn number(&self) -> Option<i64> {
        let exact = |float: &f64| *float == libm::trunc(*float) && float.abs() <= MAX_WHOLE as f64;
        let from_float = self.value.as_f64().filter(exact).map(|float| float as i64);
        self.value.as_i64().or(from_float)
    }

    /// Reads milliseconds with up to three decimals.
    pub fn span(&self) -> Result<Span, Problem> {
        let ms = self.value.as_f64();
        let ms = ms.ok_or_else(|| self.must_be("a number of milliseconds"))?;
        // The limit depends on the field's name, which is the last part of the path.
        let max = max_ms_of(self.path.rsplit('.').next().unwrap_or_default());
        Span::try_from_ms_up_to(ms, max).map_err(|message| self.refuse(message))
    }

    /// Reads milliseconds with up to three decimals, greater than zero.
    pub fn period(&self) -> Result<Span, Problem> {
        match self.span()? {
            Span::ZERO => Err(self.refuse(t!("must be more than 0 ms"))),
            span => Ok(span),
        }
    }

    /// Reads a boolean.
    pub fn flag(&self) -> Result<bool, Problem> {
        self.value
            .as_bool()
            .ok_or_else(|| self.must_be("true or false"))
    }

    /// Reads a string.
    pub fn text(&self) -> Result<&'a str, Problem> {
        self.value
            .as_str()
            .ok_or_else(|| self.must_be(text!("text")))
    }

    /// Reads one of `names`; `what` describes them in the error message.
    pub fn name(
        &self,
        what: &str,
        names: impl Iterator<Item = &'static str>,
    ) -> Result<&'static str, Problem> {
        let names: Vec<&'static str> = names.collect();
        let Some(text) = self.value.as_str() else {
            let names = listed(&names);
            let value = shown(self.value);
            let message = t!("must be {what}: {names}, not {value}", what, names, value);
            return Err(self.refuse(message));
        };
        let known = names.iter().copied().find(|name| *name == text);
        known.ok_or_else(|| self.refuse(unknown(what, text, &names)))
    }
}

impl<'a> Object<'a> {
    /// Rejects fields that are not among `names`.
    pub fn only(&self, names: &[&'static str]) -> Result<(), Problem> {
        let unknown_key = self.fields.keys().find(|key| !names.contains(&&***key));
        match unknown_key {
            None => Ok(()),
            Some(key) => {
                let message = unknown(text!("field"), &clipped(key), names);
                Err(Problem::new(self.path_to(&clipped(key)), message))
            }
        }
    }

    /// Returns the field `name`, if it is present.
    pub fn get(&self, name: &str) -> Option<Field<'a>> {
        let value = self.fields.get(name)?;
        Some(Field::new(value, self.path_to(name)))
    }

    /// Returns the required field `name`. If the field is missing, the error describes it with
    /// `what`.
    pub fn need(&self, name: &str, what: &str) -> Result<Field<'a>, Problem> {
        let missing = || Problem::new(self.path_to(name), t!("is missing: {what}", what));
        self.get(name).ok_or_else(missing)
    }

    /// Parses the field `name` with `read`, or returns `default` if it is absent.
    pub fn or<T>(
        &self,
        name: &str,
        default: T,
        read: impl FnOnce(Field<'a>) -> Result<T, Problem>,
    ) -> Result<T, Problem> {
        self.get(name).map_or(Ok(default), read)
    }

    /// Returns the path of the field `name`.
    pub(crate) fn path_to(&self, name: &str) -> String {
        if self.path.is_empty() {
            return name.into();
        }
        format!("{}.{name}", self.path)
    }
}

/// Converts a duration to a JSON number of milliseconds, which is an integer if possible.
pub fn ms(span: Span) -> Value {
    // A span is in microseconds.
    if span.0.is_multiple_of(1000) {
        return (span.0 / 1000).into();
    }
    span.ms().into()
}

/// Returns whether a text has the form of a number, however large, such as `-5`, `1.5` or `2e3`.
pub fn is_numeral(text: &str) -> bool {
    let digits = |part: &str| {
        let part = part.trim_start_matches(['+', '-', '−']);
        !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_digit())
    };
    let (mantissa, exponent) = text.split_once(['e', 'E']).unwrap_or((text, "0"));
    let (whole, fraction) = mantissa.split_once('.').unwrap_or((mantissa, ""));
    digits(&[whole, fraction].concat()) && digits(exponent)
}

/// Returns the error message for an unknown name, which suggests the closest match or lists the
/// known names.
pub fn unknown(what: &str, text: &str, names: &[&str]) -> String {
    let name = quoted(&clipped(text));
    match closest(text, names) {
        Some(suggestion) => {
            let suggestion = quoted(suggestion);
            t!(
                "unknown {what} {name}; did you mean {meant}?",
                what,
                name,
                meant = suggestion
            )
        }
        None => {
            let names = listed(names);
            t!(
                "unknown {what} {name}; known are {names}",
                what,
                name,
                names
            )
        }
    }
}

/// Quotes a string from a document for a message; quoted text is never translated.
pub fn quoted(text: &str) -> String {
    format!("\"{text}\"")
}

/// Joins names with commas for a message, and truncates a very long list.
pub(crate) fn listed(names: &[&str]) -> String {
    const MAX_LISTED: usize = 40;
    match names.len().checked_sub(MAX_LISTED) {
        Some(more @ 1..) => {
            let names = names[..MAX_LISTED].join(", ");
            t!("{names} and {more} more", names, more)
        }
        _ => names.join(", "),
    }
}

/// Formats a value for an error message.
fn shown(value: &Value) -> String {
    match value {
        Value::Array(_) => "a list".into(),
        Value::Object(_) => "an object".into(),
        Value::String(text) => quoted(&clipped(text)),
        plain => plain.to_string(),
    }
}

/// Truncates a text to 40 characters and an ellipsis, for quoting in a message.
#[must_use]
pub fn clipped(text: &str) -> String {
    let mut rest = text.chars();
    let start: String = rest.by_ref().take(40).collect();
    if rest.next().is_some() {
        return start + "…";
    }
    start
}
