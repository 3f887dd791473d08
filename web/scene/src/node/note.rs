//! Draws the note beside a round node: one line of text and the end of its log, without a box.
//!
//! A note has only the rows that have something to say. If it has room for fewer than those, it
//! keeps the most important: a part in a violation, a fault, a queue, and the stored values.

use super::SmallNode;
use super::voter::Voter;
use crate::card::{self, CardStyle};
use crate::geometry::{Rect, at, rect};
use crate::layout::Layout;
use crate::layout::notes::{NotePlace, ROW_HEIGHT, outside_ellipse};
use crate::measure::{SMALL, abridged, width};
use crate::pen::Pen;
use crate::stage_view::StageView;
use crate::{Align, Ink, Scene, conflict};
use quorumscope_engine::drawing::stage::{Cell, Fill, Hue, Rings, Row, Text};
use quorumscope_engine::t;
use quorumscope_engine::text::template::capital;
use quorumscope_session::board::queue_meters;
use quorumscope_session::conflict::ConflictFact;
use quorumscope_session::present::{Actor, Present};

const LINE: Pen = Pen::new(12.0, true, Ink::Ink);
const CELL_HEIGHT: f32 = 17.0;
const CELL_GAP: f32 = 3.0;
/// How much wider a cell is than its text.
const CELL_PADDING: f32 = 9.0;
/// A queue's meter is no wider than this, so that it stays next to its node.
const MAX_METER_WIDTH: f32 = 112.0;

/// A row of a note: a line of text, the node's part in a violation, some cells, or the meter of a
/// queue.
enum NoteRow<'a> {
    Line(Pen, Text),
    Fact(&'a ConflictFact),
    Cells(&'a Rings, Vec<Cell>),
    Meter(Row),
}

impl<'a> SmallNode<'a> {
    /// Draws the node's note in its place, and adds the areas that it has used to `taken`.
    pub(super) fn draw_note(
        &self,
        scene: &mut Scene,
        layout: &Layout,
        actor: &Actor,
        present: &Present,
        view: &StageView<'_>,
        taken: &mut Vec<Rect>,
    ) {
        let (Some(voter), Some(mut place)) = (&self.voter, layout.note(actor.id)) else {
            return;
        };
        let mut rows = self.note_rows(voter, actor, present, view);
        // Move a traitor's note outwards, because its spokes run through the inside of the ellipse.
        if self.status.byzantine {
            place = outside_ellipse(place, self.place, rows.len(), layout, taken).unwrap_or(place);
        }
        // Drop the least important rows until the rest fit.
        while rows.len() > place.rows() {
            let least_important = (0..rows.len()).min_by_key(|index| rows[*index].0);
            rows.remove(least_important.unwrap_or(0));
        }
        spread_inputs(&mut rows, place, voter);
        // A note above its node hangs from the bottom of its room, so that it stays near the node.
        let is_above = place.area.bottom() < self.place.at.y - self.place.radius;
        let unused_height = (place.rows() - rows.len()) as f32 * ROW_HEIGHT;
        // Centre the note of a node that lists no inputs, whose only line would otherwise stand far
        // above the node's middle.
        let has_no_ring = voter.rings.is_none_or(|rings| rings.rounds.is_empty());
        let lists_no_inputs = voter.rings_of_inputs > 0 && (has_no_ring || self.status.byzantine);
        let top = if is_above {
            place.area.y + unused_height
        } else if lists_no_inputs && place.align != Align::Middle {
            place.area.y + unused_height / 2.0
        } else {
            place.area.y
        };
        let style = CardStyle {
            status: self.status.clone(),
            full_width: true,
            changed: &|_, _| 0.0,
        };
        for (index, (_, row)) in rows.into_iter().enumerate() {
            let y = top + ROW_HEIGHT * index as f32;
            let room = Room {
                area: rect(place.area.x, y, place.area.w, ROW_HEIGHT),
                align: place.align,
                node_x: self.place.at.x,
            };
            taken.extend(row.draw(scene, room, &style, view));
        }
    }

    /// Returns the note's rows from top to bottom, each paired with its importance. When room is
    /// short, the rows with the lowest numbers are dropped first.
    fn note_rows(
        &self,
        voter: &Voter<'a>,
        actor: &Actor,
        present: &Present,
        view: &StageView<'_>,
    ) -> Vec<(u8, NoteRow<'a>)> {
        let status = &self.status;
        let mut rows = Vec::new();
        if voter.is_laptop || self.has_long_name() {
            let title = present.names().title(&[actor.id]);
            let importance = if voter.is_laptop { 1 } else { 6 };
            rows.push((importance, NoteRow::Line(LINE, title)));
        }
        let Some(rings) = voter.rings else {
            rows.push((2, NoteRow::Line(Pen::NOTE, voter.heard.clone())));
            return rows;
        };
        // Skip the tag for the side of a partition: the line already shows the sides, and a
        // minority's count of votes says more.
        let side_tag = status
            .side
            .map(|side| t!("side {side}", side = crate::cut::letter(side)));
        let mut tags = status.tags.iter();
        if let Some(fault) = tags.find(|tag| Some(&tag.full) != side_tag.as_ref()) {
            let line = Text {
                full: capital(&fault.full),
                short: capital(&fault.short),
                ..*fault
            };
            rows.push((7, NoteRow::Line(LINE, line)));
        }
        if let Some(fact) = status.fact {
            // Draw the fact as a chip only if the body has the same look. Otherwise the chip would
            // contradict the body's colour.
            let row = if status.conflict.is_some() {
                NoteRow::Fact(fact)
            } else {
                NoteRow::Line(LINE, fact.text.clone().bad_if(true))
            };
            rows.push((8, row));
        }
        if status.down {
            return rows;
        }
        if !rings.heading.is_empty() && !status.byzantine {
            rows.push((2, NoteRow::Line(Pen::LINE, rings.heading.clone())));
        }
        let line = rings.line();
        // Hide a traitor's count of votes, which means nothing. Show a false answer only to the
        // observer, who alone knows of it.
        let has_line = if line.observed {
            view.viewpoint.is_none()
        } else {
            !status.byzantine && !line.is_empty()
        };
        if has_line && status.fact.is_none() {
            let pen = if self.is_client { Pen::LINE } else { LINE };
            let importance = if line.observed { 8 } else { 3 };
            rows.push((importance, NoteRow::Line(pen, line)));
        }
        // Show a traitor's stored values, since they may be false, but not the inputs that it
        // received, which decide nothing.
        let shows_traitor_cells = rings.has_stored_values && voter.rings_of_inputs == 0;
        if !rings.cells.is_empty() && (shows_traitor_cells || !status.byzantine) {
            let importance = if rings.has_stored_values { 4 } else { 0 };
            rows.push((importance, NoteRow::Cells(rings, rings.cells.clone())));
        }
        let meters = queue_meters(actor).into_iter();
        rows.extend(meters.map(|meter| (5, NoteRow::Meter(meter))));
        rows
    }
}

impl NoteRow<'_> {
    /// Draws the row in its room, and returns the area that it has used.
    fn draw(
        self,
        scene: &mut Scene,
        room: Room,
        style: &CardStyle<'_>,
        view: &StageView<'_>,
    ) -> Option<Rect> {
        match self {
            Self::Line(pen, text) => {
                // Only a line that consists of the node's custom name may be abbreviated.
                let shortened = || {
                    let name = abridged(style.status.name?, pen.size, pen.bold, room.area.w)?;
                    (Some(&*text.full) == style.status.name).then(|| pen.measure(&text, &name))
                };
                let fitted = pen.shrink(&text, room.area.w).or_else(shortened)?;
                let used = room.part(fitted.width);
                let x = match room.align {
                    Align::Start => used.x,
                    Align::Middle => used.center().x,
                    Align::End => used.right(),
                };
                fitted.draw(scene, at(x, room.area.center().y), room.align);
                Some(used)
            }
            Self::Fact(fact) => {
                let wanted_width = width(&fact.text.full, LINE.size, true) + 14.0;
                let used = room.part(wanted_width.min(room.area.w));
                conflict::painter()?.fact(scene, fact, used.inflate(-0.5));
                Some(used)
            }
            Self::Cells(rings, mut cells) => {
                let too_wide = cells
                    .iter_mut()
                    .filter(|cell| natural_width(cell) > room.area.w);
                too_wide.for_each(shorten);
                draw_cells(scene, rings, &cells, room, style, view)
            }
            Self::Meter(meter) => {
                let used = room.part(room.area.w.min(MAX_METER_WIDTH));
                card::draw_row(scene, 0, &meter, used, style)?;
                Some(used)
            }
        }
    }
}

/// The room for one row of a note.
#[derive(Clone, Copy)]
struct Room {
    area: Rect,
    align: Align,
    /// The horizontal position of the note's node.
    node_x: f32,
}

impl Room {
    /// Returns the part of the room that content of this width takes, according to the alignment.
    fn part(self, width: f32) -> Rect {
        let last_x = self.area.right() - width;
        let x = match self.align {
            Align::Start => self.area.x,
            Align::Middle => (self.node_x - width / 2.0).min(last_x).max(self.area.x),
            Align::End => last_x,
        };
        rect(x, self.area.y, width, self.area.h)
    }
}

fn natural_width(cell: &Cell) -> f32 {
    width(&cell.text.full, SMALL, true) + CELL_PADDING
}

/// Gives a cell its short text, if it has one.
fn shorten(cell: &mut Cell) {
    if !cell.text.short.is_empty() {
        cell.text.full = std::mem::take(&mut cell.text.short);
    }
}

/// Spreads the cells that list the inputs of a decision over the free rows of a note, in their
/// short forms if necessary. A partial list would mislead, so the inputs are left out unless all
/// fit.
fn spread_inputs<'a>(rows: &mut Vec<(u8, NoteRow<'a>)>, place: NotePlace, voter: &Voter<'a>) {
    let Some(rings) = voter.rings.filter(|_| voter.rings_of_inputs > 0) else {
        return;
    };
    let Some(index) = rows
        .iter()
        .position(|(_, row)| matches!(row, NoteRow::Cells(..)))
    else {
        return;
    };
    let (importance, _) = rows.remove(index);
    let free_rows = place.rows() - rows.len();
    let mut short_cells = rings.cells.clone();
    short_cells.iter_mut().for_each(shorten);
    let fits = |line: &[Cell]| {
        let widths = line.iter().map(|cell| natural_width(cell) + CELL_GAP);
        widths.sum::<f32>() - CELL_GAP <= place.area.w
    };
    // Prefer the full texts on any number of lines to the short ones, and use as few lines as
    // possible.
    for cells in [&rings.cells, &short_cells] {
        for line_count in 1..=free_rows {
            let lines = cells.chunks(cells.len().div_ceil(line_count));
            if lines.clone().all(fits) {
                let lines = lines.map(|line| (importance, NoteRow::Cells(rings, line.to_vec())));
                rows.splice(index..index, lines);
                return;
            }
        }
    }
}

/// Draws the cells that fit: the newest entries of a log, or the first stored values.
fn draw_cells(
    scene: &mut Scene,
    rings: &Rings,
    mut cells: &[Cell],
    room: Room,
    style: &CardStyle<'_>,
    view: &StageView<'_>,
) -> Option<Rect> {
    let cell_width = |cell: &Cell| natural_width(cell).min(room.area.w);
    let total = |cells: &[Cell]| {
        let widths = cells.iter().map(|cell| cell_width(cell) + CELL_GAP);
        widths.sum::<f32>() - CELL_GAP
    };
    // A store may have thousands of keys, so avoid measuring them all. No more than `max_cells`
    // cells fit, even without any text.
    let max_cells = (room.area.w / CELL_PADDING) as usize + 1;
    while cells.len() > max_cells || total(cells) > room.area.w + 0.01 {
        let (_, rest) = if rings.has_stored_values {
            cells.split_last()?
        } else {
            cells.split_first()?
        };
        cells = rest;
    }
    let used = room.part(total(cells));
    let mut x = used.x;
    for cell in cells {
        let mut cell = cell.clone();
        // Earlier entries are grey, so that the request under way is the only one with a colour.
        let is_earlier = cell.fill == Fill::Solid && cell.key != Some(rings.slot);
        if is_earlier && !rings.has_stored_values {
            cell.hue = Hue::SLATE;
        }
        // A flag marks what only the observer knows, so a node's viewpoint hides it.
        cell.flag.take_if(|_| view.viewpoint.is_some());
        let bounds = rect(x, room.area.y + 1.0, cell_width(&cell), CELL_HEIGHT);
        card::draw_cell(scene, &cell, bounds, 0.0, style);
        x += bounds.w + CELL_GAP;
    }
    Some(used)
}
