//! Draws a ring whose slots hold different values, unlike a ring of matching votes.
//!
//! Each slot is a segment in the colour of its value, and shows the value's letter if the ring is
//! wide enough. A segment is solid if the node counts the value, pale if the value is provisional,
//! and dashed if a default stands in for it.

use super::{MIN_DETAILED_WIDTH, Track, slot_count};
use crate::geometry::Point;
use crate::measure::SMALL;
use crate::{Ink, Scene, Seg};
use quorumscope_engine::drawing::stage::{Hue, InputSource, Ring, RingInput};
use std::f32::consts::TAU;

/// A ring narrower than this has no room for letters.
pub(crate) const MIN_LETTERED_WIDTH: f32 = 11.0;
/// A segment that is shorter than this has no room for a letter either.
const MIN_LETTERED_LENGTH: f32 = 10.0;
/// The opacity of a value's colour while the node does not count the value.
const TINT: f32 = 0.3;
/// The angle between two corners of the polygon that approximates a segment, in turns.
const STEP: f32 = 1.0 / 60.0;

/// The part of a ring that one input takes, between two angles in turns.
struct Segment {
    input: RingInput,
    from: f32,
    to: f32,
}

/// Returns the segment of each input, clockwise from the top.
fn segments(ring: &Ring) -> impl Iterator<Item = Segment> {
    let slots = slot_count(ring) as f32;
    ring.inputs.iter().scan(0, move |first, input| {
        let from = *first as f32 / slots;
        *first += input.count;
        Some(Segment {
            input: *input,
            from,
            to: *first as f32 / slots,
        })
    })
}

/// Draws the segments without their letters.
pub(crate) fn draw(scene: &mut Scene, ring: &Ring, track: Track) {
    let inset = if ring.is_closed {
        0.0
    } else {
        (track.width * 0.2).max(1.0)
    };
    let is_detailed = track.width >= MIN_DETAILED_WIDTH;
    for Segment { input, from, to } in segments(ring) {
        let ink = Ink::Kind(input.hue.0);
        let shape = outline(track, from, to, inset);
        match input.source {
            InputSource::Awaited if is_detailed => {
                let arc = track.arc(from, to, inset);
                scene.path(arc.into(), None, Some((Ink::Edge, 1.0)));
            }
            InputSource::Awaited => {}
            InputSource::Counted => {
                // A light colour alone has too little contrast with the background.
                let edge = (is_detailed && input.hue == Hue::ORANGE).then_some((Ink::Edge, 0.5));
                scene.path(shape, Some(ink), edge);
            }
            InputSource::Provisional => {
                scene.path(shape.clone(), Some(ink), None).faded(TINT);
                scene.path(shape, None, Some((Ink::Edge, 0.75)));
            }
            InputSource::Default => {
                scene.path(shape, None, Some((Ink::Edge, 1.25))).dashed();
            }
        }
    }
}

/// Writes the letter of each value on its segment. Without room for letters, the second of two
/// values gets a dot, as in a ring of matching votes.
pub(crate) fn write_letters(scene: &mut Scene, ring: &Ring, track: Track) {
    let filled = segments(ring).filter(|segment| segment.input.source != InputSource::Awaited);
    for Segment { input, from, to } in filled {
        let middle = track.point(from.midpoint(to));
        let ink = if input.source == InputSource::Counted {
            Ink::OnKind(input.hue.0)
        } else {
            Ink::Ink
        };
        let length = (to - from) * TAU * track.radius;
        if track.width >= MIN_LETTERED_WIDTH && length >= MIN_LETTERED_LENGTH {
            scene.plain_text(middle, input.letter, SMALL, true, ink);
        } else if input.hue == Hue::ORANGE && track.width >= MIN_DETAILED_WIDTH {
            let dot = vec![Seg::Move(middle), Seg::Line(middle.offset(0.01, 0.0))];
            scene.path(dot, None, Some((ink, (track.width * 0.55).min(4.0))));
        }
    }
}

/// Returns the outline of a segment that is shortened by `inset` pixels at each end.
fn outline(track: Track, from: f32, to: f32, inset: f32) -> Vec<Seg> {
    let steps = ((to - from) / STEP).ceil().max(1.0) as u16;
    // Returns the points of the outer edge for a `side` of 1, and of the inner edge for -1.
    let edge = |side: f32| -> Vec<Point> {
        let radius = track.radius + side * track.width / 2.0;
        let inset = (inset / (TAU * radius)).min((to - from) * 0.3);
        let step = (to - from - 2.0 * inset) / f32::from(steps);
        let circle = Track { radius, ..track };
        Vec::from_iter(
            (0..=steps).map(|index| circle.point(from + inset + step * f32::from(index))),
        )
    };
    let outer = edge(1.0);
    let mut segs = vec![Seg::Move(outer[0])];
    let corners = outer[1..]
        .iter()
        .copied()
        .chain(edge(-1.0).into_iter().rev());
    segs.extend(corners.map(Seg::Line));
    segs.push(Seg::Close);
    segs
}
