//! A diagram of the blocks that one node knows, arranged by view and shown with their certificates.

use super::NamedValue;
use crate::drawing::stage::{Hue, Text};
use crate::model::protocol::NodeId;

/// A tree of blocks with a column for each view, so that a view without a block is a gap.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct ChainDiagram {
    /// The node that knows the blocks.
    pub node: NodeId,
    /// The title of the diagram, which names the node.
    pub title: Text,
    /// A line beside the title, such as who collects which votes.
    pub note: Text,
    /// The server that all others talk to. The stage draws only this server's links, as a star.
    pub hub: Option<NodeId>,
    /// Whether later blocks commit earlier ones, so that even a narrow stage needs the chain.
    pub is_pipelined: bool,
    /// The node's current view.
    pub view: u64,
    /// The newest blocks, by ascending view. The page shows the views that fit.
    pub blocks: Vec<ChainBlock>,
    /// After a fork, the diagram of both committed branches, which only the observer can see.
    pub fork: Option<Box<Self>>,
    /// The text to show in a past view that has no block.
    pub gap: Text,
    /// The remark to show above the blocks.
    pub annotation: Option<BlockRemark>,
    /// What the tree shows, in sentences for screen readers.
    pub description: Vec<String>,
}

impl ChainDiagram {
    /// The maximum number of blocks that any stage shows.
    pub const BLOCKS: usize = 12;
}

/// A box in a [`ChainDiagram`].
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct ChainBlock {
    /// The value that the block holds.
    pub value: NamedValue,
    /// The view in which the block was proposed.
    pub view: u64,
    /// The view of the block's parent, or `None` for the root.
    pub parent_view: Option<u64>,
    /// The index of the block's parent in [`ChainDiagram::blocks`], if the parent is listed.
    pub parent: Option<usize>,
    /// What has become of the block.
    pub state: BlockState,
    /// A word for the block's state, such as `certified`.
    pub caption: Text,
    /// Whether the node is locked on the block.
    pub is_locked: bool,
    /// Whether the block is off the branch that the node extends.
    pub is_aside: bool,
    /// The certificates that the block can get, in order.
    pub certificates: Vec<Certificate>,
}

/// What has become of a block.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub enum BlockState {
    /// The block may still be committed, and is drawn as an outline.
    #[default]
    Open,
    /// The block is committed, and is drawn solid.
    Committed,
    /// The block conflicts with a committed block, and is drawn grey.
    Orphaned,
    /// The node would not vote for the block, which is drawn dashed.
    Refused,
}

/// A quorum certificate of a block, or the placeholder for one.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Certificate {
    /// The phase of the certificate, if a block has several.
    pub title: Text,
    /// The colour of the certificate's votes.
    pub hue: Hue,
    /// Whether the node has seen the complete certificate.
    pub is_known: bool,
    /// The server that collects the certificate, the votes that it holds, and the votes that it
    /// needs. Only that server and the observer know this.
    pub progress: Option<(NodeId, u32, u32)>,
}

/// A remark on two blocks, which are given by their indices in [`ChainDiagram::blocks`], the older
/// first.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub enum BlockRemark {
    /// A bracket that spans both blocks.
    Bracket([usize; 2], Text),
    /// An arrow from the newer block to the older one.
    Arrow([usize; 2], Text),
}
