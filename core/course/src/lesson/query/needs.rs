//! Works out what a query needs from its runs, by inspecting its syntax without evaluating it.
//!
//! The tests of a lab use this to save work. They record events only if a query may read them, and
//! stop a run at a violation that is certain to fail the goal.

use super::syntax::{Expression, Operator};
use super::{Query, events};

/// The measures that read a run's recorded events.
const EVENT_MEASURES: [&str; 3] = ["violated", "uptime", "report"];

impl Query {
    /// Returns whether the query may read recorded events.
    pub(in crate::lesson) fn reads_events(&self) -> bool {
        let is_selector = |name| events::TYPES.contains(&name) || EVENT_MEASURES.contains(&name);
        self.expression.contains(&|part| match part {
            Expression::Call(call) | Expression::Member(_, call) => is_selector(call.name.as_str()),
            _ => false,
        })
    }

    /// Returns whether the query reads the run with this name.
    pub(in crate::lesson) fn reads_run(&self, name: &str) -> bool {
        self.expression.contains(
            &|part| matches!(part, Expression::Member(owner, _) if owner.word() == Some(name)),
        )
    }

    /// Returns whether a violation of this property makes the query false, whatever else happens.
    pub(in crate::lesson) fn requires(&self, property: &str) -> bool {
        self.expression.requires(property)
    }

    /// If the query is true only when a property is violated, returns the properties that qualify.
    /// An empty list means any property.
    pub(in crate::lesson) fn needed_violation(&self) -> Option<Vec<&str>> {
        self.expression.needed_violation()
    }
}

impl Expression {
    /// Returns whether the expression or any part of it passes `test`.
    fn contains<'a>(&'a self, test: &dyn Fn(&'a Self) -> bool) -> bool {
        let any = |parts: &'a [Self]| parts.iter().any(|part| part.contains(test));
        test(self)
            || match self {
                Self::Number(_) | Self::Text(_) => false,
                Self::Call(call) => any(&call.arguments),
                Self::Member(owner, call) => owner.contains(test) || any(&call.arguments),
                Self::Not(inner) => inner.contains(test),
                Self::Binary(_, operands) => any(&operands[..]),
            }
    }

    fn needed_violation(&self) -> Option<Vec<&str>> {
        // A violation is demanded by `not holds(…)`, by `violated(…)`, or by either side of an
        // `and`.
        let (inner, name) = match self {
            Self::Binary(Operator::And, both) => {
                return both.iter().find_map(Self::needed_violation);
            }
            Self::Not(inner) => (&**inner, "holds"),
            _ => (self, "violated"),
        };
        match inner {
            Self::Call(call) if call.name == name => {
                Some(call.arguments.iter().filter_map(Self::word).collect())
            }
            _ => None,
        }
    }

    fn requires(&self, property: &str) -> bool {
        match self {
            Self::Binary(Operator::And, both) => {
                both.iter().any(|operand| operand.requires(property))
            }
            Self::Call(call) if call.name == "holds" => {
                let mut names = call.arguments.iter().filter_map(Self::word);
                call.arguments.is_empty() || names.any(|name| name.eq_ignore_ascii_case(property))
            }
            _ => false,
        }
    }
}
