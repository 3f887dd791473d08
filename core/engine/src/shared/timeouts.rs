//! Compares timeouts with the latency, and chooses a default that fits it.

use crate::base::time::Span;

/// Returns whether `timeout` covers `timers` plus `delays` message delays of length `delay`.
///
/// A message that arrives exactly at the deadline is in time. With a delay of zero, however, the
/// timeout must be longer than `timers`, because the message may not have been sent yet.
#[must_use]
pub fn suffices(timeout: Span, timers: Span, delays: u64, delay: Span) -> bool {
    timeout > timers && timeout >= timers + delay.times(delays)
}

/// Returns `preferred` if it exceeds `timers` plus `delays` message delays. Otherwise, returns that
/// sum plus one more delay, rounded up to a whole millisecond.
pub fn fitting(preferred: Span, timers: Span, delays: u64, delay: Span) -> Span {
    let needed = timers + delay.times(delays);
    if preferred > needed {
        preferred
    } else {
        Span::from_ms((needed.0 + delay.0.max(1)).div_ceil(1000))
    }
}
