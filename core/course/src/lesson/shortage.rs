//! Ends a lab's tests without a verdict if the machine runs out of memory.
//!
//! A server that could not get its memory says nothing about the learner's program, so the run must
//! not count as a failure.

use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::{t, text};
use quorumscope_export::source::SourceError;
use quorumscope_sandbox::shortages;

const MESSAGE: &str = text!(
    "This device has run out of memory, so the program was not tested. Close other tabs or applications, and try again."
);

/// Runs `work` and returns its result. Returns an error instead if the machine had no memory for
/// one of the servers meanwhile.
pub(crate) fn unless_short<T>(
    work: impl FnOnce() -> Result<T, SourceError>,
) -> Result<T, SourceError> {
    let shortages_before = shortages();
    let result = work();
    if shortages() == shortages_before {
        result
    } else {
        Err(Problem::new("", t(MESSAGE)).into())
    }
}

/// Returns whether an error says that the machine is out of memory. The check compares texts,
/// because a worker hands over only an error's text.
#[must_use]
pub fn is_shortage(error: &SourceError) -> bool {
    let text = error.to_string();
    text.contains(MESSAGE) || text.contains(t(MESSAGE))
}
