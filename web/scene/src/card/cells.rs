//! Draws a card's row of cells, such as log entries, blocks, keys or queue slots.
//!
//! All cells of a row have the same width. If they do not all fit, the padding shrinks first, then
//! the texts take their short forms, and finally some cells are replaced by a count such as "+5". A
//! log keeps its last cells, and a queue keeps its first.

use super::super::measure::{SMALL, width};
use super::super::pen::{Pen, observer_icon};
use super::super::shapes::colour;
use super::super::{Align, Ink, Scene};
use super::CardStyle;
use super::rows::bar;
use crate::conflict::LookStyle;
use crate::geometry::{Rect, at, rect};
use quorumscope_engine::drawing::stage::{Cell, Cells, Fill, Text};
use quorumscope_session::conflict::Look;

const HEIGHT: f32 = 20.0;
const GAP: f32 = 3.0;
/// The heights of the heading above a cell and the bar below it.
const HEADING: f32 = 15.0;
const BAR_HEIGHT: f32 = 6.0;

/// Returns the height of one line of cells, including any headings and level bars.
pub(super) fn line_height(row: &Cells) -> f32 {
    let heading = if row.headings { HEADING } else { 0.0 };
    heading + HEIGHT + GAP + if row.levels { BAR_HEIGHT } else { 0.0 }
}

/// Returns the width that every cell of a row needs, with either the full or the `short` texts.
fn cell_width(row: &Cells, short: bool, padding: f32) -> f32 {
    let text_width = |text: &Text, bold| {
        if short && !text.short.is_empty() {
            width(&text.short, SMALL, bold)
        } else {
            width(&text.full, SMALL, bold)
        }
    };
    // A cell is at least 10 px wide, and a cell without text needs no padding.
    let measure = |cell: &Cell| match text_width(&cell.text, true) {
        0.0 => 10.0_f32.max(text_width(&cell.heading, false)),
        text => (text.max(10.0) + padding).max(text_width(&cell.heading, false) + 2.0),
    };
    row.cells.iter().map(measure).fold(10.0, f32::max).ceil()
}

/// Fits `count` cells into `lines` lines that are `room` pixels wide.
///
/// Returns the width of a cell, the number of cells shown, and the width reserved for the overflow
/// count, if there is one.
fn fit(row: &Cells, count: usize, room: f32, lines: usize) -> (f32, usize, Option<f32>) {
    let columns = |width: f32, room: f32| ((room + GAP + 0.01) / (width + GAP)) as usize;
    // Use the largest width at which all cells fit; otherwise the smallest, with an overflow count.
    let widths = [(false, 10.0), (false, 6.0), (true, 10.0), (true, 6.0)];
    let widths = widths.map(|(short, padding)| cell_width(row, short, padding));
    let all_fit = |width: &f32| columns(*width, room) * lines >= count;
    let cell_w = widths
        .into_iter()
        .find(all_fit)
        .unwrap_or(widths[3])
        .min(room);
    let per_line = columns(cell_w, room).max(1);
    let shown = count.min(per_line * lines);
    // The overflow count goes on the first line of a log and on the last line of a queue.
    let reserved = width(&format!("+{}", count + row.more), SMALL, false) + GAP;
    let columns_beside_count = columns(cell_w, room - reserved);
    // Show the count only if it leaves room for at least one cell.
    if shown < count + row.more && columns_beside_count + lines > 1 {
        (
            cell_w,
            shown.min(per_line * (lines - 1) + columns_beside_count),
            Some(reserved),
        )
    } else {
        (cell_w, shown, None)
    }
}

/// Returns how many places a log leaves blank for the entries up to `end` that it lacks, so that
/// the logs on all cards line up. Returns zero if the blanks would push out all of the log's own
/// entries.
fn missing_cells(row: &Cells, end: Option<u64>, room: f32, lines: usize) -> usize {
    let last_key = row
        .cells
        .last()
        .and_then(|cell| cell.key)
        .filter(|_| row.keep_last);
    let blanks = end
        .zip(last_key)
        .map_or(0, |(end, last_key)| end.saturating_sub(last_key) as usize);
    let (_, shown, _) = fit(row, row.cells.len() + blanks, room, lines);
    if shown > blanks { blanks } else { 0 }
}

/// Draws a row's label, its cells on up to `lines` lines, and its note. `bounds` is the area of the
/// first line, and `index` is the row's position on the card.
pub(super) fn draw(
    scene: &mut Scene,
    index: usize,
    row: &Cells,
    bounds: Rect,
    lines: usize,
    style: &CardStyle<'_>,
) {
    let top = bounds.y + 1.0 + if row.headings { HEADING } else { 0.0 };
    let middle = |line: usize| top + HEIGHT / 2.0 + line as f32 * bounds.h;
    let mut left = bounds.x;
    // The more cells there are, the less of the row the label may take.
    let label_share = match row.cells.len() {
        0 | 1 => 0.6,
        4.. if bounds.w < 120.0 => 0.0,
        _ => 0.36,
    };
    if let Some(label) = Pen::NOTE.fit(&row.label, bounds.w * label_share) {
        left += label.width + 6.0;
        label.draw(scene, at(bounds.x, middle(0)), Align::Start);
    }
    // Decide which cells are shown, and where the overflow count goes.
    let room = bounds.right() - left;
    let blanks = missing_cells(row, style.status.log_end, room, lines);
    let (cell_w, places, reserved) = fit(row, row.cells.len() + blanks, room, lines);
    let shown = places - blanks;
    let total = row.cells.len() + row.more;
    let overflows = reserved.is_some();
    let reserved = reserved.unwrap_or(0.0);
    let count_first = overflows && row.keep_last;
    let skipped = if row.keep_last {
        row.cells.len() - shown
    } else {
        0
    };
    // Draw the cells, wrapping at the right edge.
    let mut x = left + if count_first { reserved } else { 0.0 };
    let mut line = 0;
    let mut eye_icons = Vec::new();
    for cell in row.cells.iter().skip(skipped).take(shown) {
        if x + cell_w > bounds.right() + 0.01 {
            (x, line) = (left, line + 1);
        }
        let bounds = rect(x, middle(line) - HEIGHT / 2.0, cell_w, HEIGHT);
        let changed = cell.key.map_or(0.0, |key| (style.changed)(index, key));
        draw_cell(scene, cell, bounds, changed, style);
        draw_heading_and_bar(scene, cell, row, bounds, style);
        // Narrow cells share one eye icon, which marks state that no node can observe.
        if cell.flag.is_some() && (cell_w >= HEIGHT || eye_icons.is_empty()) {
            eye_icons.push(at(bounds.right() - 4.0, bounds.y));
        }
        x += cell_w + GAP;
    }
    eye_icons
        .into_iter()
        .for_each(|middle| observer_icon(scene, middle));
    if overflows {
        let overflow_label = Pen::NOTE.measure(&Text::default(), &format!("+{}", total - shown));
        if !count_first && x + overflow_label.width > bounds.right() + GAP {
            (x, line) = (left, line + 1);
        }
        let anchor = if count_first {
            at(left, middle(0))
        } else {
            at(x, middle(line))
        };
        x += if count_first {
            0.0
        } else {
            overflow_label.width
        };
        overflow_label.draw(scene, anchor, Align::Start);
    }
    if total == 0 && row.note.is_empty() {
        // An empty row shows a dashed outline where the first entry will appear, so it needs no
        // text.
        let place = rect(x, middle(0) - HEIGHT / 2.0, HEIGHT.min(room), HEIGHT);
        let edge = Some((Ink::Faint, 1.0));
        (scene.rounded_rect(place.inflate(-0.75), 3.5, None, edge)).dashed();
    }
    if let Some(note) = Pen::NOTE.fit(&row.note, bounds.right() - x - GAP) {
        match total {
            0 => note.draw(scene, at(x, middle(0)), Align::Start),
            _ => note.draw(scene, at(bounds.right(), middle(line)), Align::End),
        }
    }
}

/// Returns the look of a cell's value while values conflict, or `None` if there is no conflict or
/// the cell is empty.
fn look(cell: &Cell, style: &CardStyle<'_>) -> Option<Look> {
    let conflict = style.status.conflict.filter(|_| cell.fill != Fill::Empty)?;
    // A fixed conflict identifies a value by the cell's hue, and any other conflict by its text.
    let found = if conflict.is_fixed {
        [Look::First, Look::Second]
            .into_iter()
            .find(|look| look.hue() == cell.hue)
    } else {
        (conflict.look_named(&cell.text.short)).or(conflict.look_named(&cell.text.full))
    };
    found.or(Some(Look::Other))
}

/// Draws one cell; `changed` is the opacity of its highlight.
pub(crate) fn draw_cell(
    scene: &mut Scene,
    cell: &Cell,
    bounds: Rect,
    changed: f32,
    style: &CardStyle<'_>,
) {
    let down = style.status.down;
    let look = look(cell, style);
    let inner = bounds.inflate(-0.75);
    let hue = colour(look.map_or(cell.hue, Look::hue).0);
    let corner = look.map_or(4.0, |look| look.corner(bounds.h));
    if changed > 0.0 {
        let ring = scene.rounded_rect(
            bounds.inflate(0.25),
            corner + 0.25,
            None,
            Some((Ink::Ink, 1.5)),
        );
        ring.faded(changed);
    }
    // Draw the box, and choose a colour for the text that is readable on it.
    let ink = match cell.fill {
        _ if cell.flag.is_some() && look.is_none() => {
            let edge = Some((Ink::Bad, if bounds.w < HEIGHT { 1.0 } else { 1.75 }));
            scene.rounded_rect(inner, 3.5, Some(Ink::BadWash), edge);
            Ink::Bad
        }
        Fill::Solid => {
            let solid = scene.rounded_rect(bounds, corner, Some(Ink::Kind(hue)), None);
            solid.faded(if down { 0.35 } else { 1.0 });
            if down { Ink::Ink } else { Ink::OnKind(hue) }
        }
        Fill::Tentative => {
            let edge = Some((Ink::Kind(hue), 1.5));
            scene
                .rounded_rect(inner, corner - 0.5, Some(Ink::Node), edge)
                .dashed();
            if look.is_some_and(|look| look != Look::Other) {
                (scene.rounded_rect(inner, corner - 0.5, Some(Ink::Kind(hue)), None)).faded(0.3);
            }
            Ink::Ink
        }
        Fill::Empty => {
            let edge = Some((Ink::Faint, 1.0));
            scene.rounded_rect(inner, 3.5, None, edge).dashed();
            Ink::Muted
        }
    };
    let plain = Text::from(cell.text.full.as_str()).or(&cell.text.short);
    if let Some(text) = style.fit(Pen::new(SMALL, true, ink), &plain, bounds.w - 5.0) {
        text.draw(scene, bounds.center().offset(0.0, 0.5), Align::Middle);
    }
    if cell.is_struck_out() {
        let left = at(bounds.x, bounds.y + HEIGHT / 2.0);
        scene.line(left, left.offset(bounds.w, 0.0), Ink::Bad, 1.0);
    }
}

/// Draws the heading above a cell and the level bar below it, if the row has them.
fn draw_heading_and_bar(
    scene: &mut Scene,
    cell: &Cell,
    row: &Cells,
    bounds: Rect,
    style: &CardStyle<'_>,
) {
    let down = style.status.down;
    let heading = style.fit(Pen::NOTE, &cell.heading, bounds.w + 1.0);
    if let Some(heading) = heading.filter(|_| row.headings) {
        let anchor = at(bounds.center().x, bounds.y - HEADING / 2.0 - 1.5);
        heading.draw(scene, anchor, Align::Middle);
    }
    if row.levels && cell.level.is_some() && !down {
        let track = rect(bounds.x, bounds.bottom() + 2.0, bounds.w, 4.0);
        bar(scene, track, cell.level, Ink::Edge);
    }
}
