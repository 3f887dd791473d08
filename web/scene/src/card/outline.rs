//! Draws the outline of a card, with the same marks for faults that a round node has.
//!
//! A crashed node is crossed out, with the middle of the cross left open for its text. A Byzantine
//! node is dark and has spikes. A reader who has learnt these marks in one system knows them in all.

use super::{CORNER, Status};
use crate::geometry::{Point, Rect, at};
use crate::{Ink, Scene, Seg, node, timer};
use quorumscope_engine::drawing::stage::Card;

/// The distance between two spikes of a Byzantine node, and their height.
const SPIKE_PITCH: f32 = 9.0;
const SPIKE_HEIGHT: f32 = 3.5;

/// Draws the outline and the fill of a card, and the signs on its edge.
pub(crate) fn draw(scene: &mut Scene, card: &Card, place: Rect, status: &Status<'_>) {
    if status.selected {
        let ring = Some((Ink::Accent, 2.0));
        scene.rounded_rect(place.inflate(3.5), CORNER + 3.0, Some(Ink::Wash), ring);
    } else if status.involved {
        let ring = Some((Ink::Accent, 1.5));
        (scene.rounded_rect(place.inflate(3.5), CORNER + 3.0, None, ring)).dashed();
    }
    if status.down {
        let edge = Some((Ink::Bad, 1.25));
        (scene.rounded_rect(place, CORNER, Some(Ink::BadWash), edge)).dashed();
        cross_out(scene, place);
    } else if status.byzantine {
        spikes(scene, place);
    } else {
        let edge = if card.central {
            (Ink::Ink, 2.0)
        } else {
            (Ink::Edge, 1.0)
        };
        let outline = scene.rounded_rect(place, CORNER, Some(Ink::Node), Some(edge));
        if status.silent {
            outline.dashed();
        }
    }
    if status.paused {
        node::pause_sign(scene, at(place.right() - 2.0, place.y), 7.0);
    }
    if let Some(fraction_left) = status.timeout {
        // The pie moves left when the pause sign takes the corner.
        let inset = if status.paused { 19.0 } else { 3.0 };
        let corner = at(place.right() - inset, place.y - 1.0);
        timer::pie(scene, corner, timer::RADIUS - 1.0, fraction_left);
    }
}

/// Returns the area at the corner of a card that the pie of a timeout takes, if there is one.
pub(crate) fn sign_area(place: Rect) -> Rect {
    let side = 2.0 * timer::RADIUS;
    Rect::from_center(at(place.right() - 3.0, place.y - 1.0), (side, side))
}

/// Returns the corners of a rectangle, clockwise from the top left.
fn corners(place: Rect) -> [Point; 4] {
    [
        at(place.x, place.y),
        at(place.right(), place.y),
        at(place.right(), place.bottom()),
        at(place.x, place.bottom()),
    ]
}

/// Draws the four ends of a cross, one over each corner.
fn cross_out(scene: &mut Scene, place: Rect) {
    let depth = (place.w.min(place.h) * 0.16).min(5.0);
    let outer = corners(place.inflate(depth * 0.5));
    for (from, to) in outer.into_iter().zip(corners(place.inflate(-depth))) {
        scene.line(from, to, Ink::Bad, (depth * 0.75).max(1.5));
    }
}

/// Draws a dark box with a spiked edge, like the star of a round Byzantine node.
pub(crate) fn spikes(scene: &mut Scene, place: Rect) {
    let tips = corners(place.inflate(SPIKE_HEIGHT - 1.0));
    let mut segs = vec![Seg::Move(tips[0])];
    for (side, start) in tips.into_iter().enumerate() {
        let end = tips[(side + 1) % tips.len()];
        let length = start.distance(end).max(1.0);
        let spike_count = (length / SPIKE_PITCH).round().max(1.0);
        // The inside of a clockwise outline is at the right of each side.
        let inwards_x = (start.y - end.y) / length * SPIKE_HEIGHT;
        let inwards_y = (end.x - start.x) / length * SPIKE_HEIGHT;
        for spike in 0..spike_count as usize {
            let notch = start.lerp(end, (spike as f32 + 0.5) / spike_count);
            segs.push(Seg::Line(notch.offset(inwards_x, inwards_y)));
            segs.push(Seg::Line(
                start.lerp(end, (spike as f32 + 1.0) / spike_count),
            ));
        }
    }
    segs.push(Seg::Close);
    scene.path(segs, Some(Ink::Traitor), Some((Ink::Observer, 1.0)));
}
