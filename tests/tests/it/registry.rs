//! The list of systems agrees with the systems themselves.

use quorumscope_engine::declarations::lesson::PhasePurpose;
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::model::parameter::{Parameter, ParameterType};
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_systems::{ALL, FIRST, FrontEndFields, LISTED, add, first, presets};
use quorumscope_tests::systems;

#[test]
fn the_list_starts_with_the_default_and_names_all_presets() {
    assert_eq!(first().name, LISTED[0].name);
    let names = LISTED.iter().flat_map(|listed| listed.presets).copied();
    let built_in = ALL.iter().flat_map(|system| system.presets);
    assert!(names.eq(built_in.map(|preset| preset.name)));
    assert_eq!(registry::system(LISTED[0].name).missing_to_show(), None);
}

#[test]
fn only_the_kinds_of_the_request_path_have_a_purpose() {
    for spec in systems() {
        let name = spec.name;
        let place = |reason: &PhasePurpose| {
            spec.normal_path
                .iter()
                .position(|kind| *kind == reason.kind)
        };
        let places: Vec<_> = registry::system(name).reasons().iter().map(place).collect();
        assert!(!places.contains(&None), "{name}: {places:?}");
    }
}

#[test]
fn adding_a_system_twice_has_no_effect() {
    let before = (systems().len(), presets::known().len());
    add(FIRST);
    assert_eq!((systems().len(), presets::known().len()), before);
}

#[test]
fn every_preset_parses_and_has_a_unique_name() {
    let all = presets::known();
    for (index, preset) in all.iter().enumerate() {
        if let Err(problem) = Scenario::parse(preset.document) {
            panic!("{}: {problem}", preset.name);
        }
        let first = all.iter().position(|other| other.name == preset.name);
        assert_eq!(first, Some(index), "{}", preset.name);
    }
}

#[test]
fn each_declared_meaning_names_something_of_the_right_type() {
    for system in ALL {
        let spec = system.spec;
        for &(name, meaning) in registry::system(spec.name).meanings() {
            let type_in = |all: &[Parameter]| {
                Some(
                    all.iter()
                        .find(|parameter| parameter.name == name)?
                        .value_type,
                )
            };
            let setting = type_in(spec.parameters);
            let is_numbers = matches!(setting, Some(ParameterType::Numbers { .. }));
            let mut actions = spec.actions.iter();
            let exists = match meaning {
                Meaning::PerNode(_) | Meaning::MovesBound | Meaning::Tolerance => setting.is_some(),
                Meaning::Identifiers | Meaning::Weights => is_numbers,
                Meaning::Quorums => matches!(setting, Some(ParameterType::Paths)),
                Meaning::FailoverTimeout | Meaning::Timeout => {
                    matches!(setting, Some(ParameterType::Span | ParameterType::Period))
                }
                Meaning::Capacity => spec.roles.iter().any(|role| role.plural == name),
                Meaning::Problem => type_in(spec.workload).is_some(),
                Meaning::Cosmetic => actions.any(|action| type_in(action.parameters).is_some()),
                Meaning::Termination | Meaning::AgreementOnMessages => {
                    spec.properties.iter().any(|property| property.name == name)
                }
                Meaning::OpeningSpeed => system.presets.iter().any(|preset| preset.name == name),
                Meaning::MainMetric => system.metrics.iter().any(|metric| metric.name == name),
            };
            assert!(exists, "{}: {name} as {meaning:?}", spec.name);
        }
        for single in [
            Meaning::Tolerance,
            Meaning::Problem,
            Meaning::Termination,
            Meaning::MainMetric,
        ] {
            let count = registry::system(spec.name).names_meaning(single).count();
            assert!(count <= 1, "{}: {single:?}", spec.name);
        }
    }
}

#[test]
fn a_listed_system_without_an_explainer_declares_each_timeout() {
    for spec in ALL.iter().map(|system| system.spec) {
        for setting in spec.parameters {
            let is_due = setting.title.to_lowercase().ends_with("timeout")
                && !registry::system(spec.name).explains_outcomes();
            let is_declared = registry::system(spec.name).means(setting.name, Meaning::Timeout);
            assert!(is_declared || !is_due, "{}: {}", spec.name, setting.name);
        }
    }
}

#[test]
fn each_timeline_names_its_systems_rules_stages_and_actions() {
    for spec in systems() {
        let timeline = registry::system(spec.name).timeline();
        let actions = spec.actions;
        for name in timeline.rules {
            assert!(spec.rules.iter().any(|rule| rule.name == *name), "{name}");
        }
        for name in timeline.step_actions {
            assert!(actions.iter().any(|action| action.name == *name), "{name}");
        }
        for &stage in timeline.stages.iter().chain(timeline.scripted_stages) {
            assert!(usize::from(stage) < spec.stages.len(), "{}", spec.name);
        }
    }
}
