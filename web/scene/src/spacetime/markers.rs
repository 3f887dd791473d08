//! Draws the markers of events on the lanes of the space-time diagram, and their labels.
//!
//! The kind of an event decides the shape and the colour of its marker. An event without a node,
//! such as a fault of the whole network, gets a dashed line across all lanes. Labels are added
//! afterwards, wherever room remains.

use super::super::{Align, Ink, Scene};
use super::labels::Labels;
use super::sketch::{LaneMarker, Sketch};
use super::{FOOTER, HEADER};
use crate::geometry::{Point, Rect, at};
use crate::measure::width;
use crate::shapes::{polygon, star};
use quorumscope_engine::analysis::space_time::{self, Marker, MarkerKind};
use quorumscope_engine::trace::Event;
use quorumscope_session::target::Target;

/// Returns the radius of the event dots in a system whose events are scripted one by one, such as
/// logical clocks. Returns 0 for any other system.
pub(super) fn event_radius(sketch: &Sketch<'_>) -> f32 {
    if sketch.sources.scenario.spec.uses.events {
        (sketch.grid.lane_height() / 6.0).min(5.5)
    } else {
        0.0
    }
}

/// Returns a marker's position, if it is in the window.
fn position(sketch: &Sketch<'_>, marker: &Marker) -> Option<Point> {
    let grid = &sketch.grid;
    let x = grid.x(marker.at);
    let y = marker.node.map_or(HEADER + 5.0, |node| grid.y(node));
    // Nudge a marker at the start of its lane to the right, because it would cover the lane's name.
    let leftmost = grid.left() + marker_radius(marker.kind);
    (x >= grid.left() && x <= grid.size.0).then_some(at(x.max(leftmost), y))
}

/// Draws one marker with its hit region.
pub(super) fn draw(scene: &mut Scene, sketch: &Sketch<'_>, item: &LaneMarker) {
    let marker = &item.marker;
    let grid = &sketch.grid;
    let Some(point) = position(sketch, marker) else {
        return;
    };
    let x = point.x;
    if item.is_ghost && matches!(marker.kind, MarkerKind::Executed(_) | MarkerKind::Answered) {
        return draw_ghost(scene, point, item.alpha);
    }
    let (corners, radius, ink) = marker_style(marker.kind);
    // The marker of a labelled protocol milestone (such as "prepared") is larger, and hollow unless
    // the milestone is final.
    let event = sketch
        .sources
        .event_log
        .event(marker.event)
        .filter(|_| item.is_own_event());
    let is_labelled = event
        .is_some_and(|event| space_time::stage_label(event, sketch.sources.scenario).is_some());
    let is_hollow = marker.over || is_labelled && matches!(marker.kind, MarkerKind::Reached(_));
    let radius = radius.max(event_radius(sketch)) + if is_labelled { 1.5 } else { 0.0 };
    let alpha = item.alpha.max(0.3);
    if marker.node.is_none() {
        let foot = at(x, grid.size.1 - FOOTER);
        let line = scene.line(at(x, HEADER), foot, ink, 1.5);
        line.dashed().faded(alpha);
    }
    let selected = sketch.sources.focus.event;
    let is_selected = selected.is_some_and(|(id, _)| id == marker.event);
    let edge = match (is_selected, is_hollow) {
        (true, _) => (Ink::Accent, 3.0),
        (false, true) => (ink, 2.0),
        (false, false) => (Ink::Paper, 1.0),
    };
    let drawn_radius = if is_selected { radius + 2.0 } else { radius };
    scene
        .polygon(
            point,
            drawn_radius,
            &corners,
            (!is_hollow).then_some(ink),
            Some(edge),
        )
        .faded(alpha);
    scene.hit_disc(point, 9.0, Target::Event(marker.event));
}

/// Returns the corners, the radius and the colour of a kind of marker.
pub(crate) fn marker_style(kind: MarkerKind) -> (Vec<(f32, f32)>, f32, Ink) {
    let (corners, ink) = match kind {
        MarkerKind::Reached(_) | MarkerKind::Final(_) | MarkerKind::Noted => {
            (polygon(8, 0.0, 1.0), Ink::Ink)
        }
        MarkerKind::Executed(_) | MarkerKind::Answered => (polygon(4, 0.125, 1.0), Ink::Good),
        MarkerKind::Timeout => (polygon(12, 0.0, 1.0), Ink::Warn),
        MarkerKind::Action => (polygon(4, 0.0, 1.0), Ink::Warn),
        MarkerKind::Entered(_) => (polygon(3, 0.25, 1.0), Ink::Accent),
        MarkerKind::Violated => (star(8, 1.0, 0.5), Ink::Bad),
    };
    (corners, marker_radius(kind), ink)
}

const fn marker_radius(kind: MarkerKind) -> f32 {
    match kind {
        MarkerKind::Reached(_) | MarkerKind::Final(_) | MarkerKind::Noted => 3.0,
        MarkerKind::Timeout => 5.0,
        MarkerKind::Executed(_) | MarkerKind::Answered | MarkerKind::Entered(_) => 6.5,
        MarkerKind::Action => 7.0,
        MarkerKind::Violated => 10.0,
    }
}

/// Reserves the area of each marker, so that labels avoid it.
pub(super) fn reserve(labels: &mut Labels, sketch: &Sketch<'_>) {
    for LaneMarker { marker, .. } in &sketch.markers {
        if let Some(middle) = position(sketch, marker) {
            let side = 2.0 * marker_radius(marker.kind);
            labels.reserve(Rect::from_center(middle, (side, side)));
        }
    }
}

/// Labels the protocol milestones reached so far (such as "prepared"), above or below their
/// markers.
pub(super) fn label_stages(scene: &mut Scene, labels: &mut Labels, sketch: &Sketch<'_>) {
    /// The minimum width per marker. With less, labels would hide the arrows.
    const MIN_SPACING: f32 = 7.0;
    const CROWD_WIDTH: f32 = 100.0;
    const LOW_LANE: f32 = 28.0;
    let sources = sketch.sources;
    let grid = &sketch.grid;
    if grid.lane_height() < 14.0 || sketch.markers.len() as f32 * MIN_SPACING > grid.size.0 {
        return;
    }
    let past = sketch
        .markers
        .iter()
        .filter(|item| item.is_own_event() && item.marker.event < sources.present.events);
    let mut events = past.filter_map(|marker| sources.event_log.event(marker.marker.event));
    let milestones = space_time::stage_labels(&mut events, sources.scenario);
    for (index, (event, text)) in milestones.iter().enumerate() {
        let point = grid.point(event.at, event.node);
        let width = width(text, 11.0, false);
        // Between low lanes, a crowd of equal labels would hide the arrows, so only the first is
        // written.
        let is_twin = |other: &&(&Event, String)| {
            other.1 == *text && (grid.x(other.0.at) - point.x).abs() < CROWD_WIDTH
        };
        if grid.lane_height() < LOW_LANE
            && milestones[..index].iter().any(|earlier| is_twin(&earlier))
            && milestones.iter().filter(is_twin).count() > 3
        {
            continue;
        }
        let offset = width / 2.0 + 4.0;
        let candidates = [
            (offset, -9.0),
            (offset, 9.0),
            (-offset, -9.0),
            (-offset, 9.0),
            // Further out, to clear a ring around the marker.
            (offset + 8.0, -9.0),
            (offset + 8.0, 9.0),
            (-offset - 8.0, -9.0),
            (-offset - 8.0, 9.0),
        ];
        let candidates = candidates.map(|(dx, dy)| point.offset(dx, dy));
        // Prefer a place that covers no other marker.
        let is_clear = |candidate: &Point| {
            let mut markers = sketch
                .markers
                .iter()
                .filter_map(|marker| position(sketch, &marker.marker));
            markers.all(|at| {
                (at.x - candidate.x).abs() > offset - 1.0 || (at.y - candidate.y).abs() > 11.0
            })
        };
        let mut places = candidates
            .into_iter()
            .filter(is_clear)
            .chain(candidates)
            .filter(|candidate| point.x >= grid.left() && candidate.x - width / 2.0 >= grid.left());
        if let Some(middle) = places.find(|candidate| {
            labels.try_reserve(Rect::from_center(*candidate, (width + 2.0, 11.0)))
        }) {
            scene.text(middle, text, 11.0, Ink::Ink, Align::Middle);
        }
    }
}

/// Labels the markers of faults, and then those of new rounds, where there is room.
pub(super) fn label_events(scene: &mut Scene, labels: &mut Labels, sketch: &Sketch<'_>) {
    let sources = sketch.sources;
    for is_fault_pass in [true, false] {
        let has_room = if is_fault_pass {
            sketch.labels_actions()
        } else {
            sketch.grid.lane_height() > 11.0
        };
        for LaneMarker { marker, .. } in sketch.markers.iter().filter(|_| has_room) {
            let is_wanted = match marker.kind {
                MarkerKind::Action => is_fault_pass,
                MarkerKind::Entered(_) => !is_fault_pass,
                _ => false,
            };
            let event = sources.event_log.event(marker.event).filter(|_| is_wanted);
            let properties = &sources.present.properties;
            let texts = event
                .and_then(|event| space_time::marker_texts(event, sources.scenario, properties));
            let Some(((text, _), point)) = texts.zip(position(sketch, marker)) else {
                continue;
            };
            let width = width(&text, 11.0, false);
            let offset_y = if marker.node.is_some() { -8.0 } else { 0.0 };
            let middle = point.offset(9.0 + width / 2.0, offset_y);
            if labels.try_reserve(Rect::from_center(middle, (width + 2.0, 11.0))) {
                scene.text(
                    middle,
                    text,
                    11.0,
                    marker_style(marker.kind).2,
                    Align::Middle,
                );
            }
        }
    }
}

/// Draws a decision of the comparison run as a hollow marker.
fn draw_ghost(scene: &mut Scene, point: Point, alpha: f32) {
    let square = polygon(4, 0.125, 1.0);
    let outline = scene.polygon(point, 6.5, &square, None, Some((Ink::Good, 1.5)));
    outline.dashed().faded(alpha);
}
