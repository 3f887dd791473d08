//! Tracks the space occupied by markers and labels, so that labels do not overlap.

use super::{FOOTER, Grid, HEADER};
use crate::geometry::Rect;

/// The height of a line of text.
pub(super) const LINE: f32 = 13.0;

/// The occupied areas of the diagram.
pub(super) struct Labels {
    right: f32,
    bottom: f32,
    /// The bounds of labels and markers.
    taken: Vec<Rect>,
}

impl Labels {
    pub(super) fn new(grid: &Grid) -> Self {
        Self {
            right: grid.size.0,
            bottom: grid.size.1 - FOOTER + 3.0,
            taken: Vec::new(),
        }
    }

    /// Marks an area as occupied.
    pub(super) fn reserve(&mut self, area: Rect) {
        self.taken.push(area);
    }

    /// Reserves an area if it is free and lies between the phase labels and the time axis. Returns
    /// whether it did.
    pub(super) fn try_reserve(&mut self, area: Rect) -> bool {
        let inside = area.x >= 0.0 && area.right() <= self.right;
        let inside = inside && area.y >= HEADER && area.bottom() <= self.bottom;
        let free = inside && !self.taken.iter().any(|other| other.intersects(area));
        if free {
            self.reserve(area);
        }
        free
    }
}
