//! Parameter sweeps: charts computed from variants of a scenario, such as other seeds or sizes.

use crate::base::time::Span;
use crate::declarations::chart::Plot;
use crate::scenario::Scenario;
use crate::world::World;
use std::fmt::{self, Debug};

/// A parameter sweep: which runs to make, what to measure in each, and how to plot the results.
#[derive(Clone, Copy)]
pub struct Sweep {
    /// The setting that the runs vary, if the user can adjust it beside the chart.
    pub adjustable: Option<AdjustableSetting>,
    /// Derives the scenarios to run from the base scenario.
    pub runs: fn(&Scenario) -> Vec<Scenario>,
    /// Returns whether a run in progress can stop early.
    pub can_stop: fn(&dyn World) -> bool,
    /// Takes the measurement from a run.
    pub measure: fn(&dyn World) -> f64,
    /// Builds the plot from the scenario, all runs, and the measurements so far in the same order.
    pub plot: fn(&Scenario, &[Scenario], &[f64]) -> Plot,
}

/// A duration setting that the user can adjust beside the chart.
#[derive(Clone, Copy)]
pub struct AdjustableSetting {
    /// The name of the parameter that is varied.
    pub parameter: &'static str,
    /// Returns the minimum and maximum that the chart covers.
    pub range: fn(&Scenario) -> [Span; 2],
}

impl Debug for Sweep {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Sweep")
    }
}

/// Filters out invalid scenarios. This is needed because another cluster size may conflict with the
/// settings.
pub fn valid(scenarios: impl Iterator<Item = Scenario>) -> impl Iterator<Item = Scenario> {
    scenarios.filter(|run| (run.spec.check)(&run.settings, &run.membership).is_ok())
}
