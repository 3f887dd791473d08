//! Lists the fields of the Settings tab, and chooses which of them a system shows first.
//!
//! A [`Field`] names one setting, whether that is a role's size, a parameter of the workload or the
//! system, or a general setting such as the latency. The list is derived from the system's
//! specification. The first three fields that have an effect are the "primary" fields, which are
//! always in view.

use super::ScriptField;
use quorumscope_engine::declarations::demo::{self, Slider};
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::model::parameter::{Parameter, ParameterType, Value};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::network::latency::Latency;
use quorumscope_engine::registry;
use quorumscope_engine::replay::ignored::has_effect;
use quorumscope_engine::scenario::{Scenario, costs, resize, top_level};
use quorumscope_engine::t;
use quorumscope_systems::{Presentation, bound};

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
    /// A number in the script. Only a figure offers it.
    Script(ScriptField),
}

impl Field {
    /// Returns the field with this name in `Opening::settings`, if the system has it.
    #[must_use]
    pub fn named(spec: &Spec, name: &str) -> Option<Self> {
        let mut all = Self::all(spec).into_iter();
        all.find(|field| field.name(spec) == name)
    }

    /// Returns every field of a system.
    #[must_use]
    pub fn all(spec: &Spec) -> Vec<Self> {
        let mut fields = Vec::new();
        for (index, role) in spec.roles.iter().enumerate() {
            if role.bounds.0 < role.bounds.1 {
                fields.push(Self::Count(index));
            }
        }
        fields.extend((0..spec.workload.len()).map(Self::Workload));
        for (index, parameter) in spec.parameters.iter().enumerate() {
            if has_field(spec, parameter) && parameter.name != demo::SETTING {
                fields.push(Self::System(index));
            }
        }
        let general = [
            Self::Latency,
            Self::Processing,
            Self::Bandwidth,
            Self::Loss,
            Self::Fifo,
        ];
        let applies = |field: &Self| {
            top_level::find(field.name(spec)).is_none_or(|entry| entry.applies_to(spec))
        };
        fields.extend(general.into_iter().filter(applies));
        if !spec.behaviours.is_empty() {
            fields.push(Self::Byzantine);
        }
        fields
    }

    /// Returns the fields that are listed first. These are the cluster sizes if the system
    /// specifies none.
    #[must_use]
    pub fn first(spec: &Spec) -> Vec<Self> {
        Self::listed(spec, registry::system(spec.name).opening().settings)
    }

    fn listed(spec: &Spec, names: &[&str]) -> Vec<Self> {
        if names.is_empty() {
            let mut fields = Self::all(spec);
            fields.retain(|field| field.sizes_the_cluster(spec));
            return fields;
        }
        let named = names.iter().filter_map(|name| Self::named(spec, name));
        named.collect()
    }

    /// Returns the three fields that are always in view.
    pub fn primary(scenario: &Scenario) -> Vec<Self> {
        let mut fields = Self::listed(scenario.spec, &Presentation::of(scenario).settings());
        fields.retain(|field| !field.is_replaced_by_text(scenario));
        // Truncate before filtering. Otherwise a later setting could replace a hidden one, and then
        // vanish when its own change brings the hidden one back.
        fields.truncate(3);
        fields.retain(|field| field.applies_to(scenario) || field.has_bound(scenario));
        // Fill any free places with the latency and the loss.
        for field in [Self::Latency, Self::Loss] {
            if !fields.contains(&field) {
                fields.push(field);
            }
        }
        fields.truncate(3);
        fields
    }

    /// Returns whether the field has an effect, given the other settings. The field's own value is
    /// ignored, or the field could vanish while the user moves it.
    fn applies_to(self, scenario: &Scenario) -> bool {
        let Self::System(index) = self else {
            return true;
        };
        let spec = scenario.spec;
        let parameter = &scenario.spec.parameters[index];
        let mut probe = scenario.clone();
        probe.settings = spec.with(&scenario.settings, parameter.name, None);
        // A setting without a value is never reported as ignored, so give it one.
        if let ParameterType::Number { min, .. } = parameter.value_type
            && !probe.settings.0.contains_key(parameter.name)
        {
            probe.settings.0.insert(parameter.name, Value::Number(min));
        }
        has_effect(&probe, parameter.name)
    }

    /// Returns whether the run's bound is shown with this field, and would vanish with it.
    fn has_bound(self, scenario: &Scenario) -> bool {
        let bound = bound(scenario);
        bound.is_some_and(|bound| bound.setting == self.name(scenario.spec))
    }

    /// Returns whether a text setting overrides the field, so that the field's own value would
    /// mislead.
    #[must_use]
    pub fn is_replaced_by_text(self, scenario: &Scenario) -> bool {
        let name = self.name(scenario.spec);
        let has_effect_without = |text: &Parameter| {
            let mut without = scenario.clone();
            without.settings.0.remove(text.name);
            has_effect(&without, name)
        };
        let parameters = scenario.spec.parameters.iter();
        let mut texts = parameters.filter(|parameter| parameter.value_type == ParameterType::TEXT);
        texts.any(|text| !has_effect(scenario, name) && has_effect_without(text))
    }

    /// Returns the primary fields, with the latency as a fourth if it is not among them. With
    /// regions the latency is not added, since the distances determine it.
    #[must_use]
    pub fn main(scenario: &Scenario) -> Vec<Self> {
        let mut fields = Self::primary(scenario);
        if !fields.contains(&Self::Latency) && !matches!(scenario.latency, Latency::Regions(_)) {
            fields.push(Self::Latency);
        }
        fields
    }

    /// Returns the field's slider, if the field has a curve in this run.
    #[must_use]
    pub fn slider(self, scenario: &Scenario) -> Option<&'static Slider> {
        Presentation::of(scenario)
            .sliders
            .iter()
            .find(|slider| slider.name == self.name(scenario.spec))
    }

    /// Returns whether the field counts nodes other than clients.
    #[must_use]
    pub fn sizes_the_cluster(self, spec: &Spec) -> bool {
        matches!(self, Self::Count(index) if spec.roles[index].serves)
    }

    /// Returns whether two scenarios of one system differ in this field. The loss and the traitors,
    /// which are stored in the script, are not compared.
    pub(crate) fn differs(self, one: &Scenario, other: &Scenario) -> bool {
        let name = self.name(one.spec);
        match self {
            Self::Count(index) => one.membership.count(index) != other.membership.count(index),
            Self::Workload(_) => one.workload.0.get(name) != other.workload.0.get(name),
            Self::System(_) => one.settings.0.get(name) != other.settings.0.get(name),
            Self::Script(field) => field.value(one) != field.value(other),
            _ => top_level::find(name)
                .is_some_and(|entry| entry.value_in(one) != entry.value_in(other)),
        }
    }

    /// Returns the field's label, in the active language.
    #[must_use]
    pub fn title(self, spec: &Spec) -> &'static str {
        match self {
            Self::Count(index) => t(spec.roles[index].title),
            Self::Workload(index) => t(spec.workload[index].title),
            Self::System(index) => t(spec.parameters[index].title),
            Self::Loss => t!("Message loss"),
            Self::Byzantine => t!("Byzantine nodes"),
            Self::Script(field) => field.fault_title(),
            _ => top_level::find(self.name(spec)).map_or("", |entry| t(entry.title)),
        }
    }

    /// Returns the field's name in `Opening::settings`.
    #[must_use]
    pub fn name(self, spec: &Spec) -> &'static str {
        match self {
            Self::Count(index) => spec.roles[index].plural,
            Self::Workload(index) => spec.workload[index].name,
            Self::System(index) => spec.parameters[index].name,
            Self::Latency => "latency",
            Self::Loss => "loss",
            Self::Fifo => "fifo",
            Self::Processing => costs::PROCESSING,
            Self::Bandwidth => costs::BANDWIDTH,
            Self::Byzantine => "byzantine",
            Self::Script(field) => field.parameter_name(),
        }
    }
}

/// Returns whether a parameter gets a field. Lists of numbers, other than identifiers and weights,
/// are set in scenario files only.
fn has_field(spec: &Spec, parameter: &Parameter) -> bool {
    registry::system(spec.name).means(parameter.name, Meaning::Identifiers)
        || registry::system(spec.name).means(parameter.name, Meaning::Weights)
        || matches!(
            parameter.value_type,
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
pub(crate) fn reconciled(scenario: Scenario, edited: &str) -> Scenario {
    let spec = scenario.spec;
    let mut next = scenario.clone();
    registry::system(spec.name).after_edit()(&mut next, edited);
    resize::fitted(next, edited, None).unwrap_or(scenario)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::edit::setup::check;
    use quorumscope_engine::model::parameter;
    use quorumscope_systems as systems;
    use quorumscope_testkit::expected::expected;

    #[test]
    fn every_first_setting_is_a_field_and_is_named_once() {
        for spec in systems::known() {
            let names = registry::system(spec.name).opening().settings;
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
        closed.workload = parameter::with(closed.spec.workload, &closed.workload, "arrivals", name);
        assert!(check(&closed).is_err());
        assert_eq!(reconciled(closed.clone(), "arrivals"), Scenario::default());
        assert_eq!(reconciled(closed.clone(), "rate_per_s"), closed);
    }
}
