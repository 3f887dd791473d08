//! Places the labels of a figure's diagram so that they cover no other label or mark, and if
//! possible no arrow.
//!
//! Each [`Label`] brings a list of places, in order of preference. [`Placing`] remembers what is
//! already drawn, and writes each label at the first place that is free.

use super::super::labels::Labels;
use super::super::{Grid, HEADER};
use super::SIZE;
use crate::geometry::{Point, Rect, rect};
use crate::measure::width;
use crate::{Align, Ink, Scene};

/// The distance from a mark to the middle of a label above or below it.
const RISE: f32 = 17.0;

/// A text, with the possible places for its centre in order of preference.
pub(super) struct Label {
    text: String,
    ink: Ink,
    places: Vec<Point>,
}

impl Label {
    /// Creates the label of a mark on a lane. The label prefers the side that faces away from the
    /// other lanes.
    pub(super) fn of_mark(text: &str, ink: Ink, mark: Point, grid: &Grid) -> Self {
        let rise = outward(mark, grid) * RISE.min(grid.lane_height() / 2.0);
        let half_width = width(text, SIZE, false) / 2.0;
        let rows = [rise, -rise, 2.0 * rise].into_iter();
        let near_places =
            rows.flat_map(|y| [0.0, half_width, -half_width].map(|x| mark.offset(x, y)));
        let far_places =
            [rise, -rise].map(|y| [2.0 * half_width, -2.0 * half_width].map(|x| mark.offset(x, y)));
        let places = near_places.chain(far_places.into_iter().flatten());
        Self {
            text: text.into(),
            ink,
            places: places.collect(),
        }
    }

    /// Creates the label of an arrow, which stands beside the arrow's middle, or else at its start.
    pub(super) fn of_arrow(text: &str, ink: Ink, ends: (Point, Point), grid: &Grid) -> Self {
        let (from, to) = ends;
        let mut label = Self::of_mark(text, ink, from, grid);
        // A flat arrow needs more room, or it would pass through a corner of the text.
        let slant = (to.x - from.x).abs() / (to.y - from.y).abs().max(1.0);
        let side_offset = width(text, SIZE, false) / 2.0 + 6.0 + slant * SIZE / 2.0;
        let middle = from.lerp(to, 0.5);
        let beside = [side_offset, -side_offset].map(|x| middle.offset(x, 0.0));
        label.places.splice(0..0, beside);
        label
    }

    /// Returns whether the label has this text.
    pub(super) fn has_text(&self, text: &str) -> bool {
        self.text == text
    }
}

/// Returns the vertical direction away from the other lanes: -1 for a point in the upper half, and
/// 1 for a point in the lower.
pub(super) fn outward(point: Point, grid: &Grid) -> f32 {
    if point.y < HEADER.midpoint(grid.size.1) - SIZE {
        -1.0
    } else {
        1.0
    }
}

/// The labels, marks and arrows that a new label must keep clear of.
pub(super) struct Placing {
    taken: Labels,
    arrows: Vec<(Point, Point)>,
}

impl Placing {
    pub(super) fn new(grid: &Grid) -> Self {
        let mut taken = Labels::new(grid);
        taken.reserve(rect(0.0, 0.0, grid.left() - 6.0, grid.size.1));
        Self {
            taken,
            arrows: Vec::new(),
        }
    }

    pub(super) fn avoid_arrow(&mut self, from: Point, to: Point) {
        self.arrows.push((from, to));
    }

    pub(super) fn avoid_mark(&mut self, middle: Point) {
        self.taken.reserve(Rect::from_center(middle, (12.0, 12.0)));
    }

    /// Writes a label at its best free place, or not at all. The label covers an arrow only if it
    /// must, and never covers a text.
    pub(super) fn write(&mut self, scene: &mut Scene, label: &Label) {
        let size = (width(&label.text, SIZE, false) + 4.0, SIZE);
        let areas = (label.places.iter()).map(|middle| Rect::from_center(*middle, size));
        let is_clear = |area: &Rect| !self.arrows.iter().any(|arrow| crosses(*arrow, *area));
        let mut best_first = areas.clone().filter(is_clear).chain(areas);
        if let Some(area) = best_first.find(|area| self.taken.try_reserve(*area)) {
            // Over an arrow, use a solid background, because a halo would let the arrow show
            // between the letters.
            if !is_clear(&area) {
                scene.rounded_rect(area, 2.0, Some(Ink::Paper), None);
            }
            scene.text(area.center(), &label.text, SIZE, label.ink, Align::Middle);
        }
    }
}

/// Returns whether an arrow passes through an area. The arrow must not point to the left.
fn crosses(arrow: (Point, Point), area: Rect) -> bool {
    let (from, to) = arrow;
    // Clip the arrow to the area's columns, and test whether that part overlaps the area's rows.
    let left = from.x.max(area.x);
    let right = to.x.min(area.right());
    let on_arrow = |x: f32| from.lerp(to, (x - from.x) / (to.x - from.x).max(0.01));
    let entry = on_arrow(left);
    let exit = on_arrow(right);
    left <= right && entry.y.min(exit.y) <= area.bottom() && entry.y.max(exit.y) >= area.y
}
