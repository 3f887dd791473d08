//! Executes the runs of a chart that a system declares as a sweep.
//!
//! A sweep derives several runs from one scenario, and takes one measurement from each. The runs
//! are executed in slices, so the caller can interrupt the work and plot the measurements so far.
//! Measurements are kept when the scenario changes but the runs do not.

use crate::sweep::Execution;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::chart::Plot;
use quorumscope_engine::declarations::chart::sweep::Sweep;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::World;

/// A run with more events than this is not repeated with a later limit. Nor is a run whose limit
/// has reached `MAX_EXTENSION` times the original.
const MAX_EXTENDED_EVENTS: u64 = 100_000;
const MAX_EXTENSION: u64 = 2048;

/// A sweep in progress.
pub struct Sweeping {
    sweep: Sweep,
    scenario: Scenario,
    /// The number of loaded systems when `runs` was computed; loading another may change the runs.
    systems: usize,
    runs: Vec<Scenario>,
    /// The current run.
    current: Option<Execution>,
    measurements: Vec<f64>,
    /// How many measurements the last plot included.
    shown: Option<usize>,
    extends_limits: bool,
}

impl Sweeping {
    /// Prepares the sweep without running anything.
    #[must_use]
    pub fn new(sweep: Sweep, scenario: &Scenario) -> Self {
        Self {
            runs: (sweep.runs)(scenario),
            sweep,
            scenario: scenario.clone(),
            systems: registry::known().len(),
            current: None,
            measurements: Vec::new(),
            shown: None,
            extends_limits: false,
        }
    }

    /// Makes the sweep repeat a run with twice the time, for as long as its time limit leaves it
    /// without a measurement.
    #[must_use]
    pub const fn extending_limits(mut self) -> Self {
        self.extends_limits = true;
        self
    }

    /// Takes over the measurements of an earlier sweep of the same chart, as far as its runs are the
    /// same.
    pub fn adopt(&mut self, earlier: &Self) {
        let pairs = self.runs.iter().zip(&earlier.runs);
        let shared_count = pairs.take_while(|(new, old)| new == old).count();
        self.measurements = earlier
            .measurements
            .iter()
            .take(shared_count)
            .copied()
            .collect();
    }

    /// Returns whether the sweep belongs to this scenario.
    #[must_use]
    pub fn is_of(&self, scenario: &Scenario) -> bool {
        self.scenario == *scenario
    }

    /// Switches to another scenario if that needs the same runs, and returns whether it does.
    pub fn follow(&mut self, scenario: &Scenario) -> bool {
        let systems = registry::known().len();
        let has_same_systems = std::mem::replace(&mut self.systems, systems) == systems;
        let has_same_runs =
            has_same_systems && self.is_of(scenario) || (self.sweep.runs)(scenario) == self.runs;
        if has_same_runs && !self.is_of(scenario) {
            (self.scenario, self.shown) = (scenario.clone(), None);
        }
        has_same_runs
    }

    /// Returns whether all runs have finished.
    #[must_use]
    pub fn is_over(&self) -> bool {
        self.measurements.len() == self.runs.len()
    }

    /// Returns whether the last plot included all runs.
    #[must_use]
    pub fn is_shown(&self) -> bool {
        self.shown == Some(self.runs.len())
    }

    /// Continues until all runs have finished or `more` returns `false`.
    pub fn resume(&mut self, more: &mut dyn FnMut() -> bool) {
        while !self.is_over() {
            self.slice();
            if !more() {
                return;
            }
        }
    }

    /// Advances the current run by one slice, and measures the run once it is over.
    fn slice(&mut self) {
        let next = &self.runs[self.measurements.len()];
        let mut run = self.current.take().unwrap_or_else(|| Execution::new(next));
        if !run.advance() && !(self.sweep.can_stop)(run.world()) {
            self.current = Some(run);
            return;
        }
        let measurement = (self.sweep.measure)(run.world());
        // A measurement of NaN means that the run has given no value.
        if self.extends_limits && measurement.is_nan() {
            self.current = extended(run.world(), next.until).map(|longer| Execution::new(&longer));
        }
        if self.current.is_none() {
            self.measurements.push(measurement);
        }
    }

    /// Plots the measurements so far.
    pub fn plot(&mut self) -> Plot {
        self.shown = Some(self.measurements.len());
        (self.sweep.plot)(&self.scenario, &self.runs, &self.measurements)
    }
}

/// Returns the run's scenario with twice the time, if the time limit has ended the run and the
/// budget allows another.
fn extended(world: &dyn World, first_limit: Time) -> Option<Scenario> {
    let scenario = world.scenario();
    let is_affordable = world.events() <= MAX_EXTENDED_EVENTS
        && scenario.until.0 < first_limit.0.saturating_mul(MAX_EXTENSION);
    (world.now() >= scenario.until && is_affordable).then(|| Scenario {
        until: Time(scenario.until.0.saturating_mul(2)),
        ..scenario.clone()
    })
}
