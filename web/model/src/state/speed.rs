//! Chooses the playback speed and the time axis of the diagram.
//!
//! Both are fitted to the run as it was opened, which is called the *baseline*. They stay the same
//! when the user changes the latency, so that a slower network really looks slower. They follow the
//! latency only once the run would be too slow or too fast to watch.

use super::State;
use crate::edit::setup::{has_opening_speed, opening_run};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_scene::spacetime::{Extent, Window};
use quorumscope_session::playback::{PlaybackCommand, default_speed, exact_speed};

/// The largest factor by which a run may look slower or faster. Beyond this factor, the speed and
/// the axis follow the run.
const MAX_STRETCH: f64 = 3.0;
/// The smallest relative change that is made to the speed.
const MIN_CHANGE: f64 = 0.05;

/// The baseline: the measurements of the run to which the speed and the axis were fitted.
#[derive(Clone, Copy)]
pub(crate) struct FittedRun {
    /// The speed that the page calls 1×.
    pub(crate) speed: f64,
    /// The run's [`exact_speed`].
    exact: f64,
    /// The run's mean latency, in microseconds.
    latency: f64,
    /// The run's number of nodes and its extent, once the diagram has shown the run.
    drawn: Option<(u16, Extent)>,
}

fn mean_latency(scenario: &Scenario) -> f64 {
    scenario.latency.sampled_mean().0 as f64
}

impl FittedRun {
    pub(crate) fn of(scenario: &Scenario) -> Self {
        Self {
            speed: default_speed(scenario),
            exact: exact_speed(scenario),
            latency: mean_latency(scenario),
            drawn: None,
        }
    }

    /// Returns whether `scenario` has the same mean latency as the baseline.
    pub(crate) fn fits(self, scenario: &Scenario) -> bool {
        // The latencies are in microseconds, so any smaller difference is rounding error.
        (mean_latency(scenario) - self.latency).abs() < 1.0
    }

    /// Returns how many times longer than in the baseline a message of `scenario` looks in the
    /// diagram.
    fn stretch(self, scenario: &Scenario) -> f64 {
        (mean_latency(scenario) / self.latency).clamp(1.0 / MAX_STRETCH, MAX_STRETCH)
    }

    /// Returns the extent that puts a run on the axis that it had before its latency changed. That
    /// axis is estimated if the diagram never showed it.
    pub(crate) fn keep_axis(&mut self, extent: Extent, scenario: &Scenario) -> Extent {
        let nodes = scenario.total_nodes();
        let stretch = self.stretch(scenario);
        if self.fits(scenario) {
            self.drawn = Some((nodes, extent));
        }
        match self.drawn.filter(|drawn| drawn.0 == nodes) {
            Some((_, baseline_extent)) => extent.sized_like(
                baseline_extent,
                mean_latency(scenario) / self.latency / stretch,
            ),
            None => extent.sized_like(extent, 1.0 / stretch),
        }
    }

    /// Returns the speed for a run with another latency, if 1× would be too slow or too fast to
    /// follow.
    fn adjusted_speed(self, scenario: &Scenario) -> Option<f64> {
        let ratio = exact_speed(scenario) / self.exact;
        // Where timers set a far higher speed, messages may slow down until they set the pace.
        let is_paced_by_timers = self.speed > self.exact * 1.5;
        let min_speed = if is_paced_by_timers {
            self.exact
        } else {
            self.speed
        } * ratio
            / MAX_STRETCH;
        let speed = self
            .speed
            .max(min_speed)
            .min(self.speed * ratio * MAX_STRETCH);
        (!self.fits(scenario) && (speed / self.speed - 1.0).abs() > MIN_CHANGE).then_some(speed)
    }

    /// Serialises the baseline as the text that [`Self::read`] parses.
    pub(crate) fn write(self) -> String {
        format!("{} {} {}", self.speed, self.exact, self.latency)
    }

    pub(crate) fn read(text: &str) -> Option<Self> {
        let mut words = text.split(' ');
        let mut next = || words.next()?.parse().ok().filter(|number| *number > 0.0);
        Some(Self {
            speed: next()?,
            exact: next()?,
            latency: next()?,
            drawn: None,
        })
    }
}

/// Makes the run on the stage the baseline, and fits the speed and the axis to it.
pub(crate) fn fit_speed(state: &mut State) {
    set_baseline(state, FittedRun::of(&state.track.scenario));
}

/// Replaces the baseline, and fits the axis to it. Also sets the speed, unless the user or the URL
/// has set one.
pub(crate) fn set_baseline(state: &mut State, baseline: FittedRun) {
    let scenario = &state.track.scenario;
    let window = &mut state.ui.bottom.window;
    let old_baseline = std::mem::replace(&mut state.track.baseline, baseline);
    if window.default_span.is_some() || (old_baseline.latency - baseline.latency).abs() >= 1.0 {
        let latency = mean_latency(scenario) / baseline.stretch(scenario);
        let fitted = Window::initial(scenario, Span(latency.round() as u64));
        if fitted.default_span != window.default_span {
            *window = fitted;
        }
    }
    let speed = baseline.adjusted_speed(scenario).unwrap_or(baseline.speed);
    state.playback.apply(PlaybackCommand::FitSpeed(speed));
}

/// Returns whether the page has changed the speed because of the latency.
pub(crate) fn is_speed_adjusted(state: &State) -> bool {
    let baseline = state.track.baseline;
    !state.playback.is_speed_chosen()
        && !baseline.fits(&state.track.scenario)
        && (state.playback.speed() / baseline.speed - 1.0).abs() > MIN_CHANGE
}

/// Uses the predefined speed of the system's opening run, if that run is open.
pub(crate) fn apply_opening_speed(state: &mut State) {
    let scenario = &state.track.scenario;
    let opening = registry::system(scenario.spec.name).opening();
    let is_opening_run = match opening.preset {
        Some(_) => state
            .track
            .preset
            .is_some_and(|preset| has_opening_speed(scenario.spec.name, preset.name)),
        None => scenario.unannotated() == opening_run(scenario.spec),
    };
    // A slider that only passes through the opening run must not change the speed.
    let baseline = state.track.baseline;
    let applies = is_opening_run && state.ui.place.study.is_none() && baseline.fits(scenario);
    if let Some(speed) = opening.speed
        && applies
    {
        set_baseline(state, FittedRun { speed, ..baseline });
    }
}
