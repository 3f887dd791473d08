//! Exports the failure table as CSV and as an SVG figure.

use super::{FailureTable, Row, TableLine};
use quorumscope_engine::t;
use quorumscope_export::{Size, text_cell};
use quorumscope_scene::geometry::{Rect, at, rect};
use quorumscope_scene::measure::wrap;
use quorumscope_scene::{Align, Ink, Mark, Scene, figure};

/// The size of the figure's text, and the height of a line.
const TYPE: f32 = 12.0;
const LINE: f32 = 15.0;
/// The room around the figure, and between its cells.
const GAP: f32 = 10.0;
/// The width of a page of notes in pixels, and that of a slide in the units of the figure.
const NOTES: f32 = 720.0;
const SLIDE: f32 = 980.0;

/// A figure that is written from the top.
struct TableSheet {
    scene: Scene,
    /// The widths of its columns.
    columns: Vec<f32>,
    y: f32,
}

impl TableSheet {
    /// Writes a row, wrapping the text of its cells. Returns the area of the second cell, which
    /// holds the picture.
    fn row(&mut self, cells: impl Iterator<Item = (String, Ink)>, bold: bool) -> Rect {
        let top = self.y;
        let mut x = GAP;
        let mut line_count = 1;
        for ((text, ink), column_width) in cells.zip(self.columns.clone()) {
            line_count = line_count.max(self.paragraph(x, column_width - GAP, &text, ink, bold));
            x += column_width;
        }
        self.y += LINE * line_count as f32 + GAP;
        self.scene
            .line(at(GAP, self.y), at(x, self.y), Ink::Line, 1.0);
        rect(
            GAP + self.columns[0],
            top,
            self.columns[1] - GAP,
            self.y - top,
        )
    }

    /// Writes a text across all columns.
    fn note(&mut self, text: &str, bold: bool) {
        let lines = self.paragraph(GAP, self.columns.iter().sum(), text, Ink::Muted, bold);
        self.y += LINE * lines as f32 + GAP / 2.0;
    }

    /// Writes a text with the left edge `x` and the width `w`, and returns the number of lines.
    fn paragraph(&mut self, x: f32, w: f32, text: &str, ink: Ink, bold: bool) -> usize {
        let lines = wrap(text, TYPE, bold, w);
        for (index, line) in lines.iter().enumerate() {
            let at = at(x, self.y + GAP / 2.0 + LINE * (index as f32 + 0.5));
            self.scene.marks.push(Mark::Text {
                at,
                text: line.clone(),
                size: TYPE,
                ink,
                bold,
                align: Align::Start,
                halo: false,
            });
        }
        lines.len()
    }
}

impl FailureTable {
    /// Returns the table as CSV, with one line for each cell.
    #[must_use]
    pub fn csv(&self) -> String {
        let mut csv = String::from(
            "failure,title,fault,node,at_ms,witness,messages_heard,like_crash_until_ms,system,outcome,result,story\n",
        );
        for row in &self.rows {
            let crash_like_period = self.same.as_ref().filter(|_| row.is_like_crash);
            let heard_count = row
                .heard
                .iter()
                .filter(|message| message.at >= self.at)
                .count();
            for (cell, column) in row.cells.iter().zip(&self.columns) {
                let fields = [
                    row.class.name(),
                    row.class.title(),
                    &row.fault,
                    &self.node.0.to_string(),
                    &self.at.ms().to_string(),
                    &self
                        .witness
                        .map_or(String::new(), |witness| witness.0.to_string()),
                    &row.scenario
                        .as_ref()
                        .map_or(String::new(), |_| heard_count.to_string()),
                    &crash_like_period
                        .map_or(String::new(), |stretch| stretch.end.ms().to_string()),
                    column,
                    cell.kind.map_or("", |kind| kind.name()),
                    &cell.words,
                    &cell.story,
                ];
                csv += &(fields.map(text_cell).join(",") + "\n");
            }
        }
        csv
    }

    /// Returns an SVG figure as wide as a slide, whose text stays legible on a page of notes.
    #[must_use]
    pub fn svg(&self) -> String {
        self.figure(NOTES, Size::Slide)
    }

    /// Returns an SVG figure that is laid out for a slide or for a column of text.
    #[must_use]
    pub fn svg_for(&self, size: Size) -> String {
        self.figure(
            if size == Size::Slide {
                SLIDE
            } else {
                // Each column is 130 units wide, including the two for the name and the timeline.
                260.0 + 130.0 * self.columns.len() as f32
            },
            size,
        )
    }

    /// Draws the table with its notes at the given `width`, and returns it as an SVG image for
    /// `size`.
    fn figure(&self, width: f32, size: Size) -> String {
        let column_count = self.columns.len() + 2;
        let mut sheet = TableSheet {
            scene: Scene::default(),
            columns: vec![(width - 2.0 * GAP) / column_count as f32; column_count],
            y: 0.0,
        };
        // No-break spaces keep each time and its unit on one line.
        let [from, to] = self.axis().map(|time| time.replace(' ', "\u{a0}"));
        let titles = [self.subject(), format!("{}, {from} – {to}", self.hearing())]
            .into_iter()
            .chain(self.columns.clone());
        sheet.row(titles.map(|title| (title, Ink::Ink)), true);
        for line in self.lines() {
            match line {
                TableLine::Heading(group) => sheet.note(&format!("{}:", group.title()), true),
                TableLine::Row(row) => {
                    let results = row.cells.iter().map(|cell| (cell.text(), cell.look().ink));
                    let timeline_area = sheet.row(
                        [label(row), String::new()]
                            .map(|text| (text, Ink::Ink))
                            .into_iter()
                            .chain(results),
                        false,
                    );
                    if let Some(band) = self.band(row, timeline_area) {
                        sheet.scene.rounded_rect(band, 0.0, Some(Ink::Wash), None);
                    }
                    self.draw_heard(&mut sheet.scene, row, timeline_area, self.window.end);
                }
            }
        }
        let notes = self
            .marked_stretch_note()
            .into_iter()
            .chain(self.traitor_note().map(String::from))
            .chain(self.reasons());
        notes
            .chain([self.caveat()])
            .for_each(|note| sheet.note(&note, false));
        figure::image(
            &[(sheet.scene, (0.0, 0.0))],
            (width, (sheet.y + GAP).ceil()),
            size,
            t!("Failure models"),
        )
    }
}

fn label(row: &Row) -> String {
    match &*row.fault {
        "" => row.class.title().into(),
        fault => format!("{} ({fault})", row.class.title()),
    }
}
