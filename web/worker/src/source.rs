//! The scenario editor's source text: checks it, and writes it from a scenario.

use crate::language::translated;
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::export::{source, yaml};
use wasm_bindgen::prelude::wasm_bindgen;

/// Checks the source of a scenario.
///
/// Returns its document, or else an empty text, the error, and its line and column if it has them.
#[wasm_bindgen]
#[must_use]
pub fn check_source(text: &str) -> Vec<String> {
    match translated(|| source::scenario(text)) {
        Ok(scenario) => vec![scenario.to_value().to_string()],
        Err(error) => {
            let mut parts = vec![String::new(), error.problem.to_string()];
            if let Some(position) = error.position {
                parts.extend([position.line.to_string(), position.column.to_string()]);
            }
            parts
        }
    }
}

/// The source of a scenario document, keeping what it can of the `previous` source.
///
/// # Errors
/// Describes what is invalid in the document.
#[wasm_bindgen]
pub fn write_source(document: &str, previous: &str) -> Result<String, String> {
    let scenario = Scenario::parse(document).map_err(|problem| problem.to_string())?;
    Ok(yaml::update(previous, &scenario))
}

/// The warnings about a valid source, each with its position.
#[wasm_bindgen]
#[must_use]
pub fn source_warnings(text: &str) -> Vec<String> {
    translated(|| {
        source::warnings(text)
            .iter()
            .map(ToString::to_string)
            .collect()
    })
}
