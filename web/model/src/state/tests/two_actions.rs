//! Tests what a visitor reads after any two actions in a row, in the demos and in pBFT.

use super::captions::file;
use super::demos::demos;
use super::experiments::opening;
use super::rests::{ending, false_claims, playing};
use super::*;
use crate::action::{Edit, UiAction};
use crate::edit::by_hand::Intervention;
use crate::edit::experiments::fitting;
use crate::edit::sliders::Move;
use crate::view::slider::Baseline;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::replay::slices::finish;
use quorumscope_systems::{Presentation, presets};

/// Returns the actions to try: the experiments of a run, a move of its first two main settings, and
/// a crash by hand.
fn actions(run: &Scenario) -> Vec<(String, Action)> {
    let mut all = Vec::new();
    for experiment in fitting(run) {
        all.push((
            experiment.title.into(),
            Change::Experiment(experiment).into(),
        ));
    }
    let sliders = Presentation::of(run).sliders;
    for slider in sliders.iter().take(2) {
        let present = slider.value(run).unwrap();
        let mut others = slider.values.iter().copied();
        let above = others.clone().filter(|value| f64::from(*value) > present);
        let next = above.take(2).last();
        let value = next.unwrap_or_else(|| others.nth_back(1).unwrap());
        let edit = Edit::of_field(
            slider.name.into(),
            Box::new(move |run| slider.with(run, value)),
        );
        all.push((format!("{} = {value}", slider.name), Action::Edit(edit)));
    }
    if sliders.is_empty() {
        let size = run.servers() + 3;
        let edit = Edit::moving("nodes", Move::Size(size));
        all.push((format!("n = {size}"), Action::Edit(edit)));
    }
    let last = NodeId(run.servers() - 1);
    all.push((
        format!("crash or restart {}", run.membership.short(last)),
        Change::ByHand(Intervention::Toggle(Some(last))).into(),
    ));
    all
}

/// Performs the actions with these indices, and returns the page and what it says after the last.
fn after(run: &Scenario, indices: &[usize]) -> (Page, String) {
    let mut page = playing(run, 0);
    page.settle();
    let mut baseline = Baseline::new(&page.state.view);
    let mut line = String::new();
    for index in indices {
        let (title, action) = actions(&page.state.view.scenario).swap_remove(*index);
        page.act(action);
        baseline.follow(&page.state.view);
        page.finish(UiAction::LeaveField);
        let moved = baseline.follow(&page.state.view);
        let figures = moved.and_then(|moved| finish(moved.describe()));
        line = format!(
            "{title}: {} [{}]",
            ending(&page),
            figures.unwrap_or_default()
        );
    }
    (page, line)
}

#[test]
#[ignore = "slow tier"]
fn the_second_action_ends_on_what_the_stage_shows() {
    let of_demos = demos().map(|demo| presets::find(demo.name).unwrap().scenario());
    let mut lines = Vec::new();
    let mut faults = Vec::new();
    for run in of_demos.chain([opening("pbft")]) {
        lines.push(format!(
            "\n# {}",
            Presentation::of(&run).preset.unwrap_or(run.spec.name)
        ));
        for first in 0..actions(&run).len() {
            let (page, line) = after(&run, &[first]);
            lines.push(line);
            for second in 0..actions(&page.state.view.scenario).len() {
                let (page, line) = after(&run, &[first, second]);
                faults.extend(false_claims(&page, &line));
                let view = &page.state.view;
                // A traitor that the visitor plays waits for its first move.
                let awaits_visitor = line.starts_with("Play a Byzantine node");
                if !view.is_resting && !view.is_over() && !awaits_visitor {
                    faults.push(format!("no rest: {line}"));
                }
                lines.push(format!("  then {line}"));
            }
        }
    }
    faults.extend(file::difference(
        "captions/two-actions",
        lines.join("\n").trim(),
    ));
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
#[ignore = "slow tier"]
fn an_ending_names_no_cause_that_only_an_earlier_run_or_job_had() {
    let ending = |preset: &str, indices: &[usize]| {
        after(&presets::find(preset).unwrap().scenario(), indices).1
    };
    // The first case has four servers that are repaired fast. The second has a crashed DataNode,
    // and then a slow one.
    assert!(ending("availability", &[0, 0]).contains("although some server is always up"));
    assert!(ending("parallelism", &[0, 1]).contains("waits for its slowest DataNode"));
    // The crash of the load balancer leaves no requests behind.
    let counts = [&[1][..], &[2, 1]].map(|indices| {
        let (page, _) = after(&presets::find("scaling").unwrap().scenario(), indices);
        page.state.view.scenario.script.len()
    });
    assert_eq!(counts[0], counts[1]);
}

#[test]
#[ignore = "slow tier"]
fn of_two_faults_an_ending_names_the_one_that_decides() {
    let ending = |preset: &str, indices: &[usize]| {
        after(&presets::find(preset).unwrap().scenario(), indices).1
    };
    // Try a slow DataNode and a crashed one, in both orders.
    for indices in [[1, 0], [5, 1]] {
        let line = ending("parallelism", &indices);
        assert!(line.contains("waits for its slowest DataNode"), "{line}");
    }
    // The load balancer crashes after the only server, or before it.
    assert!(ending("scaling", &[1, 1]).contains("No healthy server is left"));
    assert!(ending("scaling", &[2, 4]).contains("needs the load balancer"));
}

#[test]
fn the_story_of_a_lie_tells_if_an_honest_primary_is_replaced() {
    for n in 4..=8 {
        let link = format!("?preset=lying-primary&n={n}");
        let (scenario, _) = quorumscope_export::link::open(&link).unwrap();
        let world = super::experiments::finished(&scenario);
        let outcome = quorumscope_explain::outcome::explain_blocking(&*world).unwrap();
        let steps = super::experiments::written(world.scenario()).unwrap().lead;
        let is_told = (steps.iter()).any(|step| step.sentence.contains("replica 1 is honest"));
        assert_eq!(is_told, outcome.title() == "Honest leader replaced", "{n}");
    }
}

#[test]
fn no_passage_says_that_writes_go_to_an_origin_that_is_down() {
    let run = presets::find("caching").unwrap().scenario();
    for (indices, is_told) in [(&[0][..], true), (&[2, 0], false)] {
        let (page, _) = after(&run, indices);
        let world = super::experiments::finished(&page.state.view.scenario);
        let steps = super::experiments::written(world.scenario()).unwrap().lead;
        let mut sentences = steps.iter().map(|step| &step.sentence);
        assert_eq!(sentences.any(|text| text.starts_with("Writes go")), is_told);
    }
}
