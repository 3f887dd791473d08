//! The memory budget of a run, so that a caller can stop it before memory runs out.

use crate::trace::Event;
use crate::world::World;

/// The default, unless the device reports little memory. WebAssembly memory fragments and never
/// shrinks, and growing buffers are copied: this leaves room for both in a gigabyte.
const DEFAULT_BYTES: usize = 384 << 20;
/// The fraction of a small device's memory that may be used.
const DEVICE_FRACTION: f64 = 1.0 / 8.0;
/// An event takes about 100 bytes, so a full event log takes about a quarter of the budget.
const BYTES_PER_EVENT: usize = 384;

/// The approximate size of a message in flight: envelope, payload and queue entry.
const BYTES_PER_MESSAGE: usize = 144;

/// A memory limit for a run and everything else in the same heap.
#[derive(Clone, Copy, Debug)]
pub struct Budget {
    bytes: usize,
    /// Returns how many bytes are allocated now.
    allocated: fn() -> usize,
}

impl Budget {
    /// The default budget; `allocated` returns how many bytes are currently allocated.
    #[must_use]
    pub const fn new(allocated: fn() -> usize) -> Self {
        Self {
            bytes: DEFAULT_BYTES,
            allocated,
        }
    }

    /// The budget for a device with this many gigabytes of memory, if that is known.
    #[must_use]
    pub fn on_device(self, gigabytes: Option<f64>) -> Self {
        let part =
            gigabytes.map(|gigabytes| (gigabytes * DEVICE_FRACTION * f64::from(1 << 30)) as usize);
        self.of(part.unwrap_or(DEFAULT_BYTES).min(DEFAULT_BYTES))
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
        (self.allocated)().saturating_add(bytes) < self.bytes
    }

    /// Whether a run can continue. Its messages in flight must fit a second time, because seeking
    /// copies them and growing buffers are reallocated.
    #[must_use]
    pub fn has_room_for(&self, world: &dyn World) -> bool {
        self.has(in_flight_bytes(world))
    }

    /// How many events a run may keep in its event log.
    #[must_use]
    pub const fn events(&self) -> usize {
        self.bytes / BYTES_PER_EVENT
    }
}

/// The approximate memory use of the messages in flight, in bytes.
#[must_use]
pub fn in_flight_bytes(world: &dyn World) -> usize {
    world.in_flight_count() * BYTES_PER_MESSAGE
}

/// A lower bound on the memory that a run's history takes without recorded events, in bytes.
#[must_use]
pub fn history_bytes(world: &dyn World) -> u64 {
    fn bytes<T>(lists: &[Vec<T>]) -> usize {
        lists.iter().map(|list| size_of_val(&list[..])).sum()
    }
    let log = world.event_log();
    let by_node = bytes(&log.requests) + bytes(&log.executed);
    (by_node + size_of_val(world.worked()) + size_of_val(world.history())) as u64
}

/// Like [`history_bytes`], with all events recorded.
#[must_use]
pub fn recorded_bytes(world: &dyn World) -> u64 {
    history_bytes(world) + world.events() * size_of::<Event>() as u64
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_small_devices_lower_the_budget() {
        let bytes = |gigabytes| Budget::new(|| 0).on_device(gigabytes).bytes();
        assert_eq!(bytes(None), DEFAULT_BYTES);
        assert_eq!(bytes(Some(8.0)), DEFAULT_BYTES);
        assert_eq!(bytes(Some(1.0)), 128 << 20);
    }

    #[test]
    fn event_log_takes_under_a_third_of_the_budget() {
        let budget = Budget::new(|| 1000);
        assert!(budget.events() * size_of::<Event>() * 3 < budget.bytes());
        assert!(!budget.is_spent() && budget.of(1000).is_spent());
    }
}
