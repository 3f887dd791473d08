//! Tests choosing a system, and the system's first settings.

use super::*;
use crate::action::{Edit, History, UiAction};
use crate::edit::setup;
use crate::edit::setup::{Field, reconciled};
use quorumscope_engine::model::parameter::{self, ParameterType};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_session::target::Target;
use quorumscope_systems::{self as systems, presets};

fn chosen(system: &str) -> Page {
    let mut page = Page::open_in(&Browser::slow(), "?autoplay=0");
    page.act(Change::System(system.into()));
    page
}

fn presentation(page: &Page) -> (f64, crate::ui::BottomPanel) {
    (page.state.view.clock.speed, page.state.view.ui.bottom.panel)
}

/// Returns an edit for each option of a field that is a list.
fn choices(scenario: &Scenario, field: Field) -> Vec<(parameter::Value, Edit)> {
    let spec = scenario.spec;
    let name = field.name(scenario.spec);
    let takes = match field {
        Field::Workload(index) => &spec.workload[index].value_type,
        Field::System(index) => &spec.parameters[index].value_type,
        Field::Fifo => &ParameterType::Flag,
        _ => return Vec::new(),
    };
    let values = match takes {
        ParameterType::Flag => [false, true].map(parameter::Value::Flag).into(),
        ParameterType::Choice(names) => names.iter().copied().map(parameter::Value::Name).collect(),
        _ => Vec::new(),
    };
    let edit = |value: parameter::Value| {
        Edit::standalone(move |before| {
            let mut next = before.clone();
            let value = Some(value.clone());
            match field {
                Field::Fifo => next.set_fifo(value == Some(parameter::Value::Flag(true))),
                Field::Workload(_) => {
                    next.workload = parameter::with(spec.workload, &next.workload, name, value);
                }
                _ => next.settings = spec.with(&next.settings, name, value),
            }
            reconciled(next, name)
        })
    };
    values
        .into_iter()
        .map(|value| (value.clone(), edit(value)))
        .collect()
}

#[test]
#[ignore = "slow tier"]
fn every_choice_among_the_first_settings_can_be_made() {
    let mut count = 0;
    for spec in systems::known() {
        let mut page = chosen(spec.name);
        assert_eq!(page.state.view.scenario.spec.name, spec.name);
        for field in Field::first(spec) {
            for (value, edit) in choices(&page.state.view.scenario, field) {
                page.act(Action::Edit(edit));
                assert_eq!(page.notice(), "", "{}: {value:?}", spec.name);
                count += 1;
            }
        }
    }
    assert!(count > systems::known().len());
}

#[test]
fn another_system_starts_clean_and_undo_brings_the_run_back() {
    let mut page = Page::open("?protocol=raft&broken=beat-truncates&beside=pbft&speed=3&t=1");
    page.settle();
    page.act(crash(1));
    page.act(UiAction::Select(Some(Target::Node(NodeId(1)))));
    let before = Rc::clone(&page.state.view);
    assert_eq!(
        (page.faults(), page.notice(), before.comparison.is_some()),
        (1, "", true)
    );
    page.act(Change::System("store".into()));
    let view = &page.state.view;
    let fresh = chosen("store");
    assert_eq!(view.scenario, fresh.state.view.scenario);
    assert!(view.clock.playing && view.comparison.is_none() && view.ui.selection.current.is_none());
    assert_eq!(presentation(&page), presentation(&fresh));
    page.act(History::Undo);
    assert_eq!(page.state.view.scenario, before.scenario);
}

#[test]
fn the_opening_run_looks_the_same_from_the_chooser_its_link_and_the_gallery() {
    let linked = presentation(&Page::open("?preset=raft-failover"));
    assert_ne!(presentation(&Page::open("")), linked);
    assert_eq!(presentation(&chosen("raft")), linked);
    let mut page = Page::open("?protocol=raft");
    assert_ne!(presentation(&page), linked);
    page.act(Change::Watch(
        presets::find("raft-failover").unwrap().scenario().into(),
    ));
    assert_eq!(presentation(&page), linked);
}

#[test]
fn only_the_systems_of_a_family_take_n_f_and_latency() {
    const WORDS: &str = "n=7&f=2&attack=two-faced&latency=100&loss=1";
    let mut related = 0;
    for spec in systems::known().into_iter().skip(1) {
        let mut page = Page::open(&format!("?theme=dark&{WORDS}"));
        page.act(Change::System(spec.name.into()));
        assert_eq!(page.notice(), "");
        if *page.state.view.scenario != setup::opening_run(spec) {
            assert!(
                quorumscope_engine::declarations::comparable::family(spec.name).len() == 3,
                "{}",
                spec.name
            );
            let url = &page.state.address.url;
            assert!(url.contains("?theme=dark&") && url.contains(WORDS), "{url}");
            related += 1;
        }
    }
    assert_eq!(related, 2);
}

#[test]
fn a_run_that_was_not_changed_carries_nothing_over() {
    for spec in systems::known() {
        let mut page = chosen(spec.name);
        page.act(Change::System(systems::first().name.into()));
        let fresh = chosen(systems::first().name);
        assert_eq!(
            (&page.state.view.scenario, page.notice()),
            (&fresh.state.view.scenario, ""),
            "{}",
            spec.name
        );
    }
}

#[test]
fn an_edit_takes_the_parameters_of_the_run_out_of_the_address() {
    let mut page = Page::open("?theme=dark&n=7");
    page.settle();
    assert!(page.state.address.url.contains("n=7"));
    page.act(crash(1));
    assert!(page.state.address.url.contains("?theme=dark#s="));
}
