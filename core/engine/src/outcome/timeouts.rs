//! Relates a system's timeouts to the latency.
//!
//! A timeout that is too short for the latency expires although nothing has failed. Each system
//! declares how many message delays its timeouts must cover. From that, this module computes how
//! much room the timeouts have, and by how much to raise them.

use crate::base::time::Span;
use crate::model::parameter::Value;
use crate::network::latency::Latency;
use crate::scenario::Scenario;

/// A timeout setting, together with the longest time that its timer runs without faults.
///
/// That time is `slowest` times the greatest latency, minus `fastest` times the least.
#[derive(Clone, Copy, Debug)]
pub struct Timeout {
    setting: &'static str,
    slowest: u64,
    fastest: u64,
}

impl Timeout {
    /// Declares a timeout that waits for `delays` consecutive messages. Use 0 for a timeout that
    /// only has to grow along with the others.
    #[must_use]
    pub const fn new(setting: &'static str, delays: u64) -> Self {
        Self {
            setting,
            slowest: delays,
            fastest: 0,
        }
    }

    /// Declares that the timer starts only when the first of those messages arrives, which the
    /// other nodes may receive later.
    #[must_use]
    pub const fn after_first(self) -> Self {
        Self { fastest: 1, ..self }
    }
}

/// Returns the factor, in thousandths, by which the latency can grow before a timer may expire
/// without faults.
///
/// Returns `None` if that never happens, because the timeouts are off or follow the latency.
#[must_use]
pub fn headroom(scenario: &Scenario, timeouts: &[Timeout]) -> Option<u64> {
    let latency = &scenario.latency;
    let max = latency.upper_bound().unwrap_or_else(|| latency.p999());
    let min = match latency {
        Latency::Constant(min) | Latency::Uniform { min, .. } => *min,
        _ => Span::ZERO,
    };
    let factor = |timeout: &Timeout| {
        let span = scenario.settings.span(timeout.setting)?;
        let follows_latency = scenario.default_timeout(timeout.setting) == Some(Value::Span(span));
        let longest_wait = max.times(timeout.slowest) - min.times(timeout.fastest);
        // A timeout that waits for no message gives no factor.
        let factor = span.times(1000).0.checked_div(longest_wait.0);
        factor.filter(|_| !follows_latency && span > Span::ZERO)
    };
    timeouts.iter().filter_map(factor).min()
}

/// Returns whether no timer can expire within the time limit, so that only the script determines
/// the run's timing.
#[must_use]
pub fn are_off(scenario: &Scenario, timeouts: &[Timeout]) -> bool {
    let waiting = timeouts.iter().filter(|timeout| timeout.slowest > 0);
    let shortest = waiting
        .filter_map(|timeout| scenario.settings.span(timeout.setting))
        .min();
    shortest.is_some_and(|span| span.0 > scenario.until.0)
}

/// Returns the power of two by which the timeouts must grow to reach 1.5 times the longest wait
/// without faults. The factor is at least 2.
#[must_use]
pub fn fitting_factor(scenario: &Scenario, timeouts: &[Timeout]) -> u64 {
    // The headroom is in thousandths, so the target of 1.5 is 1500.
    let headroom = headroom(scenario, timeouts).unwrap_or(1000).max(1);
    1500u64.div_ceil(headroom).next_power_of_two().max(2)
}

/// Returns the scenario with all timeouts multiplied by the [`fitting_factor`].
#[must_use]
pub fn raised(scenario: &Scenario, timeouts: &[Timeout]) -> Scenario {
    scaled(scenario, timeouts, fitting_factor(scenario, timeouts))
}

/// Returns the scenario with all timeouts multiplied by `factor`.
#[must_use]
pub fn scaled(scenario: &Scenario, timeouts: &[Timeout], factor: u64) -> Scenario {
    let mut changed = scenario.clone();
    // The script's timing depends on any list of fixed timeouts, so such a list grows only if the
    // latency demands it.
    let is_tight = headroom(scenario, timeouts).is_some_and(|headroom| headroom < 1000);
    for Timeout { setting, .. } in timeouts {
        if let Some(span) = scenario.settings.span(setting) {
            let longer = Value::Span(span.times(factor).min(Span::MAX));
            changed.settings.0.insert(setting, longer);
        } else if let Some(Value::Numbers(timeouts_ms)) = changed.settings.0.get_mut(setting)
            && is_tight
        {
            timeouts_ms
                .iter_mut()
                .for_each(|ms| *ms = ms.saturating_mul(factor as i64));
        }
    }
    changed
}
