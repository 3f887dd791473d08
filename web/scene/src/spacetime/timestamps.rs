//! Labels the events of the diagram with their logical time: the Lamport timestamp and the vector
//! clock. This works in any system.
//!
//! Vectors are long, so the labels have several levels of [`Detail`]. One level applies to the
//! whole diagram, and is the highest that fits. The selected event is labelled first, and keeps its
//! label even when the others have no room.

use super::labels::{LINE, Labels};
use super::{Grid, Sources, bands};
use crate::geometry::{Point, Rect, at};
use crate::measure::width;
use crate::{Align, Ink, Mark, Scene};
use quorumscope_engine::analysis::causality::cone;
use quorumscope_engine::analysis::logical_time::{
    LamportTimestamp, LogicalTime, format_vector, name_of,
};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_engine::trace::{EventKind, Recipients};

/// The maximum number of timestamps drawn.
const MAX_TIMESTAMPS: usize = 160;
/// With more nodes than this, the vector of the selected event is too long to be written.
const MAX_NODES: usize = 10;
/// Font sizes of the bold Lamport timestamp and of the vector clock.
const LAMPORT_FONT_SIZE: f32 = 13.0;
const VECTOR_FONT_SIZE: f32 = 12.0;
/// The distance from a lane to a label, which clears every marker but a violation's.
const OFFSET: f32 = 7.5;
/// The distance from a narrow lane to a label: enough to avoid event dots, but not larger markers.
const TIGHT_OFFSET: f32 = 3.5;
/// Lanes lower than this have no room for timestamps.
const MIN_LANE_HEIGHT: f32 = 2.0 * TIGHT_OFFSET + LINE;
/// The gap between a timestamp and its vector, and around both.
const GAP: f32 = 4.0;
/// The minimum lane heights for labels above a lane, and on both sides of it.
const ONE_SIDE: f32 = OFFSET * 2.0 + LINE;
const BOTH_SIDES: f32 = 2.0 * (OFFSET + LINE) + 2.0;
/// The minimum lane height for two-line labels on both sides.
const TWO_LINES: f32 = BOTH_SIDES + 2.0 * LINE;

/// The level of detail of timestamp labels.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Detail {
    /// The Lamport timestamp and the vector clock.
    Vectors,
    /// The Lamport timestamp.
    Lamport,
    /// No labels, because there is no room.
    Crowded,
    /// No labels, because the run's first events are no longer stored.
    Unknown,
}

impl Detail {
    /// Returns the level of detail that fits, or `None` if timestamps are hidden.
    pub(super) fn of(sources: &Sources<'_>, grid: &Grid) -> Option<Self> {
        let stamps = sources.timestamps.filter(|_| sources.shows_faults())?;
        if !stamps.is_complete() {
            return Some(Self::Unknown);
        }
        let sides = if grid.lane_height() >= BOTH_SIDES {
            2.0
        } else {
            1.0
        };
        let mut visible_count = 0;
        let mut vectors_fit = grid.lane_height() >= ONE_SIDE;
        for actor in &sources.present.actors {
            let lane = visible_timestamps(stamps, grid, actor.id);
            visible_count += lane.partition_point(|stamp| stamp.at <= sources.now);
            if let Some(last_stamp) = lane.last().filter(|_| vectors_fit) {
                // Events are not evenly spread, so assume that only 60% of a lane's room can be
                // used.
                let room = 0.6 * sides * (grid.size.0 - grid.left()) / lane.len() as f32;
                let label = TimestampLabel::new(
                    last_stamp,
                    cached_vector_text(stamps, actor.id, last_stamp),
                    grid,
                );
                vectors_fit = !label.vector.is_empty() && label.size().0 <= room;
            }
        }
        let is_crowded = visible_count > MAX_TIMESTAMPS || grid.lane_height() < MIN_LANE_HEIGHT;
        Some(if is_crowded {
            Self::Crowded
        } else if vectors_fit {
            Self::Vectors
        } else {
            Self::Lamport
        })
    }

    /// Returns the footnote that explains the timestamps, or their absence.
    pub(super) fn note(self, grid: &Grid) -> &'static str {
        match self {
            Self::Vectors => t!("bold: Lamport timestamp · in brackets: vector clock"),
            Self::Lamport => t!("bold: Lamport timestamp · select an event for its vector clock"),
            Self::Crowded if grid.lane_height() < MIN_LANE_HEIGHT => {
                t!("select an event for its timestamp")
            }
            Self::Crowded => t!("zoom in to see timestamps"),
            Self::Unknown => t!("timestamps: the start of the run is no longer stored"),
        }
    }
}

fn visible_timestamps<'a>(
    stamps: &'a LogicalTime,
    grid: &Grid,
    node: NodeId,
) -> &'a [LamportTimestamp] {
    stamps.within(node, Time(grid.lanes.from as u64), grid.end())
}

/// Returns an event's formatted vector clock, or an empty string if it is not cached.
fn cached_vector_text(stamps: &LogicalTime, node: NodeId, stamp: &LamportTimestamp) -> String {
    let vector = stamps.kept_vector(node, stamp.event);
    vector.map_or_else(String::new, |vector| {
        format_vector(&Vec::from_iter(vector.iter().map(|count| *count as usize)))
    })
}

/// The position of an event, and where its label may go.
struct Anchor {
    event: Point,
    /// The vertical offsets from the lane to try, the best first. A negative offset is above the
    /// lane.
    offsets: &'static [f32],
    playhead: f32,
}

/// The timestamp label of one event.
struct TimestampLabel {
    number: String,
    vector: String,
    /// Whether the vector has a line of its own.
    stacked: bool,
}

impl TimestampLabel {
    fn new(stamp: &LamportTimestamp, vector: String, grid: &Grid) -> Self {
        Self {
            number: stamp.number.to_string(),
            stacked: !vector.is_empty() && grid.lane_height() >= TWO_LINES,
            vector,
        }
    }

    /// Prefixes the timestamp with the event's name, if it has one.
    fn named(mut self, name: Option<&str>) -> Self {
        if let Some(name) = name {
            self.number = format!("{name}: {}", self.number);
        }
        self
    }

    fn widths(&self) -> (f32, f32) {
        let number = width(&self.number, LAMPORT_FONT_SIZE, true);
        (number, width(&self.vector, VECTOR_FONT_SIZE, false))
    }

    fn size(&self) -> (f32, f32) {
        let (number, vector) = self.widths();
        match (self.stacked, self.vector.is_empty()) {
            (true, _) => (number.max(vector) + GAP, 2.0 * LINE),
            (_, true) => (number + GAP, LINE),
            _ => (number + vector + 2.0 * GAP, LINE),
        }
    }

    /// Draws the label at the first free position. Returns `false` if there is none.
    fn write(&self, scene: &mut Scene, labels: &mut Labels, anchor: &Anchor, ink: Ink) -> bool {
        let (width, height) = self.size();
        let max_shift = (width / 2.0 - 7.0).max(0.0);
        for shift in [0.0, max_shift, -max_shift] {
            for offset in anchor.offsets {
                let direction = offset.signum();
                let middle = anchor
                    .event
                    .offset(shift, offset + direction * height / 2.0);
                let area = Rect::from_center(middle, (width, height));
                if !labels.try_reserve(area) {
                    continue;
                }
                // Mask the playhead behind the label.
                if area.contains(at(anchor.playhead, middle.y)) {
                    let x = anchor.playhead;
                    let top = area.y;
                    let bottom = area.bottom();
                    bands::rect(scene, x - 1.5, top, x + 1.5, bottom, Ink::Paper, 1.0);
                }
                self.write_at(scene, middle, shift, direction, ink);
                return true;
            }
        }
        false
    }

    /// Draws the label around `middle`. `shift` is its horizontal distance from the event, and
    /// `side` is -1 above the lane or 1 below.
    fn write_at(&self, scene: &mut Scene, middle: Point, shift: f32, side: f32, ink: Ink) {
        let (number_width, vector_width) = self.widths();
        let (number_at, vector_at) = match (self.stacked, self.vector.is_empty()) {
            // Keep the Lamport timestamp next to its event, even if the vector is shifted.
            (true, _) => {
                let slack = (vector_width - number_width).max(0.0) / 2.0;
                let x = middle.x - shift.clamp(-slack, slack);
                let half_line = side * LINE / 2.0;
                (at(x, middle.y - half_line), middle.offset(0.0, half_line))
            }
            (_, true) => (middle, middle),
            _ => (
                middle.offset(-(vector_width + GAP) / 2.0, 0.0),
                middle.offset(f32::midpoint(number_width, GAP), 0.0),
            ),
        };
        scene.text(
            number_at,
            &self.number,
            LAMPORT_FONT_SIZE,
            ink,
            Align::Middle,
        );
        if let Some(Mark::Text { bold, .. }) = scene.marks.last_mut() {
            *bold = true;
        }
        if !self.vector.is_empty() {
            scene.text(
                vector_at,
                &self.vector,
                VECTOR_FONT_SIZE,
                ink,
                Align::Middle,
            );
        }
    }
}

/// Draws the selected event's timestamp, then all others that fit, from left to right.
pub(super) fn draw(
    scene: &mut Scene,
    labels: &mut Labels,
    sources: &Sources<'_>,
    grid: &Grid,
    detail: Detail,
) {
    let Some(stamps) = sources.timestamps.filter(|_| detail != Detail::Unknown) else {
        return;
    };
    let mut write = |node: NodeId, stamp: &LamportTimestamp, vector: String, ink: Ink| {
        let anchor = &Anchor {
            event: grid.point(stamp.at, node),
            offsets: match detail {
                Detail::Crowded => &[-OFFSET, OFFSET],
                _ => offsets(sources, grid, node, stamp),
            },
            playhead: grid.x(sources.now),
        };
        let name = name_of(stamp, sources.event_log, sources.scenario);
        // If the whole label has no room, drop the vector, and then the name.
        for (name, vector) in [(name, vector), (name, String::new()), (None, String::new())] {
            let label = TimestampLabel::new(stamp, vector, grid).named(name);
            if label.write(scene, labels, anchor, ink) {
                break;
            }
        }
    };
    let selected = selected(sources, grid, stamps);
    if let Some((node, stamp)) = selected {
        let nodes = sources.present.actors.len();
        let mut vector = cached_vector_text(stamps, node, stamp);
        // A vector that is not cached is computed from the event's causal past.
        if vector.is_empty() && nodes <= MAX_NODES {
            let past = cone(&sources.event_log.events, stamp.event, nodes);
            vector = past.map_or(vector, |past| format_vector(&stamps.vector(&past)));
        }
        write(node, stamp, vector, Ink::Accent);
    }
    if detail == Detail::Crowded {
        return;
    }
    for node in sources.present.membership.lanes() {
        let lane = visible_timestamps(stamps, grid, node).iter();
        for stamp in lane.take_while(|stamp| stamp.at <= sources.now) {
            if selected != Some((node, stamp)) {
                let vector =
                    (detail == Detail::Vectors).then(|| cached_vector_text(stamps, node, stamp));
                write(node, stamp, vector.unwrap_or_default(), Ink::Ink);
            }
        }
    }
}

/// Returns the offsets that an event's label tries, the best first. The best side is the one away
/// from the event's own arrow.
fn offsets(
    sources: &Sources<'_>,
    grid: &Grid,
    node: NodeId,
    stamp: &LamportTimestamp,
) -> &'static [f32] {
    let event = sources.event_log.event(stamp.event);
    // The other end of the event's arrow, or the node itself if the event has none.
    let peer = match event.map(|event| &event.kind) {
        Some(EventKind::Delivered(transit)) => transit.from,
        Some(EventKind::Sent {
            to: Recipients::One(to),
            ..
        }) => *to,
        Some(EventKind::Sent {
            to: Recipients::These(to),
            ..
        }) => to.iter().copied().max().unwrap_or(node),
        _ => node,
    };
    match grid.lane_height() {
        ..ONE_SIDE => &[-TIGHT_OFFSET, -OFFSET],
        ONE_SIDE..BOTH_SIDES => &[-OFFSET],
        _ if grid.y(peer) < grid.y(node) => &[OFFSET, -OFFSET],
        _ => &[-OFFSET, OFFSET],
    }
}

/// Returns the node and the timestamp of the selected event, or of the step that caused it, if that
/// is in the window.
fn selected<'a>(
    sources: &Sources<'_>,
    grid: &Grid,
    stamps: &'a LogicalTime,
) -> Option<(NodeId, &'a LamportTimestamp)> {
    let focus = &sources.focus;
    let (id, _) = focus.event.filter(|_| focus.transit.is_none())?;
    let event = sources.event_log.event(id)?;
    // A claim, a rule or a new timer takes the timestamp of the step that caused it.
    let step = match event.kind {
        EventKind::Claimed(_) | EventKind::RuleApplied(..) | EventKind::TimerSet { .. } => {
            event.cause
        }
        EventKind::Dropped(..) | EventKind::ActionEnded(_) | EventKind::Violated { .. } => {
            return None;
        }
        _ => id,
    };
    let mut lane = visible_timestamps(stamps, grid, event.node).iter();
    let stamp = lane.find(|stamp| stamp.event >= step)?;
    (stamp.at == event.at).then_some((event.node, stamp))
}
