//! Tests that the primer's figures draw what the prose names, and leave out the marks that mean
//! nothing there.

use super::RestingFigure;
use quorumscope_scene::geometry::Rect;
use quorumscope_scene::layout::Layout;
use quorumscope_scene::signs::{Sign, Symbol};
use quorumscope_scene::stage::draw_stage;
use quorumscope_scene::stage_view::StageView;
use quorumscope_scene::{Ink, Mark, Scene, Seg};

/// The size of the stage below a phase bar, in a column of text and on a phone.
const STAGES: [(f32, f32); 2] = [(638.0, 258.0), (356.0, 258.0)];

fn signs(figure: &RestingFigure, view: &StageView<'_>, size: (f32, f32)) -> Vec<Sign> {
    let present = &figure.view().present;
    let scene = draw_stage(present, &Layout::of(size, present), view);
    scene.signs().map(|(_, sign)| sign).collect()
}

fn count(figure: &RestingFigure, size: (f32, f32), text: &str) -> usize {
    let all = signs(figure, &figure.stage_view(), size).into_iter();
    all.filter(|sign| *sign == Sign::Text(text.into())).count()
}

#[test]
fn a_figure_lacks_the_marks_that_only_the_full_page_explains() {
    let text = |words: &str| Sign::Text(words.into());
    let balanced = RestingFigure::at("operating-systems", 1);
    for (figure, sign) in [
        (balanced, text("Load balancing: Round robin")),
        (RestingFigure::of("network-failure"), text("side B")),
        (RestingFigure::of("reliability"), text("Client 2")),
        (RestingFigure::of("partition"), text("detection time")),
        (RestingFigure::of("partition"), Sign::Symbol(Symbol::Timer)),
    ] {
        let own = figure.stage_view();
        let full_page = StageView {
            is_figure: false,
            ..own
        };
        let has_sign = |view| signs(&figure, &view, (638.0, 294.0)).contains(&sign);
        assert_eq!([own, full_page].map(has_sign), [false, true], "{sign:?}");
    }
}

#[test]
fn a_word_can_be_followed_from_its_blocks_to_its_sum_on_any_number_of_datanodes() {
    for datanodes in 1..=4 {
        let figure = RestingFigure::at("hadoop", datanodes);
        for size in STAGES {
            let words = ["Car 2", "Car 1", "Car 3", "Deer 1"];
            let counts = words.map(|word| count(&figure, size, word));
            assert_eq!(counts, [1, 1, 2, 2], "{datanodes} on {size:?}");
        }
    }
}

#[test]
fn the_lying_primary_gets_a_quorum_for_m1_alone_and_all_execute_both() {
    let figure = RestingFigure::at_link("pbft", "?preset=lying-primary&figure=n:4..7");
    let present = &figure.view().present;
    let rings = &present.board.rings.nodes[1..4];
    let has_quorum = rings
        .iter()
        .map(|own| own.rounds.iter().any(|ring| ring.is_closed));
    assert_eq!(Vec::from_iter(has_quorum), [true, true, false]);
    assert_eq!(count(&figure, STAGES[0], "Executed m1"), 3);
    let replicas = figure.view().present.actors[1..4].iter();
    let executed = Vec::from_iter(replicas.map(|replica| replica.summary.done));
    assert_eq!(executed, [2, 2, 2]);
}

#[test]
fn a_healed_partition_no_longer_marks_the_wrong_suspicion() {
    let facts = |figure: &RestingFigure| {
        let conflict = figure.view().present.board.conflict.as_ref();
        conflict.map_or(0, |conflict| conflict.facts.len())
    };
    assert_eq!(facts(&RestingFigure::of("partition")), 2);
    let healed = RestingFigure::presented_to_its_end("partition");
    assert!(healed.sentence().contains("has healed"));
    assert_eq!(facts(&healed), 0);
}

/// Returns the places at which a text is drawn.
fn places(scene: &Scene, words: &str) -> Vec<Rect> {
    let has_words = |mark: &&Mark| matches!(mark, Mark::Text { text, .. } if text == words);
    let texts = scene.marks.iter().filter(has_words);
    texts.filter_map(Mark::text_bounds).collect()
}

/// Returns the area of a straight red line, such as a stem or a stroke of a cross.
fn red_line(mark: &Mark) -> Option<Rect> {
    let Mark::Path {
        segs,
        stroke: Some((Ink::Bad, _)),
        ..
    } = mark
    else {
        return None;
    };
    let [Seg::Move(from), Seg::Line(to)] = segs[..] else {
        return None;
    };
    let size = ((from.x - to.x).abs() + 1.0, (from.y - to.y).abs() + 1.0);
    Some(Rect::from_center(from.lerp(to, 0.5), size))
}

#[test]
fn neither_a_stem_nor_a_cross_strikes_through_a_text() {
    let link = "?preset=each-buries-the-other&figure=partition.duration";
    let brief_partition =
        RestingFigure::at_link("partition", link).with("partition.duration_ms", 50);
    for (figure, words) in [
        (RestingFigure::of("delegation"), "They run this"),
        (brief_partition, "heartbeat"),
    ] {
        let present = &figure.view().present;
        let mut is_written = false;
        for size in [(638.0, 294.0), (356.0, 294.0)] {
            let scene = draw_stage(present, &Layout::of(size, present), &figure.stage_view());
            let lines = Vec::from_iter(scene.marks.iter().filter_map(red_line));
            assert!(!lines.is_empty(), "{words} on {size:?}");
            for place in places(&scene, words) {
                is_written = true;
                let is_struck = lines.iter().any(|line| line.intersects(place));
                assert!(!is_struck, "{words} on {size:?}");
            }
        }
        // On the narrow stage, a label may give way to the cross.
        assert!(is_written, "{words}");
    }
}
