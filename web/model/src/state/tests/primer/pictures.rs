//! Tests that a picture shows what its sentence tells and nothing else, even on a phone.

use super::RestingFigure;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::experiment::Plan;
use quorumscope_scene::geometry::Point;
use quorumscope_scene::layout::Layout;
use quorumscope_scene::stage::draw_stage;
use quorumscope_scene::{Ink, Mark, Scene, Seg};
use quorumscope_session::session::Session;
use quorumscope_systems::{Presentation, presets};

fn stage(figure: &RestingFigure, size: (f32, f32)) -> Scene {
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
        ("availability", 0..1),
        ("delegation", 0..1),
        ("timing", 0..1),
        ("split-brain", 1..3),
        ("byzantine", 0..2),
        ("pbft-phases", 0..5),
    ] {
        let mut figure = RestingFigure::of(anchor);
        for step in steps {
            figure.show_step(step);
            let mut flights = figure.view().present.flights.iter();
            let is_visible = flights.any(|flight| flight.transit.sent < figure.now());
            assert!(is_visible, "{anchor}: {}", figure.lead()[step]);
        }
    }
}

#[test]
fn the_playhead_strikes_through_no_text() {
    for anchor in ["network", "fail-stop", "omission", "pbft-phases"] {
        let mut figure = RestingFigure::of(anchor);
        for step in 0..figure.lead().len() {
            figure.show_step(step);
            for width in [638.0, 356.0] {
                let scene = figure.diagram((width, 294.0));
                let pieces = playhead(&scene);
                assert!(!pieces.is_empty(), "{anchor}, step {step}");
                for text in scene.marks.iter().filter_map(Mark::text_bounds) {
                    let strikes = |[top, bottom]: &[Point; 2]| {
                        (text.x..text.right()).contains(&top.x)
                            && (top.y..bottom.y).contains(&text.center().y)
                    };
                    assert!(!pieces.iter().any(strikes), "{anchor}, step {step}");
                }
            }
        }
    }
}

/// Returns the ends of the lines that make up a diagram's playhead.
fn playhead(scene: &Scene) -> Vec<[Point; 2]> {
    let ends = |mark: &Mark| match mark {
        Mark::Path {
            segs,
            stroke: Some((Ink::Accent, _)),
            ..
        } => match segs[..] {
            [Seg::Move(top), Seg::Line(bottom)] => Some([top, bottom]),
            _ => None,
        },
        _ => None,
    };
    scene.marks.iter().filter_map(ends).collect()
}

#[test]
fn a_timeout_is_drawn_while_it_runs() {
    for mut figure in RestingFigure::at_ends("fail-stop") {
        let lead = figure.lead();
        let waiting = lead.iter().position(|step| step.contains("timeout runs"));
        for (step, bars) in [(0, 0), (waiting.unwrap(), 1)] {
            figure.show_step(step);
            let scene = figure.diagram((638.0, 294.0));
            let counts = ["timeout", "suspects"].map(|words| count(&scene, words));
            assert_eq!(counts, [bars, 0], "step {step}");
        }
    }
}

#[test]
fn a_late_heartbeat_is_on_its_way_when_a_step_tells_of_it() {
    // The delay begins at 260 ms, between two heartbeats.
    const FIRST_LATE: Time = Time(300_000);
    for mut figure in RestingFigure::at_ends("timing") {
        assert!(figure.lead()[1].contains("makes them late"));
        figure.show_step(1);
        assert!(figure.now() > FIRST_LATE);
    }
}

/// Counts the texts that name an order of the generals, in full or by its first letter.
fn count_orders(scene: &Scene, order: &str) -> usize {
    let names_order =
        |mark: &&Mark| matches!(mark, Mark::Text { text, .. } if text.contains(order));
    scene.marks.iter().filter(names_order).count() + count(scene, &order[..1])
}

#[test]
fn the_labels_of_a_twin_on_a_phone_stay_above_its_verdict() {
    const HALF: (f32, f32) = (356.0, 130.0);
    for (generals, least) in [(3, 1), (4, 3)] {
        let scene = stage(&RestingFigure::at("byzantine", generals), HALF);
        let orders = count_orders(&scene, "ATTACK") + count_orders(&scene, "RETREAT");
        assert!(orders >= least, "{generals}");
        for bounds in scene.marks.iter().filter_map(Mark::text_bounds) {
            assert!(bounds.bottom() <= HALF.1, "{generals}: {bounds:?}");
        }
    }
}

#[test]
fn both_relayed_orders_can_be_read_on_a_phone() {
    let mut figure = RestingFigure::of("byzantine");
    figure.show_step(1);
    let scene = stage(&figure, (356.0, 130.0));
    for order in ["ATTACK", "RETREAT"] {
        assert!(count_orders(&scene, order) > 0, "{order}");
    }
}

#[test]
fn a_phase_has_its_title_at_its_own_step() {
    let mut figure = RestingFigure::of("pbft-phases");
    let titles = ["Request", "Pre-prepare", "Prepare", "Commit", "Reply"];
    for (step, title) in titles.into_iter().enumerate() {
        figure.show_step(step);
        for width in [638.0, 356.0] {
            let scene = figure.diagram((width, 268.0));
            assert_eq!(count(&scene, title), 1, "{title} at a width of {width}");
        }
    }
}

#[test]
fn the_blocks_have_their_words_in_the_column_of_a_phone() {
    let scene = stage(&RestingFigure::of("hadoop"), (356.0, 232.0));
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
