//! Declares which events are votes, and counts them.
//!
//! The stage, the captions, the tour and the explanations of a run all count votes with this
//! module.

use super::Handover;
use crate::drawing::stage::Hue;
use crate::model::protocol::{Label, NodeId};
use crate::trace::{Event, EventKind};
use crate::world::World;

/// A function that returns the nodes whose votes count and the size of a quorum, or `None` while no
/// single number describes a quorum.
type ElectorateFn = fn(&dyn World) -> Option<(Vec<NodeId>, usize)>;
/// A function that corrects the vote derived from an event's kind and label.
type Correction = fn(&dyn World, &Event, Option<Vote>) -> Option<Vote>;

/// A step of a protocol in which votes are counted towards a threshold.
#[derive(Clone, Copy, Debug)]
pub struct Voting {
    /// The kinds of message that are their sender's vote. The first gives the step its name.
    pub votes: &'static [&'static str],
    /// The kinds of message that ask for the votes.
    pub calls: &'static [&'static str],
    /// What the votes are for.
    pub subject: VoteSubject,
    /// The voters and the quorum, if these differ from the servers and `Scenario::votes`.
    pub electorate: Option<ElectorateFn>,
    /// A correction for votes that are not messages, and for messages that are not votes.
    pub correction: Option<Correction>,
    /// Whether a vote also counts for the earlier slots of its round.
    pub is_cumulative: bool,
    /// Returns how many votes from others a node counts, if it ignores any further votes.
    pub limit: Option<fn(&dyn World) -> usize>,
    /// What the votes carry over into the view that they are for.
    pub handover: Option<Handover>,
}

/// What the votes of a step are for.
#[derive(Clone, Copy, Debug)]
pub enum VoteSubject {
    /// The value whose digest is in the vote's label. `Spec::values` gives it a name.
    Value,
    /// Entering the view that is in the vote's label.
    View,
    /// An option that the kind of message expresses. Holds the title of the step, and a name for
    /// each of its kinds.
    Kind(&'static str, &'static [&'static str]),
    /// The digest in the vote's label. Holds the title of the step, and a function that gives a
    /// label its name and colour.
    Named(&'static str, fn(&dyn World, Label) -> (String, Hue)),
}

/// A single node's vote.
#[derive(Clone, Copy, Debug)]
pub struct Vote {
    /// The node that cast the vote.
    pub voter: NodeId,
    /// The round and slot of the vote, with the chosen value as the digest.
    pub label: Label,
}

impl Voting {
    /// Creates a step in which the servers vote for a value.
    #[must_use]
    pub const fn new(votes: &'static [&'static str], calls: &'static [&'static str]) -> Self {
        Self {
            votes,
            calls,
            subject: VoteSubject::Value,
            electorate: None,
            correction: None,
            is_cumulative: false,
            limit: None,
            handover: None,
        }
    }

    /// Returns the round and the slot to which a message with this label belongs.
    #[must_use]
    pub const fn slot(&self, label: Label) -> (u32, u64) {
        match self.subject {
            VoteSubject::View => (label.view, 0),
            _ => (label.view, label.sequence),
        }
    }

    /// Returns the vote that the event's node casts, if any.
    #[must_use]
    pub fn cast(&self, world: &dyn World, event: &Event) -> Option<Vote> {
        match event.kind {
            EventKind::Delivered(_) => None,
            _ => self.held(world, event),
        }
    }

    /// Returns the vote that the event's node casts or receives, if any.
    #[must_use]
    pub fn held(&self, world: &dyn World, event: &Event) -> Option<Vote> {
        let message = match event.kind {
            EventKind::Sent { kind, label, .. } => Some((event.node, kind, label)),
            EventKind::Delivered(transit) => Some((transit.from, transit.kind, transit.label)),
            _ => None,
        };
        let vote = message.and_then(|(voter, kind, mut label)| {
            let name = world.kinds().get(usize::from(kind))?.name;
            let index = self.votes.iter().position(|vote| *vote == name)?;
            // When the kind of message expresses the choice, its index in `votes` serves as the
            // digest.
            if let VoteSubject::Kind(..) = self.subject {
                label.digest = index as u64;
            }
            Some(Vote { voter, label })
        });
        self.correction
            .map_or(vote, |correct| correct(world, event, vote))
    }
}

/// The voters for each value. Values and voters are both in the order of their first votes.
#[derive(Clone, Debug, Default)]
pub struct VoteCount(pub Vec<(u64, Vec<NodeId>)>);

impl VoteCount {
    /// Adds a vote, counting each voter only once per value. Returns whether the vote is new.
    pub fn add(&mut self, voter: NodeId, value: u64) -> bool {
        match self.0.iter_mut().find(|tally| tally.0 == value) {
            Some((_, voters)) if voters.contains(&voter) => return false,
            Some((_, voters)) => voters.push(voter),
            None => self.0.push((value, vec![voter])),
        }
        true
    }
}
