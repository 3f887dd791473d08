//! Draws the messages of the space-time diagram as slanted arrows, from the sender's lane to the
//! recipient's.
//!
//! A message in flight ends at the playhead, and a lost one ends in a cross. When there are many
//! arrows, they become thin translucent lines without heads. From one node's viewpoint, only that
//! node's end of each arrow is drawn.

use super::super::{Ink, Scene, Seg};
use super::Sources;
use super::markers::event_radius;
use super::sketch::{Arrow, Sketch};
use crate::geometry::{Point, at};
use crate::shapes::{COLOURS, colour, star};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::trace::DropReason;
use quorumscope_session::colours;
use quorumscope_session::visibility::Fact;

/// With more arrows than this, arrowheads are omitted.
const MAX_ARROWHEADS: usize = 260;
/// In lanes lower than this, sampled arrows have no arrowheads.
const MIN_LANE_HEIGHT: f32 = 7.0;
/// With more arrows than this, their opacity is reduced.
const MAX_OPAQUE: f32 = 500.0;
const HIT_RADIUS: f32 = 5.0;
/// The fraction of an arrow that is drawn when only the sender's or the recipient's local view is
/// shown.
const STUB: f32 = 0.4;

/// Draws all arrows of the sketch.
pub(super) fn draw(scene: &mut Scene, sketch: &Sketch<'_>) {
    let is_dense = sketch.arrows.len() > MAX_ARROWHEADS
        || sketch.stride > 1 && sketch.grid.lane_height() < MIN_LANE_HEIGHT;
    // Translucent lines show density where many overlap.
    let max_alpha = if sketch.stride > 1 { 0.6 } else { 1.0 };
    let opacity = (MAX_OPAQUE / sketch.arrows.len() as f32).clamp(0.3, max_alpha);
    // Draw dense arrows one colour at a time, because consecutive lines of one style are cheap to
    // paint.
    let passes = if is_dense { COLOURS as u8 } else { 1 };
    let hues: Vec<u8> = sketch
        .arrows
        .iter()
        .map(|arrow| hue(sketch, arrow))
        .collect();
    for hue in 0..passes {
        for (arrow, &arrow_hue) in sketch.arrows.iter().zip(&hues) {
            if !is_dense || arrow_hue == hue {
                draw_arrow(scene, sketch, arrow, is_dense.then_some(opacity));
            }
        }
    }
    // Draw the selected message on top.
    let is_selected = |arrow: &&Arrow| sketch.sources.focus.is_copy(&arrow.transit);
    for arrow in sketch.arrows.iter().filter(is_selected) {
        draw_arrow(scene, sketch, arrow, None);
    }
}

/// Returns the colour that a message has on the stage.
fn hue(sketch: &Sketch<'_>, arrow: &Arrow) -> u8 {
    let sources = sketch.sources;
    let conflict = sources
        .present
        .board
        .conflict_for(!sources.visibility.allows(Fact::OtherNodes));
    colour(
        colours::of_message(
            sources.scenario,
            sources.event_log,
            conflict,
            &arrow.transit,
        )
        .0,
    )
}

/// Highlights a message by drawing its arrow over a wide translucent line.
pub(super) fn highlight(scene: &mut Scene, sketch: &Sketch<'_>, arrow: &Arrow) {
    if let Some((from, to)) = endpoints(sketch, arrow) {
        scene
            .line(from, to, Ink::Kind(hue(sketch, arrow)), 5.0)
            .faded(0.3);
    }
    draw_arrow(scene, sketch, arrow, None);
}

/// Draws one arrow with its hit region. `opacity` is given only in a dense diagram, where the arrow
/// is a plain thin line.
fn draw_arrow(scene: &mut Scene, sketch: &Sketch<'_>, arrow: &Arrow, opacity: Option<f32>) {
    let Some((from, to)) = endpoints(sketch, arrow) else {
        return;
    };
    let focus = &sketch.sources.focus;
    let is_dense = opacity.is_some();
    let ink = Ink::Kind(hue(sketch, arrow));
    let (width, alpha) = match () {
        () if focus.is_copy(&arrow.transit) => (4.0, 1.0),
        () if focus.is_related(&arrow.transit) => (2.8, arrow.alpha.max(0.5)),
        () if is_dense => (1.0, arrow.alpha * opacity.unwrap_or(1.0)),
        () => (1.6, arrow.alpha),
    };
    let segs = vec![Seg::Move(from), Seg::Line(to)];
    let line = scene.path(segs, None, Some((ink, width)));
    line.faded(alpha);
    let sources = sketch.sources;
    if arrow.is_ghost {
        line.dashed();
    } else if arrow.lost.is_some() && sources.shows_faults() {
        line.dashed();
        for (x, y) in [(4.0, 4.0), (4.0, -4.0)] {
            scene
                .line(to.offset(-x, -y), to.offset(x, y), Ink::Bad, 2.0)
                .faded(alpha);
        }
    } else if !is_dense && arrives(sources, arrow) {
        // The head stops at the edge of the event's dot, if there is one.
        let dot_fraction = event_radius(sketch) / from.distance(to).max(1.0);
        arrowhead(scene, from, to.lerp(from, dot_fraction), ink, alpha);
    }
    if arrow.transit.forged && !is_dense && sources.shows_faults() {
        let middle = from.lerp(to, 0.5);
        let spikes = star(8, 1.2, 0.6);
        scene
            .polygon(middle, 5.0, &spikes, Some(Ink::Bad), None)
            .faded(alpha);
    }
    let target = arrow.target();
    scene.hit_line(from, to, HIT_RADIUS, target);
    if arrow.lost.is_some() && sources.shows_faults() {
        scene.hit_disc(to, 9.0, target);
    }
}

/// Returns whether a message has arrived, and the viewer may know that.
fn arrives(sources: &Sources<'_>, arrow: &Arrow) -> bool {
    let is_hidden = sources.visibility.viewpoint() == Some(arrow.transit.from)
        || arrow.lost.is_some() && !sources.visibility.allows(Fact::Faults);
    arrow.arrival <= sources.now && !is_hidden
}

/// Returns the visible ends of an arrow, or `None` if it lies outside the window. A lost message
/// ends at its cross, and a message in flight at the playhead.
pub(super) fn endpoints(sketch: &Sketch<'_>, arrow: &Arrow) -> Option<(Point, Point)> {
    let grid = &sketch.grid;
    let now = sketch.sources.now;
    let from = grid.point(arrow.transit.sent, arrow.transit.from);
    let to_y = grid.y(arrow.transit.to);
    let to = if let Some(reason) = arrow.lost {
        drop_point(sketch, arrow, reason, from, to_y)
    } else if arrow.arrival == Time::NEVER {
        at(grid.x(grid.end()), to_y)
    } else if arrow.ended || arrow.is_ghost {
        at(grid.x(arrow.arrival), to_y)
    } else {
        let duration = arrow.arrival.since(arrow.transit.sent).0.max(1) as f32;
        let elapsed = now.since(arrow.transit.sent).0 as f32;
        from.lerp(at(grid.x(arrow.arrival), to_y), elapsed / duration)
    };
    if to.x < grid.left() || from.x > grid.size.0 {
        return None;
    }
    // A viewpoint sees only a stub at its own end. A hidden loss is a stub too, which does not
    // reveal where the message was lost.
    let (from, to) = match sketch.sources.visibility.viewpoint() {
        Some(node) if arrow.transit.from == node => (from, from.lerp(to, STUB)),
        Some(_) => (to.lerp(from, STUB), to),
        None if arrow.lost.is_some() && !sketch.sources.visibility.allows(Fact::Faults) => {
            (from, from.lerp(to, STUB))
        }
        None => (from, to),
    };
    Some((clip(from, to, grid.left()), to))
}

/// Returns the point at which a message was lost: beside its sender's line, halfway between the two
/// lines, or beside its recipient's.
fn drop_point(
    sketch: &Sketch<'_>,
    arrow: &Arrow,
    reason: DropReason,
    from: Point,
    to_y: f32,
) -> Point {
    let lane_offset = (sketch.grid.lane_height() * 0.3).min(9.0) * (to_y - from.y).signum();
    let end = at(sketch.grid.x(arrow.arrival), to_y - lane_offset);
    if arrow.arrival == arrow.transit.sent || reason.place() < 0.1 {
        return from.offset(6.0, lane_offset);
    }
    match reason {
        // A manually dropped message was in flight until the time of the drop.
        DropReason::Chosen => at(end.x, (from.y + to_y) / 2.0),
        _ => from.lerp(end, reason.place()),
    }
}

/// Clips the start of an arrow to the right of the name column.
pub(super) fn clip(from: Point, to: Point, left: f32) -> Point {
    if from.x >= left || to.x <= from.x {
        return from;
    }
    from.lerp(to, (left - from.x) / (to.x - from.x))
}

/// Draws a solid arrowhead with its tip at `to`, pointing away from `from`.
pub(super) fn arrowhead(scene: &mut Scene, from: Point, to: Point, ink: Ink, alpha: f32) {
    let length = from.distance(to).max(1.0);
    // The head is 7 px long.
    let (dx, dy) = (
        (to.x - from.x) / length * 7.0,
        (to.y - from.y) / length * 7.0,
    );
    let back = to.offset(-dx, -dy);
    let segs = vec![
        Seg::Move(to),
        Seg::Line(back.offset(-dy * 0.45, dx * 0.45)),
        Seg::Line(back.offset(dy * 0.45, -dx * 0.45)),
        Seg::Close,
    ];
    scene.path(segs, Some(ink), None).faded(alpha);
}
