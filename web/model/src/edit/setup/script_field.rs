//! Exposes a number in the script, such as the duration of a partition, as a setting of a figure.
//!
//! A [`ScriptField`] is identified by a fault and one of its parameters. It reads and writes that
//! parameter in the first script action with that fault.

use crate::edit::forms::labels::label;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::fault::{FaultInjection, actions};
use quorumscope_engine::model::parameter::{Parameter, ParameterType, Value};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;

/// The name of the field for an action's duration, which is not a parameter of the fault.
const DURATION: &str = "duration_ms";
/// The longest time that a field takes, in milliseconds.
const MAX_MS: i64 = 1_000_000;

/// A numeric parameter of the first script action with a given fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ScriptField {
    fault: &'static str,
    parameter: &'static str,
}

impl ScriptField {
    /// Returns the fields of a scenario: the numbers and times that its actions state, and their
    /// durations.
    #[must_use]
    pub fn all(scenario: &Scenario) -> Vec<Self> {
        let mut fields = Vec::new();
        let mut seen_faults = Vec::new();
        for action in &scenario.script {
            let fault = action.fault.name;
            // Only the first action of each fault has fields.
            if seen_faults.contains(&fault) {
                continue;
            }
            seen_faults.push(fault);
            let names = action
                .fault
                .parameters
                .iter()
                .map(|parameter| parameter.name);
            for parameter in names.chain(action.fault.has_duration.then_some(DURATION)) {
                let field = Self { fault, parameter };
                if field.value(scenario).is_some() && !fields.contains(&field) {
                    fields.push(field);
                }
            }
        }
        fields
    }

    /// Returns the field's name in the link parameter `figure`, such as `partition.duration_ms`.
    #[must_use]
    pub fn name(self) -> String {
        format!("{}.{}", self.fault, self.parameter)
    }

    /// Returns the name of the fault's parameter.
    pub(super) const fn parameter_name(self) -> &'static str {
        self.parameter
    }

    /// Returns the title of the fault, in the active language.
    #[must_use]
    pub fn fault_title(self) -> &'static str {
        actions::find(self.fault).map_or("", |fault| t(fault.title))
    }

    /// Returns the field's label. Abbreviations are spelt out, because a figure has no hint to
    /// explain them.
    #[must_use]
    pub fn label(self) -> String {
        match self.parameter {
            DURATION => t!("Duration").into(),
            "ppm" => t!("Clock drift").into(),
            "offset_ms" => t!("Clock skew").into(),
            "mttf_ms" => t!("Time to failure").into(),
            "mttr_ms" => t!("Time to repair").into(),
            "per_mille" => t!("Rate").into(),
            _ => {
                let text = self.declaration().map(label).unwrap_or_default();
                text.trim_end_matches(", ms").into()
            }
        }
    }

    /// Returns the unit of the field's values.
    #[must_use]
    pub fn unit(self) -> &'static str {
        match self.parameter {
            "ppm" => "ppm",
            "per_mille" => "‰",
            // A time that can be negative is declared as a number.
            name if self.is_time() || name.ends_with("_ms") => "ms",
            _ => "",
        }
    }

    /// Returns the least and the greatest value of the field.
    #[must_use]
    pub fn bounds(self) -> [f64; 2] {
        let bounds = match self.declaration().map(|parameter| parameter.value_type) {
            Some(ParameterType::Number { min, max }) => [min, max],
            Some(ParameterType::Span) => [0, MAX_MS],
            _ => [1, MAX_MS],
        };
        bounds.map(|bound| bound as f64)
    }

    /// Returns the field's value in a scenario. An action without an end lasts until the time
    /// limit.
    #[must_use]
    pub fn value(self, scenario: &Scenario) -> Option<f64> {
        let action = scenario.script.iter().find(|action| self.is_of(action))?;
        if self.parameter == DURATION {
            let end = action.until.unwrap_or(scenario.until);
            return Some(end.since(action.at).ms());
        }
        match (
            self.declaration()?.value_type,
            action.args.0.get(self.parameter)?,
        ) {
            (ParameterType::Number { .. }, Value::Number(number)) => Some(*number as f64),
            (_, Value::Span(span)) => Some(span.ms()),
            _ => None,
        }
    }

    /// Returns the scenario with the field set to `value`.
    #[must_use]
    pub fn with(self, scenario: &Scenario, value: f64) -> Scenario {
        let mut changed = scenario.clone();
        let span = Span((value * 1000.0).round() as u64);
        match changed.script.iter_mut().find(|action| self.is_of(action)) {
            Some(action) if self.parameter == DURATION => action.until = Some(action.at + span),
            Some(action) => {
                let argument = if self.is_time() {
                    Value::Span(span)
                } else {
                    Value::Number(value.round() as i64)
                };
                action.args.0.insert(self.parameter, argument);
            }
            None => {}
        }
        changed
    }

    /// Returns the script index of the field's action.
    pub(crate) fn action(self, scenario: &Scenario) -> Option<usize> {
        scenario.script.iter().position(|action| self.is_of(action))
    }

    fn is_of(self, action: &FaultInjection) -> bool {
        action.fault.name == self.fault
    }

    fn is_time(self) -> bool {
        let value_type = self.declaration().map(|parameter| parameter.value_type);
        !matches!(value_type, Some(ParameterType::Number { .. }))
    }

    fn declaration(self) -> Option<&'static Parameter> {
        let mut parameters = actions::find(self.fault)?.parameters.iter();
        parameters.find(|parameter| parameter.name == self.parameter)
    }
}
