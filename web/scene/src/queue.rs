//! Draws a queue as a row of places between two rails.
//!
//! The head of the queue is at the right, so the places fill from there. A full queue turns red,
//! and its mouth at the left is shut.

use super::{Ink, Scene, Seg};
use crate::geometry::{Point, Rect, at};

/// The geometry of a queue.
#[derive(Clone, Copy)]
pub(super) struct Queue {
    pub(super) bounds: Rect,
    /// How many places are drawn.
    pub(super) places: usize,
}

impl Queue {
    /// Returns the middle of a place, counted from the head.
    pub(super) fn place(self, index: usize) -> Point {
        let pitch = self.bounds.w / self.places.max(1) as f32;
        at(
            self.bounds.right() - pitch * (index as f32 + 0.5),
            self.bounds.center().y,
        )
    }

    /// Returns the radius of an entry.
    pub(super) fn radius(self) -> f32 {
        (self.bounds.w / self.places.max(1) as f32 * 0.42).min(self.bounds.h * 0.34)
    }

    /// Draws the rails and the places. `entry` returns the colour of the entry at a place, or
    /// `None` if the place is empty.
    pub(super) fn draw(
        self,
        scene: &mut Scene,
        entry: &dyn Fn(usize) -> Option<Ink>,
        is_full: bool,
    ) {
        let bounds = self.bounds;
        // A full queue draws the left edge, and any other queue skips it.
        let mouth = if is_full { Seg::Line } else { Seg::Move };
        let rails = vec![
            Seg::Move(at(bounds.right(), bounds.y)),
            Seg::Line(at(bounds.x, bounds.y)),
            mouth(at(bounds.x, bounds.bottom())),
            Seg::Line(at(bounds.right(), bounds.bottom())),
        ];
        let edge = if is_full {
            (Ink::Bad, 2.0)
        } else {
            (Ink::Edge, 1.0)
        };
        scene.path(rails, is_full.then_some(Ink::BadWash), Some(edge));
        for index in 0..self.places {
            let middle = self.place(index);
            let radius = self.radius();
            match entry(index) {
                None => scene.disc(middle, radius, None, Some((Ink::Faint, 0.75))),
                ink => scene.disc(middle, radius, ink, None),
            };
        }
    }
}

/// Draws a receive buffer or a router's queue, given its length and capacity as `occupancy`. If not
/// all places fit, each stands for several.
pub(super) fn buffer(scene: &mut Scene, room: Rect, occupancy: (u64, u64)) {
    let (length, capacity) = occupancy;
    const MIN_PITCH: f32 = 6.0;
    let places = capacity.min((room.w / MIN_PITCH) as u64).max(1);
    let w = room.w.min(places as f32 * room.h);
    let queue = Queue {
        bounds: Rect {
            x: room.right() - w,
            w,
            ..room
        },
        places: places as usize,
    };
    // A place is filled if `index / places` is less than `length / capacity`.
    let entry = |index| (index as u64 * capacity < length * places).then_some(Ink::Accent);
    queue.draw(scene, &entry, length >= capacity);
}
