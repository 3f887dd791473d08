//! Decides which violations count as counterexamples.
//!
//! Not every violation is news, because a protocol promises its properties only under assumptions.
//! A violation counts if the correct protocol guarantees the property under the run's faults, or if
//! the user has asked for it. The `Basis` records which reason applies.

use super::{FaultModel, Search, execute};
use quorumscope_engine::base::quorum::Quorums;
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::property::Property;
use quorumscope_engine::fault::FaultInjection;
use quorumscope_engine::model::removable;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::World;
use std::cmp::Reverse;

/// Why a violation is a counterexample, the strongest reason first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Basis {
    /// The correct protocol guarantees the property with these settings and faults.
    Guaranteed,
    /// The correct protocol guarantees the property with its default settings.
    ByDefault,
    /// The user asked for this property, or for more faults than the system tolerates; or the
    /// system guarantees no property at all.
    Requested,
}

/// What a system claims: the properties that it guarantees without faults, with a scenario's
/// settings or with its default ones.
#[derive(Clone, Debug)]
pub(super) struct Claims {
    /// The scenario with the default settings.
    defaults: Scenario,
    properties: Vec<&'static Property>,
}

impl Claims {
    pub(super) fn of(scenario: &Scenario) -> Self {
        let mut defaults = Scenario::of(scenario.spec);
        defaults.membership = scenario.membership;
        defaults.latency = scenario.latency.clone();
        defaults.derive_timeouts(|_| true);
        let mut claims = Self {
            defaults,
            properties: Vec::new(),
        };
        let fault_free = FaultAssumptions::with_byzantine(scenario, 0);
        let properties = scenario.properties();
        let claimed = properties.filter(|property| claims.basis(property, &fault_free).is_some());
        claims.properties = claimed.collect();
        claims
    }

    pub(super) fn default_quorums(&self) -> Option<Quorums> {
        self.defaults.quorums()
    }

    /// Returns whether the system claims any property, and guarantees all of them under `faults`.
    pub(super) fn all_hold(&self, faults: &FaultAssumptions) -> bool {
        let mut claimed = self.properties.iter();
        !self.properties.is_empty()
            && claimed.all(|property| self.basis(property, faults).is_some())
    }

    pub(super) fn any_holds(&self, faults: &FaultAssumptions) -> bool {
        let mut claimed = self.properties.iter();
        claimed.any(|property| self.basis(property, faults).is_some())
    }

    /// Returns the basis on which the correct protocol guarantees a property under `faults`, if it
    /// does. A property's `guarantee` does not see removed rules.
    fn basis(&self, property: &Property, faults: &FaultAssumptions) -> Option<Basis> {
        if (property.guarantee)(faults).is_guaranteed() {
            return Some(Basis::Guaranteed);
        }
        // Ask again with the default settings and quorums.
        let mut by_default = faults.clone();
        (by_default.settings, by_default.quorums) =
            (self.defaults.settings.clone(), self.defaults.votes());
        let is_guaranteed = (property.guarantee)(&by_default).is_guaranteed();
        is_guaranteed.then_some(Basis::ByDefault)
    }
}

/// Returns the violated property of a finished run that has the strongest `Basis`. Ties go to the
/// earliest violation, then to the most severe.
pub(super) fn violation(search: &Search, world: &dyn World) -> Option<(&'static Property, Basis)> {
    let violated = world.properties().iter().filter(|status| !status.holds());
    let wanted = |name| search.property.is_none_or(|property| property.name == name);
    let mut violated: Vec<_> = violated
        .filter(|status| wanted(status.promise.name))
        .collect();
    violated.sort_by_key(|status| (status.witnesses[0].at, Reverse(status.promise.severity)));
    let properties = violated.into_iter().map(|status| status.promise);
    let judged =
        properties.filter_map(|property| Some((property, basis(search, world, property)?)));
    judged.min_by_key(|(_, basis)| *basis)
}

/// Returns why the violation of `property` in a finished run is a counterexample. Returns `None` if
/// the property holds, or if its violation does not count.
pub(super) fn basis(search: &Search, world: &dyn World, property: &Property) -> Option<Basis> {
    if !violates(world, property) {
        return None;
    }
    let scenario = world.scenario();
    let claims = Claims::of(scenario);
    // Nothing is guaranteed if every message may be corrupted without being detected.
    let voids_guarantees = scenario.spec.delivers_corruption()
        && scenario
            .script
            .iter()
            .any(FaultInjection::corrupts_all_messages);
    let guaranteed_basis = claims.basis(property, &FaultAssumptions::of(world));
    // Without a guarantee, the violation can count only as `Basis::Requested`.
    let basis = guaranteed_basis.filter(|_| !voids_guarantees).or_else(|| {
        let is_claimed = claims
            .properties
            .iter()
            .any(|claimed| claimed.name == property.name);
        let is_beyond = || !FaultModel::tolerated(scenario).admits(scenario);
        let claims_nothing = || {
            Claims::of(&Scenario::of(scenario.spec))
                .properties
                .is_empty()
        };
        (search.property.is_some()
            || claims.properties.is_empty() && claims_nothing()
            || is_claimed && is_beyond())
        .then_some(Basis::Requested)
    })?;
    // A weaker basis is not enough if the run also fails with the removed rule restored.
    let counts = || !search.guaranteed_only && !fails_with_rule(search, scenario, property);
    (basis == Basis::Guaranteed || counts()).then_some(basis)
}

fn violates(world: &dyn World, property: &Property) -> bool {
    let mut statuses = world.properties().iter();
    statuses.any(|status| status.promise.name == property.name && !status.holds())
}

/// Returns whether the scenario removes a protocol rule, but violates the property even with the
/// rule restored, possibly in a slightly longer run.
fn fails_with_rule(search: &Search, scenario: &Scenario, property: &Property) -> bool {
    removable::removed(&scenario.settings).is_some_and(|_| {
        let mut correct = scenario.clone();
        correct.settings = (scenario.spec).with(&scenario.settings, removable::SETTING, None);
        let fails = |scenario: &Scenario| violates(&*execute(scenario, false), property);
        let mut longer = correct.clone();
        longer.until.0 += search.scenario.until.0 / 4;
        fails(&correct) || fails(&longer)
    })
}
