//! Lays out the space-time diagram of an exam sheet: a line for each process, with dots for events
//! and arrows for messages.
//!
//! Events keep the order of their times, but not their distances. They are first packed from left
//! to right as closely as their labels allow. They are then moved apart until no label is covered
//! and no arrow passes through another event.

mod labels;

use super::super::logical::{Item, TracedItem};
use super::drawing::{Anchor, DOT, ExamShape, Face, Point, SIZE, Stroke};
use crate::writing::{names, text};
use labels::{CLEAR, HEIGHT, LINE, LabelArea, Labels};
use quorumscope_engine::analysis::logical_time::format_vector;
use quorumscope_engine::analysis::logical_time::timeline::{Action, LogicalTimeline, NodeEvent};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::World;

/// The distance between process lines, which leaves room for labels on both sides.
const GAP: f64 = 2.0 * (CLEAR + HEIGHT) + 8.0;
/// The minimum horizontal distance between two instants. `APART` is the minimum between labels, and
/// `SLANT` between the ends of an arrow.
const STEP: f64 = 12.0;
const APART: f64 = 12.0;
const SLANT: f64 = 44.0;
/// The rightward shifts tried on each event to remove overlaps, and the number of passes.
const NUDGES: [f64; 3] = [14.0, 36.0, 80.0];
const PASSES: usize = 3;

/// A point that gets its own horizontal position: an event, or the place where a message is lost.
struct ExamStop {
    y: f64,
    /// The name, Lamport timestamp and vector clock; `None` for a loss.
    label: Option<[String; 3]>,
    width: f64,
}

/// The position of an arrow's start or end.
#[derive(Clone, Copy, PartialEq)]
enum End {
    /// At an event or message loss, by index into `Diagram::stops`.
    At(usize),
    /// Outside the time range: at the edge of the diagram, at this y coordinate.
    Edge(f64),
}

struct ExamMessage {
    ends: [End; 2],
    stroke: Stroke,
    name: Option<String>,
}

/// The positions of arrows and labels, computed from the x coordinate of each `ExamStop`.
struct Placed {
    right: f64,
    arrows: Vec<[Point; 2]>,
    events: Vec<Option<(LabelArea, Anchor)>>,
    names: Vec<Option<LabelArea>>,
    overlaps: usize,
}

/// A diagram and its layout.
pub(super) struct ExamDiagram {
    /// The name and y coordinate of each process, by node number.
    processes: Vec<(String, f64)>,
    /// The x coordinate at which the process lines begin. They extend at least to `right`.
    left: f64,
    right: f64,
    stops: Vec<ExamStop>,
    xs: Vec<f64>,
    messages: Vec<ExamMessage>,
}

impl ExamDiagram {
    /// Lays out the events and losses, starting from the top left `corner`. The diagram is at least
    /// `width` wide.
    pub(super) fn new(
        world: &dyn World,
        timeline: &LogicalTimeline,
        entries: &[TracedItem<'_>],
        names: &[(String, &NodeEvent)],
        corner: Point,
        width: f64,
    ) -> Self {
        let (left, top) = corner;
        let process = |node: NodeId| {
            let y = top + CLEAR + HEIGHT + GAP * f64::from(node.0);
            (names::long(world, node), y)
        };
        let processes = Vec::from_iter((0..world.nodes() as u16).map(NodeId).map(process));
        let name_widths = (processes.iter()).map(|(name, _)| text::width(name, SIZE + 1.0));
        let mut diagram = Self {
            left: left + name_widths.fold(0.0, f64::max) + 10.0,
            right: left + width,
            processes,
            stops: Vec::new(),
            xs: Vec::new(),
            messages: Vec::new(),
        };
        for entry in entries {
            diagram.add(timeline, entries, entry, names);
        }
        diagram.add_in_flight(entries);
        diagram.spread(entries);
        diagram.untangle();
        diagram
    }

    fn y(&self, node: NodeId) -> f64 {
        self.processes[node.index()].1
    }

    /// Returns the y coordinate at which an arrow from `other` ends if it does not reach the line
    /// of `node`.
    fn short_of(&self, node: NodeId, other: NodeId) -> f64 {
        // The arrow stops at 35% of the gap between lines, on the side that faces `other`.
        self.y(node) + (self.y(other) - self.y(node)).signum() * GAP * 0.35
    }

    /// Adds the `ExamStop` for an event or loss, and the message arrow that ends there.
    fn add(
        &mut self,
        timeline: &LogicalTimeline,
        entries: &[TracedItem<'_>],
        entry: &TracedItem<'_>,
        names: &[(String, &NodeEvent)],
    ) {
        let (y, label, transit, stroke) = match entry.item {
            Item::Event(event, transit) => {
                let named = names
                    .iter()
                    .find(|(_, named_event)| named_event.trigger == event.trigger);
                let name = named.map(|(name, _)| name.clone()).unwrap_or_default();
                let label = [
                    name,
                    event.lamport.to_string(),
                    format_vector(&event.vector),
                ];
                (self.y(event.node), Some(label), transit, Stroke::Message)
            }
            Item::Loss(transit) => {
                let y = self.short_of(transit.to, transit.from);
                (y, None, Some(transit), Stroke::Lost)
            }
            Item::Sign(_) => return,
        };
        if let Some(transit) = transit {
            let send = timeline.send_of(transit.message);
            let start = |send: &NodeEvent| entries.iter().position(|e| e.record == send.trigger);
            let edge = End::Edge(self.short_of(transit.from, transit.to));
            let start = send.and_then(start).map_or(edge, End::At);
            self.messages.push(ExamMessage {
                ends: [start, End::At(self.stops.len())],
                stroke,
                name: send.and_then(message_name),
            });
        }
        let widths = label.iter().flatten().map(|line| text::width(line, SIZE));
        let width = widths.fold(0.0, f64::max) + 2.0;
        self.stops.push(ExamStop { y, label, width });
    }

    /// Adds the messages that neither arrive nor are lost in the time range.
    fn add_in_flight(&mut self, entries: &[TracedItem<'_>]) {
        for (index, entry) in entries.iter().enumerate() {
            let Item::Event(event, _) = entry.item else {
                continue;
            };
            let Action::Send(recipients) = &event.action else {
                continue;
            };
            for to in recipients {
                // An existing arrow to this recipient ends on its line or, if the message is lost,
                // short of it.
                let end_heights = [self.y(*to), self.short_of(*to, event.node)];
                let has_arrow = self.messages.iter().any(|message| match message.ends {
                    [End::At(from), End::At(to)] => {
                        from == index && end_heights.contains(&self.stops[to].y)
                    }
                    _ => false,
                });
                if !has_arrow {
                    self.messages.push(ExamMessage {
                        ends: [End::At(index), End::Edge(end_heights[1])],
                        stroke: Stroke::InFlight,
                        name: message_name(event),
                    });
                }
            }
        }
    }

    /// Places events and losses left to right, as close as their labels allow, then scales to the
    /// width.
    fn spread(&mut self, entries: &[TracedItem<'_>]) {
        let mut x = 0.0_f64;
        for (index, stop) in self.stops.iter().enumerate() {
            if index > 0 && entries[index].at > entries[index - 1].at {
                x += STEP;
            }
            // Leave room for the label of the previous stop at the same height.
            let mut same_line = self.stops[..index].iter().zip(&self.xs);
            let same_line = same_line.rfind(|(other, _)| other.y == stop.y);
            let previous_right = same_line.map_or(0.0, |(other, x)| x + other.width / 2.0);
            x = x.max(previous_right + APART + stop.width / 2.0);
            // An arrow that ends here needs a minimum slant.
            let mut ends = self.messages.iter().map(|message| message.ends);
            match ends.find(|ends| ends[1] == End::At(index)) {
                Some([End::At(start), _]) => x = x.max(self.xs[start] + SLANT),
                Some(_) => x = x.max(SLANT),
                None => {}
            }
            self.xs.push(x);
        }
        // Stretch the positions to fill the width, but never compress them.
        let room = self.right - self.left - self.tail();
        let scale = (room / x.max(1.0)).max(1.0);
        for x in &mut self.xs {
            *x = self.left + *x * scale;
        }
    }

    /// Returns how far the process lines continue after the last event or loss.
    fn tail(&self) -> f64 {
        let halves = self.stops.iter().map(|stop| stop.width / 2.0 + APART);
        halves.fold(SLANT, f64::max)
    }

    /// Shifts each `ExamStop`, and all later ones, to the right if that reduces overlaps.
    fn untangle(&mut self) {
        let mut fewest_overlaps = self.place(&self.xs).overlaps;
        for _ in 0..PASSES {
            let before_pass = fewest_overlaps;
            for index in 0..self.xs.len() {
                for nudge in NUDGES {
                    if fewest_overlaps == 0 {
                        return;
                    }
                    let mut xs = self.xs.clone();
                    xs[index..].iter_mut().for_each(|x| *x += nudge);
                    let overlaps = self.place(&xs).overlaps;
                    if overlaps < fewest_overlaps {
                        (self.xs, fewest_overlaps) = (xs, overlaps);
                    }
                }
            }
            if fewest_overlaps == before_pass {
                return;
            }
        }
    }

    /// Positions the arrows and labels for the given x coordinates of the stops, and counts their
    /// overlaps.
    fn place(&self, xs: &[f64]) -> Placed {
        let right = (xs.last()).map_or(self.right, |x| self.right.max(x + self.tail()));
        let point = |end: End, edge: f64| match end {
            End::At(index) => (xs[index], self.stops[index].y),
            End::Edge(y) => (edge, y),
        };
        let arrow = |ExamMessage { ends, .. }: &ExamMessage| {
            [point(ends[0], self.left), point(ends[1], right)]
        };
        let arrows: Vec<[Point; 2]> = self.messages.iter().map(arrow).collect();
        let lines = (self.processes.iter()).map(|(_, y)| [(self.left, *y), (right, *y)]);
        let lines = lines.chain(arrows.iter().copied()).collect();
        let stops = || self.stops.iter().zip(xs.iter().copied());
        let losses = stops().filter(|(stop, _)| stop.label.is_none());
        let crosses = Vec::from_iter(losses.map(|(stop, x)| (x, stop.y)));
        let mut labels = Labels::new(lines, &crosses, self.left);
        let events = stops().map(|(stop, x)| {
            labels.keep_clear((x, stop.y), &arrows);
            (stop.label.as_ref()).map(|_| labels.event((x, stop.y), stop.width))
        });
        let events = events.collect();
        let names = self.messages.iter().zip(&arrows).map(|(message, arrow)| {
            let name = message.name.as_ref()?;
            Some(labels.message(*arrow, text::width(name, SIZE) + 2.0))
        });
        let names = names.collect();
        Placed {
            right,
            arrows,
            events,
            names,
            overlaps: labels.overlaps,
        }
    }

    /// Returns the bottom right corner of everything that the diagram draws.
    pub(super) fn far_corner(&self) -> Point {
        let placed = self.place(&self.xs);
        let events = placed.events.iter().flatten().map(|(area, _)| area);
        let areas = events.chain(placed.names.iter().flatten());
        let bottom = self.processes.last().map_or(0.0, |(_, y)| *y) + CLEAR + HEIGHT + 16.0;
        let right = areas.fold(placed.right, |right, area| right.max(area.right));
        (right, bottom)
    }

    /// Returns the shapes of the diagram. The timestamps are included only if `solved` is set.
    pub(super) fn shapes(&self, solved: bool) -> Vec<ExamShape> {
        let placed = self.place(&self.xs);
        let mut shapes = Vec::new();
        // Draw from back to front: the process lines, the arrows, the messages' names, and the
        // events.
        for (name, y) in &self.processes {
            let start = (self.left, *y);
            let at = (self.left - 10.0, y + 4.0);
            shapes.push(ExamShape::Line(start, (placed.right, *y), Stroke::Process));
            shapes.push(ExamShape::Text(at, name.clone(), Face::Bold, Anchor::End));
        }
        for (message, [(x1, y1), (x2, y2)]) in self.messages.iter().zip(placed.arrows) {
            // An arrowhead stops at the rim of the dot.
            let share = match message.stroke {
                Stroke::Message => 1.0 - DOT / libm::hypot(x2 - x1, y2 - y1),
                _ => 1.0,
            };
            let end = (x1 + (x2 - x1) * share, y1 + (y2 - y1) * share);
            shapes.push(ExamShape::Line((x1, y1), end, message.stroke));
        }
        for (message, area) in self.messages.iter().zip(placed.names) {
            if let Some((name, area)) = message.name.as_ref().zip(area) {
                line(
                    &mut shapes,
                    name,
                    area,
                    area.top,
                    Face::Plain,
                    Anchor::Middle,
                );
            }
        }
        for ((stop, x), place) in self.stops.iter().zip(&self.xs).zip(placed.events) {
            let Some((label, (area, anchor))) = stop.label.as_ref().zip(place) else {
                continue;
            };
            shapes.push(ExamShape::Dot((*x, stop.y)));
            let lines = label.iter().zip([Face::Italic, Face::Bold, Face::Plain]);
            // The name is next to the dot, and the timestamps lie beyond it.
            for (row, (words, face)) in (0..if solved { 3 } else { 1 }).zip(lines) {
                let row = if area.top > stop.y { row } else { 2 - row };
                let top = area.top + LINE * f64::from(row);
                line(&mut shapes, words, area, top, face, anchor);
            }
        }
        shapes
    }
}

/// Returns the label of a message, or `None` if it would only repeat the name of its send event.
fn message_name(send: &NodeEvent) -> Option<String> {
    (send.name != Some(send.message.as_str())).then(|| send.message.clone())
}

/// Adds one line of a label on a white background, with its top at `top` within the label's area.
fn line(
    shapes: &mut Vec<ExamShape>,
    words: &str,
    area: LabelArea,
    top: f64,
    face: Face,
    anchor: Anchor,
) {
    let width = text::width(words, SIZE);
    let (x, left) = match anchor {
        Anchor::Start => (area.left, area.left),
        Anchor::Middle => (area.centre().0, area.centre().0 - width / 2.0),
        Anchor::End => (area.right, area.right - width),
    };
    shapes.push(ExamShape::Ground((left, top), (left + width, top + LINE)));
    shapes.push(ExamShape::Text((x, top + 11.0), words.into(), face, anchor));
}
