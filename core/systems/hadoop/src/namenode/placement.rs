//! Replica placement, which decides the DataNodes that store a block [3].
//!
//! The NameNode chooses a write pipeline for each new block, by the policy in the settings.
//! Afterwards it keeps every complete block at the replication factor: it orders copies when
//! replicas are lost or corrupt, and deletes replicas in excess. Blocks with the fewest replicas
//! are copied first, and each DataNode sends only a limited number of copies at a time.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/hadoop.md`.

use super::super::names::Block;
use super::super::spec::Placement;
use super::super::{flaw, rules};
use super::node_set::NodeSet;
use super::{BlockState, NameNode, NameNodeDeadline, PendingReplication};
use crate::{Hadoop, Msg, names::block_label};
use quorumscope_engine::model::protocol::{Moment, NodeId, Out};
use std::rc::Rc;

impl NameNode {
    /// Chooses a block's pipeline, starting with the writer if that is a DataNode. `place` is the
    /// block's index in its file, from which round-robin placement starts.
    pub(super) fn choose_targets(
        &self,
        place: u32,
        writer: NodeId,
        excluded: &[NodeId],
        moment: &Moment,
    ) -> Rc<[NodeId]> {
        let mut candidates = self.datanodes.live_nodes().without(excluded);
        if candidates.is_empty() {
            // If all live DataNodes are excluded, ignore the exclusions.
            candidates = self.datanodes.live_nodes().clone();
        }
        let mut chosen: Vec<NodeId> = Some(writer)
            .into_iter()
            .filter(|node| candidates.contains(*node))
            .collect();
        let datanode_count = self.datanodes.all().count() as u32;
        for replica in 0..self.context.settings.replication {
            if chosen.len() >= self.context.settings.replication as usize {
                break;
            }
            let next = match self.context.settings.placement {
                Placement::RoundRobin => {
                    let from = chosen.last().map_or(place % datanode_count.max(1), |last| {
                        u32::from(last.0 - self.first_datanode().0) + 1
                    });
                    self.round_robin(from, &candidates.without(&chosen))
                }
                _ => self.random_target(&chosen, &candidates, moment.bits(replica)),
            };
            chosen.extend(next);
        }
        debug_assert!(
            (1..chosen.len()).all(|index| !chosen[..index].contains(&chosen[index])),
            "the DataNodes of a pipeline are distinct"
        );
        chosen.into()
    }

    /// Returns the first candidate at or after the index `from`, wrapping around.
    fn round_robin(&self, from: u32, candidates: &NodeSet) -> Option<NodeId> {
        let datanode_count = self.datanodes.all().count() as u32;
        let first_id = self.first_datanode().0;
        let indices = (from..from + datanode_count).map(|index| index % datanode_count.max(1));
        indices
            .map(|index| NodeId(first_id + index as u16))
            .find(|node| candidates.contains(*node))
    }

    /// Chooses a random DataNode for the next replica. With rack-aware placement, the second
    /// replica goes to another rack, and the third joins the second.
    fn random_target(&self, holders: &[NodeId], candidates: &NodeSet, bits: u64) -> Option<NodeId> {
        let rack = |node: &NodeId| self.datanodes.rack(*node);
        // A reference node, and whether the target should share its rack.
        let preferred = match holders {
            _ if self.context.settings.placement != Placement::RackAware => None,
            [first, ..] if self.context.flawed(flaw::ONE_RACK) => Some((first, true)),
            [only] => Some((only, false)),
            [first, second, ..] if rack(first) == rack(second) => Some((first, false)),
            [_, second] => Some((second, true)),
            _ => None,
        };
        let candidates = candidates.without(holders);
        let preferred = preferred.map(|(node, inside)| {
            candidates.filter_range(&self.datanodes.rack_range(rack(node)), inside)
        });
        let target = preferred.and_then(|preferred| preferred.choose(bits));
        target.or_else(|| candidates.choose(bits))
    }

    /// Re-replicates under-replicated blocks, then blocks confined to one rack [5].
    pub(super) fn re_replicate(&mut self, now: i64, moment: &Moment, out: &mut Out<Hadoop>) {
        if !self.is_active() || self.safe_mode && !self.context.flawed(flaw::MENDS_AT_ONCE) {
            return;
        }
        let queue = self.replicas.under_replicated();
        for (position, &block) in (0..).zip(&queue) {
            let expected = self.replicas.count(block) + self.pending_targets(block).count();
            for replica in 0..self.target_replicas(block).saturating_sub(expected) as u32 {
                // Each choice uses its own random number: 16 are set aside for each block, starting
                // at 64.
                let Some(replication) =
                    self.next_replication(block, moment.bits(64 + position * 16 + replica))
                else {
                    break;
                };
                out.record_rule(rules::MEND, block_label(block));
                self.start_replication(replication, now, out);
            }
        }
        for (position, block) in (queue.len() as u32..).zip(self.single_rack_blocks()) {
            let bits = moment.bits(64 + position * 16);
            if let Some(from) = self.choose_source(block)
                && let Some(to) = self.in_another_rack(block, bits)
            {
                out.record_rule(rules::SPREAD, block_label(block));
                self.start_replication(PendingReplication { block, from, to }, now, out);
            }
        }
    }

    /// Orders a DataNode to copy a block, and sets a timeout after which the copy counts as failed.
    fn start_replication(&mut self, pending: PendingReplication, now: i64, out: &mut Out<Hadoop>) {
        let PendingReplication { block, from, to } = pending;
        debug_assert!(
            self.replicas.has(block, from) && !self.replicas.has(block, to),
            "a block is copied from a DataNode that has it to one that does not"
        );
        out.send(from, Msg::Replicate { block, to });
        self.replicas.pending.push(pending);
        // A copy is allowed five ack timeouts.
        let timeout = self.context.settings.ack.times(5);
        if !self.context.flawed(flaw::WAITS_FOR_EVER) {
            self.deadlines
                .set(now, timeout, NameNodeDeadline::Replication(block, to));
        }
    }

    /// Returns the targets of a block's pending replications.
    pub(super) fn pending_targets(&self, block: Block) -> impl Iterator<Item = NodeId> + '_ {
        let pending = self.replicas.pending.iter();
        pending
            .filter(move |replication| replication.block == block)
            .map(|replication| replication.to)
    }

    /// Returns the DataNodes whose replica of a block is not known to be corrupt.
    pub(super) fn intact_holders(&self, block: Block) -> impl Iterator<Item = NodeId> + '_ {
        let is_intact = move |node: &NodeId| !self.replicas.corrupt.contains(&(block, *node));
        self.replicas.holders(block).filter(is_intact)
    }

    /// Returns the least busy holder of an intact replica, or `None` if no holder is below its
    /// limit of concurrent copies.
    fn choose_source(&self, block: Block) -> Option<NodeId> {
        let streams = |node: NodeId| {
            let pending = self.replicas.pending.iter();
            pending
                .filter(|replication| replication.from == node)
                .count()
        };
        let holders = self.intact_holders(block).map(|node| (streams(node), node));
        let free = holders
            .filter(|(stream_count, _)| *stream_count < self.context.settings.streams as usize);
        free.min().map(|(_, node)| node)
    }

    /// Chooses the source and the target of a block's next re-replication, or returns `None` if
    /// either is unavailable.
    fn next_replication(&self, block: Block, bits: u64) -> Option<PendingReplication> {
        let from = self.choose_source(block)?;
        let holders: Vec<NodeId> = self
            .replicas
            .holders(block)
            .chain(self.pending_targets(block))
            .collect();
        let candidates = self.datanodes.live_nodes();
        let to = match self.context.settings.placement {
            Placement::RoundRobin => {
                let highest = holders.iter().max()?;
                let from = u32::from(highest.0 - self.first_datanode().0) + 1;
                self.round_robin(from, &candidates.without(&holders))
            }
            _ => (self.in_another_rack(block, bits))
                .or_else(|| self.random_target(&holders, candidates, bits)),
        };
        Some(PendingReplication {
            block,
            from,
            to: to?,
        })
    }

    /// Records replicas that a DataNode has reported. All of them are recorded before any
    /// re-replication is scheduled.
    pub(super) fn on_blocks_received(
        &mut self,
        node: NodeId,
        blocks: &[Block],
        moment: &Moment,
        out: &mut Out<Hadoop>,
    ) {
        let mut changed = false;
        for &block in blocks {
            let is_new = self.replicas.add(block, node);
            self.locality_version += u32::from(is_new);
            self.namespace.reserve_id(block);
            self.highest_reported = self.highest_reported.max(block);
            match self.namespace.state(block) {
                _ if !self.is_active() => {}
                BlockState::Deleted => self.delete_replica(block, node, out),
                BlockState::Complete if is_new => {
                    self.remove_excess(block, out);
                    changed = true;
                }
                BlockState::Complete | BlockState::UnderConstruction | BlockState::Unknown => {}
            }
        }
        if changed {
            self.re_replicate(moment.local(), moment, out);
        }
        if self.is_active() {
            self.check_safe_mode(moment.local(), out);
        } else if let Some(info) = self.datanodes.info_mut(node) {
            info.reported.extend(blocks);
        }
    }

    /// Deletes excess replicas: corrupt ones first, then from the rack with the most [5, 8].
    fn remove_excess(&mut self, block: Block, out: &mut Out<Hadoop>) {
        let wanted = self.context.settings.replication as usize;
        while self.replicas.count(block) > wanted {
            let corrupt = self.replicas.corrupt.iter().find(|(id, _)| *id == block);
            let Some(node) = corrupt
                .map(|(_, at)| *at)
                .or_else(|| self.excess_replica(block))
            else {
                break;
            };
            self.delete_replica(block, node, out);
        }
        self.check_replication(block);
    }

    fn delete_replica(&mut self, block: Block, node: NodeId, out: &mut Out<Hadoop>) {
        debug_assert!(
            self.namespace.state(block) == BlockState::Deleted
                || self.replicas.count(block) > self.context.settings.replication as usize,
            "only excess replicas of a block in use are deleted"
        );
        self.replicas.remove(block, node);
        self.replicas.corrupt.retain(|bad| *bad != (block, node));
        out.record_rule(rules::TOO_MANY, block_label(block));
        self.datanodes.schedule_delete(node, block);
        let sequence = self.deduplicator.next(node);
        out.send(node, Msg::Delete { block, sequence });
    }

    /// Handles the report of a corrupt replica, which is first replaced and then deleted [8].
    pub(super) fn on_bad_replica(
        &mut self,
        block: Block,
        at: NodeId,
        now: i64,
        moment: &Moment,
        out: &mut Out<Hadoop>,
    ) {
        if self.replicas.has(block, at) && !self.replicas.corrupt.contains(&(block, at)) {
            out.record_rule(rules::BAD, block_label(block));
            self.replicas.corrupt.push((block, at));
            self.check_replication(block);
            self.re_replicate(now, moment, out);
        }
    }

    /// Records whether a block is under-replicated or confined to one rack.
    pub(super) fn check_replication(&mut self, block: Block) {
        let wanted = self.target_replicas(block);
        self.replicas.update_priority(block, wanted);
        if wanted > 0 && self.only_rack(self.intact_holders(block)).is_some() {
            self.replicas.single_rack.insert(block.into())
        } else {
            self.replicas.single_rack.remove(&block.into())
        };
    }

    /// Returns the number of replicas to aim for, with one extra for each corrupt replica [8]. The
    /// target is 0 unless the block is complete.
    fn target_replicas(&self, block: Block) -> usize {
        let corrupt = self.replicas.corrupt.iter().filter(|(id, _)| *id == block);
        match self.namespace.state(block) {
            BlockState::Complete => self.context.settings.replication as usize + corrupt.count(),
            _ => 0,
        }
    }

    /// Updates replication for blocks whose state changed [5].
    pub(super) fn on_state_change(&mut self, blocks: &[Block], out: &mut Out<Hadoop>) {
        for block in blocks {
            self.check_replication(*block);
            match self.namespace.state(*block) {
                BlockState::Deleted => {
                    let holders: Vec<NodeId> = self.replicas.holders(*block).collect();
                    holders
                        .into_iter()
                        .for_each(|node| self.delete_replica(*block, node, out));
                }
                BlockState::Complete => self.remove_excess(*block, out),
                BlockState::UnderConstruction | BlockState::Unknown => {}
            }
        }
    }

    fn first_datanode(&self) -> NodeId {
        NodeId(
            self.context
                .membership
                .nodes_of(super::super::DATANODES)
                .start,
        )
    }
}
