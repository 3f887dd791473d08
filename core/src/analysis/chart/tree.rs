//! What one node was told by way of others, as a tree: a row for each length of the way.

use super::{Head, Key};
use crate::engine::model::protocol::NodeId;

/// What a chart is asked about: one node's view of things, if it shows only one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Pick {
    /// The node that is selected.
    pub node: Option<NodeId>,
    /// Whether it may show what no node can know, such as who lies.
    pub reveal: bool,
}

/// A tree, from its root at the top.
#[derive(Clone, Debug, PartialEq)]
pub struct Tree {
    /// What a branch can be.
    pub keys: &'static [Key],
    /// The nodes that have a tree.
    pub of: Vec<Head>,
    /// Whose tree it is, by its place among those.
    pub chosen: usize,
    /// The branches, row by row, each row from left to right.
    pub rows: Vec<Vec<Branch>>,
}

/// A branch of a tree; those that grow out of it lie below it.
#[derive(Clone, Debug, PartialEq)]
pub struct Branch {
    /// Where it begins and how wide it is, as parts of the whole width.
    pub at: (f64, f64),
    /// What it is, an index into the keys.
    pub state: u8,
    /// What stands in it: where there is little room, the second is enough.
    pub name: (String, String),
    /// What there is to say about it.
    pub says: String,
}

impl Tree {
    /// The branch at a part of the width and height.
    pub(super) fn read(&self, (x, y): (f64, f64)) -> Option<&Branch> {
        let place = (y.clamp(0.0, 1.0) * self.rows.len() as f64) as usize;
        let row = self.rows.get(place).or(self.rows.last())?;
        let after = row.partition_point(|branch| branch.at.0 <= x);
        row.get(after.saturating_sub(1))
    }

    /// The most branches that one row has.
    pub(super) fn widest(&self) -> usize {
        self.rows.iter().map(Vec::len).max().unwrap_or(0)
    }
}
