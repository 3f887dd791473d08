//! The fields of the Settings tab, and which of them come first in a system.

use super::check;
use quorumscope_core::analysis::opening::Opening;
use quorumscope_core::engine::model::knob::{self, Parameter, ParameterType};
use quorumscope_core::engine::model::spec::Spec;
use quorumscope_core::engine::model::workload::has_sizes;
use quorumscope_core::engine::scenario::{Scenario, costs};
use quorumscope_core::systems::declared::Meaning;
use quorumscope_core::systems::{declared, opening};

/// A field of the Settings tab, or several that belong together.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Field {
    /// How many nodes have the role at this index.
    Count(usize),
    /// The parameter of the workload at this index.
    Workload(usize),
    /// The parameter of the system at this index.
    System(usize),
    /// The latency model and its parameters.
    Latency,
    /// The probability of message loss.
    Loss,
    /// Whether channels are FIFO.
    Fifo,
    /// The time in which a server handles a message.
    Processing,
    /// The bandwidth of a server's uplink.
    Bandwidth,
    /// Which nodes are Byzantine, and their behaviour.
    Byzantine,
}

impl Field {
    /// The field with this name in [`Opening::settings`], if the system has it.
    #[must_use]
    pub fn named(spec: &Spec, name: &str) -> Option<Self> {
        let mut all = Self::all(spec).into_iter();
        all.find(|field| field.name(spec) == name)
    }

    /// Every field of a system.
    #[must_use]
    pub fn all(spec: &Spec) -> Vec<Self> {
        let mut all = Vec::new();
        for (index, role) in spec.roles.iter().enumerate() {
            if role.bounds.0 < role.bounds.1 {
                all.push(Self::Count(index));
            }
        }
        all.extend((0..spec.workload.len()).map(Self::Workload));
        for (index, parameter) in spec.knobs.iter().enumerate() {
            if has_field(spec, parameter) {
                all.push(Self::System(index));
            }
        }
        all.extend([Self::Latency, Self::Processing]);
        all.extend(has_sizes(spec.workload).then_some(Self::Bandwidth));
        all.extend([Self::Loss, Self::Fifo]);
        if !spec.behaviours.is_empty() {
            all.push(Self::Byzantine);
        }
        all
    }

    /// The fields listed first; the cluster sizes if the system specifies none.
    #[must_use]
    pub fn first(spec: &Spec) -> Vec<Self> {
        Self::listed(spec, Opening::of(spec.name).settings)
    }

    fn listed(spec: &Spec, names: &[&str]) -> Vec<Self> {
        if names.is_empty() {
            let mut all = Self::all(spec);
            all.retain(|field| field.sizes_the_cluster(spec));
            return all;
        }
        let named = names.iter().filter_map(|name| Self::named(spec, name));
        named.collect()
    }

    /// The three fields that are always in view.
    pub fn primary(scenario: &Scenario) -> Vec<Self> {
        let mut fields = Self::listed(scenario.spec, opening(scenario).settings);
        for field in [Self::Latency, Self::Loss] {
            if !fields.contains(&field) {
                fields.push(field);
            }
        }
        fields.truncate(3);
        fields
    }

    /// Whether the control with this id belongs to the main settings.
    pub(crate) fn is_main(scenario: &Scenario, id: &str) -> bool {
        Self::primary(scenario)
            .into_iter()
            .any(|field| match field {
                Self::Byzantine => matches!(id, "traitors" | "behaviour"),
                Self::Latency => matches!(id, "mean-latency" | "distance"),
                Self::Count(_) if id == "nodes" => true,
                _ => id == field.name(scenario.spec),
            })
    }

    /// Whether it counts nodes other than clients.
    #[must_use]
    pub fn sizes_the_cluster(self, spec: &Spec) -> bool {
        matches!(self, Self::Count(index) if spec.roles[index].serves)
    }

    /// Its name in [`Opening::settings`].
    #[must_use]
    pub fn name(self, spec: &Spec) -> &'static str {
        match self {
            Self::Count(index) => spec.roles[index].plural,
            Self::Workload(index) => spec.workload[index].name,
            Self::System(index) => spec.knobs[index].name,
            Self::Latency => "latency",
            Self::Loss => "loss",
            Self::Fifo => "fifo",
            Self::Processing => costs::PROCESSING,
            Self::Bandwidth => costs::BANDWIDTH,
            Self::Byzantine => "byzantine",
        }
    }
}

/// Lists of numbers, other than identifiers and weights, are set in scenario files only.
fn has_field(spec: &Spec, parameter: &Parameter) -> bool {
    declared::means(spec.name, parameter.name, Meaning::Identifiers)
        || declared::means(spec.name, parameter.name, Meaning::Weights)
        || matches!(
            parameter.takes,
            ParameterType::Votes
                | ParameterType::Number { .. }
                | ParameterType::Span
                | ParameterType::Period
                | ParameterType::Flag
                | ParameterType::Choice(_)
                | ParameterType::Nodes
                | ParameterType::Paths
        )
}

/// Resets the settings that conflict with the field `edited` to their defaults: R and W after a
/// switch to primary-backup, the rate after a switch to a closed loop.
///
/// If the scenario is still invalid, returns it unchanged so that validation rejects it.
#[must_use]
pub fn reconciled(scenario: Scenario, edited: &str) -> Scenario {
    let spec = scenario.spec;
    let mut next = scenario.clone();
    declared::after_edit(spec.name)(&mut next, edited);
    for _ in 0..spec.knobs.len() + spec.workload.len() {
        let Err(problem) = check(&next) else {
            return next;
        };
        let is_in_error_path = |parameter: &&Parameter| {
            let mut steps = problem.path.split(['.', '[']);
            parameter.name != edited && steps.any(|step| step == parameter.name)
        };
        if problem.path.starts_with("script") {
            break;
        } else if problem.path.starts_with("workload") {
            let Some(parameter) = spec.workload.iter().find(is_in_error_path) else {
                break;
            };
            next.workload = knob::with(spec.workload, &next.workload, parameter.name, None);
        } else {
            let Some(parameter) = spec.knobs.iter().find(is_in_error_path) else {
                break;
            };
            next.settings = spec.with(&next.settings, parameter.name, None);
        }
    }
    scenario
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorumscope_core::engine::model::knob::Value;
    use quorumscope_core::systems;
    use quorumscope_testkit::expected::expected;

    #[test]
    fn every_first_setting_is_a_field_and_is_named_once() {
        for spec in systems::known() {
            let names = Opening::of(spec.name).settings;
            for (index, name) in names.iter().enumerate() {
                assert!(Field::named(spec, name).is_some(), "{}: {name}", spec.name);
                assert!(!names[..index].contains(name), "{}: {name}", spec.name);
            }
            assert!(!Field::first(spec).is_empty(), "{}", spec.name);
        }
    }

    #[test]
    fn byzantine_settings_come_first_only_where_they_are_the_subject() {
        for spec in systems::known() {
            let is_first = Field::first(spec).contains(&Field::Byzantine);
            assert_eq!(
                is_first,
                expected(spec.name).byzantine_setting_first,
                "{}",
                spec.name
            );
        }
    }

    #[test]
    fn a_closed_loop_resets_the_rate_and_a_rate_does_not_reset_itself() {
        let open = r#"{ "workload": { "arrivals": "poisson", "rate_per_s": 77 } }"#;
        let mut closed = Scenario::parse(open).unwrap();
        let name = Some(Value::Name("closed"));
        closed.workload = knob::with(closed.spec.workload, &closed.workload, "arrivals", name);
        assert!(check(&closed).is_err());
        assert_eq!(reconciled(closed.clone(), "arrivals"), Scenario::default());
        assert_eq!(reconciled(closed.clone(), "rate_per_s"), closed);
    }
}
