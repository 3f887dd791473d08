//! Computes where events lie on the time axis of a space-time diagram.
//!
//! There are two kinds of axis. A scaled axis is proportional to time, except that it may shorten
//! long idle periods. An ordered axis keeps only the order of events, and spaces them as far apart
//! as their labels need.

use super::labels::Label;
use super::shapes::Point;
use crate::diagram::{Diagram, MarkKind};
use quorumscope_engine::analysis::space_time::{Grid, MarkerKind};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::trace::EventId;
use std::collections::BTreeMap;

/// On a scaled axis, an idle period longer than this many median latencies is shortened to
/// `IDLE_LEFT` of them.
const IDLE: f64 = 4.0;
const IDLE_LEFT: f64 = 1.5;
/// Idle time is shortened if a message of median latency would otherwise be narrower than this.
const COMFORTABLE: f64 = 70.0;
/// The minimum width of a message of median latency on a scaled axis.
const NARROW: f64 = 16.0;
/// On an ordered axis, the minimum distance between instants. The next constants are the minimum
/// distances between labels, between symbols on a line, and between the ends of a message.
const STEP: f64 = 2.0;
const APART: f64 = 5.0;
const SYMBOL: f64 = 7.0;
const SLANT: f64 = 22.0;
/// The free space at both ends of the axis.
const MARGIN: f64 = 7.0;

/// A time axis. Positions count from its left end.
#[derive(Default)]
pub(super) struct Axis {
    /// Instants with their positions, both ascending.
    stops: Vec<(Time, f64)>,
    /// The position of each event, if time is not to scale.
    events: BTreeMap<EventId, f64>,
    pub(super) width: f64,
    /// The ends of each interval of idle time that is shortened.
    pub(super) idle: Vec<Point>,
    /// The place reserved for each label, by the label's index: its left edge, and whether it is
    /// below the line.
    pub(super) kept: BTreeMap<usize, (f64, bool)>,
}

/// The constraints on the position of one event.
#[derive(Default)]
struct Stop {
    at: Time,
    /// If a message ends here, the event that sent it. `Some(None)` means that it was sent before
    /// the time range.
    sent: Option<Option<EventId>>,
    /// The node on whose line the event has a symbol that must not be covered.
    symbol: Option<NodeId>,
    labels: Vec<usize>,
}

impl Axis {
    /// Builds a scaled axis. `typical` is the median latency. If `may_fail` is set, returns `None`
    /// when messages would be too steep to follow.
    pub(super) fn scaled(
        diagram: &Diagram<'_>,
        typical: f64,
        width: f64,
        may_fail: bool,
    ) -> Option<Self> {
        let from = diagram.stretch.from;
        let to = diagram.stretch.to;
        let room = width - 2.0 * MARGIN;
        let is_tight = typical * room < COMFORTABLE * to.since(from).0 as f64;
        // Collect the periods in which something happens, ending with the end of the range.
        let arrows = diagram.messages.iter().map(|message| &message.arrow);
        let mut busy =
            Vec::from_iter(arrows.map(|arrow| (arrow.transit.sent, arrow.ended.min(to))));
        busy.extend(diagram.marks.iter().map(|mark| (mark.at, mark.at)));
        busy.push((to, to));
        busy.sort_unstable();
        // Shorten each long pause between those periods. Positions are in microseconds until they
        // are scaled below.
        let mut axis = Self::default();
        let mut busy_until = from;
        let mut time_removed = 0.0;
        axis.stops.push((from, 0.0));
        for (start, until) in busy {
            let pause = start.since(busy_until.min(start)).0 as f64;
            if is_tight && pause > IDLE * typical {
                let x = busy_until.since(from).0 as f64 - time_removed;
                let left = IDLE_LEFT * typical;
                axis.stops.extend([(busy_until, x), (start, x + left)]);
                // The band that marks the pause covers the middle of what remains of it.
                axis.idle.push((x + 0.3 * left, x + 0.7 * left));
                time_removed += pause - left;
            }
            busy_until = busy_until.max(until);
        }
        let length = to.since(from).0 as f64 - time_removed;
        axis.stops.push((to, length));
        // Convert all positions from microseconds to the units of the picture.
        let scale = room / length.max(1.0);
        let place = |x: &mut f64| *x = MARGIN + *x * scale;
        axis.stops.iter_mut().for_each(|stop| place(&mut stop.1));
        for (left, right) in &mut axis.idle {
            place(left);
            place(right);
        }
        axis.width = width;
        (!may_fail || typical * scale >= NARROW).then_some(axis)
    }

    /// Builds an ordered axis, at least `width` wide, on which events are as far apart as their
    /// labels need.
    ///
    /// `rows` is 2 if a line has room for labels on both sides, and 1 otherwise.
    pub(super) fn in_order(
        diagram: &Diagram<'_>,
        labels: &[Label],
        rows: usize,
        width: f64,
    ) -> Self {
        let mut axis = Self::default();
        let mut x = MARGIN;
        // For each node, this holds the first free x coordinate above its line (row 0) and below it
        // (row 1).
        let mut next_free_x: BTreeMap<Option<NodeId>, [f64; 2]> = BTreeMap::new();
        let mut last_symbol_x: BTreeMap<NodeId, f64> = BTreeMap::new();
        let mut right = 0.0_f64;
        let mut placements = Vec::new();
        for (event, stop) in stops(diagram, labels) {
            // Move right until the event is far enough from the previous instant, from its
            // message's start and from the previous symbol on its line.
            if axis.stops.last().is_some_and(|last| last.0 < stop.at) {
                x += STEP;
            }
            if let Some(sent) = stop.sent.filter(|sent| *sent != Some(event)) {
                let sent = sent.and_then(|event| axis.events.get(&event));
                x = x.max(sent.unwrap_or(&0.0) + SLANT);
            }
            if let Some(previous_x) = stop.symbol.and_then(|node| last_symbol_x.get(&node)) {
                x = x.max(previous_x + SYMBOL);
            }
            for (order, index) in stop.labels.into_iter().enumerate() {
                let label = &labels[index];
                let next_free_x = next_free_x.entry(label.node).or_default();
                let half = label.size.0 / 2.0;
                let preferred_row = usize::from(label.prefers_below);
                // A label takes its preferred row if it fits there or names a scripted event, and
                // otherwise the row that is free first.
                let row = if rows != 2 || label.node.is_none() {
                    0
                } else if (diagram.timeline.is_some() && label.copies.is_empty())
                    || next_free_x[preferred_row] + half <= x
                {
                    preferred_row
                } else {
                    usize::from(next_free_x[1] < next_free_x[0])
                };
                // An event moves right to make room for its first label. Further labels move
                // instead of the event.
                if order == 0 {
                    x = x.max(next_free_x[row] + half);
                }
                let left = next_free_x[row].max(x - half);
                next_free_x[row] = left + label.size.0 + APART;
                right = right.max(next_free_x[row]);
                placements.push((index, event, left - x, row == 1));
            }
            last_symbol_x.extend(stop.symbol.map(|node| (node, x)));
            axis.events.insert(event, x);
            axis.stops.push((stop.at, x));
        }
        // Stretch everything to the minimum width, and record the place of each label.
        let has_open_message = diagram.messages.iter().any(|message| message.end.is_none());
        let needed = right.max(x + if has_open_message { SLANT } else { MARGIN });
        let scale = (width / needed).max(1.0);
        axis.width = width.max(needed);
        axis.events.values_mut().for_each(|x| *x *= scale);
        axis.stops.iter_mut().for_each(|stop| stop.1 *= scale);
        for (index, event, offset, is_below) in placements {
            let half = labels[index].size.0 / 2.0;
            let middle = axis.events[&event] + (offset + half) * scale;
            axis.kept.insert(index, (middle - half, is_below));
        }
        axis
    }

    /// Returns the position of an event if the axis knows it, and otherwise interpolates the
    /// position of the instant `at`.
    pub(super) fn x(&self, event: Option<EventId>, at: Time) -> f64 {
        if let Some(x) = event.and_then(|event| self.events.get(&event)) {
            return *x;
        }
        let (before, after) = (self.stops).split_at(self.stops.partition_point(|stop| stop.0 < at));
        match (before.last(), after.first()) {
            (_, Some(next)) if next.0 == at => next.1,
            (Some(previous), Some(next)) => {
                let share = at.since(previous.0).0 as f64 / next.0.since(previous.0).0 as f64;
                previous.1 + (next.1 - previous.1) * share
            }
            (None, _) => 0.0,
            (_, None) => self.width,
        }
    }

    /// Returns the instants that may get a tick, with their positions. On a scaled axis, these are
    /// round times.
    pub(super) fn ticks(&self, diagram: &Diagram<'_>) -> Vec<(Time, f64)> {
        if !self.events.is_empty() {
            let mut stops = self.stops.clone();
            stops.dedup_by_key(|stop| stop.0);
            return stops;
        }
        let mut ticks = Vec::new();
        // On a scaled axis, the stops come in pairs: the start and the end of each period that is
        // drawn to scale.
        for busy in self.stops.as_chunks::<2>().0 {
            let (from, left) = busy[0];
            let (to, right) = busy[1];
            let ticks_before = ticks.len();
            let grid = Grid {
                from: from.0 as f64,
                span: to.since(from).0 as f64,
                left,
                width: right - left,
                top: 0.0,
                gap: 0.0,
                membership: diagram.world.scenario().membership,
            };
            if from < to {
                ticks.extend(grid.ticks(50.0).1.map(|at| (at, grid.x(at))));
            }
            // A period without a round time gets a tick at its start.
            if ticks.len() == ticks_before {
                ticks.push(busy[0]);
            }
        }
        ticks
    }
}

/// Collects the events that a diagram draws, with the constraints on their positions.
fn stops(diagram: &Diagram<'_>, labels: &[Label]) -> BTreeMap<EventId, Stop> {
    let mut stops: BTreeMap<EventId, Stop> = BTreeMap::new();
    for message in &diagram.messages {
        if let Some(start) = message.start {
            stops.entry(start).or_default().at = message.arrow.transit.sent;
        }
        if let Some(end) = message.end {
            let stop = stops.entry(end).or_default();
            (stop.at, stop.sent) = (message.arrow.ended, Some(message.start));
        }
    }
    for mark in &diagram.marks {
        let stop = stops.entry(mark.event).or_default();
        stop.at = mark.at;
        let is_small = mark.is_minor() || mark.kind == MarkKind::Sign(MarkerKind::Timeout);
        stop.symbol = mark.node.filter(|_| !is_small);
    }
    for (index, label) in labels.iter().enumerate() {
        if let Some(stop) = label.event.and_then(|event| stops.get_mut(&event)) {
            stop.labels.push(index);
        }
    }
    stops
}
