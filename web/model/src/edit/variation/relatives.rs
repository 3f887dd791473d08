//! Carries settings and whole attacks over to a comparison run, which is possible only between
//! systems of one family.

use crate::edit::setup::{byzantine_nodes, check, with_traitors};
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;

/// Copies each setting that `first` has changed, if `other` has one of that name and type.
pub(super) fn with_shared_settings(first: &Scenario, mut other: Scenario) -> Scenario {
    let defaults = first.spec.defaults();
    for ours in first.spec.parameters {
        let mut theirs = other.spec.parameters.iter();
        let is_shared =
            theirs.any(|their| (their.name, their.value_type) == (ours.name, ours.value_type));
        let value = first.settings.0.get(ours.name);
        if is_shared && value != defaults.0.get(ours.name) {
            let changed = Scenario {
                settings: other.spec.with(&other.settings, ours.name, value.cloned()),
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
    let ours = nodes.first()?.1;
    if other.spec.behaviour(ours).is_some() || with_traitors(first, traitors, ours) != *first {
        return None;
    }
    let class = registry::system(first.spec.name)
        .comparable()
        .classify(ours)?
        .attack;
    let mut all = registry::system(other.spec.name)
        .comparable()
        .behaviours
        .iter();
    let theirs = all.find(|behaviour| behaviour.attack == class)?.behaviour;
    let scenario = with_traitors(other, traitors, theirs);
    let rest = registry::system(first.spec.name)
        .attacks()
        .without_traitors(first)
        .script;
    (byzantine_nodes(&scenario).len() == traitors).then(|| OwnAttack {
        scenario,
        traitors,
        replaced: first.script.len() - rest.len(),
    })
}
