//! The list of systems agrees with the systems themselves.

use quorumscope_core::analysis::lesson::Reason;
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::systems::{ALL, FIRST, LISTED, add, first, presets, reasons_of, unseen};
use quorumscope_tests::systems;

#[test]
fn the_list_starts_with_the_default_and_names_all_presets() {
    assert_eq!(first().name, LISTED[0].name);
    let names = LISTED.iter().flat_map(|listed| listed.presets).copied();
    let built_in = ALL.iter().flat_map(|system| system.presets);
    assert!(names.eq(built_in.map(|preset| preset.name)));
    assert_eq!(unseen(LISTED[0].name), None);
}

#[test]
fn reasons_follow_the_request_path() {
    for spec in systems() {
        let name = spec.name;
        let place = |reason: &Reason| spec.path.iter().position(|kind| *kind == reason.kind);
        let places: Vec<_> = reasons_of(name).iter().map(place).collect();
        assert!(
            places.is_sorted() && !places.contains(&None),
            "{name}: {places:?}"
        );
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
