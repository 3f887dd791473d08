//! A tree of blocks that grows from left to right.

use crate::drawing::stage::{Hue, Text};
use crate::model::protocol::NodeId;

/// The newest part of a tree of blocks. The page assigns the rows and shows the heights that fit.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct BlockTree {
    /// The blocks of the last [`BlockTree::HEIGHTS`] heights, and any older block that has a
    /// marker. Parents come before their children, and the order must not change between frames.
    pub blocks: Vec<TreeBlock>,
    /// A line above the tree, such as `hidden branch leads by 2`.
    pub note: Text,
    /// A line below the tree that explains the texts in its boxes.
    pub key: Text,
}

impl BlockTree {
    /// The maximum number of heights that any stage shows.
    pub const HEIGHTS: u32 = 24;
}

/// A box in a [`BlockTree`].
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct TreeBlock {
    /// The name of the block, such as `3.1`.
    pub name: String,
    /// The distance of the block from the root.
    pub height: u32,
    /// The index of the block's parent in [`BlockTree::blocks`], if the parent is listed.
    pub parent: Option<usize>,
    /// The colour of the block.
    pub hue: Hue,
    /// The kind of branch that the block is on.
    pub branch: BranchKind,
    /// Whether the box is filled with its colour, rather than only outlined.
    pub solid: bool,
    /// A second line in the box, such as `2/3`.
    pub count: String,
    /// A few words next to the box, such as `pays merchant`.
    pub note: Text,
    /// The nodes whose markers are on the block, with their colours.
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
