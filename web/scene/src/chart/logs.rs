//! Draws replicated logs, with one box for each entry in the colour of its term.
//!
//! The chart and the grid on the stage have different margins, and share the drawing of the logs.

use super::{Frame, LINE, SMALL, fits_bold, legend_label, margin_text, row_labels, text_width};
use crate::conflict::draw_unequal_sign;
use crate::geometry::{Point, Rect, at, rect};
use crate::{Ink, Scene};
use quorumscope_engine::declarations::chart::{Head, Logs};
use quorumscope_engine::drawing::illustration::{Log, Record};
use quorumscope_engine::drawing::stage::Hue;
use quorumscope_engine::t;

pub(super) const MAX_CELL_WIDTH: f32 = 84.0;
const MAX_CELL_HEIGHT: f32 = 40.0;
const CORNER: f32 = 3.0;
/// The opacity of the colour of an uncommitted entry.
const TINT: f32 = 0.3;

/// The log indexes that a picture shows, and their horizontal positions.
#[derive(Clone, Copy)]
pub(crate) struct Columns {
    /// The log index in the first column.
    pub(crate) first: u64,
    /// How many records of each log lie before the first column.
    pub(crate) skipped: usize,
    pub(crate) count: usize,
    pub(crate) left: f32,
    /// The width of one column.
    pub(crate) pitch: f32,
}

impl Columns {
    /// Returns the left edge of a column, which is counted from 0.
    pub(crate) fn x(self, column: usize) -> f32 {
        self.left + self.pitch * column as f32
    }

    /// Returns the column of a log index, or `None` if the index is not shown.
    pub(crate) fn of_index(self, index: u64) -> Option<usize> {
        let column = index.checked_sub(self.first)? as usize;
        (column < self.count).then_some(column)
    }

    /// Writes the log indexes at height `y`, skipping some if they would overlap.
    pub(crate) fn draw_indexes(self, scene: &mut Scene, y: f32) {
        let widest = text_width(&(self.first + self.count as u64 - 1).to_string());
        let stride = ((widest + 4.0) / self.pitch).ceil().max(1.0) as usize;
        // Start from the right, so that the newest index, which matters most, is not skipped.
        for column in (0..self.count).rev().step_by(stride) {
            let x = self.x(column) + self.pitch / 2.0;
            if x + widest / 2.0 <= self.x(self.count) + 3.0 && x - widest / 2.0 >= self.left - 3.0 {
                let index = (self.first + column as u64).to_string();
                scene.plain_text(at(x, y), index, SMALL, false, Ink::Muted);
            }
        }
    }

    /// Draws a log in a row that is centred on `y`. A committed entry that contradicts the logs in
    /// `all` is drawn in red.
    pub(crate) fn draw_log(
        self,
        scene: &mut Scene,
        log: &Log,
        all: &[&Log],
        y: f32,
        row_height: f32,
    ) {
        let height = (row_height * 0.86).min(MAX_CELL_HEIGHT);
        let area = |column: usize, span: usize| {
            let width = self.pitch * span as f32 - 2.0;
            rect(self.x(column) + 1.0, y - height / 2.0, width, height)
        };
        let snapshot_columns = (log.snapshot_index + 1).saturating_sub(self.first);
        if snapshot_columns > 0 {
            draw_snapshot(scene, area(0, self.count.min(snapshot_columns as usize)));
        }
        let records = log.records.iter().enumerate().skip(self.skipped);
        for (position, record) in records.take(self.count) {
            let Some(record) = record else { continue };
            let area = area(position - self.skipped, 1);
            if diverges(all, position, record) {
                draw_divergent(scene, record, area);
            } else {
                draw_record(scene, record, area);
            }
        }
    }
}

/// Returns the translated entries of the legend.
pub(super) fn legend() -> [&'static str; 4] {
    [
        t!("solid: committed"),
        t!("dashed: uncommitted"),
        t!("matchIndex"),
        t!("nextIndex"),
    ]
}

/// Draws the chart of all logs, with its legend.
pub(super) fn draw(scene: &mut Scene, shape: &Logs, frame: Frame) {
    for (frame, rows) in (0..frame.panels).map(|index| frame.panel(index)) {
        if !rows.is_empty() {
            panel(scene, shape, &shape.rows[rows], frame);
        }
    }
    let names = legend();
    for (entry_index, (anchor, name)) in frame.legend(&names).into_iter().zip(names).enumerate() {
        let sample = rect(anchor.x, anchor.y - 5.0, 12.0, 10.0);
        match entry_index {
            // The legend's samples are grey, so that they match no term's colour.
            0 | 1 => draw_box(scene, Hue::SLATE, entry_index == 0, sample),
            2 => dot(scene, anchor.offset(8.0, 0.0)),
            _ => arrow(scene, anchor.offset(8.0, 0.0)),
        }
        legend_label(scene, anchor, name);
    }
}

/// Draws one panel of the chart, with one log per row.
fn panel(scene: &mut Scene, shape: &Logs, rows: &[(Head, Log)], frame: Frame) {
    let count = shape.count.max(1);
    let columns = Columns {
        first: shape.first,
        skipped: 0,
        count,
        left: frame.left,
        pitch: frame.width() / count as f32,
    };
    let all_logs = Vec::from_iter(shape.rows.iter().map(|(_, log)| log));
    for (index, (_, log)) in rows.iter().enumerate() {
        let (top, height) = frame.row(index, rows.len());
        let y = top + height / 2.0;
        scene.line(at(frame.left, y), at(frame.right, y), Ink::Line, 1.0);
        columns.draw_log(scene, log, &all_logs, y, height);
        draw_progress(scene, log, columns, y);
    }
    let y = frame.bottom + 13.0;
    columns.draw_indexes(scene, y);
    margin_text(scene, t(shape.of.0), y, Ink::Muted, frame);
    row_labels(scene, rows.iter().map(|(head, _)| head), frame);
}

/// Returns whether `record` is committed and differs from the first record that any log has
/// committed at that position. Colour alone may not show this, because the two can have the same
/// term.
fn diverges(all_logs: &[&Log], position: usize, record: &Record) -> bool {
    let logs = all_logs.iter();
    let mut records = logs.filter_map(|log| log.records.get(position)?.as_ref());
    record.committed && records.find(|other| other.committed) != Some(record)
}

/// Draws an entry with its term and its command.
pub(crate) fn draw_record(scene: &mut Scene, record: &Record, area: Rect) {
    let hue = Hue::nth(record.round.into());
    draw_box(scene, hue, record.committed, area);
    let ink = if record.committed {
        Ink::OnKind(hue.0)
    } else {
        Ink::Ink
    };
    label(scene, record, ink, area);
}

/// Draws a committed entry that contradicts another server's.
pub(crate) fn draw_divergent(scene: &mut Scene, record: &Record, area: Rect) {
    scene.rounded_rect(area, CORNER, Some(Ink::BadWash), Some((Ink::Bad, 2.0)));
    // The sign ≠ goes beside the label in a wide box, and on the corner of a narrower one.
    if area.w >= 60.0 {
        draw_unequal_sign(scene, at(area.x + 10.0, area.center().y), 7.0);
    } else if area.w >= 22.0 {
        draw_unequal_sign(scene, at(area.right() - 2.0, area.y + 3.0), 5.5);
    }
    label(scene, record, Ink::Bad, area);
}

/// Draws the part of a log that a snapshot has replaced.
pub(crate) fn draw_snapshot(scene: &mut Scene, area: Rect) {
    let hue = Hue::SLATE;
    draw_box(scene, hue, true, area);
    // Not a system: the snapshot that has replaced a part of the log.
    let name = t!("snapshot");
    if fits_bold(name, area.w - 2.0) && area.h >= SMALL {
        scene.bold(area.center(), name, SMALL, Ink::OnKind(hue.0));
    }
}

/// Draws the box of an entry, which is solid if the entry is committed, and else pale and dashed.
fn draw_box(scene: &mut Scene, hue: Hue, is_committed: bool, area: Rect) {
    let ink = Ink::Kind(hue.0);
    // A light colour alone has too little contrast with the background.
    let is_light = matches!(hue, Hue::YELLOW | Hue::SKY | Hue::ORANGE);
    let edge = if is_light { Ink::Edge } else { ink };
    if is_committed {
        scene.rounded_rect(area, CORNER, Some(ink), Some((edge, 0.5)));
        return;
    }
    let inner = area.inflate(-0.5);
    scene.rounded_rect(inner, CORNER, Some(Ink::Node), None);
    scene
        .rounded_rect(inner, CORNER, Some(ink), None)
        .faded(TINT);
    scene
        .rounded_rect(inner, CORNER, None, Some((edge, 1.25)))
        .dashed();
}

/// Labels an entry with its term and its command, as far as they fit.
fn label(scene: &mut Scene, record: &Record, ink: Ink, area: Rect) {
    let fits = |text: &str| fits_bold(text, area.w - 1.0) && area.h >= SMALL;
    let middle = area.center();
    let round = record.round.to_string();
    let name = record.name.as_str();
    let one_line = format!("{round}: {name}");
    let has_two_lines = area.h >= 2.0 * LINE + 2.0 && text_width(name) <= area.w - 1.0;
    if !name.is_empty() && has_two_lines && fits(&round) {
        scene.bold(middle.offset(0.0, -LINE / 2.0), round, SMALL, ink);
        scene.plain_text(middle.offset(0.0, LINE / 2.0), name, SMALL, false, ink);
    } else if !name.is_empty() && fits(&one_line) {
        scene.bold(middle, one_line, SMALL, ink);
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
fn draw_progress(scene: &mut Scene, log: &Log, columns: Columns, y: f32) {
    let Some((matched, next)) = log.known else {
        return;
    };
    if let Some(column) = columns.of_index(matched) {
        dot(scene, at(columns.x(column + 1) - 5.0, y));
    }
    if let Some(column) = columns.of_index(next) {
        arrow(scene, at(columns.x(column) + 6.0, y));
    } else if next == columns.first + columns.count as u64 {
        // The next index is just past the last column, so the arrow goes at the right edge.
        arrow(scene, at(columns.x(columns.count) + 1.0, y));
    }
}
