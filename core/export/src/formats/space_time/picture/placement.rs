//! Draws the upper layers of the plot: the symbols and the labels, placed so that nothing covers a
//! label.
//!
//! The symbols of marks have fixed positions, and go first. Each label then takes the first free
//! place: on its arrow, in the place that the axis reserved for it, or beside its event. The
//! remaining symbols of messages are drawn wherever room is left.

use super::super::frame::MARGIN;
use super::super::labels::{Detail, LINE, Label, Space, around};
use super::super::shapes::{Area, Point, Shape};
use super::super::symbols::Symbol;
use super::Plot;
use super::lines::{along, ends};
use quorumscope_engine::trace::EventId;

/// The fractions along its arrow at which a message may have its symbol, best first.
const SHARES: [f64; 7] = [0.38, 0.5, 0.27, 0.62, 0.74, 0.17, 0.85];
/// Half the side of a message's symbol. `MARK` is the same for a mark.
const GLYPH: f64 = 6.5;
const MARK: f64 = 4.5;

/// Draws all symbols and labels, and returns the number of messages that got no label. Returns
/// `None` if a label that the layout requires has no room.
pub(super) fn draw(
    plot: &Plot<'_>,
    labels: &[Label],
    detail: Detail,
    shapes: &mut Vec<Shape>,
) -> Option<usize> {
    let diagram = plot.subject.diagram;
    let bounds = [
        plot.left - 4.0,
        plot.top - LINE - 0.1,
        plot.right() + MARGIN - 1.0,
        plot.bottom + 0.1,
    ];
    let mut space = Space::new(bounds);
    let mut marks = Vec::from_iter(diagram.marks.iter().filter(|mark| mark.node.is_some()));
    // Of the marks in one place, a fault or a violation is on top.
    marks.sort_by_key(|mark| mark.kind);
    for mark in marks {
        let at = (plot.x(Some(mark.event), mark.at), plot.y(mark.node));
        space.take(around(at, MARK));
        let description = mark.description.clone();
        shapes.push(Shape::Symbol(at, Symbol::of(mark.kind), description));
    }
    // Occupy the places that the axis has reserved, so that no other label takes them.
    let kept = |index: usize| {
        let (left, is_below) = plot.axis.kept.get(&index)?;
        let label = &labels[index];
        Some(label.beside(plot.left + left, plot.y(label.node), *is_below))
    };
    (0..labels.len())
        .filter_map(kept)
        .for_each(|area| space.take(area));
    let mut glyph_positions = vec![None; diagram.messages.len()];
    let mut unlabelled = 0;
    let mut texts = Vec::new();
    for (index, label) in labels.iter().enumerate() {
        let area = on_arrow(plot, label, &mut space, &mut glyph_positions)
            .or_else(|| kept(index))
            .or_else(|| at_event(plot, label, &space));
        match area {
            Some(area) => {
                space.take([area[0] - 1.5, area[1], area[2] + 1.5, area[3]]);
                label.draw(&mut texts, area);
            }
            None if label.copies.is_empty() => return None,
            // A message sent before the time range may go unlabelled, since only its head may be
            // visible.
            None if detail != Detail::Some && label.event.is_some() => return None,
            None => unlabelled += 1,
        }
    }
    // Each message's symbol goes beside its label, or else to the first free place on its arrow.
    // The labels are drawn last, on top.
    for (message, place) in diagram.messages.iter().zip(glyph_positions) {
        let Some(glyph) = plot.subject.glyph(message) else {
            continue;
        };
        let mut places = SHARES
            .map(|share| along(ends(plot, message), share))
            .into_iter();
        if let Some(at) =
            place.or_else(|| places.find(|place| space.is_free(around(*place, GLYPH))))
        {
            space.take(around(at, GLYPH));
            shapes.push(Shape::Symbol(at, glyph, String::new()));
        }
    }
    shapes.append(&mut texts);
    Some(unlabelled)
}

/// Finds a free place for a message's label on one of its arrows, and reserves the place of its
/// symbol beside it.
fn on_arrow(
    plot: &Plot<'_>,
    label: &Label,
    space: &mut Space,
    glyphs: &mut [Option<Point>],
) -> Option<Area> {
    let (width, height) = label.size;
    let lane = |y: f64| libm::floor((y - plot.first) / plot.gap) as i32;
    for share in SHARES {
        for &copy in &label.copies {
            let message = &plot.subject.diagram.messages[copy];
            let (x, y) = along(ends(plot, message), share);
            let glyph = plot.subject.glyph(message).map(|_| around((x, y), GLYPH));
            // The label must not straddle a node's line.
            let is_between_lines = lane(y - height / 2.0 - 1.0) == lane(y + height / 2.0 + 1.0);
            if !is_between_lines || glyph.is_some_and(|glyph| !space.is_free(glyph)) {
                continue;
            }
            let lefts = match glyph {
                Some(_) => [x + GLYPH + 1.0, x - GLYPH - 1.0 - width],
                None => [x - width / 2.0; 2],
            };
            let mut areas = lefts
                .map(|left| label.area(left, y - height / 2.0))
                .into_iter();
            if let Some(area) = areas.find(|area| space.is_free(*area)) {
                glyph.into_iter().for_each(|square| space.take(square));
                glyphs[copy] = Some((x, y));
                return Some(area);
            }
        }
    }
    None
}

/// Finds a free place for a label above or below its event.
fn at_event(plot: &Plot<'_>, label: &Label, space: &Space) -> Option<Area> {
    let event: EventId = label.event?;
    let at = plot.subject.diagram.world.event_log().event(event)?.at;
    let x = plot.x(Some(event), at);
    let y = plot.y(label.node);
    let width = label.size.0;
    // A label that concerns all nodes can only go above its row.
    let sides = match label.node {
        Some(_) => [label.prefers_below, !label.prefers_below],
        None => [false; 2],
    };
    // A label below its line must not look as if it were above the next.
    let has_room = |is_below: &bool| !is_below || plot.gap >= 2.0 * label.size.1 + 12.0;
    let lefts = [x - width / 2.0, x - 2.0, x + 2.0 - width].into_iter();
    let beside =
        |left| (sides.into_iter().filter(has_room)).map(move |side| label.beside(left, y, side));
    lefts.flat_map(beside).find(|area| space.is_free(*area))
}
