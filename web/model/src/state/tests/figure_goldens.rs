//! Compares the point and the earlier steps of every prepared figure with `tests/goldens/figures/`.

use super::captions::file;
use super::demos::demos;
use super::experiments::{opening, paused, selected_systems};
use crate::action::Change;
use crate::edit::experiments::fitting;
use crate::view::figure::KeyInstant;
use quorumscope_engine::declarations::demo::Demo;
use quorumscope_engine::registry;
use quorumscope_engine::replay::slices::finish;
use quorumscope_engine::scenario::Scenario;
use quorumscope_systems::{Presentation, presets};

fn line(name: &str, instant: &KeyInstant) -> String {
    let mut text = format!("{name} at {}: {}\n", instant.at, instant.sentence);
    for step in &instant.lead {
        text += &format!("    {}: {}\n", step.from, step.sentence);
    }
    text
}

fn of_changed(name: &str, run: &Scenario) -> String {
    line(name, &finish(KeyInstant::of_changed(run)))
}

/// Describes the figure after each experiment of a run.
fn of_experiments(run: &Scenario) -> String {
    let mut text = String::new();
    for experiment in fitting(run) {
        let mut page = paused(run);
        page.act(Change::Experiment(experiment));
        text += &of_changed(experiment.title, &page.state.view.scenario);
    }
    text
}

fn assert_unchanged(goldens: impl Iterator<Item = (&'static str, String)>) {
    let differences =
        goldens.filter_map(|(name, text)| file::difference(&format!("figures/{name}"), &text));
    let differences = String::from_iter(differences);
    assert!(differences.is_empty(), "{differences}");
}

#[test]
#[ignore = "slow tier"]
fn the_figures_of_presets_and_experiments_are_unchanged() {
    assert_unchanged(selected_systems().map(|system| {
        let mut text = String::from("# Presets\n");
        for preset in registry::system(system.name).presets() {
            let instant = finish(KeyInstant::of(&preset.scenario(), None, None));
            text += &line(preset.name, &instant);
        }
        text += "\n# Experiments\n";
        (system.name, text + &of_experiments(&opening(system.name)))
    }));
}

#[test]
#[ignore = "slow tier"]
fn the_figures_of_the_demos_are_unchanged() {
    let mut text = String::new();
    for Demo { name, .. } in demos() {
        let run = presets::find(name).unwrap().scenario();
        text += &format!("# {name}\n{}", of_experiments(&run));
        for slider in Presentation::of(&run).sliders {
            for value in slider.values {
                let position = format!("{} = {value}", slider.name);
                text += &of_changed(&position, &slider.with(&run, *value));
            }
        }
    }
    assert_unchanged([("demos", text)].into_iter());
}
