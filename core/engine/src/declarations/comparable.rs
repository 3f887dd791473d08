//! Metadata for side-by-side comparison of two systems: which Byzantine behaviours are the same
//! attack, and how to derive an equivalent scenario for the other system.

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
    /// Its class.
    pub attack: Attack,
    /// Whether it has an effect only while the node is the leader.
    pub leader_only: bool,
}

impl ClassifiedBehaviour {
    /// A behaviour that any node can show.
    #[must_use]
    pub const fn by_any(behaviour: &'static str, attack: Attack) -> Self {
        Self {
            behaviour,
            attack,
            leader_only: false,
        }
    }

    /// A behaviour that only a leader can show.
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
    /// What its message count and latency include besides the work for requests; may be empty.
    pub overhead: &'static str,
    /// Its presets that open side by side, each with the name of the other system.
    pub pairings: &'static [(&'static str, &'static str)],
}

impl Comparable {
    /// No metadata: behaviours are matched by name only.
    pub const NONE: Self = Self {
        behaviours: &[],
        overhead: "",
        pairings: &[],
    };

    /// The classification of the behaviour with this name, if there is one.
    #[must_use]
    pub fn classify(&self, behaviour: &str) -> Option<ClassifiedBehaviour> {
        let mut behaviours = self.behaviours.iter();
        behaviours.find(|lie| lie.behaviour == behaviour).copied()
    }
}

/// The systems of this one's family, itself included, in menu order and whether or not they are
/// loaded. Empty if it has no family.
#[must_use]
pub fn family(system: &str) -> Vec<&'static str> {
    let own = registry::system(system).family();
    let names = registry::listed_names().iter().copied();
    let members = names.filter(|name| own.is_some() && registry::system(name).family() == own);
    members.collect()
}

/// How to derive an equivalent scenario in another system for side-by-side comparison, when copying
/// the workload is not enough.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Counterpart {
    /// The name of the other system.
    pub system: &'static str,
    /// Builds the other system's scenario document from a scenario of this one, without seed,
    /// latency and time limit.
    pub document: fn(&Scenario) -> Value,
    /// Pairs of an action specific to this system and its replacement in the other system.
    /// Replacements take no arguments.
    pub actions: &'static [(&'static str, &'static str)],
}

impl Counterpart {
    /// A counterpart in the system of this name.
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
