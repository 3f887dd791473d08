//! Draws a *tally*: the table of who voted for what, with a column for each voter and a row for
//! each value.
//!
//! A figure can show this table in place of its nodes. The columns depend only on the picture's
//! size and on the voters, so they stay in place while votes come in. During a view change, the
//! `handover` module draws different rows under the same column heads.

pub(super) mod handover;
#[cfg(test)]
mod tests;

use super::marks::{centred, write};
use super::{MARGIN, TablePainter};
use crate::conflict::LookStyle;
use crate::geometry::{Rect, at, rect};
use crate::layout::{CardPlace, Layout, NodePlace};
use crate::measure::{SMALL, width};
use crate::pen::Pen;
use crate::shapes::colour;
use crate::{Align, Ink, Scene, Seg};
use quorumscope_engine::declarations::overview::VoteSubject;
use quorumscope_engine::drawing::stage::{Hue, Text};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_session::conflict::{Look, ranges};
use quorumscope_session::present::Present;
use quorumscope_session::tally::{Row, Tally};
use quorumscope_session::target::Target;

/// The heights of the title, and of the notes above the names.
const TITLE: f32 = 22.0;
const NOTES: f32 = 15.0;
/// A picture lower than this has no title.
const MIN_TITLED: f32 = 125.0;
/// The least and the greatest height of a row, and the greatest width of a column.
const ROW_HEIGHTS: (f32, f32) = (18.0, 50.0);
const MAX_PITCH: f32 = 72.0;
/// A box narrower than this has no tick.
const MIN_TICKED: f32 = 11.0;

/// The painter of the table of votes.
pub(super) struct TallyTable;

/// The condition of a voter, which decides how the head of its column looks.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Standing {
    Correct,
    Traitor,
    Down,
}

impl Standing {
    fn of(present: &Present, node: NodeId) -> Self {
        match present.actors[node.index()].status {
            status if !status.up => Self::Down,
            status if !status.honest => Self::Traitor,
            _ => Self::Correct,
        }
    }
}

/// The positions of the table's boxes. Row 0 holds the voters' names.
struct BoxGrid {
    /// The bounds of all boxes of row 0.
    head: Rect,
    pitch: f32,
    /// The room at each side: at the left for the values' names, and at the right for their counts.
    side: f32,
    /// The height of the name above each row, or 0 if the names stand beside the rows.
    caption: f32,
    /// How many values have room.
    rows: usize,
    text_size: f32,
}

impl BoxGrid {
    /// Centres the grid in a picture. The grid keeps room for two values if it can, so that a
    /// second value moves nothing.
    fn of(tally: &Tally, picture_size: (f32, f32)) -> Self {
        let (picture_width, picture_height) = picture_size;
        let side = (picture_width * 0.16).clamp(54.0, 110.0);
        let columns = tally.voters.len().max(1) as f32;
        let pitch = ((picture_width - 2.0 * side - MARGIN) / columns).clamp(0.5, MAX_PITCH);
        let header_height = NOTES
            + if picture_height < MIN_TITLED {
                0.0
            } else {
                TITLE
            };
        let room = picture_height - header_height - MARGIN;
        // The voters' names take one row, and at least one value is always shown.
        let max_rows = ((room / ROW_HEIGHTS.0) as usize).max(2) - 1;
        let rows = tally.rows.len().max(2).min(max_rows);
        let lines = (rows + 1) as f32;
        let max_row_height = (pitch * 0.75).clamp(32.0, ROW_HEIGHTS.1);
        let height = (room / lines).clamp(ROW_HEIGHTS.0, max_row_height).floor();
        let top = ((picture_height + header_height - height * lines) / 2.0).floor();
        Self {
            head: rect(
                (picture_width - pitch * columns) / 2.0,
                top,
                pitch * columns,
                height,
            ),
            pitch,
            side: (picture_width - pitch * columns) / 2.0 - MARGIN,
            caption: 0.0,
            rows,
            text_size: if picture_width < 480.0 { 12.0 } else { 15.0 },
        }
    }

    /// Returns the box that spans `count` columns from `column`, with a gap to its neighbours.
    fn cell(&self, row: usize, column: usize, count: usize) -> Rect {
        let left = self.head.x + self.pitch * column as f32;
        let top = self.head.y + (self.head.h + self.caption) * row as f32;
        let whole = rect(left, top, self.pitch * count as f32, self.head.h);
        let gap = (self.pitch * 0.14).min(10.0);
        Rect::from_center(whole.center(), (whole.w - gap, whole.h * 0.76))
    }
}

/// Returns the area of a picture without its margins.
fn within((width, height): (f32, f32)) -> Rect {
    rect(0.0, 0.0, width, height).inflate(-MARGIN)
}

impl TablePainter for TallyTable {
    fn layout(&self, present: &Present, size: (f32, f32)) -> Layout {
        let mut layout = Layout::empty(size, &present.membership);
        let Some(tally) = present.tally() else {
            return layout;
        };
        let grid = handover::grid(tally, within(size)).unwrap_or_else(|| BoxGrid::of(tally, size));
        for (slot, voter) in tally.voters.iter().enumerate() {
            let rect = grid.cell(0, slot, 1);
            layout.nodes[voter.index()] = NodePlace {
                at: rect.center(),
                radius: rect.w.min(rect.h) / 2.0,
                outward: (0.0, -1.0),
                card: Some(CardPlace {
                    rect,
                    slot,
                    tier: 0,
                    single_tier: true,
                }),
            };
        }
        layout
    }

    fn draw(&self, present: &Present, size: (f32, f32)) -> Scene {
        let mut scene = Scene::default();
        let Some(tally) = present.tally() else {
            return scene;
        };
        if handover::draw(&mut scene, tally, within(size), present).is_some() {
            return scene;
        }
        let grid = BoxGrid::of(tally, size);
        if size.1 >= MIN_TITLED {
            let needed = t!("{count} needed", count = tally.quorum);
            let pen = Pen::new(grid.text_size.min(13.0), false, Ink::Muted);
            let room = size.0 - MARGIN;
            let heading = |name: &str| match &tally.slot {
                Some(slot) => format!("{name} · {slot} · {needed}"),
                None => format!("{name} · {needed}"),
            };
            let mut title = Text::from(heading(&tally.title.full));
            if pen.measure(&title, &title.full).width > room {
                title.full = heading(&tally.title.short);
            }
            let middle = at(size.0 / 2.0, grid.head.y - NOTES - TITLE / 2.0);
            centred(&mut scene, pen, &title.or(needed), middle, room);
        }
        draw_names(&mut scene, present, tally, &grid);
        let mut rows = Vec::from_iter(tally.rows.iter().enumerate());
        // If not all values have room, drop those with the fewest votes.
        while rows.len() > grid.rows {
            let fewest_votes = (0..rows.len()).rev().min_by_key(|row| rows[*row].1.votes);
            rows.remove(fewest_votes.unwrap_or(0));
        }
        for (line, (index, row)) in (1..).zip(&rows) {
            draw_row(
                &mut scene,
                row,
                hue_of(row, *index, tally, present),
                tally,
                &grid,
                line,
            );
        }
        // Before the first vote, the table has one row of empty boxes.
        for column in (0..tally.voters.len()).filter(|_| rows.is_empty()) {
            draw_blank(&mut scene, grid.cell(1, column, 1));
        }
        scene
    }
}

/// Draws the head of each column, with a note above traitors and crashed voters. If neither names
/// nor numbers fit, neighbours with the same standing share one head.
fn draw_names(scene: &mut Scene, present: &Present, tally: &Tally, grid: &BoxGrid) {
    let room = grid.cell(0, 0, 1).w;
    let names = Vec::from_iter(tally.voters.iter().map(|node| present.names().short(*node)));
    let number = |name: &str| name.trim_start_matches(char::is_alphabetic).to_owned();
    let numbers = Vec::from_iter(names.iter().map(|name| number(name)));
    let fits = |name: &String| !name.is_empty() && width(name, SMALL, true) <= room;
    let forms = [names, numbers];
    let names = forms.iter().find(|names| names.iter().all(fits));
    let standing = |node: &NodeId| Standing::of(present, *node);
    let mut first_column = 0;
    let mut notes_right_edge = f32::MIN;
    for group in tally
        .voters
        .chunk_by(|one, next| standing(one) == standing(next))
    {
        let group_standing = standing(&group[0]);
        let group_area = grid.cell(0, first_column, group.len());
        for (column, node) in (first_column..).zip(group) {
            let area = grid.cell(0, column, 1);
            scene.hit_rect(area, Target::Node(*node));
            if let Some(names) = names {
                draw_head(scene, &names[column], group_standing, area, grid.text_size);
            }
        }
        if names.is_none() {
            let name = ranges(group, &present.membership);
            draw_head(scene, &name, group_standing, group_area, SMALL);
        }
        first_column += group.len();
        let note = match (group_standing, group.len()) {
            (Standing::Correct, _) => continue,
            (Standing::Down, _) => t!("crashed").into(),
            (Standing::Traitor, 1) => t!("traitor").into(),
            (Standing::Traitor, count) => t!("{count} traitors", count),
        };
        let half_width = width(&note, SMALL, false) / 2.0;
        // Centre the note over its group, but keep it within the picture. A note that would overlap
        // the previous one is left out.
        let inset = half_width - grid.side;
        let x = (group_area.center().x.max(grid.head.x + inset)).min(grid.head.right() - inset);
        let middle = at(x, grid.head.y - NOTES / 2.0 + 2.0);
        if middle.x - half_width > notes_right_edge {
            scene.plain_text(middle, note, SMALL, false, Ink::Ink);
            notes_right_edge = middle.x + half_width + 4.0;
        }
    }
}

/// Draws the box at the head of a column, in the colours of the voter's standing.
fn draw_head(scene: &mut Scene, name: &str, standing: Standing, area: Rect, size: f32) {
    let (fill, edge, ink) = match standing {
        Standing::Correct => (Ink::Node, Ink::Edge, Ink::Ink),
        Standing::Traitor => (Ink::Traitor, Ink::Traitor, Ink::OnTraitor),
        Standing::Down => (Ink::BadWash, Ink::Bad, Ink::Ink),
    };
    let outline = scene.rounded_rect(area, 5.0, Some(fill), Some((edge, 1.0)));
    if standing == Standing::Down {
        outline.dashed();
    }
    let size = if area.w < 36.0 { SMALL } else { size };
    if let Some(name) = Pen::new(size, true, ink).shrink(&name.into(), area.w) {
        name.draw(scene, area.center().offset(0.0, 0.5), Align::Middle);
    }
}

/// Returns the colour of a row's value, which the sentence uses for that value too. Rival values
/// are blue and orange.
fn hue_of(row: &Row, index: usize, tally: &Tally, present: &Present) -> Hue {
    if !matches!(tally.voting.subject, VoteSubject::Value) {
        return row.hue;
    }
    let conflict = present.board.conflict.as_ref();
    // Without a look from a conflict, several values take the rival looks in the order of their
    // rows.
    let rival = [Look::First, Look::Second].get(index).copied();
    let rival = (tally.rows.len() > 1).then(|| rival.unwrap_or(Look::Other));
    let look = conflict.and_then(|conflict| conflict.look_named(&row.name));
    look.or(rival).map_or(row.hue, Look::hue)
}

/// Draws a value, its votes, and their count, which stands out once it is a quorum.
fn draw_row(scene: &mut Scene, row: &Row, hue: Hue, tally: &Tally, grid: &BoxGrid, line: usize) {
    let look = match hue {
        Hue::BLUE => Look::First,
        Hue::ORANGE => Look::Second,
        _ => Look::Other,
    };
    let hue = colour(hue.0);
    for (column, voter) in tally.voters.iter().enumerate() {
        let area = grid.cell(line, column, 1);
        if !row.voters.contains(voter) {
            draw_blank(scene, area);
            continue;
        }
        let corner = look.corner(area.h.min(area.w));
        scene.rounded_rect(area, corner, Some(Ink::Kind(hue)), None);
        if area.w >= MIN_TICKED {
            let unit = area.w.min(area.h * 0.7) * 0.28;
            let point = |x: f32, y: f32| area.center().offset(x * unit, y * unit);
            let tick = vec![
                Seg::Move(point(-1.0, 0.1)),
                Seg::Line(point(-0.3, 0.8)),
                Seg::Line(point(1.0, -0.8)),
            ];
            scene.path(tick, None, Some((Ink::OnKind(hue), (unit * 0.4).max(1.5))));
        }
    }
    let y = grid.cell(line, 0, 1).center().y;
    let strong = Pen::new(grid.text_size, true, Ink::Ink);
    let name = Text::from(row.name.as_str());
    let fitted = strong.shrink(&name, grid.side);
    if let Some(name) = fitted.or_else(|| {
        Pen {
            size: SMALL,
            ..strong
        }
        .elide(&name, grid.side)
    }) {
        name.draw(scene, at(grid.head.x - 5.0, y), Align::End);
    }
    let pen = if row.votes >= tally.quorum {
        strong
    } else {
        Pen::new(grid.text_size, false, Ink::Muted)
    };
    let count = Text::from(row.against(tally.quorum)).or(format!("{}/{}", row.votes, tally.quorum));
    let start = at(grid.head.right() + 5.0, y);
    write(scene, pen, &count, start, Align::Start, grid.side + 2.0);
}

/// Draws the empty box of a vote that was not cast.
fn draw_blank(scene: &mut Scene, area: Rect) {
    let outline = scene.rounded_rect(area.inflate(-0.5), 4.0, None, Some((Ink::Edge, 1.0)));
    if area.w >= 2.0 * MIN_TICKED {
        outline.dashed();
    } else {
        outline.faded(0.5);
    }
}
