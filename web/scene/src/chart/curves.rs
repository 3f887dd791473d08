//! Draws line charts, on a linear or logarithmic scale.
//!
//! Each curve is labelled at its right end, in its own colour. If the names are too wide for the
//! right margin, the chart gets a legend instead. A chart can also have vertical markers, and a
//! curve that compares a few runs shows each run as a dot.

use super::compared::AxisRanges;
use super::frame::{MAX_MARGIN, SWATCH};
use super::{Frame, SMALL, clipped, ink, legend_label, margin_text, number, ticks, x_axis};
use crate::geometry::{Point, at};
use crate::text::quantity;
use crate::{Align, Ink, Scene, Seg};
use quorumscope_engine::base::sorted::insertion_sort_by_key;
use quorumscope_engine::declarations::chart::{Curve, Curves, Stroke};
use quorumscope_engine::declarations::metric::Unit;
use quorumscope_engine::t;

/// Draws the axes, the curves, the markers and the names of the curves.
pub(super) fn draw(scene: &mut Scene, shape: &Curves, frame: Frame) {
    let x_max = frame.axes.x;
    let scale = Scale::of(shape, frame.axes);
    x_axis(scene, x_max, shape.x.unit, frame);
    y_axis(scene, shape, scale, frame);
    let mut end_heights = Vec::new();
    for curve in &shape.curves {
        if let Some(end) = draw_curve(scene, curve, x_max, scale, frame) {
            end_heights.push((end, curve));
        }
    }
    draw_markers(scene, shape, x_max, frame);
    draw_points(scene, shape, x_max, scale, frame);
    let legend_names = legend(shape, frame.outer_width);
    if legend_names.is_empty() {
        return end_labels(scene, shape, end_heights, frame);
    }
    for (curve, anchor) in named(shape).zip(frame.legend(&legend_names)) {
        let end = anchor.offset(SWATCH - 4.0, 0.0);
        let sample = scene.line(anchor, end, ink(curve.key.style), 1.75);
        if curve.stroke == Stroke::Theory {
            sample.dashed();
        }
        legend_label(scene, anchor, t(curve.key.name));
    }
}

/// Returns the curves that get a label. A theoretical curve gets none if a measured curve has the
/// same key.
fn named(shape: &Curves) -> impl Iterator<Item = &Curve> {
    shape.curves.iter().filter(|curve| {
        let is_measured_twin =
            |other: &Curve| other.key == curve.key && other.stroke != Stroke::Theory;
        let is_named = curve.stroke != Stroke::Theory || !shape.curves.iter().any(is_measured_twin);
        // The marked run has its name beside its dot.
        is_named && shape.marked_run() != Some(*curve)
    })
}

/// Returns the width of the widest label on the vertical axis.
pub(super) fn left_margin(shape: &Curves, axes: AxisRanges) -> f32 {
    let ticks = Scale::of(shape, axes).ticks().into_iter();
    ticks
        .map(|tick| super::text_width(&tick_label(shape, tick)))
        .fold(0.0, f32::max)
}

/// Returns the width of the widest curve name, or 0 if the names are too wide for the margin and
/// need a legend.
pub(super) fn right_margin(shape: &Curves, width: f32) -> f32 {
    let names = named(shape).map(|curve| super::text_width(t(curve.key.name)));
    let names = names.fold(0.0, f32::max);
    // The frame adds 9 px of padding to the widest label.
    if names + 9.0 <= width * MAX_MARGIN {
        names
    } else {
        0.0
    }
}

/// Returns the entries of the legend. The list is empty if the labels fit beside the curves' ends.
pub(super) fn legend(shape: &Curves, width: f32) -> Vec<&'static str> {
    if right_margin(shape, width) > 0.0 {
        Vec::new()
    } else {
        named(shape).map(|curve| t(curve.key.name)).collect()
    }
}

/// Formats a tick of the y axis.
fn tick_label(shape: &Curves, tick: f64) -> String {
    match shape.y.unit {
        Unit::Share => format!("{} %", number(tick * 100.0)),
        Unit::Ms if tick > 0.0 && shape.runs().is_some() => quantity(Unit::Ms, tick),
        _ if tick < 0.0 => format!("−{}", number(-tick)),
        _ => number(tick),
    }
}

/// The vertical scale, which maps values to heights.
#[derive(Clone, Copy)]
struct Scale {
    /// The minimum of a logarithmic scale, or `None` if the scale is linear.
    min: Option<f64>,
    /// The minimum of a linear scale.
    low: f64,
    max: f64,
}

impl Scale {
    fn of(shape: &Curves, axes: AxisRanges) -> Self {
        // A logarithmic scale starts at a power of ten, and ignores values more than nine decades
        // below the maximum.
        let min = axes.min_positive.max(axes.y / 1e9);
        let max = axes.y;
        let min = 10.0_f64.powf(min.log10().floor());
        Self {
            min: shape.logarithmic.then_some(min),
            low: axes.min_y,
            max,
        }
    }

    /// Returns the y coordinate of a value.
    fn y(self, value: f64, frame: Frame) -> f32 {
        let fraction = match self.min {
            Some(min) => (value.max(min) / min).log10() / (self.max / min).log10().max(1e-9),
            None => (value - self.low) / (self.max - self.low),
        };
        frame.bottom - frame.height() * fraction as f32
    }

    /// Returns the values that get a tick: round steps on both sides of zero on a linear scale, or
    /// powers of ten on a logarithmic one.
    fn ticks(self) -> Vec<f64> {
        let Some(min) = self.min else {
            let mut linear_ticks = ticks(self.max - self.low, 3);
            let negative_ticks = Vec::from_iter(
                linear_ticks[1..]
                    .iter()
                    .map(|tick| -tick)
                    .filter(|tick| *tick >= self.low),
            );
            linear_ticks.retain(|tick| *tick <= self.max * 1.001);
            linear_ticks.extend(negative_ticks);
            return linear_ticks;
        };
        let decades = (self.max / min).log10().floor() as i32;
        // Skip decades so that the axis has at most four ticks.
        let stride = decades / 4 + 1;
        let ticks = (0..=decades / stride).map(|step| min * 10.0_f64.powi(step * stride));
        ticks.collect()
    }
}

/// Draws the y axis and its title.
fn y_axis(scene: &mut Scene, shape: &Curves, scale: Scale, frame: Frame) {
    for tick in scale.ticks() {
        let y = scale.y(tick, frame);
        scene
            .line(at(frame.left, y), at(frame.right, y), Ink::Line, 1.0)
            .faded(0.7);
        let text = tick_label(shape, tick);
        scene.text(at(frame.left - 6.0, y), text, SMALL, Ink::Muted, Align::End);
    }
    scene.text(
        at(frame.left, frame.top - 11.0),
        clipped(t(shape.y.title), frame.outer_width - frame.left - 2.0),
        SMALL,
        Ink::Muted,
        Align::Start,
    );
}

/// Draws a curve, and returns the y coordinate of its last point, or `None` if the curve is empty.
fn draw_curve(
    scene: &mut Scene,
    curve: &Curve,
    x_max: f64,
    scale: Scale,
    frame: Frame,
) -> Option<f32> {
    let mut segs: Vec<Seg> = Vec::with_capacity(curve.points.len() * 2);
    let mut last_y = None;
    for (x, y) in &curve.points {
        let point = at(frame.x(*x, x_max), scale.y(*y, frame));
        match last_y {
            None => segs.push(Seg::Move(point)),
            Some(previous_y) if curve.stroke == Stroke::Steps => {
                segs.push(Seg::Line(at(point.x, previous_y)));
                segs.push(Seg::Line(point));
            }
            Some(_) => segs.push(Seg::Line(point)),
        }
        last_y = Some(point.y);
    }
    let is_theory = curve.stroke == Stroke::Theory;
    let mark = scene.path(segs, None, Some((ink(curve.key.style), 1.75)));
    if is_theory {
        mark.dashed();
    }
    last_y
}

/// A dot that stands for one run on a curve.
struct Dot {
    point: Point,
    text: String,
    /// Whether the dot lies on the marker's line.
    is_marked: bool,
    /// Whether the dot stands for the run on the stage.
    is_present: bool,
}

/// Draws each run as a dot, labelled with its value where there is room. Does nothing unless the
/// curve compares a few runs and marks one of them.
fn draw_points(scene: &mut Scene, shape: &Curves, x_max: f64, scale: Scale, frame: Frame) {
    let Some(points) = shape.runs() else {
        return;
    };
    let is_marked = |x: f64| x.total_cmp(&shape.marks[0].0).is_eq();
    let mut dots = Vec::from_iter(points.iter().map(|&(x, y)| Dot {
        point: at(frame.x(x, x_max), scale.y(y, frame)),
        text: quantity(shape.y.unit, y),
        is_marked: is_marked(x),
        is_present: is_marked(x) && shape.marked_run().is_none(),
    }));
    if let Some(run) = shape.marked_run()
        && let Some(&(x, y)) = run.points.first()
    {
        let text = format!("{}: {}", t(run.key.name), quantity(shape.y.unit, y));
        // The marked run goes first, so that its label never has to give way to another.
        dots.insert(
            0,
            Dot {
                point: at(frame.x(x, x_max), scale.y(y, frame)),
                text,
                is_marked: true,
                is_present: true,
            },
        );
    }
    let mut placed_labels: Vec<(Point, f32)> = Vec::new();
    for dot in dots {
        let Dot { point, text, .. } = dot;
        let (radius, colour) = if dot.is_present {
            (5.5, Ink::Warn)
        } else {
            (3.5, ink(shape.curves[0].key.style))
        };
        scene.disc(point, radius, Some(colour), None);
        let half_width = super::text_width(&text) / 2.0;
        // A label keeps clear of the marker's line, of the axis and of the curve's name.
        let stands_aside = dot.is_marked || point.x - half_width < frame.left;
        let shift = if point.x + half_width > frame.right {
            -half_width - 4.0
        } else if !stands_aside {
            0.0
        } else if point.x + 2.0 * half_width + 6.0 > frame.right {
            -half_width - 6.0
        } else {
            half_width + 6.0
        };
        // The label stands above its dot, or below it near the top of the chart.
        let label_y = if point.y < frame.top + 30.0 {
            (point.y + 13.0).max(frame.top + 19.0)
        } else {
            point.y - 11.0
        };
        let label = at(point.x + shift, label_y);
        // A label that would touch an earlier label, or leave the picture, is left out.
        let is_clear = |(other, other_half_width): &(Point, f32)| {
            (label.x - other.x).abs() > half_width + other_half_width + 4.0
                || (label.y - other.y).abs() > 13.0
        };
        if label.x > half_width && placed_labels.iter().all(is_clear) {
            scene.text(label, text, SMALL, colour, Align::Middle);
            placed_labels.push((label, half_width));
        }
    }
}

/// Draws labelled vertical markers.
fn draw_markers(scene: &mut Scene, shape: &Curves, x_max: f64, frame: Frame) {
    // Track the horizontal spans that are taken on the line of marker labels, which the y axis
    // title shares.
    let mut occupied = vec![(0.0, frame.left + super::text_width(t(shape.y.title)) + 11.0)];
    // The horizontal span of the label that stands beside its line, if there is one.
    let mut side_label_span = 0.0..0.0;
    for (index, (position, name)) in shape.marks.iter().enumerate() {
        let line_x = frame.x(*position, x_max);
        let half_width = super::text_width(name) / 2.0;
        // With runs, their values leave no room inside the plot, so the label shifts sideways to
        // clear the axis title and the right edge.
        let label_x = match shape.runs() {
            Some(_) => line_x
                .max(occupied[0].1 + half_width + 1.0)
                .min(frame.outer_width - half_width - 1.0),
            None => line_x,
        };
        let is_free = occupied
            .iter()
            .all(|(left, right)| label_x + half_width < *left || label_x - half_width > *right);
        let has_label = is_free && label_x + half_width < frame.outer_width;
        // Skip an unlabelled line that passes through another line's label, because the label would
        // seem to name it.
        if !has_label && side_label_span.contains(&line_x) {
            continue;
        }
        let top = at(line_x, frame.top - 4.0);
        let bottom = at(line_x, frame.bottom);
        scene.line(top, bottom, Ink::Warn, 1.0).dashed();
        if has_label {
            scene.text(
                at(label_x, frame.top - 11.0),
                name.as_str(),
                SMALL,
                Ink::Warn,
                Align::Middle,
            );
            occupied.push((label_x - half_width - 4.0, label_x + half_width + 4.0));
        } else if index == 0 && label_x + 2.0 * half_width < frame.right {
            // The first marker is the most important, so its label moves below the axis title,
            // and below the curve's peak, which its halo would erase.
            side_label_span = label_x..label_x + 4.0 + 2.0 * half_width;
            scene.text(
                at(label_x + 4.0, frame.top + 12.0),
                name.as_str(),
                SMALL,
                Ink::Warn,
                Align::Start,
            );
        }
    }
}

/// Labels each curve at its end, shifting labels so that they do not overlap.
fn end_labels(scene: &mut Scene, shape: &Curves, mut ends: Vec<(f32, &Curve)>, frame: Frame) {
    const SPACING: f32 = 13.0;
    ends.retain(|(_, curve)| named(shape).any(|labelled| std::ptr::eq(labelled, *curve)));
    insertion_sort_by_key(&mut ends, |(y, _)| *y);
    let count = ends.len();
    // In a low chart, the labels also use the lines of the axis title and of the ticks.
    let first_y = frame.bottom + 2.0 * SPACING - SPACING * count as f32;
    let mut next_free_y = first_y.clamp(frame.top - 11.0, frame.top + 1.0);
    for (index, (y, curve)) in ends.into_iter().enumerate() {
        // A label stays level with its curve, unless it must clear the previous label or leave room
        // for the rest.
        let room_for_rest = SPACING * (count - index - 1) as f32;
        let y = y.min(frame.bottom - room_for_rest).max(next_free_y);
        next_free_y = y + SPACING;
        margin_text(scene, t(curve.key.name), y, ink(curve.key.style), frame);
    }
}
