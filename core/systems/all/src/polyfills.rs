//! Tells whether a user's program needs the polyfills, which imitate modules of Node.js.
//!
//! Most programs use none of those modules, so the page downloads the polyfills only on demand.
//! They are reported as [`Absent`] like a system, which lets callers wait for both in the same way.

use quorumscope_engine::base::problem::Absent;
use quorumscope_engine::scenario::Scenario;
use quorumscope_own::lacks_polyfills;
use serde_json::Value;

/// The name under which the polyfills are [`Absent`].
pub const NAME: &str = "polyfills";

/// Returns the polyfills if a scenario's program needs them and they are not loaded.
#[must_use]
pub fn absent_for(scenario: &Scenario) -> Option<Absent> {
    let code = scenario.code()?;
    let lacks = code.files().iter().any(|(_, text)| lacks_polyfills(text));
    lacks.then_some(Absent::System(NAME))
}

/// Like [`absent_for`], for a document that has not been parsed.
#[must_use]
pub fn absent_for_document(document: &Value) -> Option<Absent> {
    let code = &document["code"];
    let lacks = |file: &Value| file.as_str().is_some_and(lacks_polyfills);
    let files = code["files"].as_object();
    (lacks(code) || files.is_some_and(|files| files.values().any(lacks)))
        .then_some(Absent::System(NAME))
}
