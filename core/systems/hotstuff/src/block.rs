//! Blocks, which form a tree, and their quorum certificates (section 4.2).
//!
//! Each block carries the QC of its parent, and each QC points to the block that it certifies. A
//! block therefore holds its whole branch down to genesis, the root. Blocks are immutable, and
//! replicas share them through `Rc`.

use quorumscope_bft::request::{Batch, NULL, digest};
use quorumscope_engine::base::rng::mix;
use quorumscope_engine::model::protocol::{Label, Voters};
use std::fmt;
use std::iter::successors;
use std::rc::Rc;

/// The type of a vote, and of the QC that such votes form.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Phase {
    /// Basic HotStuff: the block is safe.
    Prepare,
    /// Basic HotStuff: the voter holds the block's `prepareQC`.
    PreCommit,
    /// Basic HotStuff: the voter is locked on the block.
    Commit,
    /// Chained HotStuff: all of these at once, for the block, its parent and its grandparent.
    Generic,
}

/// A block of the tree. Whoever holds one holds its ancestors too.
pub struct Block {
    /// The view in which the block was proposed, or 0 for genesis.
    pub(crate) view: u32,
    /// The number of the block's ancestors, which is its position in the log.
    pub(crate) height: u64,
    /// The block's requests. A no-op block has none.
    pub(crate) batch: Batch,
    /// The digest of the block's requests.
    pub(crate) digest: u64,
    /// The hash of the block's view, requests and parent.
    pub(crate) id: u64,
    /// The QC of the block's parent, or `None` for genesis.
    pub(crate) justify: Option<Qc>,
    /// The number of the replica that proposed the block.
    pub(crate) proposer: u16,
    /// The number of phases, which genesis fixes for the whole tree.
    pub(crate) phases: u8,
    /// Whether a forking leader proposed the block. Only that leader's colluders can tell.
    pub(crate) is_by_forker: bool,
}

/// A quorum certificate: Q votes of one type for one block [1: 15-20].
#[derive(Clone, Debug)]
pub struct Qc {
    /// The type of the votes.
    pub(crate) phase: Phase,
    /// The certified block.
    pub(crate) block: Rc<Block>,
    /// The voters. A threshold signature would hide them.
    pub(crate) voters: Voters,
}

impl Qc {
    /// Creates genesis and returns its QC, which needs no votes.
    pub(crate) fn genesis(phases: u8) -> Self {
        let block = Rc::new(Block {
            view: 0,
            height: 0,
            batch: Rc::new([]),
            digest: NULL,
            id: 0,
            justify: None,
            proposer: 0,
            phases,
            is_by_forker: false,
        });
        Self {
            phase: Phase::Prepare,
            block,
            voters: Voters::default(),
        }
    }

    /// Returns the view of the certified block.
    #[inline]
    pub(crate) fn view(&self) -> u32 {
        self.block.view
    }

    /// Returns the view that this QC proves to have begun: the next view if this is the block's
    /// last QC, or else the block's own.
    #[inline]
    pub(crate) fn opens(&self) -> u32 {
        (self.view() + u32::from(self.phase >= Phase::Commit)).max(1)
    }

    /// Returns this QC, and then the QCs of its block's ancestors, down to genesis.
    pub(crate) fn chain(&self) -> impl Iterator<Item = &Self> + Clone {
        successors(Some(self), |qc| qc.block.justify.as_ref())
    }
}

impl Block {
    /// Creates a child of the block that `justify` certifies. This is the paper's `createLeaf` [4:
    /// 1-3].
    pub(crate) fn leaf(justify: Qc, view: u32, proposer: u16, batch: Batch) -> Rc<Self> {
        debug_assert!(view > justify.view(), "views rise along a branch");
        let parent = &justify.block;
        let digest = digest(&batch);
        Rc::new(Self {
            view,
            height: parent.height + 1,
            batch,
            digest,
            id: mix(mix(parent.id ^ u64::from(view)) ^ digest),
            proposer,
            phases: parent.phases,
            is_by_forker: false,
            justify: Some(justify),
        })
    }

    /// Returns the block's parent, or `None` for genesis.
    #[inline]
    pub(crate) fn parent(&self) -> Option<&Rc<Self>> {
        self.justify.as_ref().map(|qc| &qc.block)
    }

    /// Returns the view of the block's parent, or 0 for genesis.
    pub(crate) fn parent_view(&self) -> u32 {
        self.parent().map_or(0, |parent| parent.view)
    }

    /// Returns whether the branch skips a view between the block's parent and the block.
    pub(crate) fn follows_gap(&self) -> bool {
        self.parent_view() + 1 < self.view
    }

    /// Returns this block and its ancestors, newest first, as long as they are above `height`.
    pub(crate) fn branch_above(self: &Rc<Self>, height: u64) -> impl Iterator<Item = &Rc<Self>> {
        successors(Some(self), |block| block.parent())
            .take_while(move |successor| successor.height > height)
    }

    /// Returns the block's trace label: its view, its height and the digest of its requests.
    #[inline]
    pub(crate) const fn label(&self) -> Label {
        Label {
            view: self.view,
            sequence: self.height,
            digest: self.digest,
        }
    }
}

/// Frees a branch in a loop, because recursion would overflow the stack on a long one.
impl Drop for Block {
    fn drop(&mut self) {
        let mut next = self.justify.take();
        while let Some(mut parent) = next.and_then(|qc| Rc::into_inner(qc.block)) {
            next = parent.justify.take();
        }
    }
}

/// Leaves out the ancestors.
impl fmt::Debug for Block {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Block({:?})", self.label())
    }
}
