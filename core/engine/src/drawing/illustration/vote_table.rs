//! A table of the votes that one node holds, by round and by voter.

use super::NamedValue;
use crate::drawing::stage::Text;
use crate::model::protocol::NodeId;

/// A table with a row for each server, and a group of columns for each round.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct VoteTable {
    /// The node that holds the votes.
    pub node: NodeId,
    /// The title of the table, which names the node.
    pub title: Text,
    /// How many votes make a quorum.
    pub quorum: u32,
    /// The latest rounds, the oldest first. The page shows those that fit.
    pub rounds: Vec<VoteRound>,
    /// The value on which the node is locked, and a few words about the lock.
    pub lock: Option<(NamedValue, Text)>,
    /// Why the node last voted as it did, or what it waits for.
    pub note: Text,
    /// The value that each locked server is locked on, for a padlock on its card or dot.
    pub locks: Vec<(NodeId, NamedValue)>,
    /// What the table shows, in sentences for screen readers.
    pub description: Vec<String>,
}

impl VoteTable {
    /// The maximum number of rounds that any stage shows.
    pub const ROUNDS: usize = 4;
}

/// The columns for one round in a [`VoteTable`].
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct VoteRound {
    /// The heading of the round, such as `height 2, round 0`.
    pub title: Text,
    /// The words before the proposals, such as `V1 proposes`.
    pub proposer: Text,
    /// The proposed values that the node has received.
    pub proposals: Vec<NamedValue>,
    /// A column for each kind of vote.
    pub tallies: Vec<VoteTally>,
    /// Whether the round stays in view when later rounds need the room, as the round of a lock
    /// does.
    pub is_pinned: bool,
}

/// The votes of one kind in one round.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct VoteTally {
    /// The kind of vote.
    pub title: Text,
    /// Each value with its voters in ascending order, starting with the value that has the most
    /// votes. `None` stands for a vote for no value. A server that voted twice is listed twice.
    pub votes: Vec<(Option<NamedValue>, Vec<NodeId>)>,
    /// What the votes amount to, such as `2 of 3`.
    pub note: Text,
    /// Whether the column has a frame, as it does when there is a quorum for a value.
    pub is_framed: bool,
    /// Whether the node's own vote has a padlock.
    pub has_lock: bool,
}
