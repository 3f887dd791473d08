//! The votes that one node holds, by round and by voter.

use super::NamedValue;
use crate::drawing::stage::Text;
use crate::model::protocol::NodeId;

/// A table with a row for each server, and a group of columns for each round.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct VoteTable {
    /// The node that holds the votes.
    pub node: NodeId,
    /// Its title, which names that node.
    pub title: Text,
    /// How many votes are a quorum.
    pub quorum: u32,
    /// The latest rounds, the oldest first. The page shows those that fit.
    pub rounds: Vec<VoteRound>,
    /// The node's lock, and a few words about it.
    pub lock: Option<(NamedValue, Text)>,
    /// Why the node last voted as it did, or what it waits for.
    pub note: Text,
    /// The value that each locked server is locked on, for a padlock on its card or dot.
    pub locks: Vec<(NodeId, NamedValue)>,
    /// What the table shows, in sentences for screen readers.
    pub description: Vec<String>,
}

impl VoteTable {
    /// No stage shows more rounds than this.
    pub const ROUNDS: usize = 4;
}

/// One round of a [`VoteTable`].
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct VoteRound {
    /// Its heading: `height 2, round 0`.
    pub title: Text,
    /// The words before the proposals: `V1 proposes`.
    pub proposer: Text,
    /// The proposed values that the node has received.
    pub proposals: Vec<NamedValue>,
    /// A column for each kind of vote.
    pub tallies: Vec<VoteTally>,
    /// Whether it stays in view when later rounds need the room, as the round of a lock does.
    pub is_pinned: bool,
}

/// The votes of one kind in one round.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct VoteTally {
    /// The kind of vote.
    pub title: Text,
    /// Each value with its voters in ascending order, the most voted first; `None` is a vote for
    /// no value. A server that voted twice is listed twice.
    pub votes: Vec<(Option<NamedValue>, Vec<NodeId>)>,
    /// What the votes amount to: `2 of 3`.
    pub note: Text,
    /// Whether it has a frame, as a quorum for a value does.
    pub is_framed: bool,
    /// Whether the node's own vote has a padlock.
    pub has_lock: bool,
}
