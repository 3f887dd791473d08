//! Looks up the translated titles of a system's properties, violations and rules.
//!
//! Verdicts and traces refer to these by identifiers that never change. The titles come from the
//! system's declarations, except for the properties that the audit adds.

use crate::audit::properties::{ACCOUNTABLE_SAFETY, NO_FALSE_ACCUSATION};
use crate::base::table::lookup;
use crate::model::spec::Spec;
use crate::registry;
use crate::text::language::t;
use crate::text::template::capital;

/// The titles of the properties that the audit adds, without their checkers.
const AUDITED: &[(&str, &str)] = &[
    (NO_FALSE_ACCUSATION.name, NO_FALSE_ACCUSATION.title),
    (ACCOUNTABLE_SAFETY.name, ACCOUNTABLE_SAFETY.title),
];

impl Spec {
    /// Returns the translated title of the property with the given identifier, such as `Liveness`
    /// for `progress`.
    #[must_use]
    pub fn property_title(&self, name: &str) -> String {
        let property = self
            .properties
            .iter()
            .find(|property| property.name == name);
        let title = property
            .map(|property| property.title)
            .or_else(|| lookup(AUDITED, name));
        capital(t(title.filter(|title| !title.is_empty()).unwrap_or(name)))
    }

    /// Returns the translated name for a violation of a property, such as `Stale read` for `fresh`.
    #[must_use]
    pub fn violation(&self, property: &str) -> String {
        match lookup(registry::system(self.name).violations(), property) {
            Some(own) => t(own).into(),
            None => crate::t!("{title} violated", title = self.property_title(property)),
        }
    }

    /// Returns the translated textbook term for a rule that traces record, or `name` if there is no
    /// term.
    #[must_use]
    pub fn rule_term(&self, name: &'static str) -> &'static str {
        lookup(registry::system(self.name).terms(), name).map_or(name, t)
    }
}
