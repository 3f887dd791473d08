//! A record of what a DataNode's tasks have read. The protocol never uses this record, which lets
//! the stage draw the real data after the node has deleted it.

use super::DataNode;
use crate::names::Attempt;
use crate::word_counts::WordCounts;
use quorumscope_engine::drawing::schematic::Job;
use quorumscope_engine::model::protocol::NodeId;
use std::rc::Rc;

/// The most reads that are kept, which is enough for three jobs of the largest size that is drawn.
const MAX_KEPT: usize = 256;

/// A block that a map attempt has read, or a partition that a reduce attempt has fetched.
#[derive(Clone, Debug)]
pub(crate) struct Read {
    pub(crate) attempt: Attempt,
    /// The map task to which the block or the partition belongs.
    pub(crate) map: u32,
    pub(crate) from: NodeId,
    pub(crate) words: WordCounts,
    /// The word counts that the attempt held after this read.
    pub(crate) sums: WordCounts,
}

impl DataNode {
    /// Keeps a read, unless the job is too large to be drawn.
    pub(super) fn record(&mut self, read: impl FnOnce(&Self) -> Read) {
        if self.context.settings.blocks <= Job::MAX_BLOCKS {
            let read = Rc::new(read(self));
            let reads = Rc::make_mut(&mut self.reads);
            if reads.len() == MAX_KEPT {
                reads.remove(0);
            }
            reads.push(read);
        }
    }
}
