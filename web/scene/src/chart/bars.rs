//! Draws horizontal bar charts, either stacked or grouped. Small whole counts are drawn as one
//! square per unit.

use super::{Frame, block, legend, number, row_labels, ticks, x_tick};
use crate::Scene;
use quorumscope_engine::declarations::chart::Bars;

/// The side of a unit square, and the distance from one square to the next, in pixels.
const SQUARE: (f32, f32) = (9.0, 12.0);

/// Returns the length of the longest bar, in the chart's units.
pub(super) fn longest(shape: &Bars) -> f64 {
    let length = |values: &Vec<f64>| {
        if shape.stacked {
            values.iter().sum::<f64>()
        } else {
            values.iter().copied().fold(0.0, f64::max)
        }
    };
    shape
        .rows
        .iter()
        .map(|(_, values)| length(values))
        .fold(0.0, f64::max)
}

/// Draws a bar chart with its legend, value axis and row labels.
pub(super) fn draw(scene: &mut Scene, shape: &Bars, frame: Frame) {
    legend(scene, &shape.keys, frame);
    let max = frame.axes.x;
    let row_height = frame.row(0, shape.rows.len()).1;
    // Draw integer counts as unit squares if they all fit.
    let mut values = shape.rows.iter().flat_map(|(_, values)| values);
    let are_counts = shape.stacked && values.all(|value| value.fract() == 0.0);
    let as_squares =
        are_counts && max as f32 * SQUARE.1 <= frame.width() && row_height >= SQUARE.0 + 1.0;
    // Empty bars need no axis.
    if !as_squares && (max > 1.0 || longest(shape) > 0.0) {
        value_axis(scene, max, frame);
    }
    for (index, (_, values)) in shape.rows.iter().enumerate() {
        let (top, row_height) = frame.row(index, shape.rows.len());
        match (as_squares, shape.stacked) {
            (true, _) => unit_squares(scene, shape, values, square_top(top, row_height), frame),
            (_, true) => stacked(scene, shape, values, top, row_height, max, frame),
            _ => grouped(scene, shape, values, top, row_height, max, frame),
        }
    }
    row_labels(scene, shape.rows.iter().map(|(head, _)| head), frame);
}

fn square_top(top: f32, height: f32) -> f32 {
    top + (height - SQUARE.0) / 2.0
}

/// Draws the value axis.
fn value_axis(scene: &mut Scene, max: f64, frame: Frame) {
    for tick in ticks(max, 4) {
        x_tick(scene, frame.x(tick, max), number(tick), frame);
    }
}

/// Draws a bar as unit squares.
fn unit_squares(scene: &mut Scene, shape: &Bars, values: &[f64], top: f32, frame: Frame) {
    let mut left = frame.left + 2.0;
    for (key, value) in shape.keys.iter().zip(values) {
        for _ in 0..*value as usize {
            block(scene, (left, top), (SQUARE.0, SQUARE.0), key.style);
            left += SQUARE.1;
        }
    }
}

/// Draws a stacked bar.
fn stacked(
    scene: &mut Scene,
    shape: &Bars,
    values: &[f64],
    top: f32,
    height: f32,
    max: f64,
    frame: Frame,
) {
    let mut left = frame.left;
    let gap = (height * 0.15).min(3.0);
    for (key, value) in shape
        .keys
        .iter()
        .zip(values)
        .filter(|(_, value)| **value > 0.0)
    {
        let width = frame.width() * (value / max) as f32;
        block(
            scene,
            (left, top + gap),
            (width, height - 2.0 * gap),
            key.style,
        );
        left += width;
    }
}

/// Draws a group of bars, one per series.
fn grouped(
    scene: &mut Scene,
    shape: &Bars,
    values: &[f64],
    top: f32,
    height: f32,
    max: f64,
    frame: Frame,
) {
    let thickness = (height - 3.0).max(1.0) / values.len().max(1) as f32;
    let mut top = top + 1.5;
    for (key, value) in shape.keys.iter().zip(values) {
        let width = frame.width() * (value / max) as f32;
        block(
            scene,
            (frame.left, top),
            (width, thickness - 0.5),
            key.style,
        );
        top += thickness;
    }
}
