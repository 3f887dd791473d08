//! A map task, which reads the nearest replica of its block and keeps its output locally [21].
//!
//! The task prefers an intact replica on its own DataNode. Otherwise it asks the other holders one
//! by one, starting in its own rack, and moves on after a timeout or a bad checksum. The attempt
//! fails when no replica is left.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/hadoop.md`.

use super::super::content::Content;
use super::super::message::Nodes;
use super::super::names::{Attempt, Block, task_label};
use super::super::{Hadoop, Msg, rules};
use super::reads::Read;
use super::{DataNode, DataNodeDeadline, TASK_STEPS};
use crate::namenode::datanodes::rack;
use quorumscope_engine::base::sorted::ascending;
use quorumscope_engine::model::protocol::{NodeId, Out};
use quorumscope_engine::trace::annotation::Annotation;
use std::rc::Rc;

/// A running map attempt.
#[derive(Clone, Debug)]
pub(in super::super) struct MapTask {
    pub(in super::super) attempt: Attempt,
    namenode: NodeId,
    pub(in super::super) block: Block,
    /// The replicas not yet tried, nearest last.
    untried: Vec<NodeId>,
    /// The DataNode being read from, and the deadline.
    pub(in super::super) pending_read: Option<(NodeId, i64)>,
    content: Option<Rc<Content>>,
    pub(in super::super) tenths: u8,
    pub(super) work_id: u32,
}

impl DataNode {
    pub(super) fn start_map(
        &mut self,
        namenode: NodeId,
        attempt: Attempt,
        block: Block,
        holders: &Nodes,
        now: i64,
        out: &mut Out<Hadoop>,
    ) {
        self.maps.push(MapTask {
            attempt,
            namenode,
            block,
            untried: self.by_distance(holders),
            pending_read: None,
            content: None,
            tenths: 0,
            work_id: 0,
        });
        out.note(Annotation::Began(attempt.to_task()));
        let index = self.maps.len() - 1;
        match self.disk.get(block).map(Rc::clone) {
            Some(local) if local.is_intact() => {
                self.start_counting(index, self.context.id(), local, out);
            }
            local => {
                let at = self.context.id();
                if local.is_some() {
                    out.send(namenode, Msg::ReportBadBlocks { block, at });
                }
                self.read_next_replica(index, now, out);
            }
        }
    }

    /// Returns the other holders of a block, in descending order of distance and then of node ID,
    /// so that `pop` yields the nearest [8].
    fn by_distance(&self, holders: &Nodes) -> Vec<NodeId> {
        let datanodes = self.context.membership.nodes_of(super::super::DATANODES);
        let racks = self.context.settings.racks;
        let rack = |node: NodeId| rack(node.0 - datanodes.start, datanodes.len() as u32, racks);
        let own_rack = rack(self.context.id());
        let untried = holders.iter().filter(|node| **node != self.context.id());
        // The low 16 bits hold the node ID, and the bit above them marks another rack.
        let distance_key =
            |node: &NodeId| u64::from(rack(*node) != own_rack) << 16 | u64::from(node.0);
        let nearest_first = ascending(untried.map(distance_key)).into_iter();
        nearest_first
            .rev()
            .map(|node| NodeId(node as u16))
            .collect()
    }

    /// Requests the block from the next replica, or fails the attempt if none is left.
    fn read_next_replica(&mut self, index: usize, now: i64, out: &mut Out<Hadoop>) {
        let map = &mut self.maps[index];
        let attempt = map.attempt;
        let block = map.block;
        if let Some((_, deadline)) = map.pending_read.take() {
            self.deadlines
                .cancel(deadline, DataNodeDeadline::Read(attempt));
        }
        let Some(next) = map.untried.pop() else {
            out.record_rule(rules::NO_BLOCK, task_label(attempt.task));
            out.send(map.namenode, Msg::MapFailed { attempt });
            out.note(Annotation::Ended(attempt.to_task(), false));
            self.maps.remove(index);
            return;
        };
        let deadline = self.deadlines.set(
            now,
            self.context.settings.fetch,
            DataNodeDeadline::Read(attempt),
        );
        map.pending_read = Some((next, deadline));
        out.send(next, Msg::Read { block });
    }

    /// Tries the next replica if the map still has no input.
    pub(super) fn on_read_timeout(&mut self, attempt: Attempt, now: i64, out: &mut Out<Hadoop>) {
        let index = self.maps.iter().position(|map| map.attempt == attempt);
        if let Some(index) = index.filter(|index| self.maps[*index].content.is_none()) {
            self.read_next_replica(index, now, out);
        }
    }

    /// Hands a received input block to the maps that requested it from `from`. A corrupted replica
    /// is reported, and the next replica is tried.
    pub(super) fn on_data(
        &mut self,
        from: NodeId,
        block: Block,
        content: &Rc<Content>,
        now: i64,
        out: &mut Out<Hadoop>,
    ) {
        let awaits_block = |map: &MapTask| {
            map.block == block && map.pending_read.is_some_and(|(node, _)| node == from)
        };
        while let Some(index) = self.maps.iter().position(awaits_block) {
            if content.is_intact() {
                let map = &mut self.maps[index];
                if let Some((_, deadline)) = map.pending_read.take() {
                    self.deadlines
                        .cancel(deadline, DataNodeDeadline::Read(map.attempt));
                }
                self.start_counting(index, from, Rc::clone(content), out);
            } else {
                let namenode = self.maps[index].namenode;
                out.send(namenode, Msg::ReportBadBlocks { block, at: from });
                self.read_next_replica(index, now, out);
            }
        }
    }

    /// Starts the computation of the map at `index` on the block that it has read from `from`.
    fn start_counting(
        &mut self,
        index: usize,
        from: NodeId,
        content: Rc<Content>,
        out: &mut Out<Hadoop>,
    ) {
        let attempt = self.maps[index].attempt;
        self.record(|_| {
            let words = content.tally();
            Read {
                attempt,
                map: attempt.task,
                from,
                sums: words.clone(),
                words,
            }
        });
        let work_id = self.start_task_step(self.context.settings.map, 0, out);
        let map = &mut self.maps[index];
        map.content = Some(content);
        map.work_id = work_id;
    }

    /// Completes one step of a map. After the last, the output is stored locally for the shuffle.
    pub(super) fn advance_map(&mut self, index: usize, out: &mut Out<Hadoop>) {
        self.maps[index].tenths += 1;
        let tenths = self.maps[index].tenths;
        if tenths < TASK_STEPS {
            self.maps[index].work_id = self.start_task_step(self.context.settings.map, tenths, out);
            return;
        }
        let map = self.maps.remove(index);
        let attempt = map.attempt;
        if let Some(content) = map.content {
            let outputs = Rc::make_mut(&mut self.outputs);
            outputs.insert((attempt.job, attempt.task), content);
        }
        self.tasks += 1;
        // A map has no output block, so the block ID is a placeholder.
        Rc::make_mut(&mut self.done).push((attempt, 0));
        out.record_rule(rules::MAPPED, task_label(attempt.task));
        out.note(Annotation::Ended(attempt.to_task(), true));
        out.send(map.namenode, Msg::MapDone { attempt });
    }
}
