//! Draws a parameter sweep as a line chart: the median, the spread across seeds and the theoretical
//! prediction, with one series per value of the second swept field.

use super::scale::{labels, positions, ticks};
use super::svg::{ACCENT, Canvas, EDGE, Figure, Ink, LINE, MUTED, ProblemMark, width_of};
use quorumscope_engine::t;
use quorumscope_exploration::sweep::{Point, VIOLATIONS};
use std::collections::BTreeSet;

/// The maximum number of lines in a chart. A second field with more values is drawn as a heat map.
pub const MAX_LINES: usize = 6;

/// The colour of each line, and its marker as a relative path.
const SERIES: [(Ink, &str); MAX_LINES] = [
    (ACCENT, "m-3.5 0a3.5 3.5 0 1 0 7 0a3.5 3.5 0 1 0-7 0"),
    (("kind-1", "#e69f00"), "m-3.2-3.2h6.4v6.4h-6.4z"),
    (("kind-3", "#009e73"), "m0-4.5l4.2 7.5h-8.4z"),
    (("kind-4", "#cc79a7"), "m0-4.5l4.5 4.5l-4.5 4.5l-4.5-4.5z"),
    (("kind-5", "#6b7683"), "m0 4.5l4.2-7.5h-8.4z"),
    (
        ("kind-6", "#d55e00"),
        "m-1.5-4.5h3v3h3v3h-3v3h-3v-3h-3v-3h3z",
    ),
];
/// The style of a theoretical curve: wider than the measured line, so both show where they
/// coincide.
const DASHED: &str = r#"stroke-width="7" stroke-dasharray="4 3""#;
/// The style of a second theoretical curve.
const DOTTED: &str = r#"stroke-width="2" stroke-dasharray="2 3""#;
/// A function that returns a point's predicted value and its formula, if it has one.
type Prediction = fn(&Point) -> Option<(f64, &'static str)>;
/// The theoretical curves, each with its colour and style.
const CURVES: [(Prediction, Ink, &str); 2] = [
    (|point| Some((point.theory?, point.formula)), EDGE, DASHED),
    (|point| point.second_theory, MUTED, DOTTED),
];
const BAND_OPACITY: f64 = 0.18;

/// The position of the plot, and the scales of its axes.
struct Frame {
    top: f64,
    bottom: f64,
    /// The values at the bottom and at the top.
    range: (f64, f64),
    /// The position of each value of the first field.
    xs: Vec<f64>,
    is_numeric: bool,
}

impl Frame {
    fn y(&self, value: f64) -> f64 {
        let (min, max) = self.range;
        self.bottom - (value - min) / (max - min) * (self.bottom - self.top)
    }

    /// Returns the y coordinate of a point. A point without a value lies on the axis.
    fn height(&self, point: &Point) -> f64 {
        point.value.map_or(self.bottom, |value| self.y(value))
    }

    /// Returns an SVG path through the values, with a gap wherever one is missing.
    fn path(&self, values: impl Iterator<Item = Option<f64>>) -> String {
        let mut path = String::new();
        let mut is_joined = false;
        for (x, value) in self.xs.iter().zip(values) {
            if let Some(y) = value.map(|value| self.y(value)) {
                path += &if is_joined {
                    format!("L{x:.1} {y:.1}")
                } else {
                    format!("M{x:.1} {y:.1}")
                };
            }
            is_joined = value.is_some();
        }
        path
    }
}

/// Draws the chart, and returns the position of each cell.
pub(super) fn draw(figure: &Figure<'_>, canvas: &mut Canvas) -> Vec<(f64, f64)> {
    figure.heading(canvas);
    legend(figure, canvas);
    let frame = axes(figure, canvas);
    let series_count = figure.second().map_or(1, |second| second.values.len());
    // The points are ordered by the first field, so each series takes every `series_count`th point.
    let series = |index| {
        figure
            .points
            .iter()
            .skip(index)
            .step_by(series_count)
            .collect()
    };
    let series: Vec<Vec<&Point>> = (0..series_count).map(series).collect();
    // Draw from back to front: the bands, the predictions and the measured lines.
    for (points, (ink, _)) in series.iter().zip(SERIES) {
        band(canvas, &frame, points, ink);
    }
    for points in &series {
        for (predict, ink, style) in CURVES {
            let path = curve(&frame, points, predict);
            if !path.is_empty() {
                canvas.stroke(&path, ink, style);
            }
        }
    }
    for (points, (ink, marker)) in series.iter().zip(SERIES) {
        line(canvas, &frame, points, ink, marker);
    }
    let place = |(cell, point)| (frame.xs[cell / series_count], frame.height(point));
    figure.points.iter().enumerate().map(place).collect()
}

fn legend(figure: &Figure<'_>, canvas: &mut Canvas) {
    let seeds = figure.sweep.seeds();
    let is_share = figure.metric.name == VIOLATIONS.name;
    let description = if is_share {
        t!("of {seeds:# seed|# seeds}", seeds)
    } else {
        t!("median of {seeds:# seed|# seeds}", seeds)
    };
    let names = match figure.second() {
        Some(second) => {
            canvas.caption(&format!("{}:", second.field.label()));
            labels(second)
        }
        None => vec![description.clone()],
    };
    for (name, (ink, marker)) in names.iter().zip(SERIES) {
        let (x, y) = canvas.key(name);
        canvas.stroke(&format!("M{} {y}h18", x - 9.0), ink, r#"stroke-width="2""#);
        canvas.fill(&format!("M{x} {y}{marker}"), ink, 1.0);
    }
    if figure.second().is_some() {
        canvas.caption(&description);
    }
    if !is_share && seeds > 1 {
        let (x, y) = canvas.key(t!("10th to 90th percentile"));
        canvas.fill(&format!("M{x} {y}m-9-5h18v10h-18z"), ACCENT, BAND_OPACITY);
    }
    for (predict, ink, style) in CURVES {
        let predicted = figure.points.iter().filter_map(predict);
        for formula in predicted
            .map(|(_, formula)| formula)
            .collect::<BTreeSet<_>>()
        {
            let (x, y) = match formula {
                "" => canvas.key(t!("closed form")),
                _ => canvas.key(&format!("{}: {formula}", t!("closed form"))),
            };
            canvas.stroke(&format!("M{} {y}h18", x - 9.0), ink, style);
        }
    }
    figure.mark_keys(canvas);
}

/// Chooses the vertical scale, draws both axes and the grid, and returns the resulting frame.
fn axes(figure: &Figure<'_>, canvas: &mut Canvas) -> Frame {
    let values = figure.points.iter().flat_map(|point| {
        let band = point.band.into_iter().flatten();
        let second = point.second_theory.map(|(value, _)| value);
        band.chain(point.value).chain(point.theory).chain(second)
    });
    // The range always includes 0, and ends at 1 if all values are 0.
    let (min, max) = values.fold((0.0, 0.0), |(a, b), value| (value.min(a), value.max(b)));
    let max = if max > 0.0 || min < 0.0 { max } else { 1.0 };
    let factor = figure.factor();
    let top = canvas.top();
    let bottom = figure.size.1 - 42.0;
    // Aim for a tick about every 40 pixels.
    let max_ticks = ((bottom - top) / 40.0).clamp(2.0, 7.0);
    let ticks = ticks(min * factor, max * factor, max_ticks);
    let left = ticks
        .iter()
        .map(|tick| width_of(&tick.1))
        .fold(0.0, f64::max)
        + 12.0;
    let first = &figure.sweep.varied()[0];
    let right = figure.size.0 - 4.0;
    let positions = positions(first);
    let x = |at: f64| left + at * (right - left);
    let frame = Frame {
        top,
        bottom,
        range: (ticks[0].0 / factor, ticks[ticks.len() - 1].0 / factor),
        xs: positions.of_values.iter().copied().map(x).collect(),
        is_numeric: positions.is_numeric,
    };
    for (value, label) in &ticks {
        let y = frame.y(value / factor);
        let ink = if *value == 0.0 { EDGE } else { LINE };
        canvas.stroke(&format!("M{left:.1} {y:.1}H{right:.1}"), ink, "");
        canvas.text((left - 6.0, y + 4.0), r#"text-anchor="end""#, MUTED, label);
    }
    // Mark the value that the base scenario has, except at a target size.
    if let Some(x) = positions.own.filter(|_| figure.target.is_none()).map(x) {
        let name = t!("this scenario");
        let path = format!("M{x:.1} {top:.1}V{bottom:.1}");
        canvas.stroke(&path, EDGE, r#"stroke-dasharray="2 3""#);
        let half = width_of(name) / 2.0;
        let at = (x.min(right - half).max(left + half), top - 7.0);
        canvas.text(at, r#"text-anchor="middle""#, MUTED, name);
    }
    canvas.x_axis(first, &frame.xs, bottom);
    frame
}

/// Draws the spread across seeds: a band between neighbouring points, or a bar at an isolated
/// point.
fn band(canvas: &mut Canvas, frame: &Frame, points: &[&Point], ink: Ink) {
    let ends = |index: usize| Some(points.get(index)?.band?.map(|band| frame.y(band)));
    let mut path = String::new();
    for (index, x) in frame.xs.iter().enumerate() {
        let Some([low, high]) = ends(index) else {
            continue;
        };
        let is_first = index.checked_sub(1).and_then(ends).is_none();
        match ends(index + 1).filter(|_| frame.is_numeric) {
            Some([next_low, next_high]) => {
                let next = frame.xs[index + 1];
                path +=
                    &format!("M{x:.1} {low:.1}V{high:.1}L{next:.1} {next_high:.1}V{next_low:.1}z");
            }
            None if is_first || !frame.is_numeric => {
                path += &format!("M{:.1} {low:.1}V{high:.1}h12V{low:.1}z", x - 6.0);
            }
            None => {}
        }
    }
    canvas.fill(&path, ink, BAND_OPACITY);
}

/// Draws one series: the line through its medians, its markers, and the marks of any problems.
fn line(canvas: &mut Canvas, frame: &Frame, points: &[&Point], ink: Ink, marker: &str) {
    if frame.is_numeric {
        let medians = frame.path(points.iter().map(|point| point.value));
        canvas.stroke(&medians, ink, r#"stroke-width="2""#);
    }
    // A line with more than 60 points gets no markers.
    let is_sparse = frame.xs.len() <= 60 || !frame.is_numeric;
    for (x, point) in frame.xs.iter().zip(points) {
        let y = frame.height(point);
        if point.value.is_some() && is_sparse {
            canvas.fill(&format!("M{x:.1} {y:.1}{marker}"), ink, 1.0);
        }
        let marks = [
            (ProblemMark::Missing, 0.0),
            (ProblemMark::Rejected, 0.0),
            (ProblemMark::Violation, 11.0),
            (ProblemMark::CutShort, -11.0),
        ];
        for (mark, above) in marks.into_iter().filter(|(mark, _)| mark.fits(point)) {
            mark.draw(canvas, (*x, y - above));
        }
    }
}

/// Returns the SVG path of a series' predictions. A point without a neighbour gets a short dash.
fn curve(frame: &Frame, points: &[&Point], predict: Prediction) -> String {
    let predicted = |point: &&Point| predict(point).map(|(value, _)| value);
    let mut theory = frame.path(points.iter().map(predicted));
    for (index, (x, point)) in frame.xs.iter().zip(points).enumerate() {
        let near = &points[index.saturating_sub(1)..points.len().min(index + 2)];
        let is_alone = near.iter().filter_map(predicted).count() == 1;
        if let Some(value) = predicted(point)
            && is_alone
        {
            theory += &format!("M{:.1} {:.1}h23", x - 11.5, frame.y(value));
        }
    }
    theory
}
