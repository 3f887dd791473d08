//! Derives default timeouts from the latency.
//!
//! A timeout that the document does not set follows the latency, also when the latency is edited
//! later.

use super::Scenario;
use crate::base::time::Span;
use crate::model::parameter::Value;

impl Scenario {
    /// Returns the default of the named setting in this scenario, if that default is derived from
    /// the latency.
    #[must_use]
    pub fn default_timeout(&self, name: &str) -> Option<Value> {
        let derive = self.spec.default_timeout;
        // First check that the setting is derived at all, because computing the percentile is
        // costly.
        derive(name, &self.settings, Span::ZERO)?;
        let delay = self.max_delay().unwrap_or_else(|| self.p999_delay());
        derive(name, &self.settings, delay).map(|timeout| Value::Span(timeout.min(Span::MAX)))
    }

    /// Recomputes the latency-derived timeouts after an edit of the scenario `before`. Timeouts
    /// that the user has changed from their defaults are kept.
    #[must_use]
    pub fn with_timeouts_following(mut self, before: &Self) -> Self {
        let edited = self.settings.clone();
        self.derive_timeouts(|name| {
            let old_value = before.settings.0.get(name);
            old_value == edited.0.get(name) && old_value == before.default_timeout(name).as_ref()
        });
        self
    }

    /// Resets to its derived default each timeout whose name passes `is_default`.
    pub fn derive_timeouts(&mut self, is_default: impl Fn(&str) -> bool) {
        for parameter in self
            .spec
            .parameters
            .iter()
            .filter(|parameter| is_default(parameter.name))
        {
            if let Some(value) = self.default_timeout(parameter.name) {
                self.settings.0.insert(parameter.name, value);
            }
        }
    }
}
