//! Tests that every button under *Try this* does what it says, on every preset that offers it.

use super::experiments::{finished, selected_systems};
use super::*;
use crate::action::{Edit, History};
use crate::edit::experiments::fitting;
use crate::edit::setup::byzantine_nodes;
use crate::edit::sliders::Move;
use quorumscope_engine::declarations::experiment::{Experiment, Plan};
use quorumscope_engine::registry;
use quorumscope_engine::world::World;
use quorumscope_testkit::{broken, sample};

/// Returns the property that an experiment promises to violate in any case.
fn promised_violation(experiment: &Experiment) -> Option<&'static str> {
    let promise = experiment.promise();
    let (_, rest) = promise
        .split_once("violated(")
        .filter(|_| !promise.contains(" or "))?;
    Some(rest.split_once(')')?.0)
}

/// Returns what is wrong with the run that a button has produced, if anything.
fn objection(experiment: &Experiment, preset: &Scenario, run: &Scenario) -> Option<String> {
    let world = finished(run);
    // A few presets show what happens without any message.
    let is_silent = |world: &dyn World| world.stats().total_sent() == 0;
    if world.now() == Time::ZERO || is_silent(&*world) && !is_silent(&*finished(preset)) {
        return Some("the run is empty".into());
    }
    // The title of a fault promises only the fault. Its consequences depend on the run.
    let starts_over = matches!(experiment.plan(preset), Some(Plan::Rerun(_)));
    let property = promised_violation(experiment).filter(|_| starts_over)?;
    (!broken(&*world).contains(&property)).then(|| format!("{property} is not violated"))
}

#[test]
#[ignore = "slow tier"]
fn every_button_of_every_preset_gives_a_run_and_the_violation_that_it_promises() {
    let mut objections = Vec::new();
    let mut pressed = 0;
    for preset in selected_systems()
        .flat_map(|system| sample::part(system.name, registry::system(system.name).presets()))
    {
        let mut page = Page::open(&format!("?preset={}&autoplay=0", preset.name));
        let run = Rc::clone(&page.state.view.scenario);
        for experiment in fitting(&run) {
            let path = format!("{} > {}", preset.name, experiment.title);
            page.act(Change::Experiment(experiment));
            pressed += 1;
            let changed = Rc::clone(&page.state.view.scenario);
            if changed == run {
                objections.push(format!("{path}: nothing changes"));
                continue;
            }
            objections
                .extend(objection(experiment, &run, &changed).map(|why| format!("{path}: {why}")));
            page.act(History::Undo);
            page.act(crate::action::Navigation::PauseAt(Time::ZERO));
        }
    }
    assert!(objections.is_empty(), "{}", objections.join("\n"));
    assert!(pressed > selected_systems().count());
}

#[test]
fn too_many_traitors_act_on_a_preset_whose_requests_are_scripted() {
    for preset in ["wrong-answers", "read-among-four"] {
        let mut page = Page::open(&format!("?preset={preset}&autoplay=0"));
        let mut offered = fitting(&page.state.view.scenario).into_iter();
        let experiment = offered.find(|experiment| experiment.title == "Add too many traitors");
        page.act(Change::Experiment(experiment.unwrap()));
        let world = finished(&page.state.view.scenario);
        assert!(broken(&*world).contains(&"agreement"), "{preset}");
    }
}

#[test]
fn a_second_traitor_joins_the_one_that_sends_wrong_replies() {
    let mut page = Page::open("?preset=wrong-answers&autoplay=0");
    let preset = Rc::clone(&page.state.view.scenario);
    page.finish(Action::Edit(Edit::moving("traitors", Move::Traitors(2))));
    let run = &page.state.view.scenario;
    let traitors = Vec::from_iter(byzantine_nodes(run).into_iter().map(|(node, _)| node.0));
    assert_eq!(traitors, [0, 1]);
    assert!(!broken(&*finished(run)).is_empty());
    page.finish(Action::Edit(Edit::moving("traitors", Move::Traitors(1))));
    assert_eq!(page.state.view.scenario, preset);
}

#[test]
fn a_button_that_would_have_nothing_to_act_on_is_not_shown() {
    for (preset, title) in [
        ("all-lose-patience-at-once", "Crash the leader"),
        ("drifting-apart", "Delay one direction"),
        ("lamport-misleads", "Send a message"),
    ] {
        let run = quorumscope_systems::presets::find(preset)
            .unwrap()
            .scenario();
        let is_shown = fitting(&run)
            .iter()
            .any(|experiment| experiment.title == title);
        assert!(!is_shown, "{preset}");
    }
}

#[test]
fn an_acknowledgement_that_comes_too_late_has_its_own_ending() {
    let mut page = Page::open("?preset=armies-all-arrive&latency=100&autoplay=0");
    for words in ["has not arrived by dawn", "takes longer than the night"] {
        let mut offered = fitting(&page.state.view.scenario).into_iter();
        let experiment = offered.find(|experiment| experiment.title == "Add an acknowledgement");
        page.act(Change::Experiment(experiment.unwrap()));
        let ending = super::experiments::ending(&page.state.view.scenario);
        assert!(ending.contains(words), "{ending}");
    }
}
