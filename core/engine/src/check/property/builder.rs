//! Builds a [`Property`] in a constant expression.

use super::{Checker, ClaimFilter, Guarantee, Property};
use crate::check::assumptions::FaultAssumptions;
use crate::scenario::Scenario;

/// A [`Property`] that has no checker yet.
#[derive(Clone, Copy, Debug)]
#[must_use]
pub struct PropertyBuilder {
    name: &'static str,
    title: &'static str,
    description: &'static str,
    source: &'static str,
    severity: u8,
    guarantee: fn(&FaultAssumptions) -> Guarantee,
    claims: &'static [ClaimFilter],
}

impl Property {
    /// Starts building a property with the given name. [`PropertyBuilder::checker`] completes it.
    pub const fn builder(name: &'static str) -> PropertyBuilder {
        PropertyBuilder {
            name,
            title: "",
            description: "",
            source: "",
            severity: 0,
            guarantee: |_| Guarantee::Promised,
            claims: &[],
        }
    }
}

impl PropertyBuilder {
    /// Sets the standard term for the property, if that differs from its name.
    pub const fn title(self, title: &'static str) -> Self {
        Self { title, ..self }
    }

    /// Sets the statement of the property, in one sentence.
    pub const fn description(self, description: &'static str) -> Self {
        Self {
            description,
            ..self
        }
    }

    /// Sets the paper and section that state the property.
    pub const fn source(self, source: &'static str) -> Self {
        Self { source, ..self }
    }

    /// Sets the severity, which is 0 by default. Of several simultaneous violations, the most
    /// severe is reported first.
    pub const fn severity(self, severity: u8) -> Self {
        Self { severity, ..self }
    }

    /// Sets the function that decides under which faults theory guarantees the property. By
    /// default, it is always guaranteed.
    pub const fn guarantee(self, guarantee: fn(&FaultAssumptions) -> Guarantee) -> Self {
        Self { guarantee, ..self }
    }

    /// Sets the kinds of `Claim` that the checker receives. By default, it receives none.
    pub const fn claims(self, claims: &'static [ClaimFilter]) -> Self {
        Self { claims, ..self }
    }

    /// Completes the property with the function that creates its checker for a run.
    #[must_use]
    pub const fn checker(self, checker: fn(&Scenario) -> Box<dyn Checker>) -> Property {
        Property {
            name: self.name,
            title: self.title,
            description: self.description,
            source: self.source,
            severity: self.severity,
            guarantee: self.guarantee,
            claims: self.claims,
            checker,
        }
    }
}
