//! Blocks, their identifiers, and walks along their chains.
//!
//! The simulation needs no transactions or hashes, so a block is only an identifier and a link to
//! its parent. A block thus also stands for the whole chain that ends in it. Blocks are
//! reference-counted, and all miners share them.

use crate::spec::stages::index::REORGANIZED;
use quorumscope_engine::model::protocol::{Claim, Label, NodeId};
use std::fmt;
use std::rc::Rc;

/// Stands in for a block's hash. Identifiers sort by height; the default is the genesis block's.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct BlockId {
    pub(crate) height: u32,
    pub(crate) miner: NodeId,
    /// The block's position among the blocks that its miner has found, counted from 1.
    pub(crate) number: u32,
}

impl BlockId {
    /// Packs the identifier for traces and checkers.
    pub(crate) const fn label(self) -> Label {
        Label {
            view: 0,
            sequence: self.height as u64,
            digest: (self.number as u64) << 16 | self.miner.0 as u64,
        }
    }

    /// Unpacks an identifier from a label. This is the inverse of [`Self::label`].
    pub(crate) const fn in_label(label: Label) -> Self {
        Self {
            height: label.sequence as u32,
            miner: NodeId(label.digest as u16),
            number: (label.digest >> 16) as u32,
        }
    }
}

/// A miner's switch to another branch.
pub(crate) struct Reorganization {
    /// The lowest block that the miner dropped.
    pub(crate) dropped: BlockId,
    /// The number of blocks that the miner dropped.
    pub(crate) depth: u32,
}

impl Reorganization {
    /// Packs the reorganization into a claim for traces and checkers.
    pub(crate) const fn claim(self) -> Claim {
        Claim::Reached {
            stage: REORGANIZED,
            label: self.dropped.label(),
            votes: self.depth,
        }
    }

    /// Unpacks a reorganization from a claim, if the claim reports one. This is the inverse of
    /// [`Self::claim`].
    pub(crate) const fn in_claim(claim: &Claim) -> Option<Self> {
        match *claim {
            Claim::Reached {
                stage: REORGANIZED,
                label,
                votes,
            } => Some(Self {
                dropped: BlockId::in_label(label),
                depth: votes,
            }),
            _ => None,
        }
    }
}

/// Returns the block name `miner.number` for the digest of a [`BlockId::label`], or `None` for the
/// genesis block.
pub(crate) fn name_in(digest: u64) -> Option<String> {
    (digest != 0).then(|| format!("{}.{}", digest as u16, digest >> 16))
}

impl fmt::Display for BlockId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(name_in(self.label().digest).as_deref().unwrap_or("G"))
    }
}

/// An immutable block. The default is the genesis block.
///
/// All miners share a block's memory, but a miner follows the link to the parent only after it has
/// received all ancestors.
#[derive(Clone, Default)]
pub struct Block(Rc<Link>);

#[derive(Default)]
struct Link {
    id: BlockId,
    parent: Option<Block>,
}

impl Drop for Link {
    /// Frees the ancestors in a loop, because recursion would overflow the stack on a long chain.
    fn drop(&mut self) {
        while let Some(mut parent) = self
            .parent
            .take()
            .and_then(|parent| Rc::into_inner(parent.0))
        {
            self.parent = parent.parent.take();
        }
    }
}

impl fmt::Debug for Block {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} on {}", self.id(), self.parent().id())
    }
}

impl Block {
    pub(crate) fn child(&self, miner: NodeId, number: u32) -> Self {
        let id = BlockId {
            height: self.height() + 1,
            miner,
            number,
        };
        Self(Rc::new(Link {
            id,
            parent: Some(self.clone()),
        }))
    }

    pub(crate) fn id(&self) -> BlockId {
        self.0.id
    }

    pub(crate) fn height(&self) -> u32 {
        self.0.id.height
    }

    pub(crate) fn label(&self) -> Label {
        self.0.id.label()
    }

    /// Returns the parent block. The genesis block is its own parent.
    pub(crate) fn parent(&self) -> &Self {
        self.0.parent.as_ref().unwrap_or(self)
    }

    /// Iterates over this block and its ancestors, down to the genesis block.
    pub(crate) fn chain(&self) -> impl Iterator<Item = &Self> {
        std::iter::successors(Some(self), |block| block.0.parent.as_ref())
    }

    /// Returns the block of this chain at `height`, or this block if the chain is shorter.
    pub(crate) fn at(&self, height: u32) -> &Self {
        self.chain()
            .find(|block| block.height() <= height)
            .unwrap_or(self)
    }

    /// Returns the height of the last block that the two chains share. Only the blocks above it are
    /// visited.
    pub(crate) fn fork_height(&self, other: &Self) -> u32 {
        // Start both chains at the same height, and walk down them in step.
        let mut pairs = self
            .at(other.height())
            .chain()
            .zip(other.at(self.height()).chain());
        pairs
            .find(|(a, b)| a.id() == b.id())
            .map_or(0, |(shared, _)| shared.height())
    }

    /// Iterates over the blocks of this chain above `height`, highest first.
    pub(crate) fn above(&self, height: u32) -> impl Iterator<Item = &Self> {
        self.chain()
            .take_while(move |block| block.height() > height)
    }
}
