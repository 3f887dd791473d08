//! Derives the workload defaults that depend on the script, or that differed in an earlier version.

use super::Scenario;
use crate::model::parameter;
use serde_json::Value;

impl Scenario {
    /// Fills in what a stored `document` omits with the defaults of the version that wrote it, such
    /// as `0.8.0`.
    #[must_use]
    pub fn with_defaults_of(mut self, version: &str, document: &Value) -> Self {
        let mut numbers = version.split('.').map_while(|part| part.parse().ok());
        self.derive_workload(document, numbers.next().zip(numbers.next()));
        self
    }

    /// Sets each workload parameter that `document` omits to its derived default, if it has one.
    pub(super) fn derive_workload(&mut self, document: &Value, version: Option<(u32, u32)>) {
        for name in self.spec.workload.iter().map(|parameter| parameter.name) {
            if let Some(value) = self.workload_default(name, version)
                && document["workload"][name].is_null()
            {
                self.workload.0.insert(name, value);
            }
        }
    }

    /// Returns the derived default of a workload parameter in the given version, or in the current
    /// one. Only programmable systems have such defaults.
    pub(crate) fn workload_default(
        &self,
        name: &str,
        version: Option<(u32, u32)>,
    ) -> Option<parameter::Value> {
        (self.spec.programmable?.workload_default)(self, name, version)
    }
}
