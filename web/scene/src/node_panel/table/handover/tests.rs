//! Tests that during a view change, the table shows the run's true state and is legible at every
//! size.

use crate::Scene;
use crate::node_panel::view_change_picture;
use crate::stage::legibility::render;
use crate::testing::{text_problems, texts};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::account::PointSource;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::replay::slices::finish;
use quorumscope_engine::scenario::Scenario;
use quorumscope_explain::account::{self, Focus};
use quorumscope_session::board::ActiveNodes;
use quorumscope_session::exercise::Concealment;
use quorumscope_session::present::Present;
use quorumscope_session::session::Session;
use quorumscope_session::staging::Staging;
use quorumscope_session::testing::seek;
use quorumscope_systems::attack::with_servers;
use quorumscope_systems::presets;

const SIZES: [(f32, f32); 3] = [(640.0, 260.0), (320.0, 260.0), (316.0, 150.0)];

fn preset(name: &str) -> Scenario {
    presets::find(name).unwrap().scenario()
}

fn table(scenario: &Scenario) -> Session {
    let mut session = Session::open(scenario);
    session.set_staging(Staging::Votes);
    session
}

/// Returns the instants of the steps in the system's own account of a run. The instant of the
/// account's main point comes last.
fn steps(scenario: &Scenario) -> Vec<Time> {
    let told = finish(account::build(scenario, Focus::default()));
    assert_eq!(told.source, PointSource::System);
    let steps = told.lead.iter().chain([&told.point]);
    Vec::from_iter(steps.map(|step| step.clearest.unwrap_or(step.at)))
}

fn point(scenario: &Scenario) -> Time {
    *steps(scenario).last().unwrap()
}

fn description(present: &Present) -> &str {
    &present.tally().unwrap().description
}

fn has_rows(present: &Present) -> bool {
    (present.board.tally.as_ref()).is_some_and(|tally| tally.handover.is_some())
}

fn has_text(scene: &Scene, wanted: &str) -> bool {
    texts(scene).iter().any(|(text, ..)| text.contains(wanted))
}

#[test]
fn the_point_of_each_preset_is_in_the_table() {
    for (name, expected) in [
        (
            "hidden-certificate",
            "View change to view 1, sequence number 1, quorum 3 of 4; \
             Prepared in view 0: m1 (R0, R2, R3), nothing (R1); \
             Reports to R1: nothing (R1), m1 (R2), hides m1 (R3); \
             Honest and in both rows: R2; NEW-VIEW: number 1 stays m1.",
        ),
        (
            "without-commit",
            "Prepared in view 0: nothing (R0–R2), m1 (R3); Reports to R1: nothing (R0–R2); \
             NEW-VIEW: number 1 is free, m2 takes it.",
        ),
        ("lying-new-view", "NEW-VIEW: omits m2, rejected by 5."),
    ] {
        let scenario = preset(name);
        let present = seek(&mut table(&scenario), point(&scenario));
        let told = description(&present);
        assert!(told.ends_with(expected), "{name}: {told}");
    }
}

#[test]
fn the_rows_fill_step_by_step_in_both_directions() {
    let scenario = preset("hidden-certificate");
    let mut session = table(&scenario);
    let endings = [
        "(R0, R2, R3).",
        "(R0, R2, R3).",
        "Reports to R1: nothing (R1).",
        "NEW-VIEW: sent.",
        "NEW-VIEW: number 1 stays m1.",
    ];
    let steps = Vec::from_iter(steps(&scenario).into_iter().zip(endings));
    assert_eq!(steps.len(), endings.len());
    for (at, ending) in steps.iter().chain(steps.iter().rev()) {
        let present = seek(&mut session, *at);
        let told = description(&present);
        assert!(told.ends_with(ending), "{at}: {told}");
    }
}

#[test]
fn only_a_figure_keeps_the_rows_and_only_for_a_lie_or_a_loss() {
    let end = Time(60_000_000);
    for (name, stays) in [
        ("hidden-certificate", true),
        ("with-commit", true),
        ("crashed-primary", false),
        ("lying-primary", false),
    ] {
        let scenario = preset(name);
        assert_eq!(has_rows(&seek(&mut table(&scenario), end)), stays, "{name}");
        assert!(!has_rows(&seek(&mut Session::open(&scenario), end)));
    }
}

#[test]
fn a_checkpoint_is_not_called_a_hidden_or_a_free_number() {
    let mut document = preset("hidden-certificate").to_value();
    document["settings"] = serde_json::json!({ "checkpoint_interval": 1 });
    let mut session = table(&Scenario::from_value(&document).unwrap());
    let present = seek(&mut session, point(&preset("hidden-certificate")));
    let told = description(&present);
    assert!(told.ends_with("NEW-VIEW: checkpoint."), "{told}");
    assert!(!told.contains("hides"), "{told}");
}

#[test]
fn neither_an_exercise_nor_a_viewpoint_gives_the_traitor_away() {
    let scenario = preset("hidden-certificate");
    let mut session = Session::open(&scenario);
    let global = seek(&mut session, point(&scenario));
    assert!(has_rows(&global));
    let local = ActiveNodes::default().seen_through(Some(NodeId(1)));
    assert!(!has_rows(&session.present_after(
        &global,
        Span::ZERO,
        local
    )));
    session.conceal(Concealment::Secret);
    assert!(!has_rows(&session.present(Span::ZERO)));
}

/// Returns the instants at which the rows of a run's table change.
fn changes(scenario: &Scenario) -> Vec<Time> {
    let mut session = Session::open(scenario);
    let mut last = String::new();
    let mut all = Vec::new();
    while let Some(at) = session.due() {
        let present = seek(&mut session, at);
        if has_rows(&present) && description(&present) != last {
            last = description(&present).into();
            all.push(at);
        }
    }
    assert!(!all.is_empty());
    all
}

#[test]
fn it_is_legible_in_figures_beside_small_nodes_and_in_the_inspector() {
    let presets = ["hidden-certificate", "without-commit", "lying-new-view"].map(preset);
    let larger = [7, 16, 31].map(|n| with_servers(&presets[0], n));
    for scenario in presets.iter().chain(&larger) {
        let mut figure = table(scenario);
        let mut page = Session::open(scenario);
        for at in changes(scenario) {
            let present = seek(&mut figure, at);
            for size in SIZES {
                let scene = render(&present, size).1;
                assert_eq!(text_problems(&scene, size), [""; 0], "{at}, {size:?}");
                assert!(has_text(&scene, "NEW-VIEW"), "{at}, {size:?}");
            }
            let present = seek(&mut page, at);
            let size = (240.0, 200.0);
            let (scene, words) = view_change_picture(&present, size).unwrap();
            assert_eq!(words, description(&present));
            assert_eq!(text_problems(&scene, size), [""; 0], "{at}");
        }
    }
}

#[test]
fn the_report_of_the_traitor_is_never_blank() {
    let scenario = with_servers(&preset("hidden-certificate"), 7);
    let present = seek(&mut table(&scenario), point(&scenario));
    for size in SIZES {
        let scene = render(&present, size).1;
        assert!(
            has_text(&scene, "hides") || has_text(&scene, "×"),
            "{size:?}"
        );
    }
}
