//! Replica logs: one box per entry, in the same colour per term as on the stage.

use super::{Frame, LINE, SMALL, legend_label, margin_text, rectangle, row_labels, text_width};
use crate::geometry::{Point, at};
use crate::scene::conflict::unequal;
use crate::scene::{Align, Ink, Scene};
use quorumscope_engine::declarations::chart::{Head, Log, Logs, Record};
use quorumscope_engine::model::stage::Hue;
use quorumscope_engine::t;

pub(super) const MAX_CELL_WIDTH: f32 = 84.0;
const MAX_CELL_HEIGHT: f32 = 40.0;

/// The entries of the legend.
pub(super) fn legend() -> [&'static str; 4] {
    [
        t!("solid: committed"),
        t!("dashed: uncommitted"),
        t!("matchIndex"),
        t!("nextIndex"),
    ]
}

pub(super) fn draw(scene: &mut Scene, shape: &Logs, frame: Frame) {
    for (frame, rows) in (0..frame.panels).map(|index| frame.panel(index)) {
        if !rows.is_empty() {
            panel(scene, shape, &shape.rows[rows], frame);
        }
    }
    let names = legend();
    for (place, (anchor, name)) in frame.legend(&names).into_iter().zip(names).enumerate() {
        let corner = (anchor.x, anchor.y - 5.0);
        match place {
            // The legend's samples are grey, so that they match no term's colour.
            0 | 1 => draw_entry(scene, (Hue::SLATE, place == 0), corner, (12.0, 10.0)),
            2 => dot(scene, anchor.offset(8.0, 0.0)),
            _ => arrow(scene, anchor.offset(8.0, 0.0)),
        }
        legend_label(scene, anchor, name);
    }
}

/// Draws one panel, with one log per row.
fn panel(scene: &mut Scene, shape: &Logs, rows: &[(Head, Log)], frame: Frame) {
    let pitch = frame.width() / shape.count.max(1) as f32;
    for (index, (_, log)) in rows.iter().enumerate() {
        let (top, height) = frame.row(index, rows.len());
        let (y, cell_height) = (top + height / 2.0, (height * 0.86).min(MAX_CELL_HEIGHT));
        scene.line(at(frame.left, y), at(frame.right, y), Ink::Line, 1.0);
        for (column, record) in log.records.iter().enumerate() {
            if let Some(record) = record {
                let corner = (
                    frame.left + pitch * column as f32 + 1.0,
                    y - cell_height / 2.0,
                );
                let size = (pitch - 2.0, cell_height);
                let hue = Hue::nth(record.round.into());
                let ink = if diverges(shape, column, record) {
                    let outline = rectangle(corner, size);
                    scene.path(outline, Some(Ink::BadWash), Some((Ink::Bad, 2.0)));
                    if size.0 >= 60.0 {
                        unequal(scene, at(corner.0 + 10.0, y), 7.0);
                    }
                    Ink::Bad
                } else {
                    draw_entry(scene, (hue, record.committed), corner, size);
                    if record.committed {
                        Ink::OnKind(hue.0)
                    } else {
                        Ink::Ink
                    }
                };
                label(scene, (record, ink), corner, size);
            }
        }
        draw_progress(scene, shape, log, (pitch, y), frame);
    }
    index_labels(scene, shape, pitch, frame);
    row_labels(scene, rows.iter().map(|(head, _)| head), frame);
}

/// Whether a committed record differs from the first that is committed in its column. Their terms,
/// and so their colours, may be the same.
fn diverges(shape: &Logs, column: usize, record: &Record) -> bool {
    let logs = shape.rows.iter().map(|(_, log)| log);
    let mut all = logs.filter_map(|log| log.records.get(column)?.as_ref());
    record.committed && all.find(|other| other.committed) != Some(record)
}

/// Draws a log entry: filled if committed, else dashed.
fn draw_entry(
    scene: &mut Scene,
    (hue, committed): (Hue, bool),
    corner: (f32, f32),
    size: (f32, f32),
) {
    let (ink, outline) = (Ink::Kind(hue.0), rectangle(corner, size));
    match committed {
        true => scene.path(outline, Some(ink), None),
        false => scene
            .path(outline, Some(Ink::Node), Some((ink, 1.5)))
            .dashed(),
    };
}

/// Labels an entry with its term and name, as far as they fit.
fn label(
    scene: &mut Scene,
    (record, ink): (&Record, Ink),
    (left, top): (f32, f32),
    (width, height): (f32, f32),
) {
    let fits = |text: &str| super::fits_bold(text, width - 2.0) && height >= SMALL;
    let middle = at(left + width / 2.0, top + height / 2.0);
    let (round, name) = (record.round.to_string(), record.name.as_str());
    let both = format!("{round}: {name}");
    if height >= 2.0 * LINE + 2.0 && fits(name) && fits(&round) {
        scene.bold(middle.offset(0.0, -LINE / 2.0), round, SMALL, ink);
        scene.bold(middle.offset(0.0, LINE / 2.0), name, SMALL, ink);
    } else if fits(&both) {
        scene.bold(middle, both, SMALL, ink);
    } else if fits(&round) {
        scene.bold(middle, round, SMALL, ink);
    }
}

fn dot(scene: &mut Scene, middle: Point) {
    scene.disc(middle, 2.5, Some(Ink::Ink), None);
}

fn arrow(scene: &mut Scene, middle: Point) {
    let corners = [(-1.0, 0.7), (1.0, 0.7), (0.0, -0.8)];
    scene.polygon(middle, 3.5, &corners, Some(Ink::Accent), None);
}

/// Draws the leader's view of a log: a dot at matchIndex and an arrow at nextIndex.
fn draw_progress(scene: &mut Scene, shape: &Logs, log: &Log, (pitch, y): (f32, f32), frame: Frame) {
    let Some((matched, next)) = log.known else {
        return;
    };
    let x = |index: u64| {
        let column = index.checked_sub(shape.first)? as usize;
        let x = frame.left + pitch * column as f32;
        (column <= shape.count).then_some(x)
    };
    if let Some(x) = x(matched) {
        dot(scene, at((x + pitch - 5.0).min(frame.right), y));
    }
    if let Some(x) = x(next) {
        arrow(scene, at((x + 6.0).min(frame.right + 1.0), y));
    }
}

/// Draws the log indexes, where they fit.
fn index_labels(scene: &mut Scene, shape: &Logs, pitch: f32, frame: Frame) {
    let widest = text_width(&(shape.first + shape.count as u64).to_string());
    let stride = ((widest + 6.0) / pitch).ceil().max(1.0) as usize;
    let y = frame.bottom + 13.0;
    for column in (0..shape.count).step_by(stride) {
        let x = frame.left + pitch * (column as f32 + 0.5);
        if x + widest / 2.0 <= frame.right + 3.0 {
            let index = (shape.first + column as u64).to_string();
            scene.text(at(x, y), index, SMALL, Ink::Muted, Align::Middle);
        }
    }
    margin_text(scene, t(shape.of.0), y, Ink::Muted, frame);
}
