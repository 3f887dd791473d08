//! Draws the table of votes during a view change, which shows how a value is handed over to the new
//! view.
//!
//! Under the voters' names are three rows: what was prepared in the old view, what each voter
//! reported, and what carries over into the new view. A frame marks the voters that are in both
//! quorums.

#[cfg(test)]
mod tests;

use super::super::marks::{centred, write};
use super::{BoxGrid, NOTES, ROW_HEIGHTS, TITLE, draw_blank, draw_names};
use crate::geometry::{Rect, at, rect};
use crate::measure::SMALL;
use crate::pen::Pen;
use crate::shapes::colour;
use crate::{Align, Ink, Scene};
use quorumscope_engine::drawing::stage::Text;
use quorumscope_engine::t;
use quorumscope_session::present::Present;
use quorumscope_session::tally::Tally;
use quorumscope_session::tally::handover::{Entry, Fill, Line};

/// The number of lines in the table: the names of the voters, and three rows.
const LINES: f32 = 4.0;
/// The height of a row's name where it stands above the row.
const CAPTION: f32 = 16.0;
/// A picture narrower than this has the rows' names above the rows, if it is high enough.
const ROOMY_WIDTH: f32 = 440.0;
/// The minimum width of a picture that has the names beside the rows.
const MIN_WIDTH: f32 = 240.0;
/// The room for names and for counts beside the rows, in a narrow picture and in a roomy one.
const SIDES: [(f32, f32); 2] = [(72.0, 36.0), (140.0, 56.0)];
const MAX_PITCH: f32 = 96.0;
const MAX_HEIGHT: f32 = 44.0;

/// Returns the positions of the boxes, or `None` if the tally is not of a view change or the area
/// is too small.
pub(super) fn grid(tally: &Tally, area: Rect) -> Option<BoxGrid> {
    tally.handover.as_ref()?;
    let is_roomy = area.w >= ROOMY_WIDTH;
    let min_height = NOTES + LINES * ROW_HEIGHTS.0;
    let is_stacked = !is_roomy && area.h >= min_height + TITLE + (LINES - 1.0) * CAPTION;
    let (caption, (left, right)) = if is_stacked {
        (CAPTION, (0.0, 0.0))
    } else {
        (0.0, SIDES[usize::from(is_roomy)])
    };
    let header_height = NOTES
        + if area.h < min_height + TITLE {
            0.0
        } else {
            TITLE
        };
    let room = area.h - header_height - (LINES - 1.0) * caption;
    let height = (room / LINES).min(MAX_HEIGHT).floor();
    let columns = tally.voters.len().max(1) as f32;
    let pitch = ((area.w - left - right) / columns).min(MAX_PITCH);
    let spare_width = area.w - left - right - pitch * columns;
    let top = area.y + header_height + ((room - height * LINES) / 2.0).floor();
    (area.h >= min_height && (is_stacked || area.w >= MIN_WIDTH)).then(|| BoxGrid {
        head: rect(
            area.x + left + spare_width / 2.0,
            top,
            pitch * columns,
            height,
        ),
        pitch,
        side: left + spare_width / 2.0,
        caption,
        rows: LINES as usize - 1,
        text_size: if is_roomy && height >= 24.0 {
            14.0
        } else {
            12.0
        },
    })
}

/// Draws the tally of a view change. Returns `None` for any other tally, or if the area is too
/// small.
pub(in crate::node_panel) fn draw(
    scene: &mut Scene,
    tally: &Tally,
    area: Rect,
    present: &Present,
) -> Option<()> {
    let handover = tally.handover.as_ref()?;
    let grid = grid(tally, area)?;
    if grid.head.y - NOTES - TITLE >= area.y {
        let needed = t!("{count} needed", count = tally.quorum);
        let title = Text::from(format!("{} · {needed}", handover.title)).or(t!("View change"));
        let pen = Pen::new(grid.text_size.min(13.0), false, Ink::Muted);
        let title_span = if area.w < ROOMY_WIDTH {
            area
        } else {
            grid.head
        };
        let middle = at(title_span.center().x, grid.head.y - NOTES - TITLE / 2.0);
        centred(scene, pen, &title, middle, 2.0 * (area.right() - middle.x));
    }
    draw_names(scene, present, tally, &grid);
    // Rows 1 and 2 show what was prepared and what was reported.
    for (row, line) in (1..).zip([&handover.prepared, &handover.reports]) {
        draw_entries(scene, line, &grid, row);
        let count_width = draw_count(scene, line, tally.quorum, &grid, row, area);
        draw_name(scene, &line.name, &grid, row, count_width);
    }
    // Neighbouring voters that are in both quorums share one frame.
    for neighbours in handover.witnesses.chunk_by(|one, next| one.0 + 1 == next.0) {
        let cells = [1, 2].map(|row| grid.cell(row, neighbours[0].index(), neighbours.len()));
        draw_frame(scene, cells, &grid);
    }
    // Row 3 is a single box for what carries over into the new view.
    let (kind, entry) = &handover.opening;
    let bar = grid.cell(3, 0, tally.voters.len());
    draw_entry(scene, entry, bar, grid.text_size);
    draw_name(scene, &(*kind).into(), &grid, 3, 0.0);
    Some(())
}

/// Draws the entries of one row. Equal neighbours share a box if their text does not fit in a
/// single column.
fn draw_entries(scene: &mut Scene, line: &Line, grid: &BoxGrid, row: usize) {
    let room = grid.cell(row, 0, 1).w - 2.0;
    let is_tight = |entry: &Entry| {
        let pen = Pen::new(SMALL, matches!(entry.fill, Fill::Value(_)), Ink::Ink);
        entry.fill != Fill::Missing && pen.fit(&entry.text, room).is_none()
    };
    let mut column = 0;
    for alike in (line.entries).chunk_by(|one, next| one == next && is_tight(one)) {
        let area = grid.cell(row, column, alike.len());
        draw_entry(scene, &alike[0], area, grid.text_size);
        column += alike.len();
    }
}

/// Draws one entry as a box with its text, coloured by whether it is a value, a lie or neither.
fn draw_entry(scene: &mut Scene, entry: &Entry, area: Rect, size: f32) {
    let (fill, edge, ink) = match entry.fill {
        Fill::Missing => return draw_blank(scene, area),
        Fill::Plain => (Ink::Paper, Some((Ink::Edge, 1.0)), Ink::Muted),
        Fill::Value(hue) => (Ink::Kind(colour(hue.0)), None, Ink::OnKind(colour(hue.0))),
        Fill::Lie => (Ink::Traitor, None, Ink::OnTraitor),
    };
    scene.rounded_rect(area, (area.w / 2.0).min(4.0), Some(fill), edge);
    let pen = Pen::new(size, entry.fill != Fill::Plain, ink);
    // A box without room for its word gets a sign, so that it does not read as a missing report.
    let sign = Text::from(match entry.fill {
        Fill::Lie => "×",
        Fill::Plain => "–",
        Fill::Missing | Fill::Value(_) => "•",
    });
    let mut forms = [&entry.text, &sign].into_iter();
    if let Some(text) = forms.find_map(|text| pen.shrink(text, area.w - 2.0)) {
        text.draw(scene, area.center().offset(0.0, 0.5), Align::Middle);
    }
}

/// Frames the columns in which the quorums of both rows overlap. If the names stand above the rows,
/// each row gets its own frame, so that no frame crosses a name.
fn draw_frame(scene: &mut Scene, [upper, lower]: [Rect; 2], grid: &BoxGrid) {
    let joint_frame = rect(upper.x, upper.y, upper.w, lower.bottom() - upper.y);
    let frames: &[Rect] = if grid.caption > 0.0 {
        &[upper, lower]
    } else {
        &[joint_frame]
    };
    let padding = ((grid.pitch - grid.cell(1, 0, 1).w) / 2.0).min(3.0);
    for frame in frames {
        scene.rounded_rect(frame.inflate(padding), 6.0, None, Some((Ink::Ink, 2.0)));
    }
}

/// Returns the y coordinate of the middle of the line above a row.
fn caption_y(grid: &BoxGrid, row: usize) -> f32 {
    grid.cell(row, 0, 1).y - CAPTION / 2.0 - 3.0
}

/// Writes a row's count, which stands out once it is a quorum, and returns its width.
fn draw_count(
    scene: &mut Scene,
    line: &Line,
    quorum: usize,
    grid: &BoxGrid,
    row: usize,
    area: Rect,
) -> f32 {
    let pen = if line.count >= quorum {
        Pen::new(grid.text_size, true, Ink::Ink)
    } else {
        Pen::new(grid.text_size, false, Ink::Muted)
    };
    let count = line.against(quorum);
    let right = grid.head.right();
    if grid.caption > 0.0 {
        let end = at(right - 2.0, caption_y(grid, row));
        return write(scene, pen, &count, end, Align::End, grid.head.w / 3.0);
    }
    let start = at(right + 4.0, grid.cell(row, 0, 1).center().y);
    write(
        scene,
        pen,
        &count,
        start,
        Align::Start,
        area.right() - right - 2.0,
    )
}

/// Writes a row's name, beside or above the row. Above the row, `taken` is the width that the count
/// already uses.
fn draw_name(scene: &mut Scene, name: &Text, grid: &BoxGrid, row: usize, taken: f32) {
    let first_cell = grid.cell(row, 0, 1);
    let pen = Pen::new(grid.text_size, true, Ink::Ink);
    let (anchor, align, room) = if grid.caption > 0.0 {
        (
            at(first_cell.x, caption_y(grid, row)),
            Align::Start,
            grid.head.w - taken - 12.0,
        )
    } else {
        (
            at(grid.head.x - 4.0, first_cell.center().y),
            Align::End,
            grid.side - 2.0,
        )
    };
    if let Some(name) = pen.shrink(name, room).or_else(|| pen.elide(name, room)) {
        name.draw(scene, anchor, align);
    }
}
