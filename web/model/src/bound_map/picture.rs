//! Draws the map "Which n and f work?" for figures and exported files.
//!
//! The picture is a grid with n along the horizontal axis and f along the vertical axis. A line
//! marks the theoretical bound, and a legend below the grid explains the signs. All cells have
//! their place from the start, and each step of a figure fills one row.

use super::{Mark, Survey, short_number};
use quorumscope_scene::geometry::{Point, Rect, at, rect};
use quorumscope_scene::measure::{SMALL, width, wrap};
use quorumscope_scene::{Align, Ink, Scene};
use quorumscope_systems::bound_map::{Cell, Cost};

/// The height of a line of text, as a multiple of the font size.
const LINE: f32 = 1.4;
/// The opacity of a cell's colour.
const TINT: f32 = 0.18;

/// What a picture of the map shows.
#[derive(Clone, Copy)]
pub(crate) struct Contents {
    /// The highest f whose row is filled.
    pub(crate) last_row: u16,
    /// The cell that gets a frame.
    pub(crate) current: Option<Cell>,
    /// The cost that the tolerated cells show in place of their sign.
    pub(crate) cost: Option<Cost>,
}

/// An entry of the legend.
struct LegendEntry {
    /// The mark that the entry explains, or `None` for the line of the bound.
    mark: Option<Mark>,
    text: String,
    /// The left edge of the entry, and the number of its line.
    x: f32,
    line: u16,
}

/// The places of the cells.
struct MapGrid {
    area: Rect,
    first_n: u16,
    cell_width: f32,
    cell_height: f32,
}

impl MapGrid {
    fn bounds(&self, cell: Cell) -> Rect {
        rect(
            self.area.x + self.cell_width * f32::from(cell.n - self.first_n),
            self.area.bottom() - self.cell_height * f32::from(cell.f + 1),
            self.cell_width,
            self.cell_height,
        )
    }
}

impl Survey {
    /// Draws the map with its axes and legend, in an area of width `w` and height `h`.
    pub(crate) fn picture(&self, contents: Contents, w: f32, h: f32) -> Scene {
        let mut scene = Scene::default();
        // The font grows with the picture, so that 50 ems fit across and 23 ems fit down. All
        // spacing is derived from the font size.
        let font_size = (w / 50.0).min(h / 23.0).max(SMALL);
        let line_height = font_size * LINE;
        let margin = font_size * 0.6;
        let inner_width = w - 2.0 * margin;

        // The legend explains the signs, but numbers need a heading.
        let heading = contents.cost.map(|cost| self.subject(Some(cost)));
        let heading = heading.map_or_default(|text| wrap(&text, font_size, false, inner_width));
        let mut top = margin / 2.0;
        for text in &heading {
            let place = rect(margin, top, inner_width, line_height);
            scene.write(text, place, font_size, false, Ink::Ink, Align::Middle);
            top += line_height;
        }

        // The legend takes the lines that it needs at the bottom.
        let legend = self.keys(font_size, inner_width);
        let legend_lines = legend.last().map_or(0, |entry| entry.line + 1);
        let legend_top = h - margin / 2.0 - line_height * f32::from(legend_lines);
        for entry in &legend {
            let y = legend_top + line_height * (f32::from(entry.line) + 0.5);
            draw_key(&mut scene, entry, at(margin + entry.x, y), font_size);
        }

        // The grid fills the rest, leaving room for the numbers and titles of both axes.
        let left = margin + 1.4 * font_size;
        let bottom = legend_top - 2.2 * line_height;
        let area = rect(
            left,
            top + line_height,
            w - margin - left,
            bottom - top - line_height,
        );
        let grid = MapGrid {
            area,
            first_n: *self.map.sizes().start(),
            cell_width: area.w / self.map.sizes().count().max(1) as f32,
            cell_height: area.h / self.map.traitors().count() as f32,
        };
        self.draw_axes(&mut scene, &grid, font_size);
        self.draw_cells(&mut scene, &grid, contents, font_size);
        scene
    }

    /// Lays out the legend's entries in lines of width `room`, for the font size `size`.
    fn keys(&self, size: f32, room: f32) -> Vec<LegendEntry> {
        let marks = self.marks().into_iter();
        let mut entries = vec![(None, self.line_meaning())];
        entries.extend(marks.map(|mark| (Some(mark), mark.meaning().into())));
        let mut placed = Vec::new();
        let mut x = 0.0;
        let mut line = 0;
        for (mark, text) in entries {
            // The sample before the text takes 1.6 ems, as does the gap after the entry.
            let entry_width = 1.6 * size + width(&text, size, false);
            if x > 0.0 && x + entry_width > room {
                x = 0.0;
                line += 1;
            }
            placed.push(LegendEntry {
                mark,
                text,
                x,
                line,
            });
            x += entry_width + 1.6 * size;
        }
        placed
    }

    fn draw_axes(&self, scene: &mut Scene, grid: &MapGrid, font_size: f32) {
        let area = grid.area;
        let line_height = font_size * LINE;
        let [n_title, f_title] = self.axis_titles();
        let above = rect(
            area.x - 1.4 * font_size,
            area.y - line_height,
            area.w,
            line_height,
        );
        scene.write(&f_title, above, font_size, true, Ink::Ink, Align::Start);
        let below = rect(area.x, area.bottom() + line_height, area.w, line_height);
        scene.write(&n_title, below, font_size, true, Ink::Ink, Align::Middle);
        let mut number = |value: u16, place| {
            let text = value.to_string();
            scene.write(&text, place, font_size, false, Ink::Muted, Align::Middle);
        };
        for n in self.map.sizes() {
            let column = grid.bounds(Cell { n, f: 0 });
            number(n, rect(column.x, area.bottom(), column.w, line_height));
        }
        for f in self.map.traitors() {
            let row = grid.bounds(Cell { n: grid.first_n, f });
            number(
                f,
                rect(area.x - 1.4 * font_size, row.y, 1.2 * font_size, row.h),
            );
        }
    }

    /// Draws the cells, the line of the bound, and a frame around the current cell.
    fn draw_cells(&self, scene: &mut Scene, grid: &MapGrid, contents: Contents, font_size: f32) {
        let gap = font_size / 7.0;
        for cell in self.cells() {
            let bounds = grid.bounds(cell).inflate(-gap);
            // A cell is only outlined while it has no result, or its row is not filled yet.
            let Some(run) = self.worst(cell).filter(|_| cell.f <= contents.last_row) else {
                scene.rounded_rect(bounds, 2.0 * gap, None, Some((Ink::Line, 1.0)));
                continue;
            };
            let mark = run.mark();
            let fill = scene.rounded_rect(bounds, 2.0 * gap, Some(tint(mark)), None);
            fill.faded(TINT);
            let bounds_with_gap = grid.bounds(cell);
            let fits = |text: &str, is_bold| width(text, SMALL, is_bold) <= bounds_with_gap.w;
            let cost = contents.cost.and_then(|cost| run.cost(cost));
            // A cell that is too narrow for its number keeps its sign.
            if let Some(number) = cost.map(short_number).filter(|text| fits(text, false)) {
                // Numbers are bold only if a typical four-character number would also fit in bold.
                let is_bold = fits("0.0k", true) && fits(&number, true);
                scene.write(
                    &number,
                    bounds_with_gap,
                    font_size,
                    is_bold,
                    Ink::Ink,
                    Align::Middle,
                );
            } else {
                let side = (bounds.w.min(bounds.h) * 0.7).min(2.0 * font_size);
                draw_sign(scene, mark, bounds.center(), side);
            }
        }
        // Draw the bound along the left and top edges of the cells that lie just inside it.
        for cell in self.cells().filter(|cell| cell.f <= contents.last_row) {
            let Cell { n, f } = cell;
            let bounds = grid.bounds(cell);
            let corner = at(bounds.x, bounds.y);
            // A line along the map's own left edge would separate nothing.
            if n > grid.first_n && self.is_at_bound(cell, Cell { n: n - 1, f }) {
                scene.line(
                    corner,
                    corner.offset(0.0, bounds.h),
                    Ink::Accent,
                    font_size / 4.0,
                );
            }
            if self.is_at_bound(cell, Cell { n, f: f + 1 }) {
                scene.line(
                    corner,
                    corner.offset(bounds.w, 0.0),
                    Ink::Accent,
                    font_size / 4.0,
                );
            }
        }
        let is_shown = |cell: &Cell| self.has(*cell) && cell.f <= contents.last_row;
        if let Some(cell) = contents.current.filter(is_shown) {
            let frame = grid.bounds(cell).inflate(-2.0 * gap);
            scene.rounded_rect(frame, 2.0 * gap, None, Some((Ink::Ink, font_size / 6.0)));
        }
    }
}

/// Returns the background colour of a cell. The colour of warning text is a brown that would not
/// stand out from red, so warnings get another colour.
const fn tint(mark: Mark) -> Ink {
    match mark.ink() {
        Ink::Warn => Ink::Kind(7),
        ink => ink,
    }
}

fn draw_sign(scene: &mut Scene, mark: Mark, middle: Point, side: f32) {
    let thickness = match mark {
        Mark::NoProgress => side / 7.0,
        _ => side / 10.0,
    };
    scene.stroke(mark.sign(middle, side), mark.ink(), thickness);
}

/// Draws an entry of the legend, from the middle of its left edge.
fn draw_key(scene: &mut Scene, entry: &LegendEntry, start: Point, font_size: f32) {
    let side = 1.2 * font_size;
    if let Some(mark) = entry.mark {
        let sample = rect(start.x, start.y - side / 2.0, side, side);
        let fill = scene.rounded_rect(sample, 2.0, Some(tint(mark)), None);
        fill.faded(TINT);
        draw_sign(scene, mark, sample.center(), side * 0.9);
    } else {
        scene.line(start, start.offset(side, 0.0), Ink::Accent, font_size / 4.0);
    }
    let text_width = width(&entry.text, font_size, false);
    let place = rect(
        start.x + 1.6 * font_size,
        start.y - font_size / 2.0,
        text_width,
        font_size,
    );
    scene.write(&entry.text, place, font_size, false, Ink::Ink, Align::Start);
}
