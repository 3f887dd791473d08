//! Tree charts: the relayed messages that one node received, with one row per path length.

use super::{Head, Key};
use crate::model::protocol::NodeId;

/// The user's selection, for charts that show one node's point of view.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Pick {
    /// The node that is selected.
    pub node: Option<NodeId>,
    /// Whether the chart may show global knowledge, such as which nodes are Byzantine.
    pub reveal: bool,
}

/// A tree, from its root at the top.
#[derive(Clone, Debug, PartialEq)]
pub struct Tree {
    /// The states that a vertex can have.
    pub keys: &'static [Key],
    /// The nodes whose tree can be selected.
    pub of: Vec<Head>,
    /// The index in `of` of the node whose tree this is.
    pub chosen: usize,
    /// The vertices, row by row, each row from left to right.
    pub rows: Vec<Vec<Vertex>>,
}

/// A vertex of a tree; its children are drawn below it.
#[derive(Clone, Debug, PartialEq)]
pub struct Vertex {
    /// The left edge and the width of the vertex, as fractions of the total width.
    pub at: (f64, f64),
    /// An index into [`Tree::keys`].
    pub state: u8,
    /// The full label, and a short label for narrow spaces.
    pub name: (String, String),
    /// The description that the readout and the table show.
    pub description: String,
}

impl Tree {
    /// Returns the vertex at a position, given as fractions of the width and height.
    pub(super) fn read(&self, (x, y): (f64, f64)) -> Option<&Vertex> {
        let row_index = (y.clamp(0.0, 1.0) * self.rows.len() as f64) as usize;
        let row = self.rows.get(row_index).or(self.rows.last())?;
        let starting_before = row.partition_point(|vertex| vertex.at.0 <= x);
        row.get(starting_before.saturating_sub(1))
    }

    /// Returns the largest number of vertices in any row.
    pub(super) fn widest(&self) -> usize {
        self.rows.iter().map(Vec::len).max().unwrap_or(0)
    }
}
