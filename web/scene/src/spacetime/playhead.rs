//! Draws the playhead: a vertical line at the present instant, which is interrupted wherever it
//! would strike through a text.

use super::{FOOTER, Grid, HEADER};
use crate::geometry::{at, rect};
use crate::{Ink, Mark, Scene};
use quorumscope_engine::base::sorted::insertion_sort_by_key;
use quorumscope_engine::base::time::Time;

/// The y coordinate of the playhead's triangular head, which lies on the bars of the phases, below
/// their names.
const TOP: f32 = HEADER - 5.0;
const HEAD: [(f32, f32); 3] = [(-5.0, -4.0), (5.0, -4.0), (0.0, 4.0)];

/// Draws the playhead over the first `layer` marks of a finished scene, with a gap at each text.
pub(super) fn draw(scene: &mut Scene, layer: usize, now: Time, grid: &Grid) {
    let x = grid.x(now);
    if x < grid.left() || x > grid.size.0 {
        return;
    }
    let texts = scene.marks.iter().filter_map(Mark::text_bounds);
    let mut gaps = Vec::from_iter(texts.filter(|text| (text.x..text.right()).contains(&x)));
    insertion_sort_by_key(&mut gaps, |gap| gap.y);
    let head = rect(x - 5.0, TOP - 4.0, 10.0, 8.0);
    let has_room_for_head = gaps.iter().all(|gap| !gap.intersects(head));
    let bottom = grid.size.1 - FOOTER;
    // An empty gap at the bottom ends the last piece of the line.
    gaps.push(rect(x, bottom, 0.0, 0.0));

    let mut above = scene.marks.split_off(layer);
    let mut from = TOP;
    for gap in gaps {
        let to = gap.y.min(bottom);
        if from < to {
            scene.line(at(x, from), at(x, to), Ink::Accent, 1.75);
        }
        from = gap.bottom().max(from);
    }
    if has_room_for_head {
        scene.polygon(at(x, TOP), 1.0, &HEAD, Some(Ink::Accent), None);
    }
    scene.marks.append(&mut above);
}
