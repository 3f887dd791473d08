//! Queries: the expressions with which a lesson states claims, goals and figures about its runs.
//!
//! For example, `first(response).time_ms` is the time of the first response, and
//! `holds and all_answered` could be a goal. A query only reads finished runs. The language has no
//! loops, assignments or side effects.
//!
//! The submodule `syntax` parses a query when the lesson is read. Names are resolved later, when a
//! [`Scope`] evaluates the query. They are defined in `functions`, `measures` and `events`.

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

/// A parsed query, with its text and its position in the lesson.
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

    /// Evaluates a condition outside a lesson, over named runs and named numbers. The first run is
    /// the default.
    ///
    /// # Errors
    /// Describes why the query is invalid.
    pub fn holds(
        text: &str,
        runs: &[(&str, &dyn World)],
        figures: &[(&str, f64)],
    ) -> Result<bool, SourceError> {
        let parse = |text: &str| Self::parse(text, Position::START);
        let mut figure_queries = Vec::new();
        for (name, value) in figures {
            figure_queries.push(((*name).to_owned(), parse(&value.to_string())?));
        }
        Scope::new(runs.to_vec(), &figure_queries)?.read(&parse(text)?, Value::truth)
    }

    /// Evaluates a query on one run, and returns its value as text.
    ///
    /// # Errors
    /// Describes why the query is invalid.
    pub fn shown(text: &str, world: &dyn World) -> Result<String, SourceError> {
        let query = Self::parse(text, Position::START)?;
        Scope::new(vec![("", world)], &[])?.read(&query, |value| Ok(value.shown()))
    }

    /// Returns the query as it was written.
    #[must_use]
    pub fn text(&self) -> &str {
        &self.text
    }

    /// Returns the query's position in the lesson file.
    #[must_use]
    pub const fn at(&self) -> Position {
        self.at
    }

    /// Creates an error at this query, which quotes the query's text.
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
