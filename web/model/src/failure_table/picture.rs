//! Draws the failure table as the picture of a figure.
//!
//! Each row has three columns: the name of the failure model, a timeline of the messages that the
//! witness receives from the failed node, and the result. All rows have their place from the start,
//! and each step of the figure fills one. A last step highlights the period in which several rows
//! look like a crash.

use super::{FailureTable, Row, TableLine};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_scene::geometry::{Rect, at, rect};
use quorumscope_scene::measure::{SMALL, width, wrap};
use quorumscope_scene::{Align, Ink, Scene};

/// The heights of the table's header, of a group's heading and of the time axis, in rows.
const HEAD: f32 = 1.5;
const HEADING: f32 = 0.8;
const AXIS: f32 = 0.75;
/// The least width at which results are written out. A narrower picture shows only each result's
/// sign, and leaves the words to the step's caption.
const WIDE: f32 = 480.0;

/// The layout of the table's picture, which is drawn line by line from the top.
struct TableGrid {
    scene: Scene,
    width: f32,
    /// The height of a row. `size` is the font size.
    row: f32,
    size: f32,
    /// The left edge and the width of the three columns: names, received messages and results.
    columns: [(f32, f32); 3],
    y: f32,
}

impl TableGrid {
    /// Fits the rows and columns of `table` into a picture of the given width and height.
    fn new(table: &FailureTable, picture_size: (f32, f32)) -> Self {
        let (picture_width, picture_height) = picture_size;
        let heading_count = table.lines().len() - table.rows.len();
        let row_height = picture_height
            / (HEAD + HEADING * heading_count as f32 + table.rows.len() as f32 + AXIS);
        let size = (row_height * 0.62).min(picture_width / 48.0).max(SMALL);
        let widest = |text: fn(&Row) -> &str| {
            let widths = table
                .rows
                .iter()
                .map(|table_row| width(text(table_row), size, false));
            widths.fold(0.0, f32::max)
        };
        let gap = size * 0.75;
        let sign_width = size * 1.2;
        let names_width = widest(|table_row| table_row.class.title());
        let results_width = widest(|table_row| &table_row.cells[0].words);
        // Cap the outer columns at a share of the width. The timelines get what is left.
        let (names_width, results_width) = if picture_width >= WIDE {
            (
                names_width.min(picture_width * 0.33),
                (sign_width + results_width).min(picture_width * 0.38),
            )
        } else {
            (names_width.min(picture_width * 0.58), sign_width)
        };
        let timeline_width = picture_width - names_width - results_width - 4.0 * gap;
        Self {
            scene: Scene::default(),
            width: picture_width,
            row: row_height,
            size,
            columns: [
                (gap, names_width),
                (names_width + 2.0 * gap, timeline_width),
                (picture_width - gap - results_width, results_width),
            ],
            y: 0.0,
        }
    }

    /// Reserves the next line, which is `rows` rows high, and returns its area.
    fn next(&mut self, rows: f32) -> Rect {
        let line = rect(0.0, self.y, self.width, self.row * rows);
        self.y = line.bottom();
        line
    }

    fn small(&self) -> f32 {
        (self.size * 0.85).max(SMALL)
    }

    fn write(&mut self, text: &str, cell: Rect, size: f32, bold: bool, ink: Ink) {
        self.scene.write(text, cell, size, bold, ink, Align::Start);
    }

    /// Returns the part of a line that lies in a column.
    const fn cell(&self, line: Rect, column: usize) -> Rect {
        let (x, w) = self.columns[column];
        rect(x, line.y, w, line.h)
    }

    /// Writes the title of a column, on at most two lines.
    fn title(&mut self, text: &str, cell: Rect) {
        let size = self.small();
        let mut lines = wrap(text, size, true, cell.w);
        if lines.len() > 2 {
            let second_line = lines.split_off(1).join(" ");
            lines.push(second_line);
        }
        let line_height = size * 1.15;
        let top = cell.center().y - line_height * lines.len() as f32 / 2.0;
        for (index, line) in lines.iter().enumerate() {
            let place = rect(
                cell.x,
                top + line_height * index as f32,
                cell.w,
                line_height,
            );
            self.write(line, place, size, true, Ink::Muted);
        }
    }
}

impl FailureTable {
    /// Draws the picture of a step. `done` is the share of the current row's timeline that is
    /// drawn, from 0 to 1. The step after the last row marks the rows that look alike.
    pub(crate) fn picture(&self, step: usize, done: f32, size: (f32, f32)) -> Scene {
        let mut grid = TableGrid::new(self, size);
        let header = grid.next(HEAD);
        grid.title(&self.subject(), grid.cell(header, 0));
        grid.title(&self.hearing(), grid.cell(header, 1));
        let mut row_index = 0;
        for line in self.lines() {
            let area = grid.next(match line {
                TableLine::Heading(_) => HEADING,
                TableLine::Row(_) => 1.0,
            });
            let rule = [area.x, area.right()].map(|x| at(x, area.y));
            grid.scene.line(rule[0], rule[1], Ink::Line, 1.0);
            match line {
                TableLine::Heading(group) => {
                    grid.write(
                        group.title(),
                        grid.cell(area, 0),
                        grid.small(),
                        true,
                        Ink::Muted,
                    );
                }
                TableLine::Row(row) => {
                    self.draw_row(&mut grid, row, row_index, area, step, done);
                    row_index += 1;
                }
            }
        }
        let axis_line = grid.next(AXIS);
        self.draw_axis(&mut grid, axis_line);
        // A narrow picture has no room for the system's title above the results, so the title goes
        // beside the axis.
        let system_title_area = if grid.width >= WIDE {
            grid.cell(header, 2)
        } else {
            grid.cell(axis_line, 0)
        };
        grid.write(
            &self.columns[0],
            system_title_area,
            grid.small(),
            true,
            Ink::Muted,
        );
        grid.scene
    }

    /// Draws the row at `index`. The current step's row is highlighted, and later rows show only
    /// their names.
    fn draw_row(
        &self,
        grid: &mut TableGrid,
        row: &Row,
        index: usize,
        line: Rect,
        step: usize,
        done: f32,
    ) {
        if index == step {
            let edge = rect(line.x, line.y, 3.0, line.h);
            grid.scene.rounded_rect(line, 0.0, Some(Ink::Wash), None);
            grid.scene.rounded_rect(edge, 0.0, Some(Ink::Accent), None);
        }
        let ink = if index > step { Ink::Muted } else { Ink::Ink };
        grid.write(row.class.title(), grid.cell(line, 0), grid.size, false, ink);
        if index > step {
            return;
        }
        // Draw the timeline, which grows during the row's own step.
        let timeline = grid.cell(line, 1);
        let is_conclusion = step >= self.rows.len();
        if let Some(band) = self.band(row, timeline)
            && is_conclusion
        {
            let band = grid.scene.rounded_rect(band, 0.0, Some(Ink::Kind(1)), None);
            band.faded(0.3);
        }
        let drawn_share = if index == step { done } else { 1.0 };
        let window_micros = self.window.end.since(self.window.start).0 as f64;
        let until = self.window.start + Span((window_micros * f64::from(drawn_share)) as u64);
        self.draw_heard(&mut grid.scene, row, timeline, until);

        // Draw the result.
        let cell = &row.cells[0];
        let place = grid.cell(line, 2);
        let look = cell.look();
        let sign_width = grid.size * 1.2;
        grid.write(look.icon, place, grid.size, true, look.ink);
        if grid.width >= WIDE {
            let words_area = rect(place.x + sign_width, place.y, place.w - sign_width, place.h);
            grid.write(&cell.words, words_area, grid.size, false, look.ink);
        }
    }

    fn draw_axis(&self, grid: &mut TableGrid, line: Rect) {
        let cell = grid.cell(line, 1);
        let size = grid.small();
        let rule = [line.x, line.right()].map(|x| at(x, line.y));
        grid.scene.line(rule[0], rule[1], Ink::Line, 1.0);
        let [from, to] = self.axis();
        let end_label_width = width(&to, size, false);
        grid.write(&from, cell, size, false, Ink::Muted);
        let end_label_area = rect(
            cell.right() - end_label_width,
            cell.y,
            end_label_width,
            cell.h,
        );
        grid.write(&to, end_label_area, size, false, Ink::Muted);
    }

    /// Returns the part of a row's timeline in which the row looks like a crash, if there is one.
    pub(super) fn band(&self, row: &Row, area: Rect) -> Option<Rect> {
        let same = self.same.as_ref().filter(|_| row.is_like_crash)?;
        let [from, to] = [same.start, same.end].map(|time| area.x + area.w * self.place(time));
        Some(rect(from, area.y, to - from, area.h))
    }

    /// Draws a row's timeline, with a mark for each message that the witness has received by
    /// `until`.
    pub(super) fn draw_heard(&self, scene: &mut Scene, row: &Row, area: Rect, until: Time) {
        if row.scenario.is_none() {
            return;
        }
        let (x, y) = (|time| area.x + area.w * self.place(time), area.center().y);
        scene.line(at(area.x, y), at(x(until), y), Ink::Line, 1.0);
        // A dashed line marks the instant of the fault.
        let onset = [area.y, area.bottom()].map(|end| at(x(self.at), end));
        scene.line(onset[0], onset[1], Ink::Edge, 1.0).dashed();
        for heard in row.heard.iter().filter(|heard| heard.at <= until) {
            // A traitor's mark is also taller, so that it shows in print without colour.
            let (ink, half_height) = if heard.is_from_traitor {
                (Ink::Bad, (area.h * 0.44).min(11.0))
            } else {
                (Ink::Accent, (area.h * 0.24).min(6.0))
            };
            let ends = [y - half_height, y + half_height].map(|end| at(x(heard.at), end));
            scene.line(ends[0], ends[1], ink, 1.5);
        }
    }
}
