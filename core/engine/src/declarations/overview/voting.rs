//! Which events are votes, and their count. The stage, the captions, the tour and the explanations
//! of a run all count with this.

use super::Handover;
use crate::drawing::stage::Hue;
use crate::model::protocol::{Label, NodeId};
use crate::trace::{Event, EventKind};
use crate::world::World;

/// The nodes whose votes count, and how many are a quorum; `None` while no single number says so.
type ElectorateFn = fn(&dyn World) -> Option<(Vec<NodeId>, usize)>;
/// Corrects what an event's kind and label say about a vote.
type Correction = fn(&dyn World, &Event, Option<Vote>) -> Option<Vote>;

/// A step of a protocol in which votes are counted towards a threshold.
#[derive(Clone, Copy, Debug)]
pub struct Voting {
    /// The kinds of message that are their sender's vote. The first gives the step its name.
    pub votes: &'static [&'static str],
    /// The kinds that ask for the votes.
    pub calls: &'static [&'static str],
    /// What the votes are for.
    pub subject: VoteSubject,
    /// Its voters and quorum, unless they are the servers and `Scenario::votes`.
    pub electorate: Option<ElectorateFn>,
    /// For votes that are no message, and messages that are no vote.
    pub correction: Option<Correction>,
    /// Whether a vote also counts for the earlier slots of its round.
    pub is_cumulative: bool,
    /// How many votes of others a node counts, if it ignores further ones.
    pub limit: Option<fn(&dyn World) -> usize>,
    /// What its votes carry into the view that they are for.
    pub handover: Option<Handover>,
}

/// What votes are for.
#[derive(Clone, Copy, Debug)]
pub enum VoteSubject {
    /// The digest in their label, which `Spec::values` names.
    Value,
    /// Entering the view in their label.
    View,
    /// Their kind: the title of the step, and a name for each of its kinds.
    Kind(&'static str, &'static [&'static str]),
    /// The digest in their label: the title of the step, and a label's name and colour.
    Named(&'static str, fn(&dyn World, Label) -> (String, Hue)),
}

/// One node's vote.
#[derive(Clone, Copy, Debug)]
pub struct Vote {
    /// The node that cast it.
    pub voter: NodeId,
    /// Its round and slot, with its value as the digest.
    pub label: Label,
}

impl Voting {
    /// A step in which the servers vote for a value.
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

    /// The round and the slot that a message with this label belongs to.
    #[must_use]
    pub const fn slot(&self, label: Label) -> (u32, u64) {
        match self.subject {
            VoteSubject::View => (label.view, 0),
            _ => (label.view, label.sequence),
        }
    }

    /// The vote that the event's node casts.
    #[must_use]
    pub fn cast(&self, world: &dyn World, event: &Event) -> Option<Vote> {
        match event.kind {
            EventKind::Delivered(_) => None,
            _ => self.held(world, event),
        }
    }

    /// The vote that the event's node casts or receives.
    #[must_use]
    pub fn held(&self, world: &dyn World, event: &Event) -> Option<Vote> {
        let message = match event.kind {
            EventKind::Sent { kind, label, .. } => Some((event.node, kind, label)),
            EventKind::Delivered(it) => Some((it.from, it.kind, it.label)),
            _ => None,
        };
        let vote = message.and_then(|(voter, kind, mut label)| {
            let name = world.kinds().get(usize::from(kind))?.name;
            let index = self.votes.iter().position(|vote| *vote == name)?;
            if let VoteSubject::Kind(..) = self.subject {
                label.digest = index as u64;
            }
            Some(Vote { voter, label })
        });
        self.correction.map_or(vote, |it| it(world, event, vote))
    }
}

/// The voters for each value. Both are in the order of their first votes.
#[derive(Clone, Debug, Default)]
pub struct VoteCount(pub Vec<(u64, Vec<NodeId>)>);

impl VoteCount {
    /// Counts a voter once for each value; returns whether the vote is new.
    pub fn add(&mut self, voter: NodeId, value: u64) -> bool {
        match self.0.iter_mut().find(|it| it.0 == value) {
            Some((_, voters)) if voters.contains(&voter) => return false,
            Some((_, voters)) => voters.push(voter),
            None => self.0.push((value, vec![voter])),
        }
        true
    }
}
