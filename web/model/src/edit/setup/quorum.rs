//! Reads and changes the quorum size of a scenario.

use quorumscope_engine::model::parameter::{Parameter, ParameterType, Value};
use quorumscope_engine::scenario::Scenario;

fn parameter(scenario: &Scenario) -> Option<&'static Parameter> {
    let mut parameters = scenario.spec.parameters.iter();
    parameters.find(|parameter| parameter.value_type == ParameterType::Votes)
}

/// Returns whether a scenario gives its quorum as a number, which then stays when the cluster is
/// resized.
pub(crate) fn has_fixed_quorum(scenario: &Scenario) -> bool {
    parameter(scenario).is_some_and(|quorum| scenario.settings.0.contains_key(quorum.name))
}

/// Returns the scenario with quorums of `size` votes.
///
/// Unless the quorum `is_fixed`, a size that equals the system's default is left out of the
/// scenario, so that the quorum follows the number of nodes again.
#[must_use]
pub fn with_quorum(scenario: &Scenario, size: u32, is_fixed: bool) -> Scenario {
    let Some(quorum) = parameter(scenario).filter(|_| scenario.votes().quorum != size) else {
        return scenario.clone();
    };
    let with = |value| Scenario {
        settings: scenario.spec.with(&scenario.settings, quorum.name, value),
        ..scenario.clone()
    };
    let with_default = with(None);
    if !is_fixed && with_default.votes().quorum == size {
        return with_default;
    }
    with(Some(Value::Number(size.into())))
}
