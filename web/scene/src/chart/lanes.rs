//! Draws Gantt charts: one lane per row, with a bar for each interval of time.
//!
//! Intervals that overlap in time are stacked in layers within their lane. When there are so many
//! rows that each is only a few pixels high, the bars merge into plain areas without labels.

use super::{Frame, block, fill_area, label_block, legend, rectangle, row_labels, x_axis};
use crate::geometry::at;
use crate::measure::SMALL;
use crate::{Ink, Scene};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::chart::{Lanes, Look, Piece};
use quorumscope_engine::declarations::metric::Unit;
use std::cmp::Reverse;

/// The minimum width of a bar, which keeps short intervals visible.
const MIN_BAR_WIDTH: f32 = 1.5;
const MAX_BAR_HEIGHT: f32 = 26.0;
/// The minimum height of a bar that can hold a label.
const LABELLED_HEIGHT: f32 = SMALL + 0.5;
/// How much of a bar's height must show beside a bar that covers it.
const MIN_OFFSET: f32 = 2.5;
/// Rows lower than this many pixels are drawn without gaps, which would make a moiré pattern.
const DENSE: f32 = 4.0;
/// The minimum width and height of a failure in dense rows, so that it stays visible.
const MIN_FAILURE_SIZE: f32 = 2.5;

pub(super) fn draw(scene: &mut Scene, shape: &Lanes, frame: Frame) {
    legend(scene, shape.states, frame);
    x_axis(scene, frame.axes.x, Unit::Ms, frame);
    if frame.row(0, shape.rows.len()).1 < DENSE {
        areas(scene, shape, frame);
    } else {
        (0..shape.rows.len()).for_each(|index| lane(scene, shape, index, frame));
    }
    row_labels(scene, shape.rows.iter().map(|(head, _)| head), frame);
}

/// Returns the x coordinates of an interval's ends.
fn ends(interval: &Piece, frame: Frame) -> (f32, f32) {
    let x = |time: Time| frame.x(time.ms(), frame.axes.x);
    (x(interval.from), x(interval.to))
}

/// Draws dense rows as one path for each state, with failures on top of the others.
fn areas(scene: &mut Scene, shape: &Lanes, frame: Frame) {
    let mut outlines = vec![Vec::new(); shape.states.len()];
    for (index, (_, intervals)) in shape.rows.iter().enumerate() {
        let (top, height) = frame.row(index, shape.rows.len());
        for interval in intervals {
            let state = usize::from(interval.state);
            let (left, right) = ends(interval, frame);
            let min_size = match shape.states[state].style {
                Look::Bad => (MIN_FAILURE_SIZE, MIN_FAILURE_SIZE),
                _ => (MIN_BAR_WIDTH, 0.0),
            };
            let size = ((right - left).max(min_size.0), height.max(min_size.1));
            outlines[state].extend(rectangle((left, top), size));
        }
    }
    let mut failures = Vec::new();
    for (key, outline) in shape.states.iter().zip(outlines) {
        match key.style {
            Look::Bad => failures.extend(outline),
            Look::Good => {
                scene.path(outline, Some(Ink::Good), None).faded(0.3);
            }
            look => fill_area(scene, outline, look),
        }
    }
    fill_area(scene, failures, Look::Bad);
}

/// Returns the height of a bar, and the vertical offset between layers, for `count` layers in
/// `room` pixels. The layers overlap if that makes the bars high enough for labels.
fn stacking(room: f32, count: usize) -> (f32, f32) {
    let even_height = (room / count.max(1) as f32).min(MAX_BAR_HEIGHT);
    let overlap_offset = (room - LABELLED_HEIGHT) / (count.max(2) - 1) as f32;
    if even_height < LABELLED_HEIGHT && overlap_offset >= MIN_OFFSET {
        (LABELLED_HEIGHT, overlap_offset)
    } else {
        (even_height, even_height)
    }
}

/// Draws the intervals of one row.
fn lane(scene: &mut Scene, shape: &Lanes, row: usize, frame: Frame) {
    let (top, row_height) = frame.row(row, shape.rows.len());
    let intervals = &shape.rows[row].1;
    let (layers, layer_count) = layers(intervals);
    let (height, layer_offset) = stacking(row_height - 2.0, layer_count);
    // Centre the stack of layers in the row.
    let top = top + (row_height - height - layer_offset * (layer_count as f32 - 1.0)) / 2.0;
    let mut bars: Vec<(usize, &Piece)> = layers.into_iter().zip(intervals).collect();
    // Short bars come last, so that long ones do not cover them.
    bars.sort_by_key(|(_, interval)| Reverse(interval.to.since(interval.from)));
    for (index, (layer, interval)) in bars.iter().enumerate() {
        let (left, right) = ends(interval, frame);
        let top = top + layer_offset * *layer as f32;
        let look = shape.states[usize::from(interval.state)].style;
        let size = ((right - left - 0.5).max(MIN_BAR_WIDTH), height - 0.5);
        let mut label_span = (left, right);
        // Overlapping bars get a rim in the background colour, and the label moves to the part that
        // no later bar covers.
        if layer_offset < height {
            let edge = Some((Ink::Paper, 1.0));
            scene.path(rectangle((left, top), size), Some(Ink::Paper), edge);
            if size.0 > SMALL {
                let later_spans = bars[index + 1..]
                    .iter()
                    .map(|(_, later)| ends(later, frame));
                label_span = later_spans.fold(label_span, uncovered);
            }
        }
        block(scene, (left, top), size, look);
        let middle = at(label_span.0.midpoint(label_span.1), top + height / 2.0);
        // If the name does not fit, try the part before its first comma.
        let short_name = interval.name.split(',').next();
        let mut label = |name| {
            label_block(
                scene,
                name,
                middle,
                (label_span.1 - label_span.0, size.1),
                look,
            )
        };
        let has_label = label(interval.name.as_str()) || short_name.is_some_and(label);
        // Shorten ticks under a label, so that they do not cross the text.
        let tick_top = if has_label {
            middle.y + SMALL / 2.0
        } else {
            top
        };
        let bottom = top + size.1;
        for tick in &interval.ticks {
            let x = frame.x(tick.ms(), frame.axes.x);
            scene.line(
                at(x, tick_top.min(bottom - 2.0)),
                at(x, bottom),
                Ink::Paper,
                1.5,
            );
        }
    }
}

/// Returns the wider of the two parts of `span` that lie to the left and right of `cover`.
fn uncovered(span: (f32, f32), cover: (f32, f32)) -> (f32, f32) {
    let (left, right) = span;
    if cover.0 - left > right - cover.1 {
        (left, right.min(cover.0))
    } else {
        (left.max(cover.1), right)
    }
}

/// Assigns overlapping intervals to different layers. Returns the layer of each interval, and the
/// number of layers.
fn layers(intervals: &[Piece]) -> (Vec<usize>, usize) {
    let mut order: Vec<usize> = (0..intervals.len()).collect();
    order.sort_by_key(|index| intervals[*index].from);
    let mut layer_of = vec![0; intervals.len()];
    let mut layer_ends = Vec::<Time>::new();
    // Each interval takes the first layer that is free at its start, or else a new layer.
    for index in order {
        let interval = &intervals[index];
        let free_layer = layer_ends.iter().position(|end| *end <= interval.from);
        let layer = free_layer.unwrap_or(layer_ends.len());
        match free_layer {
            Some(layer) => layer_ends[layer] = interval.to,
            None => layer_ends.push(interval.to),
        }
        layer_of[index] = layer;
    }
    (layer_of, layer_ends.len())
}
