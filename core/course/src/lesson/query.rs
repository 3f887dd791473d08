//! Queries: the expressions with which a lesson states claims, goals and figures about its runs.
//!
//! A query only reads finished runs. It has no loops, assignments or side effects.

mod events;
mod functions;
mod measures;
mod needs;
mod scope;
mod syntax;
mod value;

pub(super) use scope::{RunSet, Scope};
pub(super) use value::Value;

use quorumscope_engine::base::json::{clipped, quoted};
use quorumscope_engine::t;
use quorumscope_engine::world::World;
use quorumscope_export::source::{Position, SourceError};
use std::rc::Rc;
use syntax::Expression;

/// A parsed query, and where its lesson has it.
#[derive(Clone, Debug)]
pub struct Query {
    text: Rc<str>,
    at: Position,
    expression: Rc<Expression>,
}

impl Query {
    pub(super) fn parse(text: &str, at: Position) -> Result<Self, SourceError> {
        let text = text.trim();
        let refuse = |reason| at.refuse(within(text, reason));
        Ok(Self {
            expression: Rc::new(syntax::parse(text).map_err(refuse)?),
            text: text.into(),
            at,
        })
    }

    /// Whether a condition holds, outside a lesson. The first of the named runs is the default.
    ///
    /// # Errors
    /// Describes why the query is invalid.
    pub fn holds(
        text: &str,
        runs: &[(&str, &dyn World)],
        figures: &[(&str, f64)],
    ) -> Result<bool, SourceError> {
        let parse = |text: &str| Self::parse(text, Position::START);
        let mut named = Vec::new();
        for (name, value) in figures {
            named.push(((*name).to_owned(), parse(&value.to_string())?));
        }
        Scope::new(runs.to_vec(), &named)?.read(&parse(text)?, Value::truth)
    }

    /// The value of a query on one run, as text.
    ///
    /// # Errors
    /// Describes why the query is invalid.
    pub fn shown(text: &str, world: &dyn World) -> Result<String, SourceError> {
        let query = Self::parse(text, Position::START)?;
        Scope::new(vec![("", world)], &[])?.read(&query, |value| Ok(value.shown()))
    }

    /// The query as it was written.
    #[must_use]
    pub fn text(&self) -> &str {
        &self.text
    }

    /// The query's position in the lesson file.
    #[must_use]
    pub const fn at(&self) -> Position {
        self.at
    }

    pub(super) fn refuse(&self, reason: impl Into<String>) -> SourceError {
        self.at.refuse(within(&self.text, reason.into()))
    }
}

fn within(query: &str, reason: impl std::fmt::Display) -> String {
    t!(
        "in {query}: {reason}",
        query = quoted(&clipped(query)),
        reason
    )
}
