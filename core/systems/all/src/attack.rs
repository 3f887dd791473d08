//! Changes the number of servers, the number of traitors and their behaviour in a scenario of any
//! system. These edits are behind the settings n, f and behaviour.
//!
//! Some behaviours act only on an occasion, such as a view change, which the script must bring
//! about. Each system declares those occasions in its `attacks`, and the functions here apply them.

use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;

/// Returns the scenario in which `count` servers have this behaviour from the start, with the
/// occasion that the behaviour needs. They replace the scenario's earlier initial traitors and the
/// occasion of those. All other faults stay.
#[must_use]
pub fn with_traitors(scenario: &Scenario, count: usize, behaviour: &str) -> Scenario {
    registry::system(scenario.spec.name)
        .attacks()
        .with_traitors(scenario, count, behaviour)
}

/// Returns the same scenario and attack, with another number of nodes in the first role.
#[must_use]
pub fn with_servers(scenario: &Scenario, servers: u16) -> Scenario {
    with_count(scenario, 0, servers)
}

/// Returns the same scenario and attack, with another number of nodes in the role at index `role`.
#[must_use]
pub fn with_count(scenario: &Scenario, role: usize, count: u16) -> Scenario {
    let system = registry::system(scenario.spec.name);
    let weights = Vec::from_iter(system.names_meaning(Meaning::Weights));
    system.attacks().with_count(scenario, role, count, &weights)
}

/// Returns the names of the few plain behaviours that lead the menu, with the default first. The
/// list is empty if the system has no Byzantine behaviours.
#[must_use]
pub fn leading(spec: &Spec) -> &'static [&'static str] {
    let declared = registry::system(spec.name).attacks().leading;
    match spec.behaviours {
        _ if declared.iter().all(|name| spec.behaviour(name).is_some()) => declared,
        [first, ..] => std::slice::from_ref(&first.name),
        [] => &[],
    }
}

/// Returns a sentence about the occasion that [`with_traitors`] has set up in this scenario. There
/// is none if the behaviour needs no occasion, or if the user has changed the attack by hand.
#[must_use]
pub fn occasion(scenario: &Scenario) -> Option<&'static str> {
    let description = registry::system(scenario.spec.name)
        .attacks()
        .description(scenario);
    description.map(quorumscope_engine::t)
}
