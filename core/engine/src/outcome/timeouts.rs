//! How a system's timeouts relate to the latency.

use crate::base::time::Span;
use crate::model::parameter::Value;
use crate::network::latency::Latency;
use crate::scenario::Scenario;

/// A timeout setting, with the longest that its timer runs in a run without faults: `slowest`
/// times the greatest latency, less `fastest` times the least.
#[derive(Clone, Copy, Debug)]
pub struct Timeout {
    setting: &'static str,
    slowest: u64,
    fastest: u64,
}

impl Timeout {
    /// A timeout that waits for this many messages in a row; 0 if it only has to grow with the
    /// others.
    #[must_use]
    pub const fn new(setting: &'static str, delays: u64) -> Self {
        Self {
            setting,
            slowest: delays,
            fastest: 0,
        }
    }

    /// The timer starts only when the first of these messages arrives, which the other nodes may
    /// receive later.
    #[must_use]
    pub const fn after_first(self) -> Self {
        Self { fastest: 1, ..self }
    }
}

/// By what factor, in thousandths, the latency can grow before a timer can expire in a run without
/// faults. `None` if it never does: the timeouts are off, or follow the latency.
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
        let follows = scenario.default_timeout(timeout.setting) == Some(Value::Span(span));
        let wait = max.times(timeout.slowest) - min.times(timeout.fastest);
        let factor = span.times(1000).0.checked_div(wait.0);
        factor.filter(|_| !follows && span > Span::ZERO)
    };
    timeouts.iter().filter_map(factor).min()
}

/// Whether no timer can expire within the time limit, so that only the script times the run.
#[must_use]
pub fn are_off(scenario: &Scenario, timeouts: &[Timeout]) -> bool {
    let waiting = timeouts.iter().filter(|timeout| timeout.slowest > 0);
    let shortest = waiting
        .filter_map(|it| scenario.settings.span(it.setting))
        .min();
    shortest.is_some_and(|span| span.0 > scenario.until.0)
}

/// The power of two by which the timeouts must grow to exceed the longest wait without faults by half.
#[must_use]
pub fn fitting_factor(scenario: &Scenario, timeouts: &[Timeout]) -> u64 {
    let headroom = headroom(scenario, timeouts).unwrap_or(1000).max(1);
    1500u64.div_ceil(headroom).next_power_of_two().max(2)
}

/// The scenario with all timeouts multiplied by the [`fitting_factor`].
#[must_use]
pub fn raised(scenario: &Scenario, timeouts: &[Timeout]) -> Scenario {
    scaled(scenario, timeouts, fitting_factor(scenario, timeouts))
}

/// The scenario with all timeouts multiplied.
#[must_use]
pub fn scaled(scenario: &Scenario, timeouts: &[Timeout], factor: u64) -> Scenario {
    let mut raised = scenario.clone();
    // A list of fixed timeouts times the script, so it grows only if the latency demands it.
    let is_tight = headroom(scenario, timeouts).is_some_and(|headroom| headroom < 1000);
    for Timeout { setting, .. } in timeouts {
        if let Some(span) = scenario.settings.span(setting) {
            let longer = Value::Span(span.times(factor).min(Span::MAX));
            raised.settings.0.insert(setting, longer);
        } else if let Some(Value::Numbers(each)) = raised.settings.0.get_mut(setting)
            && is_tight
        {
            each.iter_mut()
                .for_each(|ms| *ms = ms.saturating_mul(factor as i64));
        }
    }
    raised
}
