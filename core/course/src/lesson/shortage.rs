//! Ends a lab's tests without a verdict if the machine is out of memory.

use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::{t, text};
use quorumscope_export::source::SourceError;
use quorumscope_sandbox::shortages;

const MESSAGE: &str = text!(
    "This device has run out of memory, so the program was not tested. Close other tabs or applications, and try again."
);

/// The result of `work`, unless the machine had no memory for one of its servers.
pub(crate) fn unless_short<T>(
    work: impl FnOnce() -> Result<T, SourceError>,
) -> Result<T, SourceError> {
    let before = shortages();
    let result = work();
    if shortages() == before {
        result
    } else {
        Err(Problem::new("", t(MESSAGE)).into())
    }
}

/// Whether an error says that the machine is out of memory. A worker hands over only its text.
#[must_use]
pub fn is_shortage(error: &SourceError) -> bool {
    let text = error.to_string();
    text.contains(MESSAGE) || text.contains(t(MESSAGE))
}
