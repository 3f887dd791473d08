//! The write pipeline, in which each DataNode forwards a block at once, stores it and acknowledges
//! it [1, 2].
//!
//! Acknowledgements travel back along the pipeline: a DataNode sends its own when the block is on
//! its disk and the next DataNode has acknowledged. If the next DataNode stays silent, the write
//! succeeds with fewer replicas, and the NameNode adds the missing ones later.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/hadoop.md`.

use super::super::content::Content;
use super::super::message::Nodes;
use super::super::names::{Attempt, Block, block_label};
use super::super::{Hadoop, Msg, Timer, flaw, rules, stages};
use super::{DataNode, DataNodeDeadline};
use quorumscope_engine::model::protocol::{NodeId, Out, Resource};
use std::rc::Rc;

/// The DataNodes that a block passes through, and this DataNode's place among them.
#[derive(Clone, Copy)]
pub(super) struct Pipeline<'a> {
    pub(super) nodes: &'a Nodes,
    pub(super) index: u8,
}

/// The recipient of a block's acknowledgement.
#[derive(Clone, Copy, Debug)]
pub(super) enum Upstream {
    /// The previous node in the pipeline.
    Node(NodeId),
    /// The local reduce that produced the block.
    LocalReduce(Attempt),
    /// No recipient, because a re-replicated block is not acknowledged.
    Nobody,
}

/// A block write in progress.
#[derive(Clone, Debug)]
pub(super) struct BlockWrite {
    content: Rc<Content>,
    upstream: Upstream,
    /// The deadline of the pending downstream acknowledgement.
    ack_deadline: Option<i64>,
    stored: bool,
}

impl DataNode {
    /// Returns the blocks that are being written to disk.
    pub(in super::super) fn arriving(&self) -> impl Iterator<Item = Block> + '_ {
        let writes = self.writes.iter().filter(|(_, write)| !write.stored);
        writes.map(|(block, _)| *block)
    }

    /// Handles a block that arrives for storage. `from` is the node that expects an
    /// acknowledgement, if any. A duplicate is not stored again.
    pub(super) fn on_write_block(
        &mut self,
        block: Block,
        pipeline: Pipeline<'_>,
        content: &Rc<Content>,
        from: Option<NodeId>,
        now: i64,
        out: &mut Out<Hadoop>,
    ) {
        if !self.context.settings.unverified_writes && !content.is_intact() {
            // The sender gets no acknowledgement, and recovers as from a lost block [2, 11].
            return out.record_rule(rules::REJECT, block_label(block));
        }
        let upstream = from.map_or(Upstream::Nobody, Upstream::Node);
        // The block is already stored, so repeat the report. Also repeat the acknowledgement,
        // unless the first write still waits for the downstream nodes.
        if self.disk.get(block).is_some() {
            self.send_block_received(block, out);
            if !self.writes.contains_key(&block)
                && let Some(from) = from
            {
                out.send(from, Msg::Ack { block });
            }
            return;
        }
        if !self.writes.contains_key(&block) {
            self.forward_and_store(block, pipeline, content, upstream, now, out);
        }
    }

    /// Sends a block to the next DataNode of the pipeline, if there is one, and starts to write it
    /// to the local disk.
    pub(super) fn forward_and_store(
        &mut self,
        block: Block,
        pipeline: Pipeline<'_>,
        content: &Rc<Content>,
        upstream: Upstream,
        now: i64,
        out: &mut Out<Hadoop>,
    ) {
        let Pipeline { nodes, index } = pipeline;
        let next = nodes.get(usize::from(index) + 1);
        let downstream = next.map(|next| {
            let msg = Msg::Block {
                block,
                nodes: Rc::clone(nodes),
                pipeline_index: index + 1,
                content: Rc::clone(content),
                needs_ack: true,
            };
            out.send(*next, msg);
            // The timeout grows with the number of DataNodes downstream, so the node nearest to a
            // failure times out first.
            let downstream = nodes.len() - usize::from(index) - 1;
            let timeout = self.context.settings.ack.times(downstream as u64);
            if self.context.flawed(flaw::PATIENT_PIPELINE) {
                i64::MAX
            } else {
                self.deadlines
                    .set(now, timeout, DataNodeDeadline::Ack(block))
            }
        });
        let write = BlockWrite {
            content: Rc::clone(content),
            upstream,
            ack_deadline: downstream,
            stored: false,
        };
        self.writes.insert(block, write);
        out.work(
            Timer::Store(block),
            self.context.settings.store,
            Resource::Disk,
        );
    }

    /// Handles the completion of a disk write.
    pub(super) fn on_stored(&mut self, block: Block, out: &mut Out<Hadoop>) {
        let Some(write) = self.writes.get_mut(&block) else {
            return;
        };
        write.stored = true;
        self.disk.insert(block, Rc::clone(&write.content));
        self.block_report = None;
        out.record_rule(rules::STORE, block_label(block));
        super::super::namenode::claim_stage(stages::STORED, block_label(block), out);
        self.send_block_received(block, out);
        self.maybe_ack(block, out);
    }

    /// Handles the downstream acknowledgement.
    pub(super) fn on_ack(&mut self, block: Block, out: &mut Out<Hadoop>) {
        if let Some(write) = self.writes.get_mut(&block)
            && let Some(deadline) = write.ack_deadline.take()
        {
            self.deadlines
                .cancel(deadline, DataNodeDeadline::Ack(block));
            self.maybe_ack(block, out);
        }
    }

    /// Stops waiting for the downstream nodes, and acknowledges without them. The NameNode
    /// re-replicates the block later [2].
    pub(super) fn on_ack_timeout(&mut self, block: Block, out: &mut Out<Hadoop>) {
        if let Some(write) = self.writes.get_mut(&block) {
            write.ack_deadline = None;
            out.record_rule(rules::ALONE, block_label(block));
            self.maybe_ack(block, out);
        }
    }

    /// Acknowledges once the block is stored here and downstream.
    fn maybe_ack(&mut self, block: Block, out: &mut Out<Hadoop>) {
        let write = self.writes.get(&block);
        let Some(write) = write.filter(|write| write.stored && write.ack_deadline.is_none()) else {
            return;
        };
        let upstream = write.upstream;
        self.writes.remove(&block);
        match upstream {
            Upstream::Node(from) => out.send(from, Msg::Ack { block }),
            Upstream::LocalReduce(attempt) => self.finish_reduce(attempt, block, out),
            Upstream::Nobody => {}
        }
    }

    /// Copies a block to another DataNode at the NameNode's command [5].
    pub(super) fn replicate(&self, block: Block, to: NodeId, out: &mut Out<Hadoop>) {
        if let Some(content) = self.disk.get(block) {
            out.send(
                to,
                Msg::Block {
                    block,
                    nodes: [to].into(),
                    pipeline_index: 0,
                    content: Rc::clone(content),
                    needs_ack: false,
                },
            );
        }
    }
}
