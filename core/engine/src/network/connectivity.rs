//! Works out which nodes the active faults leave connected.
//!
//! The checks of liveness need this, because a protocol promises progress only while enough of its
//! nodes can communicate.

use super::{LinkRule, Network, QueueAt};
use crate::primitives::node::NodeId;

impl Network {
    /// Returns whether two nodes can exchange packets in both directions without any fault
    /// affecting them.
    pub(crate) fn connects(&self, one: NodeId, other: NodeId) -> bool {
        let is_intact = |from, to| {
            !self.silent(from)
                && !self
                    .queues
                    .iter()
                    .any(|queue| queue.is_at(from, QueueAt::Egress))
                && !self
                    .partitions
                    .iter()
                    .any(|partition| partition.separates(from, to))
                && !self.rules.iter().any(|rule| rule.joins(from, to))
        };
        self.fault_free || one == other || is_intact(one, other) && is_intact(other, one)
    }

    /// Returns whether clocks, machines, queues and the load are as they would be without faults.
    pub(crate) const fn has_normal_timing(&self) -> bool {
        self.queues.is_empty()
            && self.pauses.is_empty()
            && self.drifts.is_empty()
            && self.cpu_slowdowns.is_empty()
            && self.load_spikes.is_empty()
    }

    /// Like [`Self::quiet`], but ignores silent nodes.
    pub(crate) const fn is_quiet_but_for_silence(&self) -> bool {
        self.rules.is_empty()
            && self.partitions.is_empty()
            && self.has_normal_timing()
            && self.random_crashes.is_empty()
    }

    /// Looks for a closed group among the first `count` nodes.
    ///
    /// The members of a closed group are all connected to each other, and hear nothing from the
    /// other nodes, as if those had crashed. If a majority forms such a group, that group is found.
    pub(crate) fn closed_group(&self, count: u16) -> Option<Vec<NodeId>> {
        let all = || (0..count).map(NodeId);
        // Boyer and Moore's majority vote finds a member of the majority, if there is a majority.
        let (member, _) = all().fold((NodeId(0), 0), |(member, lead), node| match lead {
            0 => (node, 1),
            _ if self.connects(member, node) => (member, lead + 1),
            _ => (member, lead - 1),
        });
        let is_inside = |node: &NodeId| self.connects(member, *node);
        let group = Vec::from_iter(all().filter(is_inside));
        // Each member must be connected to all other members, and hear nothing from any other node.
        let is_closed = |node: NodeId| {
            all().all(|other| {
                if is_inside(&other) {
                    self.connects(node, other)
                } else {
                    self.blocks(other, node)
                }
            })
        };
        // Of neighbouring nodes that no fault tells apart, only the first needs to be checked.
        let mut alike_runs = group.chunk_by(|one, other| self.treats_alike(*one, *other));
        alike_runs.all(|alike| is_closed(alike[0])).then_some(group)
    }

    /// Returns whether no packet of any kind gets from one node to another.
    fn blocks(&self, from: NodeId, to: NodeId) -> bool {
        self.silent(from) || self.stops_every_kind(from, to)
    }

    /// Like [`Self::severed`], but returns `false` for a link that still carries some kinds of
    /// message.
    pub(crate) fn is_link_down(&self, from: NodeId, to: NodeId) -> bool {
        !self.spares(from, to) && self.stops_every_kind(from, to)
    }

    /// Returns whether a partition or a link rule stops all kinds of message on a link.
    fn stops_every_kind(&self, from: NodeId, to: NodeId) -> bool {
        (self.partitions.iter()).any(|partition| partition.separates(from, to))
            || self.rules.iter().any(|rule| rule.takes_down(from, to))
    }

    /// Returns whether no partition and no link rule tells two nodes apart.
    fn treats_alike(&self, one: NodeId, other: NodeId) -> bool {
        let names = |rule: &LinkRule, node| rule.from == Some(node) || rule.to == Some(node);
        (self.partitions.iter()).all(|partition| partition.side(one) == partition.side(other))
            && !(self.rules.iter()).any(|rule| names(rule, one) || names(rule, other))
    }
}
