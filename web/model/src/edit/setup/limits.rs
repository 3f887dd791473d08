//! The ranges of the numeric settings, in the units that their fields display.

use super::Field;
use quorumscope_engine::model::parameter::ParameterType;
use quorumscope_engine::scenario::{Scenario, costs};

/// The greatest mean latency, in milliseconds.
pub const MAX_LATENCY_MS: f64 = 1e5;
/// The longest time of another setting, in milliseconds.
pub const MAX_SPAN_MS: f64 = 1e6;

/// Returns the factor from a parameter's displayed values to its stored values, and the displayed
/// unit.
#[must_use]
pub fn scale(name: &str) -> (f64, &'static str) {
    match name {
        "zipf_per_mille" => (1000.0, ""),
        name if name.ends_with("per_mille") => (10.0, "%"),
        name if name.ends_with("_bytes") => (1.0, "B"),
        _ => (1.0, ""),
    }
}

/// Returns the least and the greatest value of a field in a cluster of `servers`, or `None` if the
/// field is not numeric.
pub(crate) fn field_limits(field: Field, scenario: &Scenario, servers: u32) -> Option<[f64; 2]> {
    let spec = scenario.spec;
    let parameter = match field {
        Field::Count(index) => {
            return Some(<[u16; 2]>::from(spec.roles[index].bounds).map(f64::from));
        }
        Field::Latency => return Some([0.0, MAX_LATENCY_MS]),
        Field::Loss => return Some([0.0, 100.0]),
        Field::Processing | Field::Bandwidth => return Some([0.0, costs::MAX.into()]),
        Field::Byzantine => return Some([0.0, servers.into()]),
        Field::Script(script_field) => return Some(script_field.bounds()),
        Field::Fifo => return None,
        Field::Workload(index) => &spec.workload[index],
        Field::System(index) => &spec.parameters[index],
    };
    match parameter.value_type {
        ParameterType::Number { min, max } => {
            let (factor, _) = scale(parameter.name);
            Some([min, max].map(|limit| limit as f64 / factor))
        }
        ParameterType::Votes => Some([1.0, servers.into()]),
        ParameterType::Span | ParameterType::Period => Some([0.0, MAX_SPAN_MS]),
        _ => None,
    }
}
