//! Closed forms: the formulas that a sweep draws beside its measurements.

use crate::model::removable;
use crate::scenario::Scenario;

/// Returns whether a scenario meets the assumptions that all formulas share: the protocol has all
/// its rules, no message waits for a processor or an uplink, and each client has one request in
/// flight.
#[must_use]
pub fn is_ideal(scenario: &Scenario) -> bool {
    removable::removed(&scenario.settings).is_none()
        && !scenario.has_message_costs()
        && scenario.concurrency() == 1
}

/// What theory predicts for a metric.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct ClosedForm {
    /// The name of the metric.
    pub metric: &'static str,
    /// Returns the prediction, or `None` unless the scenario meets the formula's own assumptions.
    /// The shared assumptions of [`is_ideal`] are checked separately.
    pub predict: fn(&Scenario) -> Option<f64>,
    /// Returns the text of the formula that applies to a scenario, for a legend. The text may be
    /// empty.
    pub formula: fn(&Scenario) -> &'static str,
}

impl ClosedForm {
    /// Creates a closed form for the named metric.
    #[must_use]
    pub const fn new(metric: &'static str, predict: fn(&Scenario) -> Option<f64>) -> Self {
        Self {
            metric,
            predict,
            formula: |_| "",
        }
    }

    /// Returns the prediction, if the scenario meets all assumptions.
    #[must_use]
    pub fn value(&self, scenario: &Scenario) -> Option<f64> {
        is_ideal(scenario).then(|| (self.predict)(scenario))?
    }

    /// Sets the formula text for the legend.
    #[must_use]
    pub const fn written(self, formula: fn(&Scenario) -> &'static str) -> Self {
        Self { formula, ..self }
    }
}
