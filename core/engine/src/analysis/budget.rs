//! Limits the memory of a run, so that a caller can stop the run before memory runs out.
//!
//! The engine does not count allocations itself. The caller gives a [`Budget`] a function that
//! reports the current heap usage, and asks the budget whether there is room to continue.

use crate::trace::Event;
use crate::world::World;

/// The default limit, which applies unless the device reports little memory.
///
/// WebAssembly memory fragments and never shrinks, and a buffer is copied when it grows. This limit
/// leaves room for both effects within one gigabyte.
const DEFAULT_BYTES: usize = 384 << 20;
/// The fraction of a small device's memory that may be used.
const DEVICE_FRACTION: f64 = 1.0 / 8.0;
/// The share of the budget for each logged event. An event takes about 100 bytes, so a full event
/// log uses about a quarter of the budget.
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
    /// Creates a budget with the default limit. `allocated` must return how many bytes are
    /// currently allocated.
    #[must_use]
    pub const fn new(allocated: fn() -> usize) -> Self {
        Self {
            bytes: DEFAULT_BYTES,
            allocated,
        }
    }

    /// Returns this budget with a limit that suits a device with the given memory. The limit never
    /// exceeds the default, which also applies if the memory is unknown.
    #[must_use]
    pub fn on_device(self, gigabytes: Option<f64>) -> Self {
        let device_share =
            gigabytes.map(|gigabytes| (gigabytes * DEVICE_FRACTION * f64::from(1 << 30)) as usize);
        self.of(device_share.unwrap_or(DEFAULT_BYTES).min(DEFAULT_BYTES))
    }

    /// Returns this budget with a limit of `bytes`.
    #[must_use]
    pub const fn of(self, bytes: usize) -> Self {
        Self { bytes, ..self }
    }

    /// Returns the limit in bytes.
    #[must_use]
    pub const fn bytes(&self) -> usize {
        self.bytes
    }

    /// Returns whether the budget is exhausted.
    #[must_use]
    pub fn is_spent(&self) -> bool {
        !self.has(0)
    }

    /// Returns whether another `bytes` bytes can be allocated within the limit.
    #[must_use]
    pub fn has(&self, bytes: usize) -> bool {
        (self.allocated)().saturating_add(bytes) < self.bytes
    }

    /// Returns whether there is enough memory for the run to continue.
    ///
    /// There must be room for a second copy of the messages in flight, because seeking copies them
    /// and growing buffers are reallocated.
    #[must_use]
    pub fn has_room_for(&self, world: &dyn World) -> bool {
        self.has(in_flight_bytes(world))
    }

    /// Returns how many events a run may keep in its event log.
    #[must_use]
    pub const fn events(&self) -> usize {
        self.bytes / BYTES_PER_EVENT
    }
}

/// Returns the approximate memory use of the messages in flight, in bytes.
#[must_use]
pub fn in_flight_bytes(world: &dyn World) -> usize {
    world.in_flight_count() * BYTES_PER_MESSAGE
}

/// Returns a lower bound on the size of a run's history in bytes, not counting recorded events.
#[must_use]
pub fn history_bytes(world: &dyn World) -> u64 {
    fn bytes<T>(lists: &[Vec<T>]) -> usize {
        lists.iter().map(|list| size_of_val(&list[..])).sum()
    }
    let log = world.event_log();
    let by_node = bytes(&log.requests) + bytes(&log.executed);
    (by_node + size_of_val(world.worked()) + size_of_val(world.history())) as u64
}

/// Returns [`history_bytes`] plus the size that the run's events would have if all were recorded.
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
