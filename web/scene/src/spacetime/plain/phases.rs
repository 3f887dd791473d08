//! Draws the phases of a protocol in a figure's diagram, as tinted columns under their titles.

use super::super::sketch::Sketch;
use super::super::{FOOTER, HEADER, bands};
use crate::geometry::{Rect, at};
use crate::measure::{SMALL, width};
use crate::shapes::style;
use crate::{Ink, Scene};
use quorumscope_engine::t;

/// The minimum gap between two titles, so that they do not read as one word.
const SPACE: f32 = 4.0;

/// Draws the phases so far, and returns whether the system has any.
pub(super) fn draw(scene: &mut Scene, sketch: &Sketch<'_>) -> bool {
    let grid = &sketch.grid;
    let sources = sketch.sources;
    if sources.marks.phases.stretches.is_empty() {
        return false;
    }
    let size = if grid.size.0 < 480.0 { SMALL } else { 12.0 };
    let mut titles: Vec<Rect> = Vec::new();
    for ((kind, ..), from, to, title) in bands::bands(sketch) {
        let left = grid.x(from).max(grid.left());
        let right = (grid.x(to) - 2.0).min(grid.size.0);
        if right - left < 2.0 {
            continue;
        }
        let ink = Ink::Kind(style(sources.present.spec, kind).0);
        bands::rect(scene, left, HEADER, right, grid.size.1 - FOOTER, ink, 0.08);
        bands::rect(scene, left, HEADER, right, HEADER + 3.0, ink, 0.95);
        // A title that would touch its neighbour's moves up a row. A title more than twice as wide
        // as its column is left out.
        let text = t(title);
        let title_size = (width(text, size, false), size);
        // A column that is still growing gets its title from the start, at the place where there
        // will be room for it.
        let growing = sources.marks.phases.current(sources.present.position());
        let growing = growing.filter(|stretch| (from..to).contains(&stretch.from));
        let right = growing.map_or(right, |stretch| {
            let end = grid.x(stretch.to.min(grid.end())) - 2.0;
            end.min(left + 2.0 * title_size.0).max(right)
        });
        let row = |y: f32| Rect::from_center(at(left.midpoint(right), y), title_size);
        let is_free = |area: &Rect| {
            let is_over_column = area.w <= 2.0 * (right - left) && area.right() <= grid.size.0;
            let spaced = Rect::from_center(area.center(), (area.w + 2.0 * SPACE, area.h));
            is_over_column && !titles.iter().any(|other| other.intersects(spaced))
        };
        if let Some(area) = [18.5, 6.25].map(row).into_iter().find(is_free) {
            titles.push(area);
            scene.plain_text(area.center(), text, size, false, Ink::Ink);
        }
    }
    true
}
