//! The mark of a running timeout: a ring around its node, which closes as the time runs out.
//!
//! Every request starts timeouts that never expire. A ring that grows is hardly seen then, and is
//! boldest just before it matters.

use super::shapes::on_circle;
use super::signs::Symbol;
use super::{Ink, Scene, Seg};
use crate::geometry::{Point, Rect, at};

/// The distance of the ring from its node.
const GAP: f32 = 3.5;
/// Once this much has run, a track shows how much is left.
const QUIET: f32 = 0.25;
/// From this radius on, a ring has a track and is a sign.
const MIN_RADIUS: f32 = 8.0;
/// The straight pieces of each corner.
const PIECES: u8 = 6;

/// Draws the ring around a box with rounded corners. `left` is the fraction that has yet to run.
pub(super) fn around(scene: &mut Scene, bounds: Rect, corner: f32, left: f32) {
    let (size, run) = (bounds.h.min(bounds.w) / 2.0, 1.0 - left.clamp(0.0, 1.0));
    let (gap, width) = (GAP.min(size / 2.5), (size / 4.5).clamp(1.5, 3.5));
    let is_large = size >= MIN_RADIUS;
    if run < if is_large { 0.01 } else { QUIET } {
        return;
    }
    let (bounds, corner) = (bounds.inflate(gap), corner + gap);
    if is_large && run > QUIET {
        scene.rounded_rect(bounds, corner, None, Some((Ink::Line, width)));
        scene.sign(at(bounds.center().x, bounds.y), Symbol::Timer);
    }
    let ring = first_part(&outline(bounds, corner), run);
    let strength = (0.3 + 2.0 * run).min(1.0);
    scene
        .path(ring, None, Some((Ink::Warn, width)))
        .faded(strength);
}

/// The corners of a polygon along a rounded box, clockwise from the middle of its top.
fn outline(bounds: Rect, corner: f32) -> Vec<Point> {
    let (inner, top) = (bounds.inflate(-corner), at(bounds.center().x, bounds.y));
    let centres = [
        at(inner.right(), inner.y),
        at(inner.right(), inner.bottom()),
        at(inner.x, inner.bottom()),
        at(inner.x, inner.y),
    ];
    let mut points = vec![top];
    for (quarter, centre) in (0_u8..).zip(centres) {
        points.extend((0..=PIECES).map(|step| {
            let turn = f32::from(quarter * PIECES + step) / f32::from(4 * PIECES);
            let (x, y) = on_circle(turn, corner);
            centre.offset(x, y)
        }));
    }
    points.push(top);
    points
}

/// The path along a fraction of a polygon's length.
fn first_part(points: &[Point], fraction: f32) -> Vec<Seg> {
    let sides = || {
        points
            .windows(2)
            .map(|pair| (pair[0], pair[1], pair[0].distance(pair[1])))
    };
    let mut left = fraction * sides().map(|side| side.2).sum::<f32>();
    let mut path = vec![Seg::Move(points[0])];
    for (from, to, length) in sides().filter(|side| side.2 > 0.0) {
        path.push(Seg::Line(from.lerp(to, (left / length).min(1.0))));
        left -= length;
        if left <= 0.0 {
            break;
        }
    }
    path
}
