//! The memory budget of a run, so that a caller can stop it before memory runs out.

use crate::trace::Event;
use crate::world::World;

/// The default, unless the device reports little memory. WebAssembly memory fragments and never
/// shrinks, and growing buffers are copied: this leaves room for both in a gigabyte.
const USUAL: usize = 384 << 20;
/// The fraction of a small device's memory that may be used.
const PART: f64 = 1.0 / 8.0;
/// An event takes about 100 bytes, so a full event log takes about a quarter of the budget.
const BYTES_FOR_EACH_EVENT: usize = 384;

/// The approximate size of a message in flight: envelope, payload and queue entry.
const BYTES_FOR_EACH_MESSAGE: usize = 144;

/// A memory limit for a run and everything else in the same heap.
#[derive(Clone, Copy, Debug)]
pub struct Budget {
    bytes: usize,
    /// Returns how many bytes are allocated now.
    taken: fn() -> usize,
}

impl Budget {
    /// The default budget; `taken` returns how many bytes are currently allocated.
    #[must_use]
    pub const fn new(taken: fn() -> usize) -> Self {
        Self {
            bytes: USUAL,
            taken,
        }
    }

    /// The budget for a device with this many gigabytes of memory, if that is known.
    #[must_use]
    pub fn on_device(self, gigabytes: Option<f64>) -> Self {
        let part = gigabytes.map(|gigabytes| (gigabytes * PART * f64::from(1 << 30)) as usize);
        self.of(part.unwrap_or(USUAL).min(USUAL))
    }

    /// The budget with a limit of `bytes`.
    #[must_use]
    pub const fn of(self, bytes: usize) -> Self {
        Self { bytes, ..self }
    }

    /// The limit in bytes.
    #[must_use]
    pub const fn bytes(&self) -> usize {
        self.bytes
    }

    /// Whether the budget is exhausted.
    #[must_use]
    pub fn is_spent(&self) -> bool {
        !self.has(0)
    }

    /// Whether `bytes` more can be allocated.
    #[must_use]
    pub fn has(&self, bytes: usize) -> bool {
        (self.taken)().saturating_add(bytes) < self.bytes
    }

    /// Whether a run can continue. Its messages in flight must fit a second time, because seeking
    /// copies them and growing buffers are reallocated.
    #[must_use]
    pub fn has_room_for(&self, world: &dyn World) -> bool {
        self.has(under_way(world))
    }

    /// How many events a run may keep in its event log.
    #[must_use]
    pub const fn events(&self) -> usize {
        self.bytes / BYTES_FOR_EACH_EVENT
    }
}

/// The approximate memory use of the messages in flight, in bytes.
#[must_use]
pub fn under_way(world: &dyn World) -> usize {
    world.in_flight_count() * BYTES_FOR_EACH_MESSAGE
}

/// A lower bound on the memory that a run's history takes without recorded events, in bytes.
#[must_use]
pub fn history_bytes(world: &dyn World) -> u64 {
    fn bytes<T>(lists: &[Vec<T>]) -> usize {
        lists.iter().map(|list| size_of_val(&list[..])).sum()
    }
    let log = world.event_log();
    let by_node = bytes(&log.asked) + bytes(&log.executed);
    (by_node + size_of_val(world.worked()) + size_of_val(world.history())) as u64
}

/// The same if all events are recorded.
#[must_use]
pub fn recorded_bytes(world: &dyn World) -> u64 {
    history_bytes(world) + world.events() * size_of::<Event>() as u64
}

#[cfg(test)]
mod tests {
    use super::*;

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
