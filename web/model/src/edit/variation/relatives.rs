//! Carries settings and whole attacks over to a comparison run, which is possible only between
//! systems of one family.

use crate::edit::setup::{byzantine_nodes, check, with_traitors};
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;

/// Copies each setting that `first` has changed, if `other` has one of that name and type.
pub(super) fn with_shared_settings(first: &Scenario, mut other: Scenario) -> Scenario {
    let defaults = first.spec.defaults();
    for parameter in first.spec.parameters {
        let mut other_parameters = other.spec.parameters.iter();
        let is_shared = other_parameters.any(|other_parameter| {
            (other_parameter.name, other_parameter.value_type)
                == (parameter.name, parameter.value_type)
        });
        let value = first.settings.0.get(parameter.name);
        if is_shared && value != defaults.0.get(parameter.name) {
            let changed = Scenario {
                settings: other
                    .spec
                    .with(&other.settings, parameter.name, value.cloned()),
                ..other.clone()
            };
            if check(&changed).is_ok() {
                other = changed;
            }
        }
    }
    other
}

/// An attack that the settings f and *Behaviour* have set up in one system, rebuilt as they would
/// set it up in another.
pub(super) struct OwnAttack {
    /// The other system's scenario with the attack. Its script begins with the traitors.
    pub(super) scenario: Scenario,
    /// The number of traitors.
    pub(super) traitors: usize,
    /// How many actions at the start of the first run's script the attack replaces: the traitors,
    /// and the set-up that lets them act.
    pub(super) replaced: usize,
}

/// Sets up the attack of `first` in `other`, if `other` lacks that behaviour but has a comparable
/// one. The comparable behaviour needs its own set-up in order to act.
pub(super) fn own_attack(first: &Scenario, other: &Scenario) -> Option<OwnAttack> {
    let nodes = byzantine_nodes(first);
    let traitors = nodes.len();
    let first_behaviour = nodes.first()?.1;
    // Rebuild the attack only if the other system lacks the behaviour, and the first run's attack
    // is exactly what the settings set up.
    if other.spec.behaviour(first_behaviour).is_some()
        || with_traitors(first, traitors, first_behaviour) != *first
    {
        return None;
    }
    let attack_class = registry::system(first.spec.name)
        .comparable()
        .classify(first_behaviour)?
        .attack;
    let mut comparable = registry::system(other.spec.name)
        .comparable()
        .behaviours
        .iter();
    let other_behaviour = comparable
        .find(|behaviour| behaviour.attack == attack_class)?
        .behaviour;
    let scenario = with_traitors(other, traitors, other_behaviour);
    let script_without_attack = registry::system(first.spec.name)
        .attacks()
        .without_traitors(first)
        .script;
    (byzantine_nodes(&scenario).len() == traitors).then(|| OwnAttack {
        scenario,
        traitors,
        replaced: first.script.len() - script_without_attack.len(),
    })
}
