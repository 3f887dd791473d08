//! Declarations for comparing two systems side by side.
//!
//! To run "the same" scenario in another system, the comparison must know which Byzantine
//! behaviours amount to the same attack, and how to derive an equivalent scenario.

use crate::registry;
use crate::scenario::Scenario;
use serde_json::Value;

/// A class of Byzantine behaviour, independent of the system.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Attack {
    /// Sends conflicting messages to different nodes.
    Equivocation,
    /// Votes for conflicting proposals or candidates.
    DoubleVoting,
    /// Gives clients wrong results.
    WrongReplies,
    /// Tries to depose a working leader.
    Disruption,
    /// Misreports its log during a leader change.
    FalseLog,
}

/// A system's Byzantine behaviour, classified as an [`Attack`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ClassifiedBehaviour {
    /// The name of the behaviour.
    pub behaviour: &'static str,
    /// The class of attack that the behaviour belongs to.
    pub attack: Attack,
    /// Whether the behaviour has an effect only while the node is the leader.
    pub leader_only: bool,
}

impl ClassifiedBehaviour {
    /// Classifies a behaviour that any node can show.
    #[must_use]
    pub const fn by_any(behaviour: &'static str, attack: Attack) -> Self {
        Self {
            behaviour,
            attack,
            leader_only: false,
        }
    }

    /// Classifies a behaviour that only a leader can show.
    #[must_use]
    pub const fn by_leader(behaviour: &'static str, attack: Attack) -> Self {
        Self {
            leader_only: true,
            ..Self::by_any(behaviour, attack)
        }
    }
}

/// A system's metadata for comparisons. Behaviours that two systems share by name, such as silence,
/// need no entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Comparable {
    /// The system's Byzantine behaviours by `Attack`. The first of each class replaces another
    /// system's behaviour of that class in a comparison.
    pub behaviours: &'static [ClassifiedBehaviour],
    /// A description of what the system's message count and latency include besides the work for
    /// requests. May be empty.
    pub overhead: &'static str,
    /// The system's presets that open side by side with another system, each with that system's
    /// name.
    pub pairings: &'static [(&'static str, &'static str)],
}

impl Comparable {
    /// The declaration of a system without metadata, whose behaviours are matched by name only.
    pub const NONE: Self = Self {
        behaviours: &[],
        overhead: "",
        pairings: &[],
    };

    /// Returns the classification of the named behaviour, if there is one.
    #[must_use]
    pub fn classify(&self, behaviour: &str) -> Option<ClassifiedBehaviour> {
        let mut behaviours = self.behaviours.iter();
        behaviours
            .find(|classified| classified.behaviour == behaviour)
            .copied()
    }
}

/// Returns the names of all systems in the same family as `system`, including itself, in menu
/// order. Systems that are not loaded are listed too. The list is empty if `system` has no family.
#[must_use]
pub fn family(system: &str) -> Vec<&'static str> {
    let system_family = registry::system(system).family();
    let names = registry::listed_names().iter().copied();
    let members = names
        .filter(|name| system_family.is_some() && registry::system(name).family() == system_family);
    members.collect()
}

/// How to derive an equivalent scenario in another system for side-by-side comparison, when copying
/// the workload is not enough.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Counterpart {
    /// The name of the other system.
    pub system: &'static str,
    /// Builds the other system's scenario document from a scenario of this system. The document has
    /// no seed, latency or time limit.
    pub document: fn(&Scenario) -> Value,
    /// Pairs of an action specific to this system and its replacement in the other system.
    /// Replacements take no arguments.
    pub actions: &'static [(&'static str, &'static str)],
}

impl Counterpart {
    /// Creates a counterpart in the named system.
    #[must_use]
    pub const fn new(
        system: &'static str,
        document: fn(&Scenario) -> Value,
        actions: &'static [(&'static str, &'static str)],
    ) -> Self {
        Self {
            system,
            document,
            actions,
        }
    }
}
