//! Draws the lower layers of the plot: the axis, the nodes' lines, phases, notes, bars, cuts and
//! arrows.

use super::super::frame::{self, MARGIN};
use super::super::shapes::{Anchor, Font, MUTED, NORMAL, Pen, Point, RED, SMALL, Shape, VIOLET};
use super::super::symbols::{self, Symbol};
use super::Plot;
use crate::diagram::Message;
use crate::writing::{names, notes, text};
use quorumscope_engine::base::time::Time;
use std::collections::BTreeSet;

/// The least distance between the numbers of notes, and between the starts of phases.
const APART: f64 = 24.0;
/// The fraction of a lost message's arrow that is drawn.
const LOST: f64 = 0.7;

/// Adds all lower layers to `shapes`, from back to front.
pub(super) fn draw(plot: &Plot<'_>, shapes: &mut Vec<Shape>) {
    let diagram = plot.subject.diagram;
    axis(plot, shapes);
    phases(plot, shapes);
    for node in plot.subject.lanes.keys() {
        let y = plot.y(Some(*node));
        let pen = Pen::new(0x9a_9a9a, 1.0);
        shapes.push(Shape::Line(
            vec![(plot.left, y), (plot.right(), y)],
            pen,
            "lane",
        ));
        let name = names::long(diagram.world, *node);
        let font = Font::PLAIN.sized(NORMAL).anchored(Anchor::End);
        shapes.push(Shape::Text((plot.left - 6.0, y + 3.5), name, font));
    }
    // Each note gets a dashed vertical line with its number.
    let instants = diagram
        .notes
        .iter()
        .map(|note| note.at.min(diagram.stretch.to));
    let places = Vec::from_iter(instants.map(|at| plot.x(None, at)));
    for x in &places {
        let pen = Pen::new(VIOLET, 0.8).dashed();
        shapes.push(upright(plot, *x, plot.rows[1], pen, "note"));
    }
    for (x, number) in notes::markers(&places, APART) {
        shapes.push(frame::note_number((x, plot.rows[1] - 2.0), number));
    }
    // A mark that concerns all nodes is a vertical line too.
    for mark in diagram.marks.iter().filter(|mark| mark.node.is_none()) {
        let x = plot.x(Some(mark.event), mark.at);
        let pen = Pen::new(RED, 1.0);
        shapes.push(upright(plot, x, plot.top, pen.dashed(), "action"));
    }
    for bar in &diagram.bars {
        let [left, right] = bar.ends.map(|(at, event)| plot.x(event, at));
        let y = plot.y(Some(bar.node));
        let points = vec![(left, y), (right.max(left + 2.0), y)];
        shapes.push(Shape::Line(points, frame::bar(bar), "stay"));
    }
    cuts(plot, shapes);
    for message in &diagram.messages {
        arrow(plot, message, shapes);
    }
}

/// Returns a vertical line from `top` to the bottom of the plot.
fn upright(plot: &Plot<'_>, x: f64, top: f64, pen: Pen, role: &'static str) -> Shape {
    Shape::Line(vec![(x, top), (x, plot.bottom)], pen, role)
}

/// Draws the bands of idle time, and as many ticks as have room.
fn axis(plot: &Plot<'_>, shapes: &mut Vec<Shape>) {
    for (left, right) in &plot.axis.idle {
        let x = plot.left + f64::midpoint(*left, *right);
        let width = right - left;
        let pen = Pen {
            width,
            ..frame::IDLE
        };
        shapes.push(upright(plot, x, plot.top, pen, "idle"));
    }
    let mut next_free_x = 0.0;
    for (at, x) in plot.axis.ticks(plot.subject.diagram) {
        let x = plot.left + x;
        let time = at.to_string();
        let half = text::width(&time, SMALL) / 2.0;
        if x - half >= next_free_x && x + half <= plot.right() + MARGIN {
            next_free_x = x + half + 10.0;
            let tick = vec![(x, plot.bottom), (x, plot.bottom + 4.0)];
            shapes.push(Shape::Line(tick, Pen::new(0x9a_9a9a, 1.0), "tick"));
            let font = Font::PLAIN.coloured(MUTED).anchored(Anchor::Middle);
            shapes.push(Shape::Text((x, plot.bottom + 13.0), time, font));
        }
    }
}

/// Marks where a phase begins, as on the page: at the first message of a kind, view and slot.
fn phases(plot: &Plot<'_>, shapes: &mut Vec<Shape>) {
    let messages = plot.subject.diagram.messages.iter();
    let mut messages = Vec::from_iter(
        messages.filter(|message| message.start.is_some() && !message.kind.is_empty()),
    );
    messages.sort_by_key(|message| message.start);
    let mut begun_phases = BTreeSet::new();
    let mut next_free_x = 0.0;
    for message in messages.into_iter().filter(|message| !message.is_routine) {
        let transit = &message.arrow.transit;
        let x = plot.x(message.start, transit.sent);
        let end = x + 2.0 + text::width(message.kind, SMALL);
        let is_new =
            begun_phases.insert((transit.kind, transit.label.view, transit.label.sequence));
        if is_new && x >= next_free_x && end <= plot.right() + MARGIN {
            next_free_x = (end + 3.0).max(x + APART);
            let top = plot.rows[1];
            let font = Font::PLAIN.coloured(MUTED);
            shapes.push(upright(plot, x, top, Pen::new(0xe0_e0e0, 1.0), "phase"));
            shapes.push(Shape::Text((x + 2.0, top + 8.0), message.kind.into(), font));
        }
    }
}

/// Draws each cut through the points where nodes recorded their state, and highlights the messages
/// that cross it.
fn cuts(plot: &Plot<'_>, shapes: &mut Vec<Shape>) {
    let diagram = plot.subject.diagram;
    for message in &diagram.messages {
        if let Some(crossing) = diagram.cuts.crossing(message.arrow.transit.message) {
            let points = ends(plot, message).into();
            let pen = frame::highlight(crossing);
            shapes.push(Shape::Line(points, pen, "crossing"));
        }
    }
    for cut in &diagram.cuts.all {
        let mut points = Vec::new();
        for node in plot.subject.lanes.keys() {
            if let Some((event, at)) = cut.points[node.index()] {
                let (x, y) = (plot.x(Some(event), at), plot.y(Some(*node)));
                points.extend([(x, y - 8.0), (x, y + 8.0)]);
            }
        }
        if cut.corners().any(|(_, at)| diagram.stretch.holds(at)) {
            shapes.push(Shape::Line(points, frame::CUT, "cut"));
        }
    }
}

/// Returns the visible start and end of a message's arrow. An arrow that leaves the time range is
/// cut off between the lines.
pub(super) fn ends(plot: &Plot<'_>, message: &Message) -> [Point; 2] {
    let transit = &message.arrow.transit;
    let stretch = plot.subject.diagram.stretch;
    let from = plot.y(Some(transit.from));
    let to = plot.y(Some(transit.to));
    let duration = message.arrow.ended.since(transit.sent).0.max(1) as f64;
    let cut_off = |at: Time| {
        let share = at.since(transit.sent).0 as f64 / duration;
        from + (to - from) * share.clamp(0.1, 0.9)
    };
    let start = match message.start {
        Some(_) => (plot.x(message.start, transit.sent), from),
        None => (plot.left, cut_off(stretch.from)),
    };
    let x = plot.x(message.end, message.arrow.ended);
    let end = match (message.end, message.arrow.lost) {
        (None, _) => (plot.right(), cut_off(stretch.to)),
        (_, None) => (x, to),
        // A message that is dropped at once has no duration, so its arrow gets a minimum width.
        _ => along([start, (x.max(start.0 + 12.0), to)], LOST),
    };
    [start, end]
}

/// Returns the point at the fraction `share` of the way between two points.
pub(super) fn along([(x1, y1), (x2, y2)]: [Point; 2], share: f64) -> Point {
    (x1 + (x2 - x1) * share, y1 + (y2 - y1) * share)
}

/// Draws a message's arrow. A lost message is dashed and ends in a cross, unless the diagram hides
/// faults.
fn arrow(plot: &Plot<'_>, message: &Message, shapes: &mut Vec<Shape>) {
    let mut ends = ends(plot, message);
    let pen = Pen::new(symbols::colour(message.arrow.transit.kind), 1.0);
    if let Some(reason) = plot.subject.diagram.loss(message) {
        shapes.push(Shape::Arrow(
            ends,
            pen.dashed(),
            false,
            message.description(),
        ));
        shapes.push(Shape::Symbol(ends[1], Symbol::Lost, reason.name().into()));
        return;
    }
    let arrives = message.end.is_some() && message.arrow.lost.is_none();
    if arrives && plot.subject.diagram.timeline.is_some() {
        // The head stops at the rim of the event's symbol.
        let length = libm::hypot(ends[1].0 - ends[0].0, ends[1].1 - ends[0].1);
        ends[1] = along(ends, 1.0 - 4.0 / length.max(8.0));
    }
    shapes.push(Shape::Arrow(ends, pen, arrives, message.description()));
}
