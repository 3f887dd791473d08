//! How much memory a run may take: who plays one looks here, and stops it before nothing is left.

use crate::engine::world::World;

/// What may be taken where the device does not say that it has little. A module's memory has
/// gaps and never shrinks, and what grows is copied: this leaves room for both in a gigabyte.
const USUAL: usize = 384 << 20;
/// Of a device with little memory, this part may be taken.
const PART: f64 = 1.0 / 8.0;
/// An event takes about a hundred bytes: all that are held take about a quarter of the budget.
const BYTES_FOR_EACH_EVENT: usize = 384;

/// A message under way takes about so many: its envelope, its contents, its place in the queue.
const BYTES_FOR_EACH_MESSAGE: usize = 144;

/// What may be taken by a run and by all else in the same memory.
#[derive(Clone, Copy, Debug)]
pub struct Budget {
    bytes: usize,
    /// How many bytes are taken now.
    taken: fn() -> usize,
}

impl Budget {
    /// The usual budget; `taken` says how many bytes are taken at any time.
    #[must_use]
    pub const fn new(taken: fn() -> usize) -> Self {
        Self {
            bytes: USUAL,
            taken,
        }
    }

    /// The same on a device with so many gigabytes of memory, if it says how many.
    #[must_use]
    pub fn on_device(self, gigabytes: Option<f64>) -> Self {
        let part = gigabytes.map(|gigabytes| (gigabytes * PART * f64::from(1 << 30)) as usize);
        self.of(part.unwrap_or(USUAL).min(USUAL))
    }

    /// The same with so many bytes.
    #[must_use]
    pub const fn of(self, bytes: usize) -> Self {
        Self { bytes, ..self }
    }

    /// How many bytes it is.
    #[must_use]
    pub const fn bytes(&self) -> usize {
        self.bytes
    }

    /// Whether all of it is taken.
    #[must_use]
    pub fn is_spent(&self) -> bool {
        !self.has(0)
    }

    /// Whether so many more bytes can be taken.
    #[must_use]
    pub fn has(&self, bytes: usize) -> bool {
        (self.taken)().saturating_add(bytes) < self.bytes
    }

    /// Whether a run has room to go on: what is under way has to fit in once more, since whoever
    /// goes back and forth copies it, and what grows is moved.
    #[must_use]
    pub fn has_room_for(&self, world: &dyn World) -> bool {
        self.has(under_way(world))
    }

    /// How many events a run may hold in it.
    #[must_use]
    pub const fn events(&self) -> usize {
        self.bytes / BYTES_FOR_EACH_EVENT
    }
}

/// About how much memory the messages under way take, in bytes.
#[must_use]
pub fn under_way(world: &dyn World) -> usize {
    world.in_flight_count() * BYTES_FOR_EACH_MESSAGE
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::engine::trace::Event;

    #[test]
    fn a_small_device_gives_less_and_a_large_one_no_more() {
        let bytes = |gigabytes| Budget::new(|| 0).on_device(gigabytes).bytes();
        assert_eq!(bytes(None), USUAL);
        assert_eq!(bytes(Some(8.0)), USUAL);
        assert_eq!(bytes(Some(1.0)), 128 << 20);
    }

    #[test]
    fn events_leave_most_of_it_to_the_run() {
        let budget = Budget::new(|| 1000);
        assert!(budget.events() * size_of::<Event>() * 3 < budget.bytes());
        assert!(!budget.is_spent() && budget.of(1000).is_spent());
    }
}
