//! Chooses the speed at which a run plays until the visitor sets another.
//!
//! The speed follows from the run's latency, so that the eye can follow a message whatever the time
//! scale of the system.

use quorumscope_engine::model::workload::REQUESTS;
use quorumscope_engine::scenario::Scenario;

/// Returns the [`exact_speed`], rounded to one significant digit.
#[must_use]
pub fn default_speed(scenario: &Scenario) -> f64 {
    let speed = exact_speed(scenario);
    // Find the place value of the first significant digit.
    let mut unit = 1e-3;
    while unit * 10.0 <= speed {
        unit *= 10.0;
    }
    (speed / unit).round() * unit
}

/// Returns a playback speed, in simulated milliseconds per second, at which a message takes just
/// over a second. A run with too many operations to follow is sped up to take about 90 seconds at
/// most.
#[must_use]
pub fn exact_speed(scenario: &Scenario) -> f64 {
    /// The wall time of a long run.
    const TARGET_SECONDS: f64 = 90.0;
    /// The most operations that a viewer can follow one by one.
    const MAX_FOLLOWED: i64 = 250;
    let mut speed = scenario.latency.sampled_mean().ms() * 0.9;
    let requests = scenario.workload.number(REQUESTS.name).unwrap_or(0);
    let has_many_requests = requests.saturating_mul(scenario.clients().into()) > MAX_FOLLOWED;
    // A system without clients runs until its explicit end.
    let runs_to_time_limit =
        scenario.spec.workload.is_empty() && scenario.until != Scenario::default().until;
    if scenario.spec.uses.work || has_many_requests || runs_to_time_limit {
        speed = speed.max(scenario.until.ms() / TARGET_SECONDS);
    }
    speed
}
