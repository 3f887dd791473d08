//! The picture of a reason, as data: a table of votes, a roll call or a timeline.

pub use crate::analysis::voters::{Presence, VoterRoll};
use crate::base::time::Time;
use crate::model::protocol::NodeId;
use crate::world::World;

/// The picture of a reason.
#[derive(Clone, Debug, PartialEq)]
pub enum Figure {
    /// Who voted for which value.
    Votes(VoteCounts),
    /// Who answers, against the size of a quorum.
    Roll(VoterRoll),
    /// What took longer than the time allowed.
    Timeline(DeadlineBars),
}

/// A table with a column for each voter, and a row for each count of their votes.
#[derive(Clone, Debug, PartialEq)]
pub struct VoteCounts {
    /// Which votes these are.
    pub heading: String,
    /// The names of the values; votes are indices into this list.
    pub values: Vec<String>,
    /// All voters, in ascending order.
    pub voters: Vec<NodeId>,
    /// The Byzantine ones among them.
    pub traitors: Vec<NodeId>,
    /// Those who count as faulty for another reason, such as a crash.
    pub faulty: Vec<NodeId>,
    /// The counts.
    pub rows: Vec<VoteRow>,
    /// The voters on whom the reason turns, such as those in both quorums.
    pub marked: Vec<NodeId>,
    /// What the marked voters have in common.
    pub mark: String,
}

/// One count of votes.
#[derive(Clone, Debug, PartialEq)]
pub struct VoteRow {
    /// Whose count it is.
    pub heading: String,
    /// Each vote: its voter and its value.
    pub votes: Vec<(NodeId, usize)>,
    /// What follows from the count.
    pub result: String,
}

impl VoteRow {
    /// A row in which all of `voters` vote for one value.
    #[must_use]
    pub fn unanimous(heading: String, voters: &[NodeId], value: usize, result: String) -> Self {
        Self {
            heading,
            votes: voters.iter().map(|voter| (*voter, value)).collect(),
            result,
        }
    }

    /// The values for which a node has voted.
    pub fn votes_of(&self, voter: NodeId) -> impl Iterator<Item = usize> + '_ {
        let own = self.votes.iter().filter(move |(node, _)| *node == voter);
        own.map(|(_, value)| *value)
    }

    /// Those who have voted for a value.
    #[must_use]
    pub fn voters_for(&self, value: usize) -> Vec<NodeId> {
        let votes = self.votes.iter().filter(|(_, it)| *it == value);
        votes.map(|(voter, _)| *voter).collect()
    }
}

impl VoteCounts {
    /// A table of the nodes of a run's first role, with no voter marked.
    #[must_use]
    pub fn new(
        world: &dyn World,
        heading: String,
        values: Vec<String>,
        rows: Vec<VoteRow>,
    ) -> Self {
        let voters = Vec::from_iter(world.scenario().membership.nodes_of(0).map(NodeId));
        let mut traitors = voters.clone();
        traitors.retain(|node| !world.node_status(*node).honest);
        Self {
            heading,
            values,
            voters,
            traitors,
            faulty: Vec::new(),
            rows,
            marked: Vec::new(),
            mark: String::new(),
        }
    }

    /// Marks the voters who pass a test.
    #[must_use]
    pub fn marking(mut self, mark: &str, test: impl Fn(&[VoteRow], NodeId) -> bool) -> Self {
        let voters = self.voters.iter().copied();
        self.marked = voters.filter(|voter| test(&self.rows, *voter)).collect();
        self.mark = mark.into();
        self
    }

    /// Marks the voters who have a vote in every row.
    #[must_use]
    pub fn marking_overlap(self, mark: &str) -> Self {
        self.marking(mark, |rows, voter| {
            rows.iter().all(|row| row.votes_of(voter).next().is_some())
        })
    }
}

/// Intervals of time, against a deadline.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DeadlineBars {
    /// The intervals, one to a line.
    pub bars: Vec<Bar>,
    /// The deadline.
    pub deadline: Time,
    /// What the deadline is.
    pub deadline_title: String,
}

/// An interval of a timeline.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bar {
    /// What takes this time.
    pub title: String,
    /// Its start.
    pub from: Time,
    /// Its end.
    pub to: Time,
}
