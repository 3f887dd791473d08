//! A system's words for the story of a failure.
//!
//! A cue says only what a recorded event means, and how to tell it. Which events belong to a fault,
//! who waits for them and what they cost is the same computation for every system.

use crate::model::protocol::NodeId;
use crate::world::World;

/// What a cue is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sign {
    /// A node applies the rule with this name.
    Rule(&'static str),
    /// A node reaches the stage with this name.
    Stage(&'static str),
    /// A client sends a message because its timer has expired.
    Retry,
    /// A node begins to suspect another, which is the field `node`. Its timeout runs for as long as
    /// that node is silent.
    Suspects,
    /// A node's timer expires before it has heard from another, which is the field `node`.
    Misses,
    /// A node stops suspecting another, which is the field `node`.
    Trusts,
    /// A working leader takes office after a timeout. It is the field `who`.
    Leader,
    /// No event: a node of the role with this index is absent. It is the field `who`.
    Absent(usize),
}

/// The place of a cue in a story.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CueRole {
    /// A node notices that something is missing.
    Detection,
    /// An attempt at recovery fails.
    Setback,
    /// The system works again.
    Recovery,
    /// The fault does no harm.
    Masked,
    /// The system cannot go on.
    Blocked,
}

/// The words for one event in the story of a failure.
///
/// The templates are whole sentences. Their fields are `who`, the nodes at which the event occurs,
/// and the `round` and `slot` of its label. A slot after the first is also the field `height`.
#[derive(Clone, Copy, Debug)]
pub struct Cue {
    /// The event that it describes.
    pub sign: Sign,
    /// Its place in the story.
    pub role: CueRole,
    /// The sentence for the event.
    pub caption: &'static str,
    /// The sentence for what the node waits for until then; may be empty.
    pub waits: &'static str,
    /// The sentence in place of `waits` for a client that has some replies; may be empty.
    pub waits_for_more: &'static str,
    /// The sentence for a repetition; may be empty.
    pub again: &'static str,
    /// The change of leader that it is, for a table; may be empty.
    pub means: &'static str,
    /// Whether it is told only where no other event of its role explains what happens.
    pub is_minor: bool,
    /// The node that a node has not heard from when its timer expires.
    pub missed: fn(&dyn World, NodeId) -> Option<NodeId>,
}

impl Cue {
    /// Its sign is set where it is [declared](super::wording::Declared::cue).
    const fn new(role: CueRole, caption: &'static str) -> Self {
        Self {
            sign: Sign::Retry,
            role,
            caption,
            waits: "",
            waits_for_more: "",
            again: "",
            means: "",
            is_minor: false,
            missed: |_, _| None,
        }
    }

    /// A node notices that something is missing. `waits` tells what it waits for until then, and
    /// must not tell whether that comes.
    #[must_use]
    pub const fn detection(waits: &'static str, caption: &'static str) -> Self {
        Self {
            waits,
            ..Self::new(CueRole::Detection, caption)
        }
    }

    /// A detection that leaves no event. After a node's timer, `missed` reads from its state whom it
    /// has not heard.
    ///
    /// It takes a function because no [`Sign::Rule`] can serve: a system of synchronous rounds uses a
    /// default for a missing message and records no rule, and a new rule would change its traces.
    #[must_use]
    pub const fn missing(
        missed: fn(&dyn World, NodeId) -> Option<NodeId>,
        caption: &'static str,
    ) -> Self {
        Self {
            missed,
            ..Self::new(CueRole::Detection, caption)
        }
    }

    /// An attempt at recovery fails. It is told only if a timeout follows before any recovery.
    #[must_use]
    pub const fn setback(caption: &'static str) -> Self {
        Self::new(CueRole::Setback, caption)
    }

    /// A node repairs something.
    #[must_use]
    pub const fn recovery(caption: &'static str) -> Self {
        Self::new(CueRole::Recovery, caption)
    }

    /// Why nobody waits for a faulty node of a role, in a run in which nobody does.
    #[must_use]
    pub const fn masked(caption: &'static str) -> Self {
        Self::new(CueRole::Masked, caption)
    }

    /// Why a detection leaves a traitor in office, in a run in which it does. Give it
    /// after that detection. Its fields are the `count` of nodes that complain, and the `quorum`.
    #[must_use]
    pub const fn outvoted(caption: &'static str) -> Self {
        Self::new(CueRole::Masked, caption)
    }

    /// Why work stands still without a node of a role, in a run in which it does.
    #[must_use]
    pub const fn blocked(caption: &'static str) -> Self {
        Self::new(CueRole::Blocked, caption)
    }

    /// Says that its client needs several equal replies. One that has received some is then not
    /// told to have none.
    #[must_use]
    pub const fn needing_equal_replies(self) -> Self {
        Self {
            waits_for_more: "{Who} {who:has|have} too few equal replies.",
            ..self
        }
    }

    /// Tells a second detection of this kind too, if no recovery has come in between.
    #[must_use]
    pub const fn again(self, again: &'static str) -> Self {
        Self { again, ..self }
    }

    /// Tells this event only where no other one of its role explains what happens, or where the
    /// response follows from it.
    #[must_use]
    pub const fn minor(self) -> Self {
        Self {
            is_minor: true,
            ..self
        }
    }

    /// Names the change of leader that it is, for a table: `new primary`.
    #[must_use]
    pub const fn means(self, means: &'static str) -> Self {
        Self { means, ..self }
    }

    /// What it is about.
    #[must_use]
    pub const fn sign(&self) -> Sign {
        self.sign
    }
}
