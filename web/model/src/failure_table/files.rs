//! The table as a file: CSV, and a figure in SVG.

use super::{Line, Row, Table};
use crate::geometry::{Rect, at};
use crate::scene::measure::{width, wrap};
use crate::scene::{Align, Ink, Mark, Scene, figure};
use quorumscope_core::export::{Size, text_cell};
use quorumscope_core::t;

/// The size of the figure's text, and the height of a row.
const TYPE: f32 = 13.0;
const ROW: f32 = 28.0;
/// The room around the figure, and between its columns.
const GAP: f32 = 16.0;
/// The width of the pictures.
const STRIP: f32 = 300.0;
/// The height of a line of the notes.
const LINE: f32 = 19.0;

impl Table {
    /// One line for each cell.
    #[must_use]
    pub fn csv(&self) -> String {
        let mut out = String::from(
            "failure,title,fault,node,at_ms,witness,messages_heard,like_crash_until_ms,system,outcome,result,story\n",
        );
        for row in &self.rows {
            let same = self.same.as_ref().filter(|_| row.is_like_crash);
            let heard = row.heard.iter().filter(|it| it.at >= self.at).count();
            for (cell, column) in row.cells.iter().zip(&self.columns) {
                let fields = [
                    row.class.name(),
                    row.class.title(),
                    &row.fault,
                    &self.node.0.to_string(),
                    &self.at.ms().to_string(),
                    &self.witness.map_or(String::new(), |it| it.0.to_string()),
                    &row.scenario
                        .as_ref()
                        .map_or(String::new(), |_| heard.to_string()),
                    &same.map_or(String::new(), |it| it.end.ms().to_string()),
                    column,
                    cell.kind.map_or("", |it| it.name()),
                    &cell.words,
                    &cell.story,
                ];
                out += &(fields.map(text_cell).join(",") + "\n");
            }
        }
        out
    }

    /// A figure as wide as a slide.
    #[must_use]
    pub fn svg(&self) -> String {
        let mut scene = Scene::default();
        let middle = |row: usize| GAP + ROW * (row as f32 + 0.5);
        let lines = self.lines();
        let names = lines.iter().map(|line| match line {
            Line::Heading(group) => (format!("{}:", group.title()), Ink::Muted),
            Line::Row(row) => (label(row), Ink::Ink),
        });
        let left = column(&mut scene, GAP, &self.subject(), names);
        write(
            &mut scene,
            (left, middle(0)),
            &self.hearing(),
            Ink::Ink,
            true,
        );
        let strip = STRIP.max(width(&self.hearing(), TYPE, true));
        for (index, line) in lines.iter().enumerate() {
            if let Line::Row(row) = line {
                self.draw_heard(&mut scene, row, (left, middle(index + 1)), strip);
            }
        }
        let mut right = left + strip + GAP;
        for (index, title) in self.columns.iter().enumerate() {
            let cells = lines.iter().map(|line| match line {
                Line::Heading(_) => (String::new(), Ink::Muted),
                Line::Row(row) => (row.cells[index].text(), row.cells[index].look().ink),
            });
            right = column(&mut scene, right, title, cells);
        }
        let mut y = middle(lines.len()) + ROW;
        let [from, to] = self.axis();
        let end = left + strip - width(&to, TYPE, false);
        write(&mut scene, (left, y - 4.0), &from, Ink::Muted, false);
        write(&mut scene, (end, y - 4.0), &to, Ink::Muted, false);
        let notes = self
            .sameness()
            .into_iter()
            .chain(self.treason().map(String::from))
            .chain(self.reasons());
        for note in notes.chain([self.caveat()]) {
            for line in wrap(&note, (TYPE, false), right - 2.0 * GAP) {
                y += LINE;
                write(&mut scene, (GAP, y), &line, Ink::Muted, false);
            }
        }
        let extent = (right.ceil(), (y + GAP + 4.0).ceil());
        figure::image(
            &[(scene, (0.0, 0.0))],
            extent,
            Size::Slide,
            t!("Failure models"),
        )
    }

    fn draw_heard(&self, scene: &mut Scene, row: &Row, (left, y): (f32, f32), strip: f32) {
        if row.scenario.is_none() {
            return;
        }
        let x = |time| left + strip * self.place(time);
        if let Some(same) = self.same.as_ref().filter(|_| row.is_like_crash) {
            let (from, to) = (x(same.start), x(same.end));
            let band = Rect::from_center(at((from + to) / 2.0, y), (to - from, ROW));
            scene.rounded_rect(band, 0.0, Some(Ink::Wash), None);
        }
        scene.line(at(left, y), at(left + strip, y), Ink::Line, 1.0);
        for heard in &row.heard {
            // A traitor's mark is taller too, for print without colour.
            let (ink, reach) = if heard.is_from_traitor {
                (Ink::Bad, 11.0)
            } else {
                (Ink::Accent, 6.0)
            };
            scene.line(
                at(x(heard.at), y - reach),
                at(x(heard.at), y + reach),
                ink,
                1.5,
            );
        }
    }
}

fn label(row: &Row) -> String {
    match &*row.fault {
        "" => row.class.title().into(),
        fault => format!("{} ({fault})", row.class.title()),
    }
}

fn write(scene: &mut Scene, (x, y): (f32, f32), text: &str, ink: Ink, bold: bool) {
    scene.marks.push(Mark::Text {
        at: at(x, y),
        text: text.into(),
        size: TYPE,
        ink,
        bold,
        align: Align::Start,
        halo: false,
    });
}

/// Writes a column of texts, and returns where the next one begins.
fn column(
    scene: &mut Scene,
    x: f32,
    title: &str,
    cells: impl Iterator<Item = (String, Ink)>,
) -> f32 {
    let (mut y, mut widest) = (GAP + ROW / 2.0, width(title, TYPE, true));
    write(scene, (x, y), title, Ink::Ink, true);
    for (text, ink) in cells {
        y += ROW;
        widest = widest.max(width(&text, TYPE, false));
        write(scene, (x, y), &text, ink, false);
    }
    x + widest + GAP
}
