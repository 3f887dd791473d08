//! The rounds of votes that a node counts, which the stage draws as rings around the node.
//!
//! A ring has one slot for each vote that the node needs, and closes when the node has its quorum.
//! A system that declares [`Protocol::RINGS`] gets round nodes in place of cards. The system says
//! only what each node has counted; the page decides how that looks.
//!
//! Most rings count matching votes. Where a node counts votes for different values together, the
//! ring lists them as its [`Ring::inputs`], and each slot shows its own value.

use super::{Cell, Hue, MainValue, Observer, Text};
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
    pub value: MainValue,
    /// The rounds of votes, from the innermost ring to the outermost.
    pub rounds: Vec<Ring>,
    /// For each round, the nodes whose vote would still fill a slot. A system lists them where a
    /// node repeats its vote. A round without a list takes the vote of any node.
    pub awaited_senders: Vec<Vec<NodeId>>,
    /// A line above the count of votes, for a state that every server has at all times: `Term 2`.
    pub heading: Text,
    /// What the node has to say in place of its count of votes, such as `Executed m1`.
    pub note: Text,
    /// The end of the node's log, or the values that it stores.
    pub cells: Vec<Cell>,
    /// Whether `cells` are stored values. These are the subject of their run, so they keep their
    /// place when the line of text has none.
    pub has_stored_values: bool,
    /// Whether the body is square. A system with two values sets this for one of them, so that they
    /// differ in more than colour.
    pub is_square: bool,
    /// Whether the node is in doubt: it cannot go on until another node tells it the decision.
    pub is_in_doubt: bool,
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
        let first_open = self.rounds.iter().find(|ring| !ring.is_closed);
        let shown = first_open.or(self.rounds.last());
        shown.map(Ring::count).unwrap_or_default()
    }
}

/// A ring that shows one round of votes at one node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ring {
    /// The kind of message that carries the votes.
    pub kind: &'static Kind,
    /// The names of further kinds of message that take a slot, such as a vote for another value.
    pub other_kinds: &'static [&'static str],
    /// What the votes are called, in English. By default this is the title of their kind.
    pub title: &'static str,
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
    /// Whether a vote against has arrived, so that the ring can never close.
    pub is_broken: bool,
    /// Whether the ring closes when all its slots are filled. A node that decides at a deadline, by
    /// whatever it has received, has no quorum.
    pub has_quorum: bool,
    /// The contents of all slots, clockwise, if they can hold different values. The list is empty
    /// if the ring counts only matching votes.
    pub inputs: Vec<RingInput>,
}

/// The content of a slot that shows its own value, or of several slots with the same content.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RingInput {
    /// The letter or digit of the value.
    pub letter: char,
    /// The colour of the value.
    pub hue: Hue,
    /// How the value came into the slot.
    pub source: InputSource,
    /// The node whose message fills the slot, if the slot is reserved for one.
    pub from: Option<NodeId>,
    /// How many slots have this content.
    pub count: u32,
}

/// How a value came into its slot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum InputSource {
    /// The slot is still empty.
    Awaited,
    /// The value has arrived, but later messages may still replace it.
    Provisional,
    /// The node counts the value.
    Counted,
    /// No value arrived in time, so the node counts the default.
    Default,
}

impl RingInput {
    /// A single empty slot.
    pub const AWAITED: Self = Self::new(' ', Hue::SLATE, InputSource::Awaited);

    /// Returns the content of one slot.
    #[must_use]
    pub const fn new(letter: char, hue: Hue, source: InputSource) -> Self {
        Self {
            letter,
            hue,
            source,
            from: None,
            count: 1,
        }
    }
}

impl Ring {
    /// A ring with more inputs than this shows equal ones as one arc, without their senders.
    pub const MAX_SEPARATE_INPUTS: u32 = 10;

    /// Returns a ring that has no votes yet.
    #[must_use]
    pub const fn new(kind: &'static Kind, label: Label, needed: u32) -> Self {
        Self {
            kind,
            other_kinds: &[],
            title: kind.title,
            label,
            held: 0,
            needed,
            is_closed: false,
            hue: None,
            is_broken: false,
            has_quorum: true,
            inputs: Vec::new(),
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

    /// Returns the ring with these values in its first slots. The remaining slots are empty, and a
    /// ring that has a quorum is closed if none remains.
    #[must_use]
    pub fn with_inputs(mut self, inputs: impl IntoIterator<Item = RingInput>) -> Self {
        let is_merged = self.needed > Self::MAX_SEPARATE_INPUTS;
        self.inputs.clear();
        for mut input in inputs.into_iter().filter(|input| input.count > 0) {
            if is_merged {
                input.from = None;
                let is_equal = |existing: &&mut RingInput| {
                    existing.letter == input.letter && existing.source == input.source
                };
                if let Some(existing) = self.inputs.iter_mut().find(is_equal) {
                    existing.count += input.count;
                    continue;
                }
            }
            self.inputs.push(input);
        }
        // Count the slots, and pad the ring with empty slots up to its size.
        let mut filled_slots = 0;
        self.held = 0;
        for input in &self.inputs {
            filled_slots += input.count;
            if input.source != InputSource::Awaited {
                self.held += input.count;
            }
        }
        if filled_slots < self.needed {
            self.inputs.push(RingInput {
                count: self.needed - filled_slots,
                ..RingInput::AWAITED
            });
        }
        self.is_closed = self.has_quorum && self.held >= self.needed;
        self
    }

    /// Returns the count in words, such as `PREPARE 2 of 3`.
    #[must_use]
    pub fn count(&self) -> Text {
        let Self { held, needed, .. } = *self;
        let title = self.title;
        let text = t!("{title} {held} of {needed}", title, held, needed);
        Text::from(text).or(format!("{held}/{needed}"))
    }

    /// Returns whether messages of the kind with this name take a slot of the ring.
    #[must_use]
    pub fn counts_kind(&self, name: &str) -> bool {
        self.kind.name == name || self.other_kinds.contains(&name)
    }

    /// Returns whether a vote with this label is one that the ring is waiting for.
    #[must_use]
    pub const fn awaits(&self, vote: Label) -> bool {
        if self.is_closed || self.is_broken {
            false
        } else if self.label.sequence == 0 {
            vote.view == self.label.view
        } else {
            // A client cannot know the result before the first reply, so an empty ring accepts any
            // digest.
            let is_matching = self.held == 0 || vote.digest == self.label.digest;
            vote.sequence == self.label.sequence && is_matching
        }
    }
}
