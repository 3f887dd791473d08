//! A picture shows what its sentence tells and nothing else, also on a phone.

use super::Figure;
use crate::run::session::Session;
use crate::scene::layout::Layout;
use crate::scene::stage::draw_stage;
use crate::scene::{Mark, Scene};
use quorumscope_core::analysis::experiment::Plan;
use quorumscope_core::engine::base::time::{Span, Time};
use quorumscope_core::systems::{Presentation, presets};

fn stage(figure: &Figure, size: (f32, f32)) -> Scene {
    let present = &figure.view().present;
    draw_stage(present, &Layout::of(size, present), &figure.stage_view())
}

fn count(scene: &Scene, words: &str) -> usize {
    let has_words = |mark: &&Mark| matches!(mark, Mark::Text { text, .. } if text == words);
    scene.marks.iter().filter(has_words).count()
}

#[test]
fn a_written_step_rests_while_its_messages_travel() {
    for (anchor, steps) in [
        ("network", 0..2),
        ("timing", 0..1),
        ("split-brain", 1..3),
        ("byzantine", 0..2),
        ("pbft-phases", 0..5),
    ] {
        let mut figure = Figure::of(anchor);
        for step in steps {
            figure.show_step(step);
            let mut flights = figure.view().present.flights.iter();
            let is_visible = flights.any(|flight| flight.transit.sent < figure.now());
            assert!(is_visible, "{anchor}: {}", figure.lead()[step]);
        }
    }
}

#[test]
fn the_labels_of_a_twin_on_a_phone_stay_above_its_verdict() {
    const HALF: (f32, f32) = (356.0, 130.0);
    for (generals, least) in [(3, 1), (4, 3)] {
        let scene = stage(&Figure::at("byzantine", generals), HALF);
        assert!(count(&scene, "attack") >= least, "{generals}");
        for bounds in scene.marks.iter().filter_map(Mark::text_bounds) {
            assert!(bounds.bottom() <= HALF.1, "{generals}: {bounds:?}");
        }
    }
}

#[test]
fn the_blocks_have_their_words_in_the_column_of_a_phone() {
    let scene = stage(&Figure::of("hadoop"), (356.0, 232.0));
    assert_eq!(count(&scene, "River"), 6);
}

#[test]
fn a_demo_does_not_mark_the_property_that_it_gives_up() {
    let mut scenario = presets::find("availability").unwrap().scenario();
    for title in ["Use four servers", "Repair ten times as fast"] {
        let mut offered = Presentation::of(&scenario).experiments().iter();
        let experiment = offered.find(|own| own.title == title).unwrap();
        let Some(Plan::Rerun(changed)) = experiment.plan(&scenario) else {
            panic!("{title} does not apply");
        };
        scenario = *changed;
    }
    let mut session = Session::open(&scenario);
    session.seek(Time(41_000_000));
    session.continue_move(&mut || true);
    let present = session.present(Span::ZERO);
    let violated = present.properties.iter().filter(|status| !status.holds());
    let mut names = violated.map(|status| Some(status.promise.name));
    assert!(names.any(|name| name == present.trade_off));
    let conflict = present.board.conflict.iter();
    let facts = Vec::from_iter(conflict.flat_map(|conflict| &conflict.facts));
    assert!(facts.is_empty(), "{facts:?}");
}
