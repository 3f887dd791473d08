//! Tests that the marks of the legend differ from each other, and match those of the stage.

use super::*;
use crate::Seg;
use crate::stage::legibility::{STAGES, render};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::Claim;
use quorumscope_engine::registry;
use quorumscope_engine::trace::EventKind;
use quorumscope_engine::world;
use quorumscope_session::session::Session;
use quorumscope_session::target::Target;
use quorumscope_session::testing::seek;
use quorumscope_systems::{LISTED, known, presets};

#[test]
fn no_two_marks_look_the_same() {
    let session = Session::open(&quorumscope_engine::scenario::Scenario::default());
    let present = session.present(Span::ZERO);
    let all: Vec<Entry> = nodes(&present)
        .into_iter()
        .chain(links_and_messages(&present))
        .chain(markers(present.spec))
        .collect();
    for (index, one) in all.iter().enumerate() {
        for other in &all[..index] {
            assert_ne!(
                one.picture.marks, other.picture.marks,
                "{} and {}",
                one.description, other.description
            );
        }
    }
}

/// What tells two glyphs apart: the number of corners, the fill and the outline.
type Glyph = (usize, Option<Ink>, Option<Ink>);

/// Returns a mark as a glyph with its centre, if the mark is a polygon.
fn glyph(mark: &Mark) -> Option<(Glyph, Point)> {
    let Mark::Path {
        segs, fill, stroke, ..
    } = mark
    else {
        return None;
    };
    let [Seg::Move(first), others @ .., Seg::Close] = &segs[..] else {
        return None;
    };
    let mut sum = *first;
    let count = others.len() + 1;
    for seg in others {
        let Seg::Line(corner) = seg else { return None };
        sum = sum.offset(corner.x, corner.y);
    }
    let middle = at(sum.x / count as f32, sum.y / count as f32);
    Some(((count, *fill, stroke.map(|(ink, _)| ink)), middle))
}

/// Returns the glyphs that lie where the pointer finds a message. A chip or a stripe has the colour
/// of what it carries, and is left out.
fn message_glyphs(scene: &Scene) -> Vec<Glyph> {
    let is_message = |middle: Point| {
        scene.hit_regions.iter().any(|region| {
            matches!(region.target, Target::Message(..)) && region.at.distance(middle) < 0.1
        })
    };
    let is_cargo = |glyph: &Glyph| matches!(glyph, (4 | 6, Some(Ink::Kind(_)), None));
    let all = scene.marks.iter().filter_map(glyph);
    all.filter(|(glyph, middle)| is_message(*middle) && !is_cargo(glyph))
        .map(|(glyph, _)| glyph)
        .collect()
}

#[test]
fn a_schematic_has_a_key_for_each_glyph_that_it_draws() {
    let openings = LISTED
        .iter()
        .filter_map(|system| registry::system(system.name).opening().preset);
    let demos = LISTED
        .iter()
        .flat_map(|system| registry::system(system.name).demos());
    let mut checked = 0;
    for name in openings.chain(demos.map(|demo| demo.name)) {
        let mut session = Session::open(&presets::find(name).unwrap().scenario());
        for step in 0..150 {
            let present = seek(&mut session, Time(step * 23_000));
            let (layout, scene) = render(&present, STAGES[0]);
            if layout.schematic.is_none() {
                break;
            }
            let strip = LegendStrip::of(&present, &layout);
            assert_eq!(strip.kinds, Kinds::Replaced, "{name}");
            let marks = strip.keys.iter().flat_map(|key| &key.icon.marks);
            let listed = Vec::from_iter(marks.filter_map(glyph).map(|(glyph, _)| glyph));
            for drawn in message_glyphs(&scene) {
                assert!(
                    listed.contains(&drawn),
                    "{name} at {}: {drawn:?}",
                    present.now
                );
                checked += 1;
            }
        }
    }
    assert!(checked > 100, "{checked}");
}

#[test]
fn every_key_has_its_mark_before_the_run_begins() {
    let mut keys = 0;
    for preset in presets::known() {
        let present = Session::open(&preset.scenario()).present(Span::ZERO);
        for key in LegendStrip::of(&present, &Layout::of((640.0, 290.0), &present)).keys {
            assert!(!key.icon.marks.is_empty(), "{}: {}", preset.name, key.name);
            keys += 1;
        }
    }
    assert!(keys > 0);
}

#[test]
#[ignore = "slow tier"]
fn a_system_whose_nodes_enter_rounds_has_a_word_for_them() {
    let all = known().into_iter();
    for spec in all.filter(|spec| spec.entered_word().is_none()) {
        for preset in registry::system(spec.name).presets() {
            let mut run = world::open(&preset.scenario());
            run.record(true);
            run.run_until(Time::NEVER, 5_000);
            let mut events = run.event_log().events.iter();
            let enters =
                events.any(|event| matches!(event.kind, EventKind::Claimed(Claim::Entered { .. })));
            assert!(!enters, "{}", preset.name);
        }
    }
}
