//! Cues: a system's own sentences for the story of a failure.
//!
//! A story follows one failure from the fault, through the wait and its detection, to the recovery.
//! Working out which events belong to a fault, who waits for them and what they cost is the same
//! computation for every system.
//!
//! A [`Cue`] supplies only the part that differs. It says what one kind of recorded event means in
//! the story, and gives the sentence that describes it.

use crate::model::protocol::NodeId;
use crate::world::World;

/// The kind of event that a cue describes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sign {
    /// A node applies the rule with this name.
    Rule(&'static str),
    /// A node reaches the stage with this name.
    Stage(&'static str),
    /// A client sends a message because its timer has expired.
    Retry,
    /// A node begins to suspect another, which is the template field `node`. The timeout runs for
    /// as long as the suspect is silent.
    Suspects,
    /// A node's timer expires before it has heard from another, which is the template field `node`.
    Misses,
    /// A node stops suspecting another, which is the template field `node`.
    Trusts,
    /// A working leader takes office after a timeout. The leader is the template field `who`.
    Leader,
    /// A node of the role with this index is absent, which is a state rather than an event. The
    /// node is the template field `who`.
    Absent(usize),
}

/// The part that a cue plays in a story.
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

/// The sentences for one kind of event in the story of a failure.
///
/// Each template is a whole sentence. It can use the field `who`, for the nodes at which the event
/// occurs, and the fields `round` and `slot` from the event's label. A slot after the first is also
/// available as `height`.
#[derive(Clone, Copy, Debug)]
pub struct Cue {
    /// The kind of event that the cue describes.
    pub sign: Sign,
    /// The part that the event plays in the story.
    pub role: CueRole,
    /// The sentence for the event.
    pub caption: &'static str,
    /// The sentence that says what the node waits for until the event. May be empty.
    pub waits: &'static str,
    /// The sentence that replaces `waits` for a client that already has some replies. May be empty.
    pub waits_for_more: &'static str,
    /// The sentence for a repetition of the event. May be empty.
    pub again: &'static str,
    /// The name of the leader change that the event represents, for a table. May be empty.
    pub means: &'static str,
    /// The sentence with which the ending of a run says that the event occurred. May be empty.
    pub summary: &'static str,
    /// Whether the event is mentioned only if no other event with its role explains what happens.
    pub is_minor: bool,
    /// Returns the node that a given node has not heard from when its timer expires.
    pub missed: fn(&dyn World, NodeId) -> Option<NodeId>,
}

impl Cue {
    /// Creates a cue with a placeholder sign. The real sign is set where the cue is
    /// [declared](super::wording::Declared::cue).
    const fn new(role: CueRole, caption: &'static str) -> Self {
        Self {
            sign: Sign::Retry,
            role,
            caption,
            waits: "",
            waits_for_more: "",
            again: "",
            means: "",
            summary: "",
            is_minor: false,
            missed: |_, _| None,
        }
    }

    /// Creates a cue for a node noticing that something is missing.
    ///
    /// `waits` says what the node waits for until then, and must not reveal whether it arrives.
    #[must_use]
    pub const fn detection(waits: &'static str, caption: &'static str) -> Self {
        Self {
            waits,
            ..Self::new(CueRole::Detection, caption)
        }
    }

    /// Creates a cue for a detection that leaves no event. After a node's timer expires, `missed`
    /// reads from the node's state whom it has not heard from.
    ///
    /// A function is needed because no [`Sign::Rule`] can serve. A system with synchronous rounds
    /// uses a default for a missing message without recording a rule, and adding a rule would
    /// change its traces.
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

    /// Creates a cue for a failed attempt at recovery. The cue is used only if a timeout follows
    /// before any recovery.
    #[must_use]
    pub const fn setback(caption: &'static str) -> Self {
        Self::new(CueRole::Setback, caption)
    }

    /// Creates a cue for a node repairing something.
    #[must_use]
    pub const fn recovery(caption: &'static str) -> Self {
        Self::new(CueRole::Recovery, caption)
    }

    /// Creates a cue that explains why no one waits for a faulty node of a role, for runs in which
    /// that is so.
    #[must_use]
    pub const fn masked(caption: &'static str) -> Self {
        Self::new(CueRole::Masked, caption)
    }

    /// Creates a cue that explains why a detection leaves a traitor in office, for runs in which
    /// that is so.
    ///
    /// Declare this cue after the cue for the detection. Its template can use `count`, the number
    /// of nodes that complain, and `quorum`.
    #[must_use]
    pub const fn outvoted(caption: &'static str) -> Self {
        Self::new(CueRole::Masked, caption)
    }

    /// Creates a cue that explains why work stands still without a node of a role, for runs in
    /// which that is so.
    #[must_use]
    pub const fn blocked(caption: &'static str) -> Self {
        Self::new(CueRole::Blocked, caption)
    }

    /// Declares that the client needs several equal replies. A client that has received some
    /// replies is then not described as having none.
    #[must_use]
    pub const fn needing_equal_replies(self) -> Self {
        Self {
            waits_for_more: "{Who} {who:has|have} too few equal replies.",
            ..self
        }
    }

    /// Sets the sentence for a second detection of this kind, which is used if no recovery has come
    /// in between.
    #[must_use]
    pub const fn again(self, again: &'static str) -> Self {
        Self { again, ..self }
    }

    /// Marks the cue as minor. Its event is then mentioned only if no other event with its role
    /// explains what happens, or if the response follows from it.
    #[must_use]
    pub const fn minor(self) -> Self {
        Self {
            is_minor: true,
            ..self
        }
    }

    /// Names the leader change that the event represents, for a table. An example is `new primary`.
    #[must_use]
    pub const fn means(self, means: &'static str) -> Self {
        Self { means, ..self }
    }

    /// Sets the sentence with which the ending of a run says how the system coped with its faults.
    ///
    /// Only the cue of a rule can have a summary, and only in a system that is no consensus
    /// protocol. The sentence is in the past tense and has no fields. It must be true however often
    /// the rule was applied, and whether or not it solved the problem.
    #[must_use]
    pub const fn summary(self, summary: &'static str) -> Self {
        Self { summary, ..self }
    }

    /// Returns the kind of event that the cue describes.
    #[must_use]
    pub const fn sign(&self) -> Sign {
        self.sign
    }
}
