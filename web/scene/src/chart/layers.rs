//! Draws the software layers of a cluster as textbooks do: machines side by side, above a network.
//!
//! The data is a matrix whose rows are called `layer`. Each column is a machine, and the last row
//! is the network. In a row of group 0, neighbouring cells in the same state merge into one
//! component, which spans their machines.

use super::{Frame, SMALL, fits_bold, row_labels, text_width};
use crate::geometry::{Rect, at, rect};
use crate::{Align, Ink, Scene};
use quorumscope_engine::declarations::chart::{Key, Look, Matrix};
use quorumscope_engine::t;

/// The height of a machine's name above its layers.
const NAME: f32 = 19.0;
/// The length of the cable between a machine and the network.
const CABLE: f32 = 8.0;

/// Returns whether a matrix describes software layers, and so is drawn by this module.
pub(super) fn is_stack(shape: &Matrix) -> bool {
    shape.of.0 == "layer"
}

/// Draws the machines, and over them the components of each layer.
pub(super) fn draw(scene: &mut Scene, shape: &Matrix, frame: Frame) {
    let row_count = shape.rows.len();
    let pitch = frame.width() / shape.columns.len().max(1) as f32;
    let gap = (pitch * 0.05).min(6.0);
    machines(scene, shape, pitch, gap, frame);
    for (index, (head, states)) in shape.rows.iter().enumerate() {
        let (top, height) = frame.row(index, row_count);
        // The last row is the network, which leaves room for the cables above it.
        let cable_room = if index + 1 == row_count { CABLE } else { 0.0 };
        let mut left = frame.left;
        for span in states.chunk_by(|one, next| head.group == 0 && one == next) {
            let width = pitch * span.len() as f32;
            let box_size = (
                (width - 4.0 * gap).max(1.0),
                (height - cable_room - 4.0).max(1.0),
            );
            if let Some(state) = span[0] {
                let bounds = rect(left + 2.0 * gap, top + cable_room, box_size.0, box_size.1);
                component(scene, bounds, shape.states[usize::from(state)]);
            }
            left += width;
        }
    }
    row_labels(scene, shape.rows.iter().map(|(head, _)| head), frame);
}

/// Draws each machine's outline, its name and its cable.
fn machines(scene: &mut Scene, shape: &Matrix, pitch: f32, gap: f32, frame: Frame) {
    let count = shape.rows.len();
    let top = frame.top - NAME;
    let bottom = frame.row(count.saturating_sub(1), count).0;
    for (index, machine) in shape.columns.iter().enumerate() {
        let left = frame.left + pitch * index as f32;
        let middle = left + pitch / 2.0;
        let outline = rect(left + gap, top, pitch - 2.0 * gap, bottom - top);
        scene.line(
            at(middle, bottom),
            at(middle, bottom + CABLE),
            Ink::Ink,
            2.0,
        );
        scene.rounded_rect(outline, 5.0, Some(Ink::Paper), Some((Ink::Edge, 1.0)));
        if fits_bold(&machine.name, pitch - 2.0) {
            scene.bold(
                at(middle, top + NAME / 2.0),
                machine.name.as_str(),
                SMALL,
                Ink::Ink,
            );
        }
    }
}

/// Draws a component as a box, with as much of its name as fits. A failed component with no room
/// for its name is crossed out instead.
fn component(scene: &mut Scene, bounds: Rect, key: Key) {
    let (fill, stroke, ink) = match key.style {
        Look::Main | Look::Good => (Ink::Accent, Ink::Accent, Ink::Paper),
        Look::Second => (Ink::Wash, Ink::Accent, Ink::Ink),
        Look::Faint => (Ink::Paper, Ink::Edge, Ink::Muted),
        Look::Warn => (Ink::Raised, Ink::Warn, Ink::Warn),
        Look::Bad => (Ink::BadWash, Ink::Bad, Ink::Bad),
    };
    let outline = scene.rounded_rect(bounds, 3.0, Some(fill), Some((stroke, 1.25)));
    if matches!(key.style, Look::Faint | Look::Warn | Look::Bad) {
        outline.dashed();
    }
    let name = t(key.name);
    let middle = bounds.center();
    let mut forms = [name, name.split(',').next().unwrap_or(name)].into_iter();
    match forms.find(|form| text_width(form) <= bounds.w - 2.0) {
        Some(text) if fits_bold(text, bounds.w - 6.0) => scene.bold(middle, text, SMALL, ink),
        Some(text) => scene.text(middle, text, SMALL, ink, Align::Middle),
        None if key.style == Look::Bad => {
            scene.line(middle.offset(-4.0, -4.0), middle.offset(4.0, 4.0), ink, 1.5);
            scene.line(middle.offset(-4.0, 4.0), middle.offset(4.0, -4.0), ink, 1.5);
        }
        None => {}
    }
}
