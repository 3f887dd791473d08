//! Marks a lesson's evidence in the space-time diagram, and frames the window around it.
//!
//! An *exhibit* is a piece of evidence for a lesson's answer. Its messages are highlighted while
//! all others are dimmed, its other events are circled, and an interval gets a measuring line with
//! its value.

use super::labels::Labels;
use super::sketch::{Arrow, Sketch};
use super::{FOOTER, Grid, HEADER, SPAN_LIMITS, Window, arrows};
use crate::geometry::{Rect, at};
use crate::measure::width;
use crate::{Ink, Scene};
use quorumscope_engine::analysis::space_time;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::trace::Event;
use quorumscope_session::time_scale::TimeScale;

/// The opacity factor of messages that are not highlighted.
const DIMMED: f32 = 0.22;
/// The room beside the outermost events, as a fraction of the time between them.
const MARGIN: f64 = 0.08;
/// The font size and row height of an interval's label.
const SIZE: f32 = 13.0;
const ROW: f32 = 19.0;

/// A piece of evidence that the diagram marks.
#[derive(Clone, Debug)]
pub struct Exhibit<'a> {
    /// The events to highlight. A message is represented by its delivery or loss at each recipient.
    pub events: &'a [Event],
    /// The start and end of the interval, if the evidence measures one.
    pub interval: Option<(Time, Time)>,
    /// The measured value with its unit, which is written on the interval's line.
    pub label: String,
}

/// Returns the messages to highlight for an exhibit. There are none if the exhibit measures a time
/// interval.
fn messages(exhibit: &Exhibit<'_>) -> impl Iterator<Item = space_time::MessageArrow> {
    let counted = exhibit.events.iter().filter(|_| exhibit.interval.is_none());
    counted.filter_map(space_time::MessageArrow::of)
}

impl Window {
    /// Returns a window that shows all of a lesson's `exhibits`.
    ///
    /// Returns `None` if the user has panned or zoomed. It also returns `None` unless `now` lies
    /// between the start of the exhibits and the later of their end and the lesson step's `stop`
    /// time.
    #[must_use]
    pub fn around(self, exhibits: &[Exhibit<'_>], now: Time, stop: Time) -> Option<Self> {
        let default_span = self.default_span.filter(|_| self.follow)?;
        let times = || {
            exhibits.iter().flat_map(|exhibit| {
                let sent = messages(exhibit).map(|message| message.transit.sent);
                exhibit
                    .events
                    .iter()
                    .map(|event| event.at)
                    .chain(sent)
                    .chain(exhibit.interval.map(|interval| interval.1))
            })
        };
        let first = times().min()?;
        let last = times().max()?;
        if !(first..=last.max(stop)).contains(&now) {
            return None;
        }
        let [first, last, stop] = [first, last, stop].map(|time| time.0 as f64);
        // Widen short exhibits backwards for context. Include time 0 and `stop` if they are near.
        let length = (last - first).max(default_span * 0.4).max(SPAN_LIMITS.0);
        let start = if last < length * 1.5 {
            0.0
        } else {
            last - length
        };
        let end = if stop - last < length {
            last.max(stop)
        } else {
            last
        };
        let margin = (end - start) * MARGIN;
        let from = (start - margin).max(0.0);
        Some(Self {
            from,
            span: (end + margin - from).max(SPAN_LIMITS.0),
            ..self
        })
    }

    /// Returns a window that shows an interval, or `None` if the user has panned or zoomed.
    pub fn framing(self, interval: (Time, Time), scale: &TimeScale) -> Option<Self> {
        let (from, to) = interval;
        self.default_span.filter(|_| self.follow)?;
        let [first, last] = [from, to].map(|time| scale.position(time.0 as f64));
        let margin = (last - first) * MARGIN;
        let from = (first - margin).max(0.0);
        let span = (last + margin - from).max(SPAN_LIMITS.0);
        Some(Self { from, span, ..self })
    }

    /// Widens the window to include these `positions` on its axis, unless the user has panned or
    /// zoomed.
    #[must_use]
    pub fn including(self, positions: impl Iterator<Item = f64>) -> Self {
        let edges = (self.from, self.from + self.span);
        let (first, last) =
            positions.fold(edges, |(first, last), at| (first.min(at), last.max(at)));
        if (first, last) == edges || self.default_span.is_none() || !self.follow {
            return self;
        }
        let margin = |is_moved: bool| {
            if is_moved {
                (last - first) * MARGIN
            } else {
                0.0
            }
        };
        let from = (first - margin(first < edges.0)).max(0.0);
        let span = last + margin(last > edges.1) - from;
        Self { from, span, ..self }
    }
}

/// Dims all messages if some are about to be highlighted.
pub(super) fn dim_others(sketch: &mut Sketch<'_>, has_overlay: bool) {
    if has_overlay
        || sketch
            .sources
            .exhibits
            .iter()
            .any(|exhibit| messages(exhibit).next().is_some())
    {
        sketch
            .arrows
            .iter_mut()
            .for_each(|arrow| arrow.alpha *= DIMMED);
    }
}

/// Highlights the messages of the exhibits, and circles their other events.
pub(super) fn draw(scene: &mut Scene, labels: &mut Labels, sketch: &Sketch<'_>) {
    let grid = &sketch.grid;
    for exhibit in sketch.sources.exhibits {
        for message in messages(exhibit) {
            let arrow = Arrow {
                transit: message.transit,
                arrival: message.ended,
                lost: message.lost,
                ended: true,
                is_ghost: false,
                alpha: 1.0,
            };
            arrows::highlight(scene, sketch, &arrow);
        }
        for event in exhibit.events {
            let is_point =
                exhibit.interval.is_some() || space_time::MessageArrow::of(event).is_none();
            if is_point
                && event.node.0 < grid.lanes.membership.services().end
                && grid.x(event.at) >= grid.left()
            {
                let radius = (grid.lane_height() * 0.45).clamp(4.0, 9.0);
                let middle = grid.point(event.at, event.node);
                labels.reserve(Rect::from_center(middle, (2.0 * radius, 2.0 * radius)));
                scene.disc(middle, radius, None, Some((Ink::Accent, 2.5)));
            }
        }
    }
}

/// Draws a measuring line with a label for each interval, and returns the areas that they take.
/// Intervals that overlap are stacked.
pub(super) fn intervals(
    scene: &mut Scene,
    labels: &mut Labels,
    exhibits: &[Exhibit<'_>],
    grid: &Grid,
) -> Vec<Rect> {
    let mut taken: Vec<Rect> = Vec::new();
    for (exhibit, (from, to)) in exhibits
        .iter()
        .filter_map(|exhibit| Some((exhibit, exhibit.interval?)))
    {
        let left = grid.x(from).max(grid.left());
        let right = grid.x(to).min(grid.size.0);
        if left > right {
            continue;
        }
        let text = exhibit.label.clone();
        let label_width = width(&text, SIZE, true) + 12.0;
        let middle = left.midpoint(right).min(grid.size.0 - label_width / 2.0);
        let mut row = Rect::from_center(
            at(middle, HEADER / 2.0 - 2.0),
            (label_width.max(right - left - 2.0), ROW - 1.0),
        );
        // Move down, row by row, until the line is clear of the earlier ones.
        while taken.iter().any(|other| other.intersects(row)) {
            row.y += ROW;
        }
        taken.push(row);
        let y = row.center().y;
        scene.line(at(left, y), at(right, y), Ink::Accent, 2.5);
        for x in exhibit
            .events
            .iter()
            .map(|event| grid.x(event.at))
            .filter(|x| *x >= grid.left())
        {
            scene.line(at(x, y - 6.0), at(x, y + 6.0), Ink::Accent, 2.5);
            scene
                .line(at(x, y), at(x, grid.size.1 - FOOTER), Ink::Accent, 1.0)
                .dashed();
        }
        let label = Rect::from_center(row.center(), (label_width, row.h));
        scene.rounded_rect(label, ROW / 2.0, Some(Ink::Accent), None);
        scene.bold(row.center(), text, SIZE, Ink::Paper);
        labels.reserve(label);
    }
    taken
}
