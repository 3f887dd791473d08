//! Recognises taps, pans and pinches in a stream of pointer events.
//!
//! [`Pointers`] tracks the fingers that are down. One finger pans, and two fingers pinch. A finger
//! that is lifted without having moved more than a few pixels makes a tap.

/// The maximum movement of a tap, in CSS pixels.
const TAP_SLOP: f32 = 6.0;
/// The distance between two fingers is clamped to at least this many pixels.
const MIN_PINCH_DISTANCE: f32 = 24.0;

/// A recognised gesture.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Gesture {
    /// No gesture has been recognised yet.
    None,
    /// The picture moves to the right by this many pixels.
    Pan(f32),
    /// A pinch: the zoom factor, the x of its centre, and the pan to the right in pixels.
    Pinch(f32, f32, f32),
    /// A tap at this point.
    Tap(f32, f32),
}

#[derive(Clone, Copy, Debug)]
struct TrackedPointer {
    id: i32,
    at: (f32, f32),
}

/// The fingers that are down.
#[derive(Clone, Debug, Default)]
pub(crate) struct Pointers {
    down: Vec<TrackedPointer>,
    start: (f32, f32),
    moved: bool,
}

impl Pointers {
    /// Handles `pointerdown`.
    pub(crate) fn down(&mut self, id: i32, x: f32, y: f32) {
        self.cancel(id);
        // A second finger rules out a tap.
        self.moved = !self.down.is_empty();
        self.start = (x, y);
        self.down.push(TrackedPointer { id, at: (x, y) });
    }

    /// Handles `pointermove`.
    pub(crate) fn moved(&mut self, id: i32, x: f32, y: f32) -> Gesture {
        let old_spread = self.spread();
        let Some(finger) = self.down.iter_mut().find(|finger| finger.id == id) else {
            return Gesture::None;
        };
        let old_position = std::mem::replace(&mut finger.at, (x, y));
        match (old_spread, self.spread()) {
            (Some((old_middle, old_gap)), Some((new_middle, new_gap))) => {
                Gesture::Pinch(new_gap / old_gap, new_middle, new_middle - old_middle)
            }
            _ if self.moved => Gesture::Pan(x - old_position.0),
            _ => {
                // Nothing pans until the finger has moved too far for a tap. The first pan then
                // makes up the whole distance.
                self.moved = (x - self.start.0).hypot(y - self.start.1) > TAP_SLOP;
                let dx = if self.moved { x - self.start.0 } else { 0.0 };
                Gesture::Pan(dx)
            }
        }
    }

    /// Handles `pointerup`.
    pub(crate) fn up(&mut self, id: i32, x: f32, y: f32) -> Gesture {
        let was_down = self.down.iter().any(|finger| finger.id == id);
        self.cancel(id);
        if was_down && !self.moved {
            return Gesture::Tap(x, y);
        }
        Gesture::None
    }

    /// Handles `pointercancel`.
    pub(crate) fn cancel(&mut self, id: i32) {
        self.down.retain(|finger| finger.id != id);
    }

    /// Returns the horizontal midpoint of the pointers and their distance, if exactly two are down.
    fn spread(&self) -> Option<(f32, f32)> {
        let [a, b] = self.down.as_slice() else {
            return None;
        };
        let distance = (a.at.0 - b.at.0).hypot(a.at.1 - b.at.1);
        Some(((a.at.0 + b.at.0) / 2.0, distance.max(MIN_PINCH_DISTANCE)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_finger_pans_once_it_has_moved_and_taps_if_not() {
        let mut fingers = Pointers::default();
        fingers.down(1, 100.0, 50.0);
        assert_eq!(fingers.moved(1, 103.0, 50.0), Gesture::Pan(0.0));
        assert_eq!(fingers.up(1, 103.0, 50.0), Gesture::Tap(103.0, 50.0));
        fingers.down(1, 100.0, 50.0);
        assert_eq!(fingers.moved(1, 110.0, 50.0), Gesture::Pan(10.0));
        assert_eq!(fingers.moved(1, 105.0, 50.0), Gesture::Pan(-5.0));
        assert_eq!(fingers.up(1, 105.0, 50.0), Gesture::None);
    }

    #[test]
    fn two_fingers_pinch_around_the_middle_between_them() {
        let mut fingers = Pointers::default();
        fingers.down(1, 100.0, 50.0);
        fingers.down(2, 200.0, 50.0);
        assert_eq!(
            fingers.moved(2, 300.0, 50.0),
            Gesture::Pinch(2.0, 200.0, 50.0)
        );
        assert_eq!(fingers.up(2, 300.0, 50.0), Gesture::None);
        assert_eq!(fingers.up(1, 100.0, 50.0), Gesture::None);
    }

    #[test]
    fn a_cancelled_pointer_is_ignored() {
        let mut fingers = Pointers::default();
        fingers.down(7, 10.0, 10.0);
        fingers.cancel(7);
        assert_eq!(fingers.moved(7, 90.0, 10.0), Gesture::None);
        assert_eq!(fingers.up(7, 10.0, 10.0), Gesture::None);
    }
}
