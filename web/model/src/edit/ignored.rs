//! Selects the ignored inputs of a scenario that the page warns about.

use super::setup::opening_run;
use quorumscope_engine::replay::ignored::{Ignored, inputs};
use quorumscope_engine::scenario::Scenario;

/// Returns the ignored inputs, except the settings of the system's opening run, which the user
/// never chose.
#[must_use]
pub fn ignored_inputs(scenario: &Scenario) -> Vec<Ignored> {
    let opening = opening_run(scenario.spec).canonical();
    let current = scenario.canonical();
    let mut ignored = inputs(scenario);
    ignored.retain(|input| {
        let field = input
            .path
            .split_once('.')
            .filter(|(section, _)| current[section].is_object());
        field.is_none_or(|(section, name)| current[section][name] != opening[section][name])
    });
    ignored
}
