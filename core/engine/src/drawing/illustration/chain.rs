//! The blocks that one node knows, by view, with their certificates.

use super::NamedValue;
use crate::drawing::stage::{Hue, Text};
use crate::model::protocol::NodeId;

/// A tree of blocks with a column for each view, so that a view without a block is a gap.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct ChainDiagram {
    /// The node that knows the blocks.
    pub node: NodeId,
    /// Its title, which names that node.
    pub title: Text,
    /// A line beside the title, such as who collects which votes.
    pub note: Text,
    /// The server that all others talk to. The stage draws only its links, as a star.
    pub hub: Option<NodeId>,
    /// Whether later blocks commit earlier ones, so that even a narrow stage needs the chain.
    pub is_pipelined: bool,
    /// The node's current view.
    pub view: u64,
    /// The newest blocks, by ascending view. The page shows the views that fit.
    pub blocks: Vec<ChainBlock>,
    /// After a fork, the picture of both committed branches, which only the observer has.
    pub fork: Option<Box<Self>>,
    /// The words in a past view without a block.
    pub gap: Text,
    /// What is written above the blocks.
    pub annotation: Option<BlockRemark>,
    /// What the tree shows, in sentences for screen readers.
    pub description: Vec<String>,
}

impl ChainDiagram {
    /// No stage shows more blocks than this.
    pub const BLOCKS: usize = 12;
}

/// A box in a [`ChainDiagram`].
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct ChainBlock {
    /// What it holds.
    pub value: NamedValue,
    /// The view in which it was proposed.
    pub view: u64,
    /// The view of its parent; `None` for the root.
    pub parent_view: Option<u64>,
    /// The index of its parent in [`Chain::blocks`], if that is listed.
    pub parent: Option<usize>,
    /// What has become of it.
    pub state: BlockState,
    /// That in a word: `certified`.
    pub caption: Text,
    /// Whether the node is locked on it.
    pub is_locked: bool,
    /// Whether it is off the branch that the node extends.
    pub is_aside: bool,
    /// The certificates that it can get, in order.
    pub certificates: Vec<Certificate>,
}

/// What has become of a block.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub enum BlockState {
    /// It may still be committed; it is outlined.
    #[default]
    Open,
    /// It is committed, and solid.
    Committed,
    /// It conflicts with a committed block, and is grey.
    Orphaned,
    /// The node would not vote for it; it is dashed.
    Refused,
}

/// A quorum certificate of a block, or the place for one.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Certificate {
    /// Its phase, where a block has several certificates.
    pub title: Text,
    /// The colour of its votes.
    pub hue: Hue,
    /// Whether the node has seen it complete.
    pub is_known: bool,
    /// The server that collects it, with the votes held and needed. Only that server and the
    /// observer know this.
    pub progress: Option<(NodeId, u32, u32)>,
}

/// A remark on two blocks, given by their indices in [`Chain::blocks`], the older first.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub enum BlockRemark {
    /// A bracket that spans them.
    Bracket([usize; 2], Text),
    /// An arrow from the newer block to the older one.
    Arrow([usize; 2], Text),
}
