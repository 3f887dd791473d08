//! The NameNode's view of the DataNodes: liveness, task slots and assigned attempts [4].
//!
//! Each record holds what the NameNode believes about one DataNode. Messages can be lost, so every
//! heartbeat is compared with the record to find missing attempts and ignored deletions. The sets
//! of live DataNodes and of free slots are updated along with the records, so placement and
//! scheduling need not scan the cluster.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/hadoop.md`.

use super::super::names::{Attempt, Block, Job};
use super::node_set::NodeSet;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::primitives::membership::Membership;
use std::collections::BTreeSet;
use std::ops::Range;
use std::rc::Rc;

/// An attempt is lost once this many consecutive heartbeats omit it [4].
const MAX_MISSES: u8 = 2;

/// What the NameNode has learnt from the attempts that a DataNode's heartbeats omitted [4].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Omissions {
    #[default]
    None,
    /// The NameNode has given up an omitted attempt as lost.
    TakenAsLost,
    /// A heartbeat then listed an attempt that was given up, so omissions prove no loss.
    OnlyLate,
}

/// The NameNode's record of one DataNode.
#[derive(Clone, Debug, Default)]
pub(in super::super) struct DataNodeInfo {
    pub(in super::super) live: bool,
    /// How many times the DataNode had started when it registered.
    pub(in super::super) incarnation: u32,
    /// The time of the DataNode's last message, on the NameNode's clock.
    pub(in super::super) last_seen: i64,
    /// The sequence number of the DataNode's last heartbeat.
    last_heartbeat: u32,
    /// The running attempts, each with the number of consecutive heartbeats that omitted it.
    attempts: Vec<(Attempt, u8)>,
    /// The completed maps whose output the DataNode stores, each with the number of consecutive
    /// heartbeats that omitted that map.
    map_outputs: Rc<Vec<(Attempt, u8)>>,
    pub(super) omissions: Omissions,
    /// The DataNode's last block report.
    blocks: Option<Rc<[Block]>>,
    /// At a standby: the blocks that the DataNode has announced since its last block report. The
    /// active NameNode may have ordered their deletion meanwhile.
    pub(super) reported: Vec<Block>,
    /// Pending deletions, each with the number of heartbeats that still listed the block.
    pending_deletes: Vec<(Block, u8)>,
    /// The `locality_version` at which no pending task was local to this DataNode.
    pub(super) no_local_task_at: Option<u32>,
}

impl DataNodeInfo {
    pub(in super::super) fn is_running(&self, attempt: &Attempt) -> bool {
        self.attempts.iter().any(|(run, _)| run == attempt)
    }

    /// Returns the number of running attempts.
    pub(in super::super) const fn running(&self) -> usize {
        self.attempts.len()
    }

    /// Returns the running attempts, and the completed maps whose output the DataNode stores.
    pub(in super::super) fn all_attempts(&self) -> impl Iterator<Item = Attempt> + '_ {
        let all = self.attempts.iter().chain(self.map_outputs.iter());
        all.map(|(attempt, _)| *attempt)
    }
}

/// The records of all DataNodes.
#[derive(Clone, Debug)]
pub(in super::super) struct DataNodes {
    first: u16,
    /// The rack of each DataNode [3].
    racks: Rc<[u32]>,
    slots: usize,
    /// Whether maps and reduces share their slots, which is an injected bug [20].
    shared_slots: bool,
    infos: Vec<DataNodeInfo>,
    /// The live DataNodes.
    live_nodes: NodeSet,
    /// The DataNodes with a free map slot, and those with a free reduce slot.
    free: [BTreeSet<u64>; 2],
}

impl DataNodes {
    /// Creates a record for each DataNode. With `registered`, all DataNodes start out live.
    pub(in super::super) fn new(
        membership: &Membership,
        racks: u32,
        slots: u32,
        shared_slots: bool,
        registered: bool,
    ) -> Self {
        let nodes = membership.nodes_of(super::super::DATANODES);
        let count = nodes.len() as u16;
        let racks = (0..count).map(|index| rack(index, count.into(), racks));
        let mut datanodes = Self {
            first: nodes.start,
            racks: racks.collect(),
            slots: slots as usize,
            shared_slots,
            infos: vec![DataNodeInfo::default(); nodes.len()],
            live_nodes: NodeSet::empty(&nodes),
            free: Default::default(),
        };
        if registered {
            nodes
                .map(NodeId)
                .for_each(|node| datanodes.register(node, 1, 0));
        }
        datanodes
    }

    pub(in super::super) fn all(&self) -> impl Iterator<Item = NodeId> + use<> {
        let first = self.first;
        (first..first + self.infos.len() as u16).map(NodeId)
    }

    fn index_of(&self, node: NodeId) -> Option<usize> {
        let index = usize::from(node.0.checked_sub(self.first)?);
        (index < self.infos.len()).then_some(index)
    }

    pub(in super::super) fn info(&self, node: NodeId) -> Option<&DataNodeInfo> {
        self.infos.get(self.index_of(node)?)
    }

    pub(in super::super) fn is_live(&self, node: NodeId) -> bool {
        self.info(node).is_some_and(|info| info.live)
    }

    pub(super) const fn live_nodes(&self) -> &NodeSet {
        &self.live_nodes
    }

    pub(in super::super) fn live_count(&self) -> usize {
        self.infos.iter().filter(|info| info.live).count()
    }

    /// Returns a DataNode's rack [3]. Any other node is treated as being in rack 0.
    pub(in super::super) fn rack(&self, node: NodeId) -> u32 {
        self.racks[self.index_of(node).unwrap_or(0)]
    }

    /// Returns the indexes of a rack's DataNodes, which are contiguous.
    pub(in super::super) fn rack_range(&self, rack: u32) -> Range<usize> {
        let before = |rack| self.racks.partition_point(|other| *other < rack);
        before(rack)..before(rack + 1)
    }

    /// Records contact with a DataNode; returns whether it counts as live [6].
    pub(in super::super) fn record_contact(&mut self, node: NodeId, now: i64) -> bool {
        let index = self.index_of(node);
        let info = index.and_then(|index| self.infos.get_mut(index));
        info.is_some_and(|info| {
            info.last_seen = now;
            info.live
        })
    }

    pub(super) fn info_mut(&mut self, node: NodeId) -> Option<&mut DataNodeInfo> {
        let index = self.index_of(node)?;
        self.infos.get_mut(index)
    }

    /// Stores a DataNode's block report, and returns the blocks added and removed since the last.
    pub(in super::super) fn diff_blocks(
        &mut self,
        node: NodeId,
        blocks: &Rc<[Block]>,
    ) -> (Vec<Block>, Vec<Block>) {
        let Some(info) = self.info_mut(node) else {
            return (Vec::new(), Vec::new());
        };
        let previous = info.blocks.replace(Rc::clone(blocks)).unwrap_or_default();
        if Rc::ptr_eq(&previous, blocks) {
            return (Vec::new(), Vec::new());
        }
        // Both lists are sorted and new blocks usually come last, so skip the common prefix.
        let prefix = previous
            .iter()
            .zip(&**blocks)
            .take_while(|(one, other)| one == other);
        let prefix = prefix.count();
        let is_new = |block: &&Block| previous[prefix..].binary_search(block).is_err();
        let mut missing = std::mem::take(&mut info.reported);
        missing.extend(&previous[prefix..]);
        missing.retain(|block| blocks.binary_search(block).is_err());
        (
            blocks[prefix..].iter().filter(is_new).copied().collect(),
            missing,
        )
    }

    /// Records a pending deletion.
    pub(in super::super) fn schedule_delete(&mut self, node: NodeId, block: Block) {
        if let Some(info) = self.info_mut(node) {
            info.pending_deletes.push((block, 0));
        }
    }

    pub(in super::super) fn is_deleting(&self, node: NodeId, block: Block) -> bool {
        let info = self.info(node);
        info.is_some_and(|info| {
            info.pending_deletes
                .iter()
                .any(|(pending, _)| *pending == block)
        })
    }

    /// Cancels a pending deletion, because the block was stored again.
    pub(in super::super) fn cancel_delete(&mut self, node: NodeId, block: Block) {
        if let Some(info) = self.info_mut(node) {
            info.pending_deletes
                .retain(|(pending, _)| *pending != block);
        }
    }

    /// Returns the deletions to resend, because several heartbeats have still listed their blocks.
    /// A deletion is forgotten once its block is missing from `blocks`.
    pub(in super::super) fn overdue_deletes(
        &mut self,
        node: NodeId,
        blocks: &[Block],
    ) -> Vec<Block> {
        let Some(info) = self.info_mut(node) else {
            return Vec::new();
        };
        info.pending_deletes
            .retain(|(block, _)| blocks.binary_search(block).is_ok());
        let mut overdue = Vec::new();
        for (block, heartbeats) in &mut info.pending_deletes {
            *heartbeats = (*heartbeats + 1) % MAX_MISSES;
            if *heartbeats == 0 {
                overdue.push(*block);
            }
        }
        overdue
    }

    /// Records a heartbeat's sequence number; returns false if it is stale.
    pub(in super::super) fn accept_heartbeat(&mut self, node: NodeId, sequence: u32) -> bool {
        let index = self.index_of(node);
        let info = index.and_then(|index| self.infos.get_mut(index));
        info.is_some_and(|info| {
            let newer = sequence > info.last_heartbeat;
            info.last_heartbeat = info.last_heartbeat.max(sequence);
            newer
        })
    }

    /// Marks a DataNode as live, with a fresh record.
    pub(in super::super) fn register(&mut self, node: NodeId, incarnation: u32, now: i64) {
        if let Some(index) = self.index_of(node) {
            self.infos[index] = DataNodeInfo {
                live: true,
                incarnation,
                last_seen: now,
                ..DataNodeInfo::default()
            };
            self.update(node);
        }
    }

    /// Marks a DataNode as dead, and clears its record.
    pub(in super::super) fn mark_dead(&mut self, node: NodeId) {
        if let Some(index) = self.index_of(node) {
            self.infos[index] = DataNodeInfo::default();
            self.update(node);
        }
    }

    /// Records a launched attempt, which takes a slot.
    pub(in super::super) fn add_attempt(&mut self, node: NodeId, attempt: Attempt) {
        if let Some(index) = self.index_of(node) {
            debug_assert!(
                self.has_free_slot(node, attempt.reduce),
                "an attempt needs a free slot on a live DataNode"
            );
            self.infos[index].attempts.push((attempt, 0));
            self.update(node);
        }
    }

    /// Forgets an attempt and its output.
    pub(in super::super) fn remove_attempt(&mut self, node: NodeId, attempt: Attempt) {
        if let Some(index) = self.index_of(node) {
            let info = &mut self.infos[index];
            info.attempts.retain(|(run, _)| *run != attempt);
            if info
                .map_outputs
                .iter()
                .any(|(output, _)| *output == attempt)
            {
                Rc::make_mut(&mut info.map_outputs).retain(|(output, _)| *output != attempt);
            }
            self.update(node);
        }
    }

    /// Records that a DataNode stores a map's output [21].
    pub(in super::super) fn add_map_output(&mut self, node: NodeId, attempt: Attempt) {
        if let Some(index) = self.index_of(node) {
            Rc::make_mut(&mut self.infos[index].map_outputs).push((attempt, 0));
        }
    }

    /// Forgets the map outputs of a finished job.
    pub(in super::super) fn forget_job(&mut self, job: Job) {
        for info in &mut self.infos {
            if info
                .map_outputs
                .iter()
                .any(|(attempt, _)| attempt.job == job)
            {
                Rc::make_mut(&mut info.map_outputs).retain(|(attempt, _)| attempt.job != job);
            }
        }
    }

    /// Returns the attempts that too many consecutive heartbeats have omitted [4].
    pub(in super::super) fn missing_attempts(
        &mut self,
        node: NodeId,
        mut is_reported: impl FnMut(&Attempt) -> bool,
    ) -> Vec<Attempt> {
        let Some(index) = self.index_of(node) else {
            return Vec::new();
        };
        let info = &mut self.infos[index];
        let mut missing = Vec::new();
        // This closure returns an attempt's new count of misses. The count starts again once the
        // attempt is reported as missing.
        let mut update = |attempt: &Attempt, missed: u8| {
            let missed = if is_reported(attempt) { 0 } else { missed + 1 };
            missing.extend((missed >= MAX_MISSES).then_some(*attempt));
            missed % MAX_MISSES
        };
        for (attempt, missed) in &mut info.attempts {
            *missed = update(attempt, *missed);
        }
        for index in 0..info.map_outputs.len() {
            let (attempt, missed_before) = info.map_outputs[index];
            let missed = update(&attempt, missed_before);
            // Avoid copying the shared list if nothing has changed.
            if missed != missed_before {
                Rc::make_mut(&mut info.map_outputs)[index].1 = missed;
            }
        }
        missing
    }

    /// Returns the attempts that the NameNode believes to be running on a DataNode.
    pub(super) fn assigned(&self, node: NodeId) -> impl Iterator<Item = Attempt> {
        let runs = self.info(node).into_iter().flat_map(|info| &info.attempts);
        runs.map(|(attempt, _)| *attempt)
    }

    /// Updates the sets of live DataNodes and of free slots.
    fn update(&mut self, node: NodeId) {
        self.live_nodes.set(node, self.is_live(node));
        for reduce in [false, true] {
            if self.has_free_slot(node, reduce) {
                self.free[usize::from(reduce)].insert(node.0.into())
            } else {
                self.free[usize::from(reduce)].remove(&node.0.into())
            };
        }
    }

    fn has_free_slot(&self, node: NodeId, reduce: bool) -> bool {
        let Some(info) = self.info(node).filter(|info| info.live) else {
            return false;
        };
        let uses_slot = |(run, _): &&(Attempt, u8)| self.shared_slots || run.reduce == reduce;
        info.attempts.iter().filter(uses_slot).count() < self.slots
    }

    /// Returns the first DataNode at or after `from` that has a free reduce slot, or a free map
    /// slot if `reduce` is false [20].
    pub(in super::super) fn next_free(&self, from: NodeId, reduce: bool) -> Option<NodeId> {
        let mut free = self.free[usize::from(reduce)].range(u64::from(from.0)..);
        free.next().map(|node| NodeId(*node as u16))
    }

    pub(in super::super) fn is_free(&self, node: NodeId, reduce: bool) -> bool {
        self.free[usize::from(reduce)].contains(&node.0.into())
    }
}

/// Returns the rack of DataNode `index`, when `count` DataNodes are divided into `racks` contiguous
/// ranges [3].
pub(in super::super) fn rack(index: u16, count: u32, racks: u32) -> u32 {
    u32::from(index) * racks / count.max(1)
}
