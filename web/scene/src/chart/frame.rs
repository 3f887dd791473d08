//! Computes the plot area of a chart, and converts between values and positions in it.
//!
//! The margins grow with the labels that they must hold, and the top margin grows when the legend
//! wraps. The page uses the same [`Frame`] to find out which value lies under the pointer.

use super::compared::AxisRanges;
use super::{LINE, curves, layers, logs, map, matrix, text_width};
use crate::atlas::land::Projection;
use crate::geometry::{Point, Rect, at};
use quorumscope_engine::declarations::chart::{ChartShape, Head, Key, Plot};
use quorumscope_engine::t;
use std::ops::Range;

/// Pictures narrower than this have narrow margins.
const NARROW: f32 = 560.0;
const MIN_PANEL_WIDTH: f32 = 180.0;
/// The heights of a one-line legend and of the x axis.
const TOP: f32 = 24.0;
const BOTTOM: f32 = 22.0;
/// The width of the swatch before a legend label, and the gap after the label.
pub(super) const SWATCH: f32 = 16.0;
const GAP: f32 = 12.0;
/// The maximum margin, as a fraction of the width.
pub(super) const MAX_MARGIN: f32 = 0.3;

/// The plot area of a chart.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Frame {
    pub(super) left: f32,
    pub(super) right: f32,
    pub(super) top: f32,
    pub(super) bottom: f32,
    /// The width of the whole picture.
    pub(super) outer_width: f32,
    /// How far every second row label moves to the left when rows are dense, or 0 if labels are not
    /// staggered.
    pub(super) stagger: f32,
    /// The number of side-by-side panels, for logs that overflow one. This frame is the first
    /// panel.
    pub(super) panels: usize,
    pub(super) axes: AxisRanges,
    /// The fraction of the horizontal axis that the plot covers. This is below 1 if the compared
    /// plot is longer.
    pub(super) filled: f32,
    /// The projection of a world map, and the area that it fills.
    pub(super) world: Option<(Projection, Rect)>,
    /// How many rows all panels have together.
    rows: usize,
}

/// The labels around a chart, which determine its margins.
#[derive(Default)]
struct AxisLabels<'a> {
    /// The maximum label widths at the left and right.
    left: f32,
    right: f32,
    rows: usize,
    legend: Vec<&'a str>,
}

impl<'a> AxisLabels<'a> {
    fn of(shape: &'a ChartShape, axes: AxisRanges, width: f32) -> Self {
        let mut labels = Self::default();
        match shape {
            ChartShape::Curves(shape) => {
                labels.left = curves::left_margin(shape, axes);
                labels.right = curves::right_margin(shape, width);
                labels.legend = curves::legend(shape, width);
            }
            ChartShape::Bars(shape) => {
                labels.keys(&shape.keys);
                shape.rows.iter().for_each(|row| labels.head(&row.0));
            }
            ChartShape::Matrix(shape) if layers::is_stack(shape) => {
                shape.rows.iter().for_each(|row| labels.head(&row.0));
            }
            ChartShape::Matrix(shape) => {
                labels.keys(shape.states);
                labels.right = text_width(t(shape.of.1));
                shape.rows.iter().for_each(|row| labels.head(&row.0));
            }
            ChartShape::Lanes(shape) => {
                labels.keys(shape.states);
                shape.rows.iter().for_each(|row| labels.head(&row.0));
            }
            ChartShape::Logs(shape) => {
                labels.legend = logs::legend().to_vec();
                labels.right = text_width(t(shape.of.0));
                shape.rows.iter().for_each(|row| labels.head(&row.0));
            }
            ChartShape::Map(shape) => labels.keys(shape.keys),
            ChartShape::Tree(shape) => labels.keys(shape.keys),
            ChartShape::Dials(_) => {}
        }
        labels
    }

    fn keys(&mut self, keys: &[Key]) {
        self.legend = names(keys);
    }

    /// Counts a row, and widens the margins for its name and its note.
    fn head(&mut self, head: &Head) {
        self.rows += 1;
        self.left = self.left.max(text_width(&head.name));
        self.right = self.right.max(text_width(t(&head.note)));
    }
}

/// Returns the translated names of the keys.
pub(super) fn names(keys: &[Key]) -> Vec<&'static str> {
    keys.iter().map(|key| t(key.name)).collect()
}

impl Frame {
    /// Returns the frame of a plot in a picture of this size.
    #[must_use]
    pub fn of(plot: &Plot, size: (f32, f32)) -> Self {
        Self::compared(plot, None, size)
    }

    /// Returns a frame like [`Self::of`], but with axes and margins that also hold the `other`
    /// plot.
    #[must_use]
    pub fn compared(plot: &Plot, other: Option<&Plot>, (width, height): (f32, f32)) -> Self {
        let axes = AxisRanges::of(plot, other);
        let mut labels = AxisLabels::of(&plot.shape, axes, width);
        if let Some(other) = other.map(|plot| AxisLabels::of(&plot.shape, axes, width)) {
            (labels.left, labels.right) =
                (labels.left.max(other.left), labels.right.max(other.right));
        }
        // Logs that do not fit below each other continue in further panels to the right.
        let panels = match plot.shape {
            ChartShape::Logs(_) => {
                let rows_per_panel = ((height - TOP - BOTTOM) / LINE).max(1.0) as usize;
                labels
                    .rows
                    .div_ceil(rows_per_panel)
                    .min((width / MIN_PANEL_WIDTH) as usize)
                    .max(1)
            }
            _ => 1,
        };
        let outer_width = width;
        let width = width / panels as f32;
        let min_margins = match plot.shape {
            ChartShape::Dials(_) => (0.0, 0.0),
            _ if width < NARROW => (44.0, 28.0),
            _ => (60.0, 76.0),
        };
        // Round margins up to 16 px, so that the chart does not jitter as labels change.
        let margin = |label: f32, min_margins: f32| {
            let needed = ((label + 9.0) / 16.0).ceil() * 16.0;
            needed.min(width * MAX_MARGIN).max(min_margins)
        };
        let row_height = (height - TOP - BOTTOM) / labels.rows.div_ceil(panels).max(1) as f32;
        // If rows are a little too low for a line of text, their labels alternate between two
        // columns.
        let is_staggered = (LINE * 0.6..LINE).contains(&row_height)
            && 2.0 * labels.left + 16.0 < width * MAX_MARGIN;
        let stagger = if is_staggered { labels.left + 6.0 } else { 0.0 };
        let left = margin(labels.left + stagger, min_margins.0);
        let mut frame = Self {
            left,
            right: (width - margin(labels.right, min_margins.1)).max(left + 1.0),
            top: TOP,
            bottom: height - BOTTOM,
            outer_width,
            stagger,
            panels,
            axes,
            filled: (AxisRanges::of(plot, None).x / axes.x) as f32,
            world: None,
            rows: labels.rows,
        };
        // The plot starts below the last line of the legend, which may have wrapped.
        if let Some(last_swatch) = frame.legend(&labels.legend).last() {
            frame.top = last_swatch.y + TOP / 2.0;
        }
        match &plot.shape {
            // The title of the vertical axis has a line of its own below a legend.
            ChartShape::Curves(_) if !labels.legend.is_empty() => frame.top += LINE + 2.0,
            ChartShape::Map(shape) => map::fit(shape, &mut frame),
            ChartShape::Logs(shape) => frame.limit_columns(shape.count, logs::MAX_CELL_WIDTH),
            ChartShape::Matrix(shape) => {
                if layers::is_stack(shape) {
                    (frame.right, frame.bottom) = ((width - 8.0).max(left + 1.0), height - 2.0);
                }
                frame.limit_columns(shape.columns.len(), matrix::MAX_CELL_WIDTH);
            }
            _ => {}
        }
        frame.bottom = frame.bottom.max(frame.top + 1.0);
        frame
    }

    /// Returns the frame of one panel, and the range of rows in it.
    pub(super) fn panel(&self, index: usize) -> (Self, Range<usize>) {
        let per_panel = self.rows.div_ceil(self.panels);
        let width = self.outer_width / self.panels as f32;
        let rows = (per_panel * index).min(self.rows)..(per_panel * (index + 1)).min(self.rows);
        let shift = width * index as f32;
        let panel = Self {
            left: self.left + shift,
            right: self.right + shift,
            outer_width: width + shift,
            bottom: self.row(rows.len(), per_panel).0,
            panels: 1,
            ..*self
        };
        (panel, rows)
    }

    /// Narrows the frame so that no column exceeds `max_width`.
    fn limit_columns(&mut self, columns: usize, max_width: f32) {
        self.right = self
            .right
            .min(self.left + max_width * columns.max(1) as f32);
    }

    /// Returns the position of each legend swatch, wrapping to a new line at the edge of the
    /// picture.
    pub(super) fn legend(&self, names: &[&str]) -> Vec<Point> {
        let room = |name: &&str| SWATCH + text_width(name) + GAP;
        let total_width: f32 = names.iter().map(room).sum();
        // The legend starts above the plot, or further left if that helps it to fit on one line.
        let start = (self.outer_width - total_width).min(self.left).max(4.0);
        let mut next = at(start, TOP / 2.0);
        let place = |name| {
            if next.x > start && next.x + room(name) - GAP > self.outer_width - 2.0 {
                next = at(start, next.y + LINE + 2.0);
            }
            let place = next;
            next.x += room(name);
            place
        };
        names.iter().map(place).collect()
    }

    /// Converts a point to fractions of the plot area, or returns `None` if the point is outside.
    #[must_use]
    pub fn normalize(&self, point: Point) -> Option<(f64, f64)> {
        // Find the position within the panel under the point, and convert it to a fraction of all
        // rows.
        if self.panels > 1 {
            let (panel, rows) =
                self.panel((point.x / self.outer_width * self.panels as f32) as usize);
            let (x, y) = panel.normalize(point)?;
            return Some((
                x,
                (rows.start as f64 + y * rows.len() as f64) / self.rows as f64,
            ));
        }
        let x = (point.x - self.left) / (self.width() * self.filled);
        let y = (point.y - self.top) / self.height();
        let inside = |part: &f32| (0.0..=1.0).contains(part);
        (inside(&x) && inside(&y)).then_some((x.into(), y.into()))
    }

    pub(super) fn width(&self) -> f32 {
        self.right - self.left
    }

    pub(super) fn height(&self) -> f32 {
        self.bottom - self.top
    }

    /// Returns the x coordinate of a value on an axis that ends at `max`.
    pub(super) fn x(&self, value: f64, max: f64) -> f32 {
        self.left + self.width() * (value / max) as f32
    }

    /// Returns the top and the height of one of `count` equal rows.
    pub(super) fn row(&self, index: usize, count: usize) -> (f32, f32) {
        let height = self.height() / count.max(1) as f32;
        (self.top + height * index as f32, height)
    }
}
