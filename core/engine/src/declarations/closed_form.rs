//! Closed forms: the formulas that a sweep draws beside its measurements.

use crate::scenario::Scenario;

/// What theory predicts for a metric.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct ClosedForm {
    /// The name of the metric.
    pub metric: &'static str,
    /// The prediction; `None` unless the scenario meets the formula's assumptions.
    pub predict: fn(&Scenario) -> Option<f64>,
    /// The formula that applies to a scenario, for a legend; may be empty.
    pub formula: fn(&Scenario) -> &'static str,
}

impl ClosedForm {
    /// A formula for the metric of this name.
    #[doc(hidden)]
    #[must_use]
    pub const fn new(metric: &'static str, predict: fn(&Scenario) -> Option<f64>) -> Self {
        Self {
            metric,
            predict,
            formula: |_| "",
        }
    }

    /// Sets the formula text for the legend.
    #[doc(hidden)]
    #[must_use]
    pub const fn written(self, formula: fn(&Scenario) -> &'static str) -> Self {
        Self { formula, ..self }
    }
}
