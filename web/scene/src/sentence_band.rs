//! Draws the band at the bottom of a figure's picture file. The band holds the figure's sentence,
//! and says that pressing the picture opens the live figure.

use super::measure::wrap;
use super::{Align, Ink, Scene};
use crate::geometry::{Rect, at};
use quorumscope_engine::t;

/// The font sizes that are tried in turn, each with the maximum number of lines at that size.
const SIZES: [(f32, usize); 3] = [(15.0, 2), (14.0, 3), (12.0, usize::MAX)];
const MARGIN: f32 = 12.0;
/// The height of the last row, which holds the invitation to open the figure.
const ROW: f32 = 32.0;

/// Draws the band for a sentence, in a box of this width and height.
pub fn sentence_band(sentence: &str, (width, height): (f32, f32)) -> Scene {
    let mut scene = Scene::default();
    let bounds = Rect::from_center(at(width / 2.0, height / 2.0), (width, height));
    scene.rounded_rect(bounds, 0.0, Some(Ink::Raised), None);
    let (size, lines) = fitted(sentence, width - 2.0 * MARGIN);
    let line_height = size * 1.3;
    let top = (height - ROW + MARGIN - line_height * (lines.len() as f32 - 1.0)) / 2.0;
    for (index, line) in lines.into_iter().enumerate() {
        let middle = at(width / 2.0, top + line_height * index as f32);
        scene.text(middle, line, size, Ink::Ink, Align::Middle);
    }
    let invitation_y = height - ROW / 2.0;
    let triangle = [(-0.6, -0.8), (0.9, 0.0), (-0.6, 0.8)];
    scene.polygon(
        at(MARGIN + 6.0, invitation_y),
        7.0,
        &triangle,
        Some(Ink::Accent),
        None,
    );
    let start = at(MARGIN + 20.0, invitation_y);
    scene.text(
        start,
        t!("Open the live figure"),
        12.0,
        Ink::Accent,
        Align::Start,
    );
    scene
}

/// Returns the font size for a sentence, and the sentence broken into lines of about equal length.
fn fitted(sentence: &str, room: f32) -> (f32, Vec<String>) {
    let count = |size: f32, room: f32| wrap(sentence, size, false, room).len();
    let fitting = SIZES
        .iter()
        .find(|(size, max_lines)| count(*size, room) <= *max_lines);
    let size = fitting.map_or(SIZES[0].0, |(size, _)| *size);
    let line_count = count(size, room);
    // Balance the lines by narrowing the room for as long as that adds no line.
    let mut narrowed_room = room;
    while narrowed_room > room / 2.0 && count(size, narrowed_room - MARGIN) == line_count {
        narrowed_room -= MARGIN;
    }
    (size, wrap(sentence, size, false, narrowed_room))
}
