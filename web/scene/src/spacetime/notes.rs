//! Writes the footnotes below the time axis, which explain the line styles that the diagram is
//! using.

use super::labels::LINE;
use crate::geometry::at;
use crate::measure::width;
use crate::{Align, Ink, Scene};

const SIZE: f32 = 11.0;
const MARGIN: f32 = 6.0;
const SEPARATOR: &str = " · ";
/// The diagram may have one line of footnotes for every so many pixels of its height.
const HEIGHT_PER_LINE: f32 = 70.0;

/// Wraps notes at clause boundaries, dropping the last lines if the diagram is too short.
pub(super) fn wrap(notes: &[String], size: (f32, f32)) -> Vec<String> {
    let fits = |line: &str| width(line, SIZE, false) <= size.0 - 2.0 * MARGIN;
    let mut lines: Vec<String> = Vec::new();
    for clause in notes.iter().flat_map(|note| note.split(SEPARATOR)) {
        match lines.last_mut() {
            Some(line) if fits(&format!("{line}{SEPARATOR}{clause}")) => {
                line.push_str(SEPARATOR);
                line.push_str(clause);
            }
            _ if fits(clause) => lines.push(clause.into()),
            _ => {}
        }
    }
    lines.truncate(((size.1 / HEIGHT_PER_LINE) as usize).max(1));
    lines
}

/// Returns the height that these lines take.
pub(super) fn height(lines: &[String]) -> f32 {
    lines.len() as f32 * (LINE + 1.0)
}

/// Writes the lines at the bottom of a diagram of this size.
pub(super) fn draw(scene: &mut Scene, lines: &[String], size: (f32, f32)) {
    for (index, line) in lines.iter().enumerate() {
        let y = size.1 - height(&lines[index..]) + LINE / 2.0;
        scene.text(at(size.0 - MARGIN, y), line, SIZE, Ink::Muted, Align::End);
    }
}
