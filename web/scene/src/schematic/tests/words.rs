//! Tests that a job's counts stand beside their words, and that its paths begin at those words.

use super::*;
use crate::geometry::{Point, rect};
use quorumscope_engine::declarations::demo;

/// A stage so low that words stand side by side.
const LOW: (f32, f32) = (440.0, 150.0);

/// Calls `check` with the demo's picture for each number of DataNodes, at each of these instants in
/// milliseconds, and on each stage.
fn for_each_picture(instants: &[u64], check: &mut dyn FnMut(&Scene, &str)) {
    let opening = presets::find("parallelism").unwrap().scenario();
    let slider = &demo::find_demo(&opening).unwrap().sliders[0];
    for &workers in slider.values {
        let mut session = Session::open(&slider.with(&opening, workers));
        for &ms in instants {
            let present = seek(&mut session, Time(ms * 1000));
            for size in STAGES.into_iter().chain([NARROW_FRAME, LOW]) {
                let case = format!("{workers} at {ms} on {size:?}");
                let (layout, scene) = render(&present, size);
                // The lowest stage shows many DataNodes as cards.
                assert!(layout.schematic.is_some() || size == LOW, "{case}");
                if layout.schematic.is_some() {
                    check(&scene, &case);
                }
            }
        }
    }
}

#[test]
fn no_count_is_drawn_without_its_whole_word() {
    let instants = Vec::from_iter((10..5000).step_by(190).chain([9000]));
    for_each_picture(&instants, &mut |scene, case| {
        // The counters of the headline have their labels beside them.
        let first_title = texts(scene).into_iter().find(|(text, ..)| *text == "Map");
        let top = first_title.expect(case).2.y;
        for (text, _, place) in texts(scene) {
            let is_cut = text.contains('…') && text.ends_with(|last: char| last.is_numeric());
            let is_broken = text.parse::<u32>().is_ok() || is_cut;
            assert!(place.y < top || !is_broken, "{case}: {text}");
        }
    });
}

#[test]
fn a_path_begins_at_a_chip_or_a_stripe_of_its_word() {
    let mut paths = 0;
    for_each_picture(&[9000], &mut |scene, case| {
        for mark in &scene.marks {
            let Mark::Path {
                segs,
                stroke: Some((ink @ Ink::Kind(_), _)),
                fill: None,
                ..
            } = mark
            else {
                continue;
            };
            for seg in segs {
                if let Seg::Move(start) = seg {
                    assert!(touches(scene, *ink, *start), "{case}: {start:?}");
                    paths += 1;
                }
            }
        }
    });
    assert!(paths > 100, "{paths}");
}

/// Returns whether a point is at a chip of this colour, or at the frame around some stripes.
fn touches(scene: &Scene, ink: Ink, point: Point) -> bool {
    scene.marks.iter().any(|mark| {
        let Mark::Path {
            segs, fill, stroke, ..
        } = mark
        else {
            return false;
        };
        // A rounded rectangle begins with its lower right corner.
        let [Seg::Arc(end, radius, ..), _, Seg::Arc(start, ..), ..] = segs[..] else {
            return false;
        };
        let inner = rect(start.x, start.y, end.x - start.x, end.y - start.y);
        let is_frame = *stroke == Some((Ink::Edge, 1.0));
        (*fill == Some(ink) || is_frame) && inner.inflate(radius + 1.5).contains(point)
    })
}
