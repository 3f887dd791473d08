//! Draws the reason for a run's outcome as an SVG figure.
//!
//! The figure has the outcome's title, an optional picture such as a table of votes, and the
//! explaining paragraphs. These are laid out from top to bottom on a [`ReasonSheet`].

mod pictures;

use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::t;
use quorumscope_explain::outcome::Outcome;
use quorumscope_explain::outcome::figure::Figure;
use quorumscope_export::Size;
use quorumscope_scene::geometry::{Point, at};
use quorumscope_scene::look::Look;
use quorumscope_scene::measure;
use quorumscope_scene::{Align, Ink, Mark, Scene, figure};
use quorumscope_session::names::Names;

const MARGIN: f32 = 14.0;
/// The font size of all text but the title. `LINE` is the height of a line of that text.
const TEXT: f32 = 12.0;
const LINE: f32 = 15.0;

/// Returns the figure as an SVG image.
///
/// # Errors
/// Fails if the figure is too tall for `size`.
pub fn svg(outcome: &Outcome, membership: &Membership, size: Size) -> Result<String, String> {
    fit(outcome, membership, None, size)
}

/// Returns the figure as [`svg`] does, but with the stage's names in its sentences.
///
/// # Errors
/// Fails if the figure is too tall for `size`.
pub fn named_svg(outcome: &Outcome, names: Names<'_>, size: Size) -> Result<String, String> {
    fit(outcome, names.membership(), Some(names), size)
}

fn fit(
    outcome: &Outcome,
    membership: &Membership,
    names: Option<Names<'_>>,
    size: Size,
) -> Result<String, String> {
    let title = outcome.title();
    let room = figure::room(size);
    // A reason is short, so a slide shows it as large as it fits.
    let zooms: &[f32] = match size {
        Size::Slide => &[1.6, 1.4, 1.2, 1.0],
        _ => &[1.0],
    };
    for zoom in zooms {
        let w = room.0 / zoom;
        let h = room.1 / zoom;
        let (scene, height) = draw(outcome, membership, names, w - 2.0 * MARGIN);
        let needed_height = height + 2.0 * MARGIN;
        if needed_height <= h {
            // A slide keeps its full height and centres the figure. Any other image is only as tall
            // as the figure.
            let h = if size == Size::Slide {
                h
            } else {
                needed_height
            };
            let corner = (MARGIN, MARGIN + (h - needed_height) / 2.0);
            return Ok(figure::image(&[(scene, corner)], (w, h), size, title));
        }
    }
    Err(t!("the reason is too long for this size").into())
}

/// Draws the figure at the given width, and returns the scene and its height.
fn draw(
    outcome: &Outcome,
    membership: &Membership,
    names: Option<Names<'_>>,
    width: f32,
) -> (Scene, f32) {
    let mut sheet = ReasonSheet {
        scene: Scene::default(),
        width,
        y: 30.0,
    };
    let ink = Look::of(outcome.grade()).ink;
    let title = outcome.title();
    sheet.text(at(0.0, 10.0), title, 18.0, ink, Align::Start);
    sheet.embolden();
    match outcome.figure() {
        Some(Figure::Votes(table)) => pictures::votes(&mut sheet, table, membership),
        Some(Figure::Roll(roll)) => pictures::roll(&mut sheet, roll, membership),
        Some(Figure::Timeline(timeline)) => pictures::timeline(&mut sheet, timeline),
        None => {}
    }
    for paragraph in outcome.paragraphs() {
        sheet.y += 6.0;
        let named = names.map(|names| names.sentence(&paragraph));
        sheet.paragraph(&named.unwrap_or(paragraph), Ink::Ink);
    }
    (sheet.scene, sheet.y)
}

/// A scene that is filled from the top.
struct ReasonSheet {
    scene: Scene,
    width: f32,
    y: f32,
}

impl ReasonSheet {
    /// Writes a text without a halo, which would hide it on a dark box.
    fn text(&mut self, at: Point, text: &str, size: f32, ink: Ink, align: Align) {
        self.scene.marks.push(Mark::Text {
            at,
            text: text.into(),
            size,
            ink,
            bold: false,
            align,
            halo: false,
        });
    }

    /// Makes the last text bold.
    fn embolden(&mut self) {
        if let Some(Mark::Text { bold, .. }) = self.scene.marks.last_mut() {
            *bold = true;
        }
    }

    /// Writes lines of text, centred vertically on `middle`.
    fn lines(&mut self, lines: &[String], x: f32, middle: f32, ink: Ink, align: Align) {
        let first = middle - LINE * (lines.len() as f32 - 1.0) / 2.0;
        for (row, line) in lines.iter().enumerate() {
            let place = at(x, first + LINE * row as f32);
            self.text(place, line, TEXT, ink, align);
        }
    }

    fn paragraph(&mut self, text: &str, ink: Ink) {
        let lines = wrap(text, self.width);
        let height = LINE * lines.len() as f32;
        self.lines(&lines, 0.0, self.y + height / 2.0, ink, Align::Start);
        self.y += height;
    }
}

/// Breaks a text between words into lines of at most this width.
fn wrap(text: &str, room: f32) -> Vec<String> {
    measure::wrap(text, TEXT, false, room)
}
