//! Draws a diagram in one given layout, and decides whether the result is readable.
//!
//! This module divides the picture into the heading, the plot and the legend, and spaces the nodes'
//! lines, called lanes. `lines` then draws the lower layers of the plot, and `placement` adds the
//! symbols and labels. If something does not fit, the caller tries the next layout.

mod lines;
mod placement;

use super::axis::Axis;
use super::frame::{self, Key, MARGIN};
use super::labels::{self, CLEAR, Detail, LINE, Label};
use super::shapes::{NORMAL, Picture, SMALL};
use super::symbols::Symbol;
use crate::Size;
use crate::diagram::{Diagram, Message};
use crate::writing::{names, text};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_engine::trace::EventId;
use std::collections::{BTreeMap, BTreeSet};

/// At a target size, a diagram with more nodes than this omits the lines of nodes without events.
const MAX_IDLE_LANES: usize = 8;
/// At a target size, the least area of the plot for each message.
const AREA_PER_MESSAGE: f64 = 1_700.0;
/// The height of the time axis. `ROW` is the height of each row of text above the plot.
const AXIS: f64 = 20.0;
const ROW: f64 = 12.0;

/// The choices that define one attempt to lay out a diagram.
#[derive(Clone, Copy)]
pub(super) struct Layout {
    pub(super) detail: Detail,
    /// The least width of the plot, if there is no target size.
    pub(super) width: f64,
    pub(super) is_to_scale: bool,
}

/// The diagram to draw, together with the values that all its layouts share.
pub(super) struct Subject<'a> {
    pub(super) diagram: &'a Diagram<'a>,
    pub(super) size: Option<Size>,
    pub(super) has_timestamps: bool,
    /// The nodes that have a line, each with its rank from the top.
    pub(super) lanes: BTreeMap<NodeId, usize>,
    /// The median latency, in microseconds.
    pub(super) typical: f64,
}

impl<'a> Subject<'a> {
    pub(super) fn new(diagram: &'a Diagram<'a>, timestamps: bool, size: Option<Size>) -> Self {
        let arrows = || diagram.messages.iter().map(|message| &message.arrow);
        let mut lanes = names::order(diagram.world);
        if size.is_some() && lanes.len() > MAX_IDLE_LANES {
            let mut busy = BTreeSet::from_iter(diagram.marks.iter().filter_map(|mark| mark.node));
            busy.extend(arrows().flat_map(|arrow| [arrow.transit.from, arrow.transit.to]));
            busy.extend(diagram.bars.iter().map(|bar| bar.node));
            lanes.retain(|node| busy.contains(node));
        }
        let finite =
            arrows().filter(|arrow| arrow.ended < Time::NEVER && arrow.ended > arrow.transit.sent);
        let mut latencies =
            Vec::from_iter(finite.map(|arrow| arrow.ended.since(arrow.transit.sent).0));
        latencies.sort_unstable();
        // Without any latencies, a tenth of the time range serves as the typical latency.
        let tenth_of_range = diagram.stretch.to.since(diagram.stretch.from).0 / 10;
        Self {
            diagram,
            size,
            has_timestamps: timestamps
                && diagram.marks.iter().any(|mark| mark.timestamps.is_some()),
            lanes: lanes.into_iter().zip(0..).collect(),
            typical: *latencies
                .get(latencies.len() / 2)
                .unwrap_or(&tenth_of_range.max(1)) as f64,
        }
    }

    /// Returns the symbol of a message's kind, or `None` for a scripted message, which has only its
    /// name.
    pub(super) fn glyph(&self, message: &Message) -> Option<Symbol> {
        let kind = message.arrow.transit.kind;
        let letter = self.diagram.world.kinds()[usize::from(kind)].letter;
        (self.diagram.timeline.is_none()).then_some(Symbol::Message(kind, letter))
    }

    /// Returns the width and the maximum height of the target size, in the units of the picture.
    fn room(&self) -> Option<(f64, f64)> {
        let size = self.size?;
        let zoom = size.least_type() / SMALL;
        let (width, height) = size.pixels();
        Some((width / zoom, height / zoom))
    }

    /// Returns the left edge of the plot, which leaves room for the names of the nodes.
    fn left(&self) -> f64 {
        let name = |node: &NodeId| text::width(&names::long(self.diagram.world, *node), NORMAL);
        MARGIN + self.lanes.keys().map(name).fold(0.0, f64::max) + 6.0
    }
}

/// The geometry of the plot.
struct Plot<'a> {
    subject: &'a Subject<'a>,
    axis: Axis,
    left: f64,
    /// The y coordinates of the row of notes and the row of phases.
    rows: [f64; 2],
    /// The top of the area that holds the nodes' lines and their labels.
    top: f64,
    bottom: f64,
    /// The y coordinate of the first node's line. `gap` is the distance between lines.
    first: f64,
    gap: f64,
}

impl Plot<'_> {
    fn x(&self, event: Option<EventId>, at: Time) -> f64 {
        self.left + self.axis.x(event, at)
    }

    fn right(&self) -> f64 {
        self.left + self.axis.width
    }

    /// Returns the y coordinate of a node's line. For `None`, returns the row above the plot that
    /// holds the labels concerning all nodes.
    fn y(&self, node: Option<NodeId>) -> f64 {
        let lane = node.and_then(|node| self.subject.lanes.get(&node));
        lane.map_or(self.top + CLEAR, |rank| {
            self.first + self.gap * *rank as f64
        })
    }
}

/// Draws a diagram in a layout, or returns `None` if the result would not be readable.
pub(super) fn draw(subject: &Subject<'_>, layout: Layout) -> Option<Picture> {
    let diagram = subject.diagram;
    let mut labels = labels::of_marks(diagram, subject.has_timestamps);
    let mark_label_count = labels.len();
    labels.extend(labels::of_messages(diagram, layout.detail));
    let left = subject.left();
    let room = subject.room();
    let width = room.map_or(layout.width, |target| target.0 - left - MARGIN);
    // The legend depends on the axis and the level of detail.
    let mut keys = frame::keys(subject);
    let mut axis = Axis::default();
    if layout.is_to_scale {
        axis = Axis::scaled(diagram, subject.typical, width, room.is_some())?;
        let idle = t!("idle time, shortened").into();
        keys.extend((!axis.idle.is_empty()).then_some((Key::Line(frame::IDLE), idle)));
    } else {
        keys.push((Key::None, t!("time is not to scale").into()));
    }
    if layout.detail == Detail::Some {
        keys.push((Key::None, t!("not every message is labelled").into()));
    }
    // Measure the heading and the foot, and give the remaining height to the lanes.
    let (mut shapes, heading_bottom) = frame::heading(subject, left + width + MARGIN);
    let foot = frame::foot(diagram, &keys, AXIS, left + width + MARGIN).1;
    let (mut plot, rows) = lanes(
        subject,
        &labels,
        heading_bottom,
        room.map(|target| target.1 - foot),
    )?;
    if !layout.is_to_scale {
        let reserved_labels = match layout.detail {
            Detail::Some => &labels[..mark_label_count],
            _ => &labels,
        };
        axis = Axis::in_order(diagram, reserved_labels, rows, width);
    }
    // At a target size, give up if the plot is too wide or too crowded.
    let needed_area = diagram.messages.len() as f64 * AREA_PER_MESSAGE;
    if room.is_some() && (axis.width > width || needed_area > width * (plot.bottom - plot.top)) {
        return None;
    }
    // Draw the plot, and then the foot for the plot's final width.
    plot.axis = axis;
    lines::draw(&plot, &mut shapes);
    let unlabelled = placement::draw(&plot, &labels, layout.detail, &mut shapes)?;
    let width = plot.right() + MARGIN;
    let (foot, height) = frame::foot(diagram, &keys, plot.bottom + AXIS, width);
    shapes.extend(foot);
    let slide = room.filter(|_| subject.size == Some(Size::Slide));
    let (title, description) = summary(diagram);
    Some(Picture {
        title,
        description,
        size: slide.unwrap_or((width, height)),
        shapes,
        unlabelled,
    })
}

/// Spaces the nodes' lines between `top` and at most `end`. Returns the plot without its axis, and
/// the number of rows of labels per line, or `None` if the lines would be too close.
fn lanes<'a>(
    subject: &'a Subject<'a>,
    labels: &[Label],
    top: f64,
    end: Option<f64>,
) -> Option<(Plot<'a>, usize)> {
    let diagram = subject.diagram;
    let row = |is_used: bool| if is_used { ROW } else { 0.0 };
    // Up to three rows stand above the lanes: for notes, for phases, and for labels that concern
    // all nodes.
    let rows = [top, top + row(!diagram.notes.is_empty())];
    let top = rows[1] + row(diagram.timeline.is_none());
    let top = top
        + row(labels
            .iter()
            .any(|label_height| label_height.node.is_none()));
    let label_height = CLEAR
        + labels
            .iter()
            .map(|label_height| label_height.size.1)
            .fold(LINE, f64::max);
    let min_gap = label_height + CLEAR;
    let roomy = 2.0 * label_height + 34.0;
    let lane_count = subject.lanes.len().max(2) as f64;
    // Labels of several lines always get the roomy gap. Otherwise the lanes share a height of about
    // 900 units.
    let mut gap = if label_height > CLEAR + LINE {
        roomy
    } else {
        (900.0 / lane_count).clamp(min_gap, roomy)
    };
    if let Some(end) = end {
        let max_gap = match subject.size {
            Some(Size::Slide) => 4.0 * roomy,
            _ => roomy,
        };
        gap = max_gap.min((end - top - 2.0 * label_height) / (lane_count - 1.0));
    }
    let plot = Plot {
        subject,
        axis: Axis::default(),
        left: subject.left(),
        rows,
        top,
        bottom: top + 2.0 * label_height + gap * (lane_count - 1.0),
        first: top + label_height,
        gap,
    };
    (gap >= min_gap).then_some((plot, if gap >= 2.0 * label_height { 2 } else { 1 }))
}

/// Returns the title and the description for a screen reader.
fn summary(diagram: &Diagram<'_>) -> (String, String) {
    let (title, description) = diagram.heading();
    let lost = diagram
        .messages
        .iter()
        .filter(|message| message.arrow.lost.is_some());
    let losses = if diagram.is_exercise {
        String::new()
    } else {
        format!(" of which {} were lost", lost.count())
    };
    let nodes = diagram.world.nodes();
    let messages = diagram.messages.len();
    let description = format!("{description} {nodes} nodes, {messages} messages{losses}.");
    let title = Some(title).filter(|text| !text.is_empty());
    let title = title.unwrap_or_else(|| frame::subtitle(diagram));
    (title, description.trim_start().into())
}
