//! Draws recorded cuts (global snapshots) and the messages that cross them.

use super::arrows::clip;
use super::sketch::Sketch;
use crate::geometry::at;
use crate::{Ink, Scene, Seg};
use quorumscope_engine::analysis::cuts::{Crossing, Cuts};
use quorumscope_engine::t;
use quorumscope_engine::trace::event_index;

/// The number of events searched on each side of the window. Larger windows show no cuts.
const SEARCH_RANGE: usize = 4_000;

/// Returns the cuts in and near the window, up to the current time. There are none from one node's
/// viewpoint, or while faults are hidden.
pub(super) fn visible(sketch: &Sketch<'_>) -> Cuts {
    let sources = sketch.sources;
    let events = &sources.event_log.events;
    let window = sketch.window(sources.event_log);
    let end = (window.end + SEARCH_RANGE).min(event_index(events, sources.present.events));
    let events = &events[window.start.saturating_sub(SEARCH_RANGE).min(end)..end];
    if sources.shows_faults() && window.len() <= SEARCH_RANGE {
        Cuts::of(events, sources.scenario)
    } else {
        Cuts::default()
    }
}

/// Returns whether the window has a cut, or will have one when the playhead gets there.
pub(super) fn has_cut(sketch: &Sketch<'_>) -> bool {
    let sources = sketch.sources;
    let window = sketch.window(sources.event_log);
    let events = &sources.event_log.events[window.start.saturating_sub(SEARCH_RANGE)..window.end];
    window.len() <= SEARCH_RANGE && !Cuts::of(events, sources.scenario).all.is_empty()
}

/// Returns the footnotes that explain the line styles in use.
pub(super) fn legend(cuts: &Cuts) -> impl Iterator<Item = String> {
    let notes = [
        (!cuts.all.is_empty(), t!("dashed: the cut")),
        (
            cuts.has(Crossing::Forward),
            t!("shaded: in flight across the cut"),
        ),
        (
            cuts.has(Crossing::Backward),
            t!("red: sent after the cut, received before it"),
        ),
    ];
    notes
        .into_iter()
        .filter(|note| note.0)
        .map(|note| note.1.into())
}

/// Draws the cuts and highlights the messages that cross them, beneath the arrows.
pub(super) fn draw(scene: &mut Scene, sketch: &Sketch<'_>, cuts: &Cuts) {
    let grid = &sketch.grid;
    for arrow in sketch
        .arrows
        .iter()
        .filter(|arrow| arrow.ended && !arrow.is_ghost)
    {
        let ink = match cuts.crossing(arrow.transit.message) {
            Some(Crossing::Forward) => Ink::Observer,
            Some(Crossing::Backward) => Ink::Bad,
            None => continue,
        };
        let from = grid.point(arrow.transit.sent, arrow.transit.from);
        let to = grid.point(arrow.arrival, arrow.transit.to);
        if to.x > grid.left() {
            scene
                .line(clip(from, to, grid.left()), to, ink, 8.0)
                .faded(0.35);
        }
    }
    // Draw each cut in steps between the lanes. A slanted line would lie on the message that caused
    // the cut's next point.
    let half_height = grid.lane_height() / 2.0;
    for cut in &cuts.all {
        let corners = cut.corners().map(|(node, when)| grid.point(when, node));
        let points: Vec<_> = corners
            .flat_map(|corner| {
                [
                    at(corner.x, corner.y - half_height),
                    at(corner.x, corner.y + half_height),
                ]
            })
            .collect();
        let mut segs = Vec::new();
        for pair in points.windows(2) {
            let (left, right) = if pair[0].x <= pair[1].x {
                (pair[0], pair[1])
            } else {
                (pair[1], pair[0])
            };
            if right.x >= grid.left() {
                segs.extend([Seg::Move(clip(left, right, grid.left())), Seg::Line(right)]);
            }
        }
        scene
            .path(segs.clone(), None, Some((Ink::Observer, 9.0)))
            .faded(0.25);
        scene.path(segs, None, Some((Ink::Observer, 2.5))).dashed();
    }
}
