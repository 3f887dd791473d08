//! Draws a running timeout as a small pie beside its node, which fills as the time runs out.
//!
//! Every request starts timeouts that never expire. The pie therefore appears only after a quarter
//! of the time has passed, when the node has begun to wait for something.

use super::signs::Symbol;
use super::{Ink, Scene, Seg};
use crate::geometry::Point;
use std::f32::consts::TAU;

/// The fraction of a timeout that passes before its pie appears.
const QUIET: f32 = 0.25;
/// The radius of the pie beside a card or a large node.
pub(super) const RADIUS: f32 = 7.5;
/// A pie with a smaller radius than this is too small to be pointed at, and so gets no explanation.
const MIN_SIGN_RADIUS: f32 = 4.0;

/// Draws the pie of a timeout, of which the fraction `left` has yet to pass.
pub(super) fn pie(scene: &mut Scene, centre: Point, radius: f32, left: f32) {
    let passed = 1.0 - left.clamp(0.0, 1.0);
    if passed < QUIET {
        return;
    }
    if radius >= MIN_SIGN_RADIUS {
        scene.sign(centre, Symbol::Timer);
    }
    let edge = Some((Ink::Warn, (radius / 6.0).min(1.25)));
    scene.disc(centre, radius, Some(Ink::Node), edge);
    let top = -TAU / 4.0;
    // The arc stops just short of a full turn, so that its ends stay apart.
    let wedge = vec![
        Seg::Move(centre),
        Seg::Line(centre.offset(0.0, -radius)),
        Seg::Arc(centre, radius, top, top + TAU * passed.min(0.999)),
        Seg::Close,
    ];
    scene.path(wedge, Some(Ink::Warn), None);
}
