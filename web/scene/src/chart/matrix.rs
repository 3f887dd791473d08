//! Draws matrix charts: a grid of cells, each coloured by its state, with separators between groups
//! of rows.
//!
//! Large cells are drawn as separate blocks. Small cells merge into one area per state. A row or
//! column that has lost all its cells is marked in red, so that it does not look like a gap.

use super::{
    Frame, SMALL, block, fill_area, fits_bold, label_block, legend, margin_text, rectangle,
    row_labels, text_width,
};
use crate::geometry::{at, rect};
use crate::{Align, Ink, Scene};
use quorumscope_engine::declarations::chart::Matrix;
use quorumscope_engine::t;

pub(super) const MAX_CELL_WIDTH: f32 = 190.0;
/// In a matrix with up to this many columns, each cell is labelled with its state.
const MAX_LABELLED_COLUMNS: usize = 4;
/// Cells smaller than this many pixels are drawn without gaps, which would make a moiré pattern.
const DENSE: f32 = 8.0;

/// Draws the legend, the cells, the separators and the labels of a matrix.
pub(super) fn draw(scene: &mut Scene, shape: &Matrix, frame: Frame) {
    legend(scene, shape.states, frame);
    let pitch = frame.width() / shape.columns.len().max(1) as f32;
    let is_dense = frame.row(0, shape.rows.len()).1.min(pitch) < DENSE;
    if is_dense {
        areas(scene, shape, pitch, frame);
    } else {
        cells(scene, shape, pitch, frame);
    }
    // Draw a separator wherever two neighbouring rows belong to different groups.
    for (index, pair) in shape.rows.windows(2).enumerate() {
        if pair[0].0.group != pair[1].0.group {
            let y = frame.row(index + 1, shape.rows.len()).0.round();
            let end = at(frame.right, y);
            // Staggered labels leave no gap for the line.
            let start = if frame.stagger > 0.0 { frame.left } else { 8.0 };
            if is_dense {
                scene.line(at(frame.left, y), end, Ink::Paper, 2.0)
            } else {
                scene.line(at(start, y), end, Ink::Edge, 1.0).dashed()
            };
        }
    }
    column_labels(scene, shape, pitch, frame);
    row_labels(scene, shape.rows.iter().map(|(head, _)| head), frame);
}

/// Draws a block for each cell that has a state.
fn cells(scene: &mut Scene, shape: &Matrix, pitch: f32, frame: Frame) {
    for (index, (_, states)) in shape.rows.iter().enumerate() {
        let (top, height) = frame.row(index, shape.rows.len());
        let gap = (height.min(pitch) * 0.12).min(2.0);
        let size = (pitch - 2.0 * gap, height - 2.0 * gap);
        for (column, state) in states.iter().enumerate() {
            let Some(key) = state.map(|state| shape.states[usize::from(state)]) else {
                continue;
            };
            let left = frame.left + pitch * column as f32;
            block(scene, (left + gap, top + gap), size, key.style);
            if states.len() <= MAX_LABELLED_COLUMNS {
                let middle = at(left + pitch / 2.0, top + height / 2.0);
                label_block(scene, t(key.name), middle, size, key.style);
            }
        }
    }
}

/// Draws one path per state, so that no seams show between cells at any zoom.
fn areas(scene: &mut Scene, shape: &Matrix, pitch: f32, frame: Frame) {
    let mut outlines = vec![Vec::new(); shape.states.len()];
    let is_empty = |states: &[Option<u8>]| states.iter().all(Option::is_none);
    let empty_rows = shape.rows.iter().filter(|(_, row)| is_empty(row)).count();
    for (index, (_, states)) in shape.rows.iter().enumerate() {
        let (top, height) = frame.row(index, shape.rows.len());
        // Tint an empty row red if most rows have cells, because it would otherwise look like a
        // gap.
        if 2 * empty_rows < shape.rows.len() && is_empty(states) {
            let band = rectangle((frame.left, top), (frame.width(), height));
            scene.path(band, Some(Ink::Bad), None).faded(0.3);
        }
        // Neighbouring cells in the same state become one rectangle.
        let mut left = frame.left;
        for run in states.chunk_by(|a, b| a == b) {
            let width = pitch * run.len() as f32;
            if let Some(state) = run[0] {
                outlines[usize::from(state)].extend(rectangle((left, top), (width, height)));
            }
            left += width;
        }
    }
    for (key, outline) in shape.states.iter().zip(outlines) {
        fill_area(scene, outline, key.style);
    }
}

/// Marks a column that has lost all its cells, which would otherwise look like a gap. `x` is the
/// column's centre.
fn lost_column(scene: &mut Scene, x: f32, pitch: f32, frame: Frame) {
    let w = pitch - 4.0;
    let h = frame.bottom - frame.top - 2.0;
    let area = rect(x - w / 2.0, frame.top + 1.0, w, h);
    scene
        .rounded_rect(area, 3.0, Some(Ink::BadWash), Some((Ink::Bad, 1.25)))
        .dashed();
    if fits_bold(t!("lost"), w) {
        scene.bold(area.center(), t!("lost"), SMALL, Ink::Bad);
    }
}

/// Draws the column names where they fit. A column that is lost or has a note also gets a warning
/// triangle.
fn column_labels(scene: &mut Scene, shape: &Matrix, pitch: f32, frame: Frame) {
    let widths = shape.columns.iter().map(|column| text_width(&column.name));
    // Only every `stride`-th column is named, so that the names do not overlap.
    let stride = ((widths.fold(0.0, f32::max) + 6.0) / pitch).ceil().max(1.0) as usize;
    let mut last_warning_x = f32::MIN;
    for (index, column) in shape.columns.iter().enumerate() {
        let x = frame.left + pitch * (index as f32 + 0.5);
        let ink = match column.note.as_str() {
            _ if column.is_lost => Ink::Bad,
            "" => Ink::Muted,
            _ => Ink::Warn,
        };
        let mut cells = shape.rows.iter().filter_map(|(_, row)| row.get(index));
        if ink == Ink::Bad && pitch >= DENSE && cells.all(Option::is_none) {
            lost_column(scene, x, pitch, frame);
        } else if ink == Ink::Bad || ink == Ink::Warn && x - last_warning_x >= DENSE {
            // A warning too close to the previous triangle is skipped, but a loss is always marked.
            last_warning_x = x;
            let triangle = [(-1.0, 0.7), (1.0, 0.7), (0.0, -0.9)];
            scene.polygon(at(x, frame.bottom + 3.0), 3.5, &triangle, Some(ink), None);
        }
        if index.is_multiple_of(stride) && x + text_width(&column.name) / 2.0 <= frame.right + 3.0 {
            let anchor = at(x, frame.bottom + 13.0);
            // When one name stands for many narrow columns, its colour must not suggest their
            // state.
            let ink = if stride > 1 && pitch < DENSE {
                Ink::Muted
            } else {
                ink
            };
            scene.text(anchor, column.name.as_str(), SMALL, ink, Align::Middle);
        }
    }
    margin_text(scene, t(shape.of.1), frame.bottom + 13.0, Ink::Muted, frame);
}
