//! Draws a round of votes as a ring, which has one slot for each vote that a node needs.
//!
//! A vote fills the next slot, clockwise from the top. At the quorum the gaps between the slots
//! close, so a reader sees who has a quorum without counting or reading.

pub(super) mod inputs;

use super::measure::SMALL;
use super::shapes::on_circle;
use super::{Ink, Scene, Seg};
use crate::geometry::Point;
use quorumscope_engine::drawing::stage::{Hue, Ring};
use quorumscope_engine::t;
use std::f32::consts::TAU;

/// More slots than this cannot be counted at a glance, so a larger quorum is one growing arc.
const MAX_SLOTS: u32 = 7;
/// A ring thinner than this has no room for the outline of its empty slots, or for the dots of a
/// second value.
const MIN_DETAILED_WIDTH: f32 = 2.0;

/// A ring with a smaller radius than this has no room for a word in its break.
const MIN_LABELLED_RADIUS: f32 = 16.0;

/// The width of an open ring, relative to a closed one. From a distance the gaps vanish, and only
/// the width shows that a ring still lacks a vote.
const OPEN_WIDTH: f32 = 0.7;

/// The circle on which a ring lies.
#[derive(Clone, Copy, Debug)]
pub(super) struct Track {
    pub(super) centre: Point,
    /// The radius at the middle of the ring's line.
    pub(super) radius: f32,
    /// The width of the ring when it is closed.
    pub(super) width: f32,
}

impl Track {
    /// Returns the middle of the slot with this index, counted from 0. A vote flies to this point.
    pub(super) fn slot(self, index: u32, needed: u32) -> Point {
        self.point((index as f32 + 0.5) / needed.max(1) as f32)
    }

    fn point(self, turn: f32) -> Point {
        let (x, y) = on_circle(turn, self.radius);
        self.centre.offset(x, y)
    }

    /// Returns the arc between two angles in turns, shortened by `inset` pixels at each end.
    fn arc(self, from: f32, to: f32, inset: f32) -> [Seg; 2] {
        // Convert the inset from pixels to turns, and keep the ends from crossing.
        let inset = (inset / (TAU * self.radius)).min((to - from) * 0.49);
        let start = from + inset;
        let angle = |turn: f32| (turn - 0.25) * TAU;
        let arc = Seg::Arc(self.centre, self.radius, angle(start), angle(to - inset));
        [Seg::Move(self.point(start)), arc]
    }
}

/// Returns the number of slots in a ring. A ring without a quorum has at least two, so that a
/// single input does not look like a closed ring.
pub(super) fn slot_count(ring: &Ring) -> u32 {
    ring.needed.max(if ring.has_quorum { 1 } else { 2 })
}

/// Draws the slot of a "no" vote as a red arc with a gap, whose ends are closed like those of a
/// link that is cut. Returns the index of the first slot after the break.
fn draw_break(scene: &mut Scene, ring: &Ring, track: Track) -> u32 {
    let needed = slot_count(ring);
    // Among many slots, the break takes several, so that it stays visible.
    let end_slot = (ring.held + needed.div_ceil(4)).min(needed);
    let from = ring.held as f32 / needed as f32;
    let to = end_slot as f32 / needed as f32;
    let middle = from.midpoint(to);
    let is_labelled = track.radius >= MIN_LABELLED_RADIUS;
    let gap = if is_labelled { 13.0 } else { track.width };
    let half_gap = (gap / (TAU * track.radius)).min((to - from) * 0.45);
    let stroke = Some((Ink::Bad, track.width * OPEN_WIDTH));
    let margin = track.width / (TAU * track.radius);
    // Draw the arc on each side of the gap, with a radial stroke at the end that faces the gap.
    for (outer, inner) in [
        (from + margin, middle - half_gap),
        (to - margin, middle + half_gap),
    ] {
        let piece = track.arc(outer.min(inner), outer.max(inner), 0.0);
        scene.path(piece.into(), None, stroke);
        let [start, end_slot] = [-1.0, 1.0].map(|side: f32| {
            let radius = track.radius + side * track.width * 0.9;
            Track { radius, ..track }.point(inner)
        });
        scene.line(start, end_slot, Ink::Bad, track.width * 0.4);
    }
    if is_labelled {
        let radius = track.radius + 2.0;
        let place = Track { radius, ..track }.point(middle);
        scene.disc(place, 9.0, Some(Ink::Paper), None);
        scene.plain_text(place, t!("No"), SMALL, true, Ink::Bad);
    }
    end_slot
}

/// Draws a ring in the colour of its value. Set `is_dotted` for the second of two conflicting
/// values, so that the two differ in more than colour.
pub(super) fn draw(scene: &mut Scene, ring: &Ring, track: Track, hue: Hue, is_dotted: bool) {
    let needed = slot_count(ring);
    let turn = |slots: u32| slots as f32 / needed as f32;
    let arcs = |first: u32, end: u32, inset: f32| -> Vec<Seg> {
        if needed <= MAX_SLOTS {
            let slots = first..end;
            Vec::from_iter(slots.flat_map(|slot| track.arc(turn(slot), turn(slot + 1), inset)))
        } else {
            track.arc(turn(first), turn(end), inset).into()
        }
    };
    let is_detailed = track.width >= MIN_DETAILED_WIDTH;
    let first_empty = if ring.is_broken {
        draw_break(scene, ring, track)
    } else {
        ring.held
    };
    if first_empty < needed && is_detailed {
        let empty = arcs(first_empty, needed, track.width * 0.55);
        scene.path(empty, None, Some((Ink::Edge, 1.0)));
    }
    if ring.held == 0 {
        return;
    }
    let filled = if ring.is_closed {
        vec![Seg::Arc(track.centre, track.radius, 0.0, TAU)]
    } else {
        // Shorten the filled slots more than the empty ones, because the round end of a line
        // reaches half its width into the gap.
        arcs(0, ring.held, track.width * 1.05)
    };
    // A light colour alone has too little contrast with the background.
    let mut width = track.width;
    if !ring.is_closed {
        width *= OPEN_WIDTH;
    }
    if is_detailed && matches!(hue, Hue::YELLOW | Hue::SKY | Hue::ORANGE) {
        scene.path(filled.clone(), None, Some((Ink::Edge, width)));
        width -= 0.8;
    }
    scene.path(filled, None, Some((Ink::Kind(hue.0), width)));
    // Each dot is a tiny line with round ends, so that all dots form one path.
    if is_dotted && is_detailed {
        let step = needed.div_ceil(MAX_SLOTS) as usize;
        let dots = (0..ring.held).step_by(step).flat_map(|slot| {
            let middle = track.slot(slot, needed);
            [Seg::Move(middle), Seg::Line(middle.offset(0.01, 0.0))]
        });
        let ink = Ink::OnKind(hue.0);
        scene.path(dots.collect(), None, Some((ink, width * 0.55)));
    }
}
