//! Makes a node Byzantine, and creates the twins with which it equivocates.
//!
//! To equivocate is to tell different nodes conflicting things. The simulator achieves this without
//! knowing the protocol: it runs several correct copies of the node, called *twins*, under the same
//! identity. The other nodes are divided into groups, and each twin talks to one group. Every
//! twin's messages are valid, but the twins' states can diverge.

use crate::base::time::Time;
use crate::fault::behaviours::SPLIT_CLIENTS;
use crate::model::parameter::Args;
use crate::model::protocol::NodeId;
use crate::network::ByzantinePlan;
use crate::simulation::item::Item;
use crate::simulation::nodes::Nodes;
use crate::simulation::nodes::timers::Timer;
use crate::simulation::run::{EQUIVOCATOR, NO_GROUP, Run};
use crate::trace::{EventId, NO_CAUSE};
use std::rc::Rc;

impl Run {
    /// Puts a node under a Byzantine plan, which replaces any earlier plan.
    pub(super) fn corrupt(
        &mut self,
        nodes: &mut dyn Nodes,
        node: NodeId,
        plan: ByzantinePlan,
        args: &Args,
    ) {
        // The twins of an earlier plan end here. Twin 0, the node itself, goes on.
        self.requeue_deferred(node);
        self.state.live -= self.state.timers.stop_all(node, 1);
        let twins = match &plan.groups {
            Some(wanted) => self.form_groups(node, wanted, args),
            None => 1,
        };
        nodes.corrupt(node, args, twins);
        for twin in 1..twins {
            self.copy_timers(nodes, node, twin);
        }
        if let Some(disruption_period) = plan.disruption_period {
            self.schedule(self.state.now + disruption_period, Item::FireEarly(node));
        }
        self.state.change(node, |state| {
            state.twins = twins;
            state.byzantine = Some(Rc::new(plan));
        });
        self.state.monitor.mark_faulty(node);
    }

    /// Starts the user's program that a running node has been given on turning Byzantine. If the
    /// node keeps its old program, that program ignores the second start.
    pub(super) fn start_byzantine_program(
        &mut self,
        nodes: &mut dyn Nodes,
        node: NodeId,
        event: EventId,
    ) {
        let is_running = self.state.now > Time::ZERO && self.state.nodes[node.index()].up;
        if is_running && self.scenario.spec.is_programmable() {
            self.start_by(nodes, node, event);
        }
    }

    /// Divides the nodes among the twins of an equivocating node, and returns how many twins that
    /// node needs.
    fn form_groups(&mut self, node: NodeId, wanted: &[Vec<NodeId>], args: &Args) -> u8 {
        let mut groups = self.assign_groups(node, wanted);
        let servers = usize::from(self.scenario.servers());
        let splits_clients = args.flag(SPLIT_CLIENTS) && self.scenario.clients() > 1;
        // If the clients are split, they get their groups below, so only the servers' groups count
        // here.
        let counted_nodes = if splits_clients {
            servers
        } else {
            groups.len()
        };
        // The values from `EQUIVOCATOR` upwards are markers, and not groups.
        let in_use = groups[..counted_nodes]
            .iter()
            .filter(|&&group| group < EQUIVOCATOR);
        let twins = in_use.max().map_or(1, |highest_group| highest_group + 1);
        if splits_clients {
            let clients = &mut groups[servers..self.scenario.total_nodes().into()];
            for (index, group) in clients.iter_mut().enumerate() {
                *group = index as u8 % twins;
            }
        }
        self.state.groups = Some(groups.into());
        twins
    }

    /// Gives a new twin a copy of each of the node's running timers, because the twin starts as a
    /// copy of the node.
    fn copy_timers(&mut self, nodes: &mut dyn Nodes, node: NodeId, twin: u8) {
        for original in nodes.running_timers(node) {
            let timer = *self.state.timers.get(original);
            let copy = self.state.timers.add(Timer {
                twin,
                cause: NO_CAUSE,
                ..timer
            });
            nodes.timer_copied((node, twin), original, copy);
            // The timer of a paused node may be overdue.
            self.schedule(timer.due.max(self.state.now), Item::Expire(copy));
        }
    }

    /// Returns the group of each node, where equivocating nodes tell each group different things.
    ///
    /// All equivocating nodes share one grouping. This is the `wanted` grouping of the first such
    /// node, or else two halves of the other servers.
    ///
    /// The halves are computed again as long as nodes turn Byzantine at the same instant. Nodes
    /// that turn Byzantine later use the halves as they are. Future actions are not consulted,
    /// because an interactive run and its recording must split the nodes in the same way.
    fn assign_groups(&mut self, node: NodeId, wanted: &[Vec<NodeId>]) -> Vec<u8> {
        let existing = self.state.groups.take();
        let is_first = existing.is_none();
        let mut groups = match existing {
            Some(existing) => existing.to_vec(),
            None => vec![NO_GROUP; self.state.nodes.len()],
        };
        groups[node.index()] = EQUIVOCATOR;
        if is_first && !wanted.is_empty() {
            for (group, members) in wanted.iter().enumerate() {
                for member in members.iter().filter(|member| **member != node) {
                    groups[member.index()] = group as u8;
                }
            }
        } else if is_first || self.state.halved == Some(self.state.now) {
            self.state.halved = Some(self.state.now);
            halve(&mut groups[..usize::from(self.scenario.servers())]);
        }
        groups
    }
}

/// Splits all but the equivocating nodes into two groups.
fn halve(groups: &mut [u8]) {
    let is_honest = |group: &&mut u8| **group != EQUIVOCATOR;
    let half = groups.iter_mut().filter(is_honest).count().div_ceil(2);
    for (index, group) in groups.iter_mut().filter(is_honest).enumerate() {
        *group = u8::from(index >= half);
    }
}
