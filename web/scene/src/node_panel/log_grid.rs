//! Draws a [`LogGrid`] beside or below the nodes: a row for each server's log, and a column for
//! each index.
//!
//! The place of the grid depends only on the size of the stage and the number of servers, so it
//! never moves during a run. Its columns become narrower in a few steps as the logs grow, and then
//! follow the end of the longest log. The entries are drawn by the same code as in the chart of
//! logs.

#[cfg(test)]
mod tests;

use super::marks::{PLAIN, STRONG, TITLE, background, centred, write};
use super::{MARGIN, MIN_NODES, PAD, PanelContent, ROOMY_WIDTH, StageDivision};
use crate::card::Status;
use crate::chart::logs::{self, Columns};
use crate::geometry::{Point, Rect, at, rect};
use crate::layout::Layout;
use crate::legend::{Entry, SIZE, entry};
use crate::measure::{SMALL, abridged, width};
use crate::node::crown;
use crate::pen::Pen;
use crate::shapes::star;
use crate::stage_view::StageView;
use crate::{Align, Ink, Scene};
use quorumscope_engine::drawing::illustration::{LogGrid, LogRow, Record};
use quorumscope_engine::drawing::stage::Text;
use quorumscope_engine::t;
use quorumscope_session::present::Present;

/// The heights of the line of indexes, and of the title above it.
const HEADER: f32 = 19.0;
const TITLE_HEIGHT: f32 = 19.0;
/// The padding below the last row.
const BOTTOM: f32 = 5.0;
/// A row is at least high enough for one line of text, and at most a little higher than two.
const MIN_ROW: f32 = 14.0;
const MAX_ROW: f32 = 36.0;
/// The height of a row below the nodes, where height is scarce.
const LOW_ROW: f32 = 19.0;
/// The grid is left out unless it has room for this many logs, or for all if there are fewer.
const MIN_ROWS: usize = 5;
/// The minimum height left for the nodes when the grid is below them.
const MIN_NODES_HEIGHT: f32 = 190.0;
/// The least width of the grid.
const MIN_WIDTH: f32 = 156.0;
/// The numbers of columns that a grid goes through as its logs grow.
const COLUMN_STEPS: [usize; 4] = [5, 8, 12, LogGrid::MAX_COLUMNS];
/// The least width of a column, which holds one digit.
const MIN_COLUMN: f32 = 13.0;
/// The width for a server's crown or the sign of its fault, and the maximum width of its name.
const SIGN_WIDTH: f32 = 15.0;
const MAX_NAME_WIDTH: f32 = 52.0;

impl PanelContent for LogGrid {
    fn place(&self, size: (f32, f32), top: f32, servers: usize) -> Option<StageDivision> {
        let (w, h) = size;
        let height_of = |rows: usize, row: f32| HEADER + rows as f32 * row + BOTTOM;
        let min_height = height_of(servers.min(MIN_ROWS), MIN_ROW);
        let rows = servers.min(Self::MAX_ROWS);
        let room_below = (h - top - MIN_NODES_HEIGHT).min(0.36 * h);
        // On a narrow or upright stage, the grid goes below the nodes if it fits. Otherwise it goes
        // at the right.
        let is_upright = w < ROOMY_WIDTH || h > w;
        if is_upright && room_below >= min_height && w >= MIN_WIDTH + 2.0 * MARGIN {
            let height = (height_of(rows, LOW_ROW) + TITLE_HEIGHT)
                .min(room_below)
                .floor();
            let nodes_height = h - height - MARGIN / 2.0;
            return Some(StageDivision {
                nodes: (w, nodes_height),
                panel: rect(MARGIN, nodes_height, w - 2.0 * MARGIN, height),
            });
        }
        let width = (0.35 * w).clamp(MIN_WIDTH, 400.0).floor();
        let left = w - width - MARGIN;
        let room = h - top - MARGIN;
        let height = (height_of(rows, MAX_ROW) + TITLE_HEIGHT).min(room);
        let y = top + (h - top - height) / 2.0;
        (left >= MIN_NODES.0 && room >= min_height).then_some(StageDivision {
            nodes: (left, h),
            panel: rect(left, y, width, height),
        })
    }

    fn draw(&self, scene: &mut Scene, present: &Present, layout: &Layout, view: &StageView<'_>) {
        let Some(outer) = layout.node_panel else {
            return;
        };
        background(scene, outer);
        let area = rect(outer.x + PAD, outer.y, outer.w - 2.0 * PAD, outer.h);
        let table = FittedGrid::new(self, area, present, view);
        table.draw_header(scene);
        table.draw_counted_columns(scene, present, view);
        for (position, row) in table.rows.iter().enumerate() {
            let status = Status::of(present, &[row.node], view);
            table.draw_row(scene, position, &status, present);
        }
        table.draw_title(scene, present, view);
    }

    fn legend(&self) -> Vec<Entry> {
        let middle = at(SIZE.0 / 2.0, SIZE.1 / 2.0);
        let cell = Rect::from_center(middle, (38.0, 30.0));
        let record = |committed| Record {
            round: 1,
            name: "x = 7".into(),
            committed,
        };
        let mut scenes: [Scene; 4] = Default::default();
        logs::draw_record(&mut scenes[0], &record(true), cell);
        logs::draw_record(&mut scenes[1], &record(false), cell);
        logs::draw_snapshot(&mut scenes[2], Rect::from_center(middle, (76.0, 30.0)));
        logs::draw_divergent(&mut scenes[3], &record(true), cell);
        let descriptions = [
            t!("a committed log entry, with its term and, where there is room, its command"),
            t!("an entry that this server does not yet know to be committed"),
            t!("a snapshot has replaced these entries"),
            t!("another server has committed a different entry at this index"),
        ];
        let samples = scenes.into_iter().zip(descriptions);
        samples.map(|(scene, text)| entry(scene, text)).collect()
    }
}

/// A grid of logs with its rows and columns fitted into an area.
struct FittedGrid<'a> {
    area: Rect,
    /// The rows that have room, in the order of their servers.
    rows: Vec<&'a LogRow>,
    row_height: f32,
    has_title: bool,
    name_width: f32,
    /// The heading of the column of rounds, and the middle of that column.
    round_noun: &'static str,
    round_x: f32,
    columns: Columns,
}

impl<'a> FittedGrid<'a> {
    /// Chooses the rows and columns that fit in `area`. If some rows must go, those of the leaders
    /// and of the selected server stay longest.
    fn new(grid: &'a LogGrid, area: Rect, present: &Present, view: &StageView<'_>) -> Self {
        let servers = present.servers();
        let room = area.h - HEADER - BOTTOM;
        let shows_all = grid.rows.len() == servers && servers as f32 * MIN_ROW <= room;
        // Legible rows matter more than the title, unless the title is needed to say that some logs
        // are missing.
        let has_title = !shows_all || servers as f32 * (LOW_ROW - 2.0) <= room - TITLE_HEIGHT;
        let room = if has_title { room - TITLE_HEIGHT } else { room };
        let capacity = ((room / MIN_ROW) as usize).clamp(1, servers.max(1));
        let mut rows = Vec::from_iter(&grid.rows);
        while rows.len() > capacity {
            let is_ordinary = |row: &&LogRow| {
                view.focus.node != Some(row.node) && !present.actors[row.node.index()].summary.leads
            };
            rows.remove(rows.iter().rposition(is_ordinary).unwrap_or(rows.len() - 1));
        }
        let names = rows.iter().map(|row| present.names().short(row.node));
        let widest_name = names.map(|name| width(&name, SMALL, true));
        let name_width = widest_name.fold(17.0, f32::max).min(MAX_NAME_WIDTH);
        let round_noun = present.spec.words.round.map_or("", t);
        let highest_round = rows.iter().map(|row| row.round).max().unwrap_or(0);
        let number_width = width(&highest_round.to_string(), SMALL, true);
        let round_width = number_width.max(width(round_noun, SMALL, false)) + 8.0;
        let left = area.x + SIGN_WIDTH + name_width + round_width;
        Self {
            area,
            columns: fit_columns(grid, left, area.right() - left),
            rows,
            row_height: (room / capacity.min(LogGrid::MAX_ROWS) as f32).min(MAX_ROW),
            has_title,
            name_width,
            round_noun,
            round_x: left - round_width / 2.0,
        }
    }

    /// Returns the top of the row at this position.
    fn top(&self, position: usize) -> f32 {
        let title = if self.has_title { TITLE_HEIGHT } else { 0.0 };
        self.area.y + title + HEADER + self.row_height * position as f32
    }

    /// Writes the heading of the rounds and the log indexes above the first row.
    fn draw_header(&self, scene: &mut Scene) {
        let y = self.top(0) - HEADER / 2.0 + 1.0;
        if !self.rows.is_empty() {
            let noun = self.round_noun.into();
            centred(scene, Pen::NOTE, &noun, at(self.round_x, y), f32::MAX);
            self.columns.draw_indexes(scene, y);
        }
    }

    /// Shades the column of each entry whose copies an open ring is counting.
    fn draw_counted_columns(&self, scene: &mut Scene, present: &Present, view: &StageView<'_>) {
        for row in &self.rows {
            let Some(rings) = present.board.rings.nodes.get(row.node.index()) else {
                continue;
            };
            let status = present.actors[row.node.index()].status;
            let has_rings = view.viewpoint.is_some() || status.up && status.honest;
            let is_counting = has_rings && rings.rounds.iter().any(|ring| !ring.is_closed);
            if let Some(column) = self.columns.of_index(rings.slot).filter(|_| is_counting) {
                let top = self.top(0) - HEADER + 3.0;
                let height = self.top(self.rows.len()) + 1.0 - top;
                let band = rect(self.columns.x(column), top, self.columns.pitch, height);
                scene
                    .rounded_rect(band, 4.0, Some(Ink::Accent), None)
                    .faded(0.12);
            }
        }
    }

    /// Draws one server's row: its sign, its name, its round and its log.
    fn draw_row(&self, scene: &mut Scene, position: usize, status: &Status<'_>, present: &Present) {
        let row = self.rows[position];
        let columns = self.columns;
        let y = self.top(position) + self.row_height / 2.0;
        if status.selected {
            let head = at(self.area.x.midpoint(columns.left) - 2.0, y);
            let size = (columns.left - self.area.x + 2.0, self.row_height - 1.0);
            let band = Rect::from_center(head, size);
            scene.rounded_rect(band, 4.0, Some(Ink::Wash), None);
        }
        draw_sign(scene, at(self.area.x + 5.5, y), status);
        let name = present.names().short(row.node);
        let name = abridged(&name, SMALL, true, self.name_width).unwrap_or_default();
        let anchor = at(self.area.x + SIGN_WIDTH, y);
        write(scene, STRONG, &name.into(), anchor, Align::Start, f32::MAX);
        let round = row.round.to_string().into();
        centred(scene, PLAIN, &round, at(self.round_x, y), f32::MAX);
        let start = at(columns.left + 1.0, y);
        let length = columns.x(columns.count) - start.x;
        // A log that ends before the first column would look empty, so say where it ends.
        if (1..columns.first).contains(&row.last_index) {
            let index = row.last_index;
            let text = Text::from(t!("ends at index {index}", index)).or(format!("≤ {index}"));
            write(scene, Pen::NOTE, &text, start, Align::Start, length);
            return;
        }
        scene.line(start, start.offset(length, 0.0), Ink::Line, 1.0);
        let all_logs = Vec::from_iter(self.rows.iter().map(|row| &row.log));
        columns.draw_log(scene, &row.log, &all_logs, y, self.row_height);
    }

    /// Writes the title, and beside it a note on the missing logs, or else a key to the boxes. A
    /// figure has no other legend.
    fn draw_title(&self, scene: &mut Scene, present: &Present, view: &StageView<'_>) {
        if !self.has_title {
            return;
        }
        let missing = present.servers() - self.rows.len();
        let note = if missing == 0 {
            let key = [t!("dashed: uncommitted"), t!("number: term")];
            Text::from(key.join(" · ")).or(key[1])
        } else if view.viewpoint.is_some() {
            Text::from(t!("the other logs are hidden")).or(t!("others hidden"))
        } else if present.board.is_concealed {
            Text::from(t!("select a server to see its log")).or(t!("select a server"))
        } else {
            t!("{missing} not shown", missing).into()
        };
        let area = self.area;
        let y = area.y + TITLE_HEIGHT / 2.0 + 3.0;
        let start = at(area.x, y);
        let used = write(
            scene,
            TITLE,
            &t!("Logs").into(),
            start,
            Align::Start,
            area.w,
        );
        let end = at(area.right(), y);
        write(
            scene,
            Pen::NOTE,
            &note,
            end,
            Align::End,
            area.w - used - 4.0,
        );
    }
}

/// Returns the smallest of the `COLUMN_STEPS` that holds the logs. If those columns do not fit in
/// `width`, returns as many of the last ones as do.
fn fit_columns(grid: &LogGrid, left: f32, width: f32) -> Columns {
    let log_length = grid.rows.first().map_or(0, |row| row.log.records.len());
    let mut steps = COLUMN_STEPS.into_iter();
    let wanted_columns = steps.find(|step| *step >= log_length).unwrap_or(log_length);
    let count = wanted_columns.min((width / MIN_COLUMN) as usize).max(1);
    let skipped = log_length.saturating_sub(count);
    Columns {
        first: grid.first + skipped as u64,
        skipped,
        count,
        left,
        pitch: width / count as f32,
    }
}

/// Draws the sign of a server's fault or of its leadership, as on its node.
fn draw_sign(scene: &mut Scene, middle: Point, status: &Status<'_>) {
    if status.down {
        for slant in [-4.0, 4.0] {
            let from = middle.offset(-4.0, -slant);
            scene.line(from, middle.offset(4.0, slant), Ink::Bad, 2.0);
        }
    } else if status.byzantine {
        let edge = Some((Ink::Observer, 0.75));
        scene.polygon(middle, 5.5, &star(8, 1.15, 0.8), Some(Ink::Traitor), edge);
    } else if status.leads {
        crown(scene, middle.offset(0.0, 1.0), 0.6);
    }
}
