//! The scenario edits behind the settings n, f and behaviour, for every system.

use crate::declared::{Meaning, attacks, named};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::scenario::Scenario;

/// The scenario in which `count` servers have this behaviour from the start, with the occasion
/// that the behaviour needs. Former initial traitors and their occasion go; other faults stay.
#[must_use]
pub fn with_traitors(scenario: &Scenario, count: usize, behaviour: &str) -> Scenario {
    attacks(scenario.spec.name).with_traitors(scenario, count, behaviour)
}

/// The same scenario and the same attack, with another number of nodes in the first role.
#[must_use]
pub fn with_servers(scenario: &Scenario, servers: u16) -> Scenario {
    with_count(scenario, 0, servers)
}

/// The same scenario and the same attack, with another number of nodes in the role at `role`.
#[must_use]
pub fn with_count(scenario: &Scenario, role: usize, count: u16) -> Scenario {
    let system = scenario.spec.name;
    let weights = Vec::from_iter(named(system, Meaning::Weights));
    attacks(system).with_count(scenario, role, count, &weights)
}

/// The few plain behaviours that lead the menu, the default first; none if the system has none.
#[must_use]
pub fn leading(spec: &Spec) -> &'static [&'static str] {
    let declared = attacks(spec.name).leading;
    match spec.behaviours {
        _ if declared.iter().all(|name| spec.behaviour(name).is_some()) => declared,
        [first, ..] => std::slice::from_ref(&first.name),
        [] => &[],
    }
}

/// What [`with_traitors`] has set up in this scenario, as a sentence; `None` if the behaviour needs
/// no occasion, or the attack was changed by hand.
#[must_use]
pub fn occasion(scenario: &Scenario) -> Option<&'static str> {
    let description = attacks(scenario.spec.name).description(scenario);
    description.map(quorumscope_engine::t)
}
