//! Tests that no control offers a choice that cannot run.

use super::*;
use crate::action::Edit;
use crate::edit::setup::{Field, behaviour_menu, can_run, check};
use crate::edit::sliders::{Move, Sliders};
use quorumscope_engine::model::parameter::{self, ParameterType};
use quorumscope_engine::registry;
use quorumscope_systems::{self as systems, presets};

/// Returns the edits that the flags and choices of a run offer, each with a description.
fn offered(run: &Scenario) -> Vec<(String, Edit)> {
    let mut all = Vec::new();
    for field in Field::all(run.spec) {
        let parameter = match field {
            Field::Workload(index) => &run.spec.workload[index],
            Field::System(index) => &run.spec.parameters[index],
            _ => continue,
        };
        let values = match parameter.value_type {
            ParameterType::Flag => [false, true].map(parameter::Value::Flag).into(),
            ParameterType::Choice(names) => {
                names.iter().copied().map(parameter::Value::Name).collect()
            }
            _ => Vec::new(),
        };
        for value in values {
            let name = parameter.name;
            let spec = run.spec;
            let mut next = run.clone();
            let what = format!("{name} = {value:?}");
            match field {
                Field::System(_) => next.settings = spec.with(&run.settings, name, Some(value)),
                _ => {
                    next.workload =
                        parameter::with(spec.workload, &run.workload, name, Some(value));
                }
            }
            if can_run(next.clone(), name) {
                all.push((
                    what,
                    Edit::of_field(name.into(), Box::new(move |_| next.clone())),
                ));
            }
        }
    }
    for (_, behaviour) in behaviour_menu(run) {
        let edit = Edit::moving("behaviour", Move::Behaviour(behaviour.name.into()));
        all.push((behaviour.name.into(), edit));
    }
    all
}

#[test]
#[ignore = "slow tier"]
fn every_choice_of_every_preset_runs() {
    let mut refused = Vec::new();
    for system in systems::LISTED {
        for preset in registry::system(system.name).presets() {
            let run = preset.scenario();
            for (what, edit) in offered(&run) {
                let edited = (edit.change)(&run, &Sliders::default());
                if let Err(problem) = edited.and_then(|edited| check(&edited.scenario)) {
                    refused.push(format!("{}: {what}: {problem}", preset.name));
                }
            }
        }
    }
    assert!(refused.is_empty(), "{}", refused.join("\n"));
}

#[test]
fn the_choice_of_a_standby_brings_its_node() {
    for name in ["two-masters", "two-masters-and-journals"] {
        let mut page = Page::open(&format!("?preset={name}&figure=standby"));
        let servers = presets::find(name).unwrap().scenario().servers();
        for (choice, expected) in [("none", servers - 1), ("pair", servers)] {
            let mut edits = offered(&page.state.view.scenario).into_iter();
            let edit = edits.find(|(what, _)| *what == format!("standby = Name({choice:?})"));
            page.act(Action::Edit(edit.expect(choice).1));
            page.finish(crate::action::UiAction::LeaveField);
            assert_eq!(
                page.state.view.scenario.servers(),
                expected,
                "{}",
                page.notice()
            );
        }
    }
}
