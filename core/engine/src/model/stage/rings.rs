//! The rounds of votes that a node counts, which the stage draws as rings around the node.
//!
//! A ring has one slot for each vote that the node needs, and closes when the node has its quorum.
//! A system that declares [`Protocol::RINGS`] gets round nodes in place of cards. The system says
//! only what each node has counted; the page decides how that looks.

use super::{Cell, Hue, Observer, Principal, Text};
use crate::model::protocol::{Kind, Label, NodeId, Protocol};
use crate::t;

/// How a system describes the votes of its nodes.
#[derive(Clone, Copy, Debug)]
pub struct RingSource<P: Protocol> {
    /// The names of the kinds of message that fill a ring. The phase bar marks their phases.
    pub kinds: &'static [&'static str],
    /// Returns the rings of a node. The last argument is the position in the log that the picture
    /// is about. Without one, a node shows its oldest unfinished request, or else its last.
    pub of_node: fn(&Observer<'_, P>, NodeId, Option<u64>) -> Rings,
}

/// The value that a node is working on, and the votes that it has counted for that value.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Rings {
    /// The position of the value in the log, or the number of a client's request. Zero means that
    /// the node is idle, or is changing its view.
    pub slot: u64,
    /// The name and the colour of the value. The level is 1 once the value is final.
    pub value: Principal,
    /// The rounds of votes, from the innermost ring to the outermost.
    pub rounds: Vec<Ring>,
    /// What the node has to say in place of its count of votes, such as `Executed m1`.
    pub note: Text,
    /// The end of the node's log, or the values that it stores.
    pub cells: Vec<Cell>,
    /// Whether `cells` are stored values. These are the subject of their run, so they keep their
    /// place when the line of text has none.
    pub has_stored_values: bool,
}

impl Rings {
    /// The stage shows no cells beside more servers than this, so a system need not build them.
    pub const MAX_SERVERS_WITH_CELLS: u16 = 10;
    /// How many entries of its log a node shows.
    pub const LOG_ENTRIES: usize = 3;

    /// Returns the one line of text beside the node, which is empty if there is nothing to say.
    #[must_use]
    pub fn line(&self) -> Text {
        if !self.note.is_empty() {
            return self.note.clone();
        }
        let open = self.rounds.iter().find(|ring| !ring.is_closed);
        let shown = open.or(self.rounds.last());
        shown.map(Ring::count).unwrap_or_default()
    }
}

/// One round of votes at one node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ring {
    /// The kind of message that carries the votes.
    pub kind: &'static Kind,
    /// What the votes are for. The votes for a new view have the sequence number 0.
    pub label: Label,
    /// How many matching votes the node counts, including its own. This is at most `needed`.
    pub held: u32,
    /// The size of a quorum.
    pub needed: u32,
    /// Whether the node has had the quorum or its certificate, in this view and since its last
    /// restart.
    pub is_closed: bool,
    /// The colour of the votes, if they are for another value than the node's.
    pub hue: Option<Hue>,
}

impl Ring {
    /// Returns a ring that has no votes yet.
    #[must_use]
    pub const fn new(kind: &'static Kind, label: Label, needed: u32) -> Self {
        Self {
            kind,
            label,
            held: 0,
            needed,
            is_closed: false,
            hue: None,
        }
    }

    /// Returns the ring with this many votes. A closed ring is full, even if a certificate has
    /// closed it and the node has seen none of the votes.
    #[must_use]
    pub fn with_votes(self, held: u32, is_closed: bool) -> Self {
        let held = if is_closed {
            self.needed
        } else {
            held.min(self.needed)
        };
        Self {
            held,
            is_closed,
            ..self
        }
    }

    /// Returns the count in words, such as `PREPARE 2 of 3`.
    #[must_use]
    pub fn count(&self) -> Text {
        let Self { held, needed, .. } = *self;
        let title = self.kind.title;
        let text = t!("{title} {held} of {needed}", title, held, needed);
        Text::from(text).or(format!("{held}/{needed}"))
    }

    /// Returns whether a vote with this label is one that the ring is waiting for.
    #[must_use]
    pub const fn awaits(&self, vote: Label) -> bool {
        if self.is_closed {
            false
        } else if self.label.sequence == 0 {
            vote.view == self.label.view
        } else {
            // A client cannot know the result before the first reply.
            let is_matching = self.held == 0 || vote.digest == self.label.digest;
            vote.sequence == self.label.sequence && is_matching
        }
    }
}
