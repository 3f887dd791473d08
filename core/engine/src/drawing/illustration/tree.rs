//! A tree of blocks that grows from left to right.

use crate::drawing::stage::{Hue, Text};
use crate::model::protocol::NodeId;

/// The newest part of a tree of blocks. The page assigns the rows and shows the heights that fit.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct BlockTree {
    /// The blocks of the last [`Tree::HEIGHTS`] heights, and any older block with a marker. Parents
    /// come before their children, and the order must not change between frames.
    pub blocks: Vec<TreeBlock>,
    /// A line above the tree: `hidden branch leads by 2`.
    pub note: Text,
    /// A line below the tree that explains the texts in its boxes.
    pub key: Text,
}

impl BlockTree {
    /// No stage shows more heights than this.
    pub const HEIGHTS: u32 = 24;
}

/// A box in a [`BlockTree`].
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct TreeBlock {
    /// Its name: `3.1`.
    pub name: String,
    /// Its distance from the root.
    pub height: u32,
    /// The index of its parent in [`Tree::blocks`], if that is listed.
    pub parent: Option<usize>,
    /// Its colour.
    pub hue: Hue,
    /// The kind of branch that it is on.
    pub branch: BranchKind,
    /// Whether it is filled with its colour, and not only outlined.
    pub solid: bool,
    /// A second line in the box: `2/3`.
    pub count: String,
    /// A few words next to the box: `pays merchant`.
    pub note: Text,
    /// The nodes whose markers are on it, with their colours.
    pub markers: Vec<(NodeId, Hue)>,
}

/// The kind of branch that a block is on.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub enum BranchKind {
    /// The main chain: a straight, bold row.
    #[default]
    Main,
    /// A fork that some node still extends.
    Fork,
    /// An abandoned fork, which is faded.
    Stale,
    /// A fork that nodes have dropped from their chains, which is faded and struck out.
    Dropped,
    /// A secret branch, which is dashed and counts as observed.
    Hidden,
}
