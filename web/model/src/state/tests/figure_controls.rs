//! Tests that a figure's buttons add to its run, and that a fault made by hand is drawn and moves
//! no slider.

use super::Page;
use super::captions::file;
use super::demos::demos;
use super::experiments::{opening, selected_systems};
use super::figure::{instant, open};
use crate::action::Change;
use crate::address::figure::{button_name, buttons};
use crate::edit::setup::Field;
use crate::state::snippet::Snippet;
use quorumscope_course::search::primer;
use quorumscope_engine::declarations::experiment::Plan;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::replay::slices::finish;
use quorumscope_engine::scenario::Scenario;
use quorumscope_export::link::{LinkExtras, encode};
use quorumscope_systems::{LISTED, presets};

/// Returns the runs of the demos, and the opening runs of these systems.
fn runs<'a>(systems: impl Iterator<Item = &'a str>) -> Vec<(&'a str, Scenario)> {
    let of_demos = demos();
    let of_demos = of_demos.map(|demo| (demo.name, presets::find(demo.name).unwrap().scenario()));
    Vec::from_iter(of_demos.chain(systems.map(|name| (name, opening(name)))))
}

fn press(page: &mut Page) {
    let button = page.state.view.figure.as_ref().unwrap().buttons[0];
    assert!(!button.is_spent);
    page.act(Change::Experiment(button.experiment));
}

/// Links contain these names, so a button whose title changes must still answer to its old name.
#[test]
fn the_names_of_the_buttons_are_unchanged() {
    let mut text = String::new();
    for (name, run) in runs(LISTED.iter().map(|system| system.name)) {
        let names = Vec::from_iter(buttons(&run).into_iter().map(button_name));
        assert!(names.iter().all(|own| own.contains('-')), "{names:?}");
        text += &format!("{name}: {}\n", names.join(" "));
    }
    assert_eq!(file::difference("figures/buttons", &text), None);
}

#[test]
#[ignore = "slow tier"]
fn every_button_is_told_from_its_action_on_and_reset_takes_it_back() {
    for (name, run) in runs(selected_systems().map(|system| system.name)) {
        let code = encode(&run, &LinkExtras::default());
        for button in buttons(&run) {
            let label = format!("{name}: {}", button.title);
            let mut page = open(&format!("?figure={}#s={code}", button_name(button)));
            assert_eq!(page.notice(), "", "{label}");
            let first = instant(&page);
            press(&mut page);
            let told = page.follow_steps();
            let changed = page.state.view.scenario.clone();
            let found = instant(&page);
            assert_ne!(*changed, run, "{label}");
            assert_eq!(page.now(), found.at, "{label}");
            if let Some(Plan::Inject(_)) = button.plan(&run) {
                let at = changed.script.last().unwrap().at;
                assert!(at <= found.at, "{label}");
                let own = found.lead.iter().find(|step| step.from == at);
                assert_eq!(
                    own.map(|step| &*step.sentence),
                    Some(&*told[0].sentence),
                    "{label}"
                );
            }
            let original = page.state.view.figure.as_ref().unwrap().original.clone();
            page.finish(Change::Watch(original.expect(&label)));
            assert_eq!(instant(&page), first, "{label}");
        }
    }
}

#[test]
fn a_write_at_the_origin_goes_on_to_a_stale_read() {
    let link = "?preset=caching&edges=2&figure=write-at-the-origin";
    let mut page = open(link);
    let before = page.state.view.scenario.clone();
    let html = finish(Snippet::of(&before, link).unwrap().html("./", "en"));
    assert!(html.contains(" figure=\"write-at-the-origin\""));
    assert!(page.state.view.figure.as_ref().unwrap().fields.is_empty());
    let rested = page.now();
    press(&mut page);
    let told = page.follow_steps();
    assert!(told.len() > 1 && told[0].instants[0] >= rested, "{told:?}");
    assert!(
        told.last().unwrap().sentence.contains("outdated"),
        "{told:?}"
    );
    assert_eq!(page.state.view.scenario.membership, before.membership);
}

#[test]
fn a_demo_keeps_its_words_after_a_fault_that_ends_all_progress() {
    let mut page = open("?figure=crash-the-namenode&preset=parallelism&workers=3");
    press(&mut page);
    page.follow_steps();
    let sentence = instant(&page).sentence;
    assert_eq!(&*sentence, "Without the NameNode, the job cannot finish.");
}

#[test]
fn a_button_that_has_nothing_left_to_do_is_spent() {
    let mut page = open("?preset=parallelism&workers=3&figure=crash-the-namenode");
    press(&mut page);
    page.settle();
    assert!(page.state.view.figure.as_ref().unwrap().buttons[0].is_spent);
    let wrong = open("?preset=parallelism&figure=crash-it");
    assert!(wrong.notice().contains("crash-the-namenode"));
}

#[test]
#[ignore = "slow tier"]
fn a_crash_by_hand_is_drawn_in_every_figure_of_the_primer_and_moves_no_slider() {
    let links = primer::sections().flat_map(primer::PrimerSection::figures);
    let has_stage = |link: &&str| {
        !["view=", "chart=", "twin="]
            .iter()
            .any(|name| link.contains(name))
    };
    for link in links.filter(has_stage) {
        let link = link.trim_start_matches("../");
        for node in 0..open(link).state.view.scenario.servers() {
            let mut page = open(link);
            let fields = page.state.view.figure.as_ref().unwrap().fields.clone();
            let values = |run: &Scenario| {
                let of_script = fields.iter().map(|field| match field {
                    Field::Script(own) => own.value(run),
                    _ => None,
                });
                (
                    Vec::from_iter(of_script),
                    run.membership,
                    run.settings.clone(),
                )
            };
            let before = values(&page.state.view.scenario);
            let offer = page.offers(node).remove(0);
            page.finish(Change::ByHand(offer.intervention));
            let view = &page.state.view;
            assert_eq!(values(&view.scenario), before, "{link}: {node}");
            assert!(!page.notice().contains("Undo"), "{link}: {node}");
            if !offer.is_repair {
                assert!(
                    !view.present.actors[usize::from(node)].status.up,
                    "{link}: {node}"
                );
                let nodes = instant(&page).spotlight.nodes;
                assert!(
                    nodes.is_empty() || nodes.contains(&NodeId(node)),
                    "{link}: {node}"
                );
            }
        }
    }
}

#[test]
fn a_node_does_not_offer_what_would_move_a_slider() {
    for (figure, is_offered) in [("f", false), ("latency", true)] {
        let page = open(&format!("?preset=normal-case&figure={figure}"));
        let view = &page.state.view;
        let treason = page.offers(1).pop().unwrap();
        let is_moved = view
            .figure
            .as_ref()
            .unwrap()
            .is_moved_by(&treason, &view.scenario);
        assert_eq!((treason.fault, !is_moved), ("corrupt", is_offered));
    }
}
