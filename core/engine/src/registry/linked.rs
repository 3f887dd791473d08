//! The link-time symbol through which the engine reaches the systems, whose crates depend on it.
//!
//! `Scenario::parse` and `Scenario::default` take no registry argument, and must keep their
//! signatures. So the engine declares a function, and exactly one crate of a program defines it with
//! [`define_registry!`](crate::define_registry). With none, the program does not link.
//! A registering constructor would not do: in wasm, the linker would silently drop it.

use super::System;
use crate::audit::Accountability;
use crate::declarations::account::Written;
use crate::declarations::comparable::Comparable;
use crate::declarations::cue::Cue;
use crate::declarations::demo::Demo;
use crate::declarations::meaning::Meaning;
use crate::declarations::needs::Need;
use crate::declarations::opening::Opening;
use crate::declarations::overview::{Bound, Brief, Phase, Topic, Voting};
use crate::declarations::point::PresetPoint;
use crate::model::removable::RemovableRule;
use crate::model::spec::Spec;
use crate::outcome::explainer::{Backlog, Explainer};
use crate::scenario::Scenario;

/// A value for each listed system, loaded or not, by its name and in menu order. The tables of
/// [deferred](super::deferred) declarations hold only the linked systems.
pub type Table<T> = &'static [(&'static str, T)];

/// The systems of a program. The tables are separate, so that each is linked only into the part of
/// the page that reads it.
pub struct Registry {
    /// The systems that are loaded from the start; the first is the default.
    pub built_in: &'static [System],
    /// The names of the listed systems, in menu order.
    pub names: &'static [&'static str],
    /// The group of each in the list of systems.
    pub topics: Table<Topic>,
    /// The run with which each system opens.
    pub openings: Table<Opening>,
    /// What each system has in common with others.
    pub comparables: Table<Comparable>,
    /// The family of each system, if it has one.
    pub families: Table<Option<&'static str>>,
    /// What each system's settings mean across systems.
    pub meanings: Table<Table<Meaning>>,
    /// Whether its messages have sizes.
    pub has_sizes: Table<bool>,
    /// What finds the reasons of each system's outcomes.
    pub explainers: Table<Option<&'static Explainer>>,
    /// The same without their reasons, so that a page with only a story does not download those.
    pub story_explainers: Table<Explainer>,
    /// The words for the events of its stories.
    pub cues: Table<&'static [Cue]>,
    /// The bound on the faults that a scenario tolerates.
    pub bounds: Table<fn(&Scenario) -> Option<Bound>>,
    /// The phases of its protocol.
    pub phases: Table<&'static [Phase]>,
    /// The steps in which it counts votes.
    pub votings: Table<&'static [Voting]>,
    /// Its captions during playback.
    pub briefs: Table<&'static [Brief]>,
    /// The names of its violations.
    pub violations: Table<Table<&'static str>>,
    /// The written accounts of its runs.
    pub accounts: Table<&'static [Written]>,
    /// The point of each of its presets.
    pub points: Table<&'static [PresetPoint]>,
    /// The demos of each system.
    pub demos: Table<&'static [Demo]>,
    /// What tells whether a system has work left.
    pub backlogs: Table<Backlog>,
    /// Empty in the page, which loads the auditor on demand.
    pub accountability: Table<Option<&'static Accountability>>,
    /// The names of each system's own script actions.
    pub own_actions: Table<&'static [&'static str]>,
    /// The terms of each system's removable rules.
    pub removable_terms: Table<&'static [&'static str]>,
    /// The term for each rule.
    pub terms: Table<Table<&'static str>>,
    /// What each setting needs in order to have an effect.
    pub needs: Table<&'static [Need]>,
    /// What each Byzantine behaviour needs in order to have an effect.
    pub behaviour_needs: Table<Table<&'static str>>,
}

/// Whether a program is the page, which starts without the presets of its only system.
pub const fn loads_lazily(built_in: &[System]) -> bool {
    cfg!(target_family = "wasm") && matches!(built_in, [only] if only.presets.is_empty())
}

/// Only the names of a system's own script actions, so that listing them does not link their code.
pub const fn action_names<const COUNT: usize>(spec: &Spec) -> [&'static str; COUNT] {
    let mut names = [""; COUNT];
    let mut at = 0;
    while at < COUNT {
        names[at] = spec.actions[at].name;
        at += 1;
    }
    names
}

/// Extracts each `RemovableRule::term` at compile time, so that the parser does not link the rules'
/// other texts.
pub const fn terms<const COUNT: usize>(rules: &[RemovableRule]) -> [&'static str; COUNT] {
    let mut terms = [""; COUNT];
    let mut at = 0;
    while at < COUNT {
        terms[at] = rules[at].term;
        at += 1;
    }
    terms
}

// SAFETY: only `define_registry!` defines this symbol, as a safe function with this signature.
#[expect(
    unsafe_code,
    reason = "the compiler cannot check a declaration against another crate"
)]
unsafe extern "Rust" {
    /// The registry, which the crate with the list of systems defines.
    #[link_name = concat!("quorumscope_registry_", env!("CARGO_PKG_VERSION"))]
    pub safe fn registry() -> &'static Registry;
}

/// Defines the program's registry, from its `built_in` systems and the crates of the `listed` ones.
/// If only some are `linked`, the others must register their deferred declarations.
#[macro_export]
macro_rules! define_registry {
    (built_in: $built_in:expr, listed: $listed:tt) => {
        $crate::define_registry!(built_in: $built_in, listed: $listed, linked: $listed);
    };
    (built_in: $built_in:expr, listed: [$($system:ident),*], linked: [$($linked:ident),*]) => {
        // SAFETY: the name holds the project and its version, so no other function has it, even in a
        // program that links two versions of the engine.
        #[unsafe(export_name = concat!("quorumscope_registry_", env!("CARGO_PKG_VERSION")))]
        fn linked_registry() -> &'static $crate::registry::linked::Registry {
            use $crate::registry::linked;
            const REGISTRY: &linked::Registry = &linked::Registry {
                built_in: $built_in,
                names: &[$($system::SPEC.name),*],
                topics: &[$(($system::SPEC.name, $system::SYSTEM.topic)),*],
                openings: &[$(($system::SPEC.name, $system::SYSTEM.opening)),*],
                comparables: &[$(($system::SPEC.name, $system::SYSTEM.comparable)),*],
                families: &[$(($system::SPEC.name, $system::SYSTEM.family)),*],
                meanings: &[$(($system::SPEC.name, $system::SYSTEM.vocabulary.meanings)),*],
                has_sizes: &[$(($system::SPEC.name, $crate::model::workload::has_sizes($system::SPEC.workload))),*],
                explainers: &[$(($linked::SPEC.name, $linked::SYSTEM.explainer)),*],
                story_explainers: &[$(($linked::SPEC.name, $crate::outcome::explainer::Explainer::without_reasons($linked::SYSTEM.explainer))),*],
                cues: &[$(($linked::SPEC.name, $linked::SYSTEM.vocabulary.cues)),*],
                bounds: &[$(($linked::SPEC.name, $linked::SYSTEM.bound)),*],
                phases: &[$(($linked::SPEC.name, $linked::SYSTEM.phases)),*],
                votings: &[$(($linked::SPEC.name, $linked::SYSTEM.votings)),*],
                briefs: &[$(($linked::SPEC.name, $linked::SYSTEM.vocabulary.briefs)),*],
                violations: &[$(($linked::SPEC.name, $linked::SYSTEM.vocabulary.violations)),*],
                accounts: &[$(($linked::SPEC.name, $linked::SYSTEM.accounts)),*],
                points: &[$(($linked::SPEC.name, $linked::SYSTEM.points)),*],
                demos: &[$(($linked::SPEC.name, $linked::SYSTEM.demos)),*],
                backlogs: &[$(($linked::SPEC.name, $crate::outcome::explainer::Backlog::of($linked::SYSTEM.explainer))),*],
                accountability: if linked::loads_lazily($built_in) {
                    &[]
                } else {
                    &[$(($system::SPEC.name, $system::SYSTEM.accountability)),*]
                },
                own_actions: &[$((
                    $system::SPEC.name,
                    &linked::action_names::<{ $system::SPEC.actions.len() }>($system::SPEC),
                )),*],
                removable_terms: &[$((
                    $system::SPEC.name,
                    &linked::terms::<{ $system::SYSTEM.removable.len() }>($system::SYSTEM.removable),
                )),*],
                terms: &[$(($linked::SPEC.name, $linked::SYSTEM.vocabulary.terms)),*],
                needs: &[$(($linked::SPEC.name, $linked::SYSTEM.vocabulary.needs)),*],
                behaviour_needs: &[$(($linked::SPEC.name, $linked::SYSTEM.attacks.needs)),*],
            };
            REGISTRY
        }
    };
}

#[cfg(test)]
#[expect(
    unsafe_code,
    reason = "the unit tests of this crate must define the symbol"
)]
mod tests {
    define_registry!(built_in: &[], listed: []);
}
