//! Scenario files as people write them.

use crate::engine::base::problem::Problem;
use crate::engine::scenario::Scenario;
use crate::export::recorded;

/// A position in a text; both numbers start at 1, and columns count characters.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Position {
    /// The line.
    pub line: usize,
    /// The column.
    pub column: usize,
}

/// An error in a scenario file, with its position if it has one.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct SourceError {
    /// What is wrong, and in which field.
    pub problem: Problem,
    /// Where it is.
    pub position: Option<Position>,
}

/// Reads the scenario in a text.
///
/// # Errors
/// Describes what is invalid, and where.
pub fn scenario(text: &str) -> Result<Scenario, SourceError> {
    recorded::scenario(text).map_err(|problem| SourceError {
        problem,
        position: None,
    })
}
