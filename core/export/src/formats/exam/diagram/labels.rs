//! Places the labels of an exam diagram where they cover no line and no other label.
//!
//! The placement is greedy. Each label has a list of candidate positions in order of preference,
//! and takes the first with the fewest overlaps.

use super::super::drawing::{Anchor, DOT, Point};

/// The height of a line of a label.
pub(super) const LINE: f64 = 14.0;
/// The distance of an event's label from its process line, and the label's height.
pub(super) const CLEAR: f64 = 6.0;
pub(super) const HEIGHT: f64 = 3.0 * LINE;

/// The rectangle that a label occupies.
#[derive(Clone, Copy)]
pub(super) struct LabelArea {
    pub(super) left: f64,
    pub(super) top: f64,
    pub(super) right: f64,
    pub(super) bottom: f64,
}

impl LabelArea {
    fn around((x, y): Point, width: f64, height: f64) -> Self {
        Self {
            left: x - width / 2.0,
            top: y - height / 2.0,
            right: x + width / 2.0,
            bottom: y + height / 2.0,
        }
    }

    pub(super) fn centre(&self) -> Point {
        (
            f64::midpoint(self.left, self.right),
            f64::midpoint(self.top, self.bottom),
        )
    }

    /// Returns whether two areas overlap, or are so close side by side that they would read as one
    /// label.
    fn meets(&self, other: &Self) -> bool {
        self.left < other.right + 6.0
            && other.left < self.right + 6.0
            && self.top < other.bottom
            && other.top < self.bottom
    }

    /// Returns whether a line segment passes through this area.
    fn is_cut_by(&self, [(x1, y1), (x2, y2)]: &[Point; 2]) -> bool {
        let is_outside_bounds = x1.max(*x2) < self.left
            || x1.min(*x2) > self.right
            || y1.max(*y2) < self.top
            || y1.min(*y2) > self.bottom;
        let (x, y) = self.centre();
        let dx = x2 - x1;
        let dy = y2 - y1;
        // The line crosses the rectangle if its distance from the centre is at most the rectangle's
        // extent along the line's normal. Both sides of the comparison are scaled by the segment's
        // length.
        let reach = (self.right - x) * dy.abs() + (self.bottom - y) * dx.abs();
        !is_outside_bounds && ((x - x1) * dy - (y - y1) * dx).abs() <= reach
    }
}

/// The labels that are placed so far, and what they must avoid.
pub(super) struct Labels {
    lines: Vec<[Point; 2]>,
    taken: Vec<LabelArea>,
    /// The leftmost x coordinate that a label may reach.
    left: f64,
    /// How many overlaps could not be avoided.
    pub(super) overlaps: usize,
}

impl Labels {
    /// Creates an empty placement. `lines` are the process lines and the arrows, and `crosses` mark
    /// lost messages.
    pub(super) fn new(lines: Vec<[Point; 2]>, crosses: &[Point], left: f64) -> Self {
        let cross = |at: &Point| LabelArea::around(*at, 10.0, 10.0);
        Self {
            lines,
            taken: crosses.iter().map(cross).collect(),
            left,
            overlaps: 0,
        }
    }

    /// Counts the messages that pass so close to an event that they seem to touch it.
    pub(super) fn keep_clear(&mut self, dot: Point, messages: &[[Point; 2]]) {
        let area = LabelArea::around(dot, 8.0 * DOT, 2.0 * DOT);
        let passes = |line: &&[Point; 2]| !line.contains(&dot) && area.is_cut_by(line);
        self.overlaps += messages.iter().filter(passes).count();
    }

    /// Places the label of an event above or below its dot: centred if possible, else to one side.
    pub(super) fn event(&mut self, (x, y): Point, width: f64) -> (LabelArea, Anchor) {
        let sideways = width / 2.0 + DOT;
        let vertical = CLEAR + HEIGHT / 2.0;
        let spots = [
            (0.0, -vertical, Anchor::Middle),
            (0.0, vertical, Anchor::Middle),
            (-sideways, -vertical, Anchor::End),
            (sideways, -vertical, Anchor::Start),
            (-sideways, vertical, Anchor::End),
            (sideways, vertical, Anchor::Start),
        ];
        let areas = spots.map(|(dx, dy, _)| LabelArea::around((x + dx, y + dy), width, HEIGHT));
        let best = self.take(&areas);
        (areas[best], spots[best].2)
    }

    /// Places the name of a message beside its arrow.
    pub(super) fn message(&mut self, arrow: [Point; 2], width: f64) -> LabelArea {
        let [(x1, y1), (x2, y2)] = arrow;
        let (dx, dy) = (x2 - x1, y2 - y1);
        let length = libm::hypot(dx, dy).max(1.0);
        let normal = (dy / length, -dx / length);
        // The label's centre must be this far from the arrow for its rectangle to clear the arrow.
        let offset = (normal.0.abs() * width + normal.1.abs() * LINE) / 2.0 + 1.5;
        let beside = |share: f64| {
            [offset, -offset].map(|offset| {
                let x = x1 + dx * share + normal.0 * offset;
                LabelArea::around((x, y1 + dy * share + normal.1 * offset), width, LINE)
            })
        };
        // The numbers are fractions of the arrow's length, best first. Each gives a position on
        // either side.
        let mut areas = [0.5, 0.4, 0.3, 0.6, 0.7, 0.2, 0.8, 0.12, 0.88].map(beside);
        let areas = areas.as_flattened_mut();
        // Prefer positions away from other arrows, so that it is clear which arrow is labelled.
        areas.sort_by_cached_key(|area| {
            let near = LabelArea::around(area.centre(), width + 2.0 * LINE, 2.0 * LINE);
            let others = self.lines.iter().filter(|line| **line != arrow);
            others.filter(|line| near.is_cut_by(line)).count()
        });
        areas[self.take(areas)]
    }

    /// Takes the first of the areas with the fewest overlaps, and returns its index.
    fn take(&mut self, areas: &[LabelArea]) -> usize {
        // The pair holds the lowest cost so far and the index of its area.
        let mut best = (usize::MAX, 0);
        for (index, area) in areas.iter().enumerate() {
            let lines = self.lines.iter().filter(|line| area.is_cut_by(line));
            let labels = self.taken.iter().filter(|other| area.meets(other));
            // A label hides a line behind it, but cannot be read on top of another label.
            let labels = 4 * (labels.count() + usize::from(area.left < self.left));
            best = best.min((lines.count() + labels, index));
            if best.0 == 0 {
                break;
            }
        }
        self.overlaps += best.0;
        self.taken.push(areas[best.1]);
        best.1
    }
}
