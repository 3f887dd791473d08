//! The values of queries, and the operators on them.
//!
//! Queries are dynamically typed, and an operator fails with a message if it gets the wrong type. A
//! value that a run simply lacks is not an error, but [`Value::Missing`]. Arithmetic passes a
//! missing value on, and every comparison with it is false.

use super::syntax::{Comparison, Operator};
use crate::lesson::Figures;
use quorumscope_engine::t;
use quorumscope_engine::trace::Event;
use std::cmp::Ordering;
use std::rc::Rc;

/// The value of a query.
#[derive(Clone, Debug)]
pub(in crate::lesson) enum Value<'a> {
    /// No value, such as the time of an event that never occurs. Every comparison with it is false.
    Missing,
    Flag(bool),
    Number(f64),
    Text(Rc<str>),
    /// Events of the run with this index, in order.
    Events(usize, Rc<[&'a Event]>),
    /// A list, such as one field of several events. Where a scalar is needed, the first item is
    /// used.
    List(Rc<[Value<'a>]>),
}

impl From<f64> for Value<'_> {
    fn from(number: f64) -> Self {
        if number.is_finite() {
            Self::Number(number)
        } else {
            Self::Missing
        }
    }
}

impl From<&str> for Value<'_> {
    fn from(text: &str) -> Self {
        Self::Text(text.into())
    }
}

impl<T: Into<Self>> From<Option<T>> for Value<'_> {
    fn from(value: Option<T>) -> Self {
        value.map_or(Self::Missing, Into::into)
    }
}

impl<'a> Value<'a> {
    pub(super) const fn count(count: usize) -> Self {
        Self::Number(count as f64)
    }

    /// Returns the first item of a list, or the value itself if it is not a list.
    pub(in crate::lesson) fn single(&self) -> &Self {
        match self {
            Self::List(items) => items.first().map_or(&Self::Missing, Self::single),
            _ => self,
        }
    }

    /// Iterates over a list's items, or over a single value, skipping `Missing`.
    pub(super) fn items(&self) -> impl Iterator<Item = &Self> {
        let items = match self {
            Self::List(items) => items,
            _ => std::slice::from_ref(self),
        };
        items.iter().filter(|item| !matches!(item, Self::Missing))
    }

    /// Interprets the value as a condition. Events are true if there is at least one, and a missing
    /// value is false.
    pub(in crate::lesson) fn truth(&self) -> Result<bool, String> {
        match self.single() {
            Self::Flag(flag) => Ok(*flag),
            Self::Events(_, events) => Ok(!events.is_empty()),
            Self::Missing => Ok(false),
            _ => {
                Err(t!("a condition is expected: compare the value, as in \"failed == 0\"").into())
            }
        }
    }

    /// Interprets the value as a number. Returns `None` if the value is missing.
    pub(in crate::lesson) fn number(&self) -> Result<Option<f64>, String> {
        match self.single() {
            Self::Number(number) => Ok(Some(*number)),
            Self::Missing => Ok(None),
            Self::Events(..) => {
                Err(t!("a number is expected: use count(…), or a field such as .time_ms").into())
            }
            _ => Err(t!("a number is expected").into()),
        }
    }

    /// Interprets the value as events, and returns them with the index of their run.
    pub(in crate::lesson) fn events(&self) -> Result<(usize, &[&'a Event]), String> {
        match self {
            Self::Events(run, events) => Ok((*run, events)),
            _ => Err(t!("events are expected, such as first(response)").into()),
        }
    }

    /// Formats the value for an error message.
    pub(in crate::lesson) fn shown(&self) -> String {
        match self.single() {
            Self::Flag(flag) => flag.to_string(),
            Self::Number(number) if number.fract() == 0.0 || number.abs() < 1.0 => {
                Figures::number(*number)
            }
            Self::Number(number) => format!("{number:.2}"),
            Self::Text(text) => format!("\"{text}\""),
            Self::Events(_, events) => t!("{count:one event|# events}", count = events.len()),
            _ => t!("no value").into(),
        }
    }

    /// Compares two texts, flags or numbers. The result is false if either value is missing.
    pub(super) fn compare(&self, comparison: Comparison, other: &Self) -> Result<bool, String> {
        let order = match (self.single(), other.single()) {
            (Self::Missing, _) | (_, Self::Missing) => None,
            (Self::Text(one), Self::Text(other)) => Some(one.cmp(other)),
            (Self::Flag(one), Self::Flag(other)) => Some(one.cmp(other)),
            (one, other) => one.number()?.partial_cmp(&other.number()?),
        };
        Ok(order.is_some_and(match comparison {
            Comparison::Equal => Ordering::is_eq,
            Comparison::Unequal => Ordering::is_ne,
            Comparison::Less => Ordering::is_lt,
            Comparison::AtMost => Ordering::is_le,
            Comparison::Greater => Ordering::is_gt,
            Comparison::AtLeast => Ordering::is_ge,
        }))
    }

    /// Applies a binary operator. If both operands are events of one run, `or` gives their union.
    pub(super) fn combine(&self, operator: Operator, right: &Self) -> Result<Self, String> {
        let arithmetic = |apply: fn(f64, f64) -> f64| {
            let both = self.number()?.zip(right.number()?);
            Ok(both.map(|(left, right)| apply(left, right)).into())
        };
        match operator {
            // Unlike `||` and `&&`, `|` and `&` evaluate both sides, so a type error on the right
            // is always reported.
            Operator::Or => self
                .union(right)
                .map_or_else(|| Ok(Self::Flag(self.truth()? | right.truth()?)), Ok),
            Operator::And => Ok(Self::Flag(self.truth()? & right.truth()?)),
            Operator::Compare(how) => self.compare(how, right).map(Self::Flag),
            Operator::Add => arithmetic(|left, right| left + right),
            Operator::Subtract => arithmetic(|left, right| left - right),
            Operator::Multiply => arithmetic(|left, right| left * right),
            Operator::Divide => arithmetic(|left, right| left / right),
        }
    }

    /// Returns the events of both values in order, or `None` unless both are events of the same
    /// run.
    fn union(&self, other: &Self) -> Option<Self> {
        let (run, events) = self.events().ok()?;
        let (other_run, other) = other.events().ok()?;
        let mut merged = [events, other].concat();
        // The stable sort merges the two sorted halves in linear time.
        merged.sort_by_key(|event| event.id);
        merged.dedup_by_key(|event| event.id);
        (run == other_run).then(|| Self::Events(run, merged.into()))
    }
}
