//! The picture that accompanies the reason for an outcome, as data: a table of votes, a roll call
//! or a timeline.

pub use crate::analysis::voters::{Presence, VoterRoll};
use crate::base::time::Time;
use crate::model::protocol::NodeId;
use crate::world::World;

/// The picture that illustrates a reason.
#[derive(Clone, Debug, PartialEq)]
pub enum Figure {
    /// A table of who voted for which value.
    Votes(VoteCounts),
    /// A roll call of the voters that answer, compared with the size of a quorum.
    Roll(VoterRoll),
    /// A timeline of what took longer than the time allowed.
    Timeline(DeadlineBars),
}

/// A table with a column for each voter, and a row for each count of their votes.
#[derive(Clone, Debug, PartialEq)]
pub struct VoteCounts {
    /// The heading, which says which votes these are.
    pub heading: String,
    /// The names of the values. A vote is an index into this list.
    pub values: Vec<String>,
    /// All voters, in ascending order.
    pub voters: Vec<NodeId>,
    /// The voters that are Byzantine.
    pub traitors: Vec<NodeId>,
    /// The voters that count as faulty for another reason, such as a crash.
    pub faulty: Vec<NodeId>,
    /// The counts, one per row.
    pub rows: Vec<VoteRow>,
    /// The voters that matter to the reason, such as those in both quorums.
    pub marked: Vec<NodeId>,
    /// What the marked voters have in common.
    pub mark: String,
}

/// A row of the table, which shows one count of votes.
#[derive(Clone, Debug, PartialEq)]
pub struct VoteRow {
    /// The heading, which says whose count this is.
    pub heading: String,
    /// The votes, each as a voter and the index of a value.
    pub votes: Vec<(NodeId, usize)>,
    /// What follows from the count.
    pub result: String,
}

impl VoteRow {
    /// Creates a row in which all of `voters` vote for the same value.
    #[must_use]
    pub fn unanimous(heading: String, voters: &[NodeId], value: usize, result: String) -> Self {
        Self {
            heading,
            votes: voters.iter().map(|voter| (*voter, value)).collect(),
            result,
        }
    }

    /// Returns the values for which `voter` has voted.
    pub fn votes_of(&self, voter: NodeId) -> impl Iterator<Item = usize> + '_ {
        let votes = self.votes.iter().filter(move |(node, _)| *node == voter);
        votes.map(|(_, value)| *value)
    }

    /// Returns the nodes that have voted for `value`.
    #[must_use]
    pub fn voters_for(&self, value: usize) -> Vec<NodeId> {
        let votes = self.votes.iter().filter(|(_, chosen)| *chosen == value);
        votes.map(|(voter, _)| *voter).collect()
    }
}

impl VoteCounts {
    /// Creates a table whose voters are the nodes of the run's first role. No voter is marked.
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

    /// Marks the voters that pass `test`. `mark` says what they have in common.
    #[must_use]
    pub fn marking(mut self, mark: &str, test: impl Fn(&[VoteRow], NodeId) -> bool) -> Self {
        let voters = self.voters.iter().copied();
        self.marked = voters.filter(|voter| test(&self.rows, *voter)).collect();
        self.mark = mark.into();
        self
    }

    /// Marks the voters that have a vote in every row.
    #[must_use]
    pub fn marking_overlap(self, mark: &str) -> Self {
        self.marking(mark, |rows, voter| {
            rows.iter().all(|row| row.votes_of(voter).next().is_some())
        })
    }
}

/// A timeline that compares intervals of time with a deadline.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DeadlineBars {
    /// The intervals, each on its own line.
    pub bars: Vec<Bar>,
    /// The instant of the deadline.
    pub deadline: Time,
    /// The label of the deadline.
    pub deadline_title: String,
}

/// An interval of a timeline.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bar {
    /// The label, which says what takes this time.
    pub title: String,
    /// The start of the interval.
    pub from: Time,
    /// The end of the interval.
    pub to: Time,
}
