//! What makes runs of two systems comparable: which Byzantine behaviours are the same attack, and
//! which node of one stands for which node of the other.

/// What a Byzantine behaviour does, whatever a system calls it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Attack {
    /// Tells different nodes conflicting things.
    Equivocation,
    /// Votes for conflicting proposals or candidates.
    DoubleVoting,
    /// Gives clients wrong results.
    WrongReplies,
    /// Tries to depose a leader that works.
    Disruption,
    /// Misreports its log while the leader changes.
    FalseLog,
}

/// A behaviour of one system as an attack that other systems know, too.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Lie {
    /// The name of the behaviour.
    pub behaviour: &'static str,
    /// What it does.
    pub attack: Attack,
    /// Whether it does nothing unless the node leads.
    pub leader_only: bool,
}

impl Lie {
    /// A lie that any node can tell.
    #[must_use]
    pub const fn by_any(behaviour: &'static str, attack: Attack) -> Self {
        Self {
            behaviour,
            attack,
            leader_only: false,
        }
    }

    /// A lie that only a leader can tell.
    #[must_use]
    pub const fn by_leader(behaviour: &'static str, attack: Attack) -> Self {
        Self {
            leader_only: true,
            ..Self::by_any(behaviour, attack)
        }
    }
}

/// What a system tells those who compare it with another. Behaviours that two systems share by
/// name, such as silence, need no entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Comparable {
    /// Its lies; the first of each attack stands in for that attack of any other system.
    pub lies: &'static [Lie],
    /// What its message count and latency include besides the work for requests; may be empty.
    pub overhead: &'static str,
    /// Its presets that open side by side, each with the name of the other system.
    pub pairings: &'static [(&'static str, &'static str)],
}

impl Comparable {
    /// Nothing beyond what names tell.
    pub const NONE: Self = Self {
        lies: &[],
        overhead: "",
        pairings: &[],
    };

    /// What the behaviour of this name does, if the system says.
    #[must_use]
    pub fn lie(&self, behaviour: &str) -> Option<Lie> {
        let mut lies = self.lies.iter();
        lies.find(|lie| lie.behaviour == behaviour).copied()
    }
}
