//! Adds text and lines to scenes other than the stage, such as the tables that a figure can show.

use super::measure::{SMALL, abridged, width};
use super::{Align, Ink, Mark, Scene, Seg};
use crate::geometry::{Rect, at};

impl Scene {
    /// Writes one line into an area, in a font of this size and weight. A line that is too long
    /// first gets a smaller font, and then loses its middle.
    pub fn write(
        &mut self,
        text: &str,
        area: Rect,
        mut size: f32,
        bold: bool,
        ink: Ink,
        align: Align,
    ) {
        let needed = width(text, size, bold);
        if needed > area.w {
            size = (size * area.w / needed).floor().max(SMALL);
        }
        let Some(text) = abridged(text, size, bold, area.w) else {
            return;
        };
        let x = match align {
            Align::Start => area.x,
            Align::Middle => area.center().x,
            Align::End => area.right(),
        };
        self.marks.push(Mark::Text {
            at: at(x, area.center().y),
            text,
            size,
            ink,
            bold,
            align,
            halo: false,
        });
    }

    /// Draws a path without a fill.
    pub fn stroke(&mut self, segments: Vec<Seg>, ink: Ink, thickness: f32) {
        self.path(segments, None, Some((ink, thickness)));
    }
}
