//! Resolves the symbolic nodes in a script action, such as `leader`, to node IDs.
//!
//! A script can say "crash the leader" without knowing which node will lead at that time. Such a
//! reference is resolved, or *bound*, when the action begins. The parser could not check these
//! nodes, so its checks are repeated here. An action whose references cannot be resolved gets a
//! warning and does nothing.

use crate::fault::NodeArgument::{self, Fixed, Reference};
use crate::fault::reference::{follower_index, lists, refers};
use crate::fault::{FaultInjection, NodeReference, names};
use crate::model::parameter::{ParameterType, Value};
use crate::model::protocol::NodeId;
use crate::primitives::membership::NodeFilter;
use crate::simulation::nodes::Nodes;
use crate::simulation::run::Run;
use crate::trace::event_log::ActionWarning;

impl Run {
    /// Returns the running node that leads in the latest round. Several nodes may believe that they
    /// lead, in different rounds.
    pub(super) fn leader(&self, nodes: &dyn Nodes) -> Option<NodeId> {
        let summaries = self.running().map(|node| (node, nodes.summary(node)));
        let leaders = summaries.filter(|(_, summary)| summary.leads);
        let leader = leaders.max_by_key(|(_, summary)| summary.round);
        leader.map(|(node, _)| node)
    }

    /// Returns the servers that are up.
    fn running(&self) -> impl Iterator<Item = NodeId> {
        let servers = (0..self.scenario.servers()).map(NodeId);
        servers.filter(|node| self.state.nodes[node.index()].up)
    }

    /// Returns the action with references such as `leader` replaced by node IDs, or the reason why
    /// the action cannot run now.
    pub(super) fn bound(
        &self,
        nodes: &dyn Nodes,
        written: &FaultInjection,
    ) -> Result<FaultInjection, ActionWarning> {
        let mut action = written.clone();
        for (parameter, value) in written.args.0.iter().filter(|(_, value)| refers(value)) {
            // A single node and a single list are resolved as groups too, and then converted back.
            let mut groups = self.resolve(nodes, &lists(value))?;
            let value = match value {
                Value::Node(_) => Value::Node(groups[0][0]),
                Value::Nodes(_) => Value::Nodes(groups.remove(0)),
                _ => Value::Groups(groups),
            };
            action.bind(parameter, value);
        }
        // The parser has checked the nodes that were given by number, but could not check these.
        if action.is_bound() && !self.accepts(&action) {
            return Err(ActionWarning::WrongNode);
        }
        if self.slows_idle_cpu(&action) {
            return Err(ActionWarning::NoWork);
        }
        Ok(action)
    }

    /// Returns whether the action slows the processor of a node that never uses its processor.
    fn slows_idle_cpu(&self, action: &FaultInjection) -> bool {
        let is_idle = |node| !self.scenario.uses_cpu(node);
        action.fault.name == names::WEAKEN && action.args.node("node").is_some_and(is_idle)
    }

    /// Resolves node lists to IDs, keeping each node once. If several entries name a node, a
    /// single-node reference wins over an explicit ID, and an ID over [`NodeReference::Followers`].
    fn resolve(
        &self,
        nodes: &dyn Nodes,
        written: &[&[NodeId]],
    ) -> Result<Vec<Vec<NodeId>>, ActionWarning> {
        let rank = |entry: NodeId| match NodeArgument::decode(entry) {
            Reference(NodeReference::Followers) => 2,
            Fixed(_) => 1,
            Reference(_) => 0,
        };
        // For each node, the entry of the lowest rank that names it.
        let mut named_by = vec![None; self.state.nodes.len()];
        for &entry in written.iter().copied().flatten() {
            for node in self.referents(nodes, entry)? {
                let winner_so_far = &mut named_by[node.index()];
                if winner_so_far.is_none_or(|other| rank(entry) < rank(other)) {
                    *winner_so_far = Some(entry);
                }
            }
        }
        // Replace each entry with the nodes that it has won.
        let mut groups = Vec::new();
        for list in written {
            let mut group = Vec::new();
            for &entry in *list {
                let winners = (0..).map(NodeId).zip(&named_by);
                let won = winners.filter(|(_, winner)| **winner == Some(entry));
                group.extend(won.map(|(node, _)| node));
            }
            groups.push(group);
        }
        Ok(groups)
    }

    /// Returns the nodes that an ID or a reference such as `leader` currently denotes. The list is
    /// never empty.
    fn referents(&self, nodes: &dyn Nodes, entry: NodeId) -> Result<Vec<NodeId>, ActionWarning> {
        if let Some(index) = follower_index(entry) {
            let followers = self.followers(nodes)?;
            let follower = followers.get(index).ok_or(ActionWarning::NoFollower)?;
            return Ok(vec![*follower]);
        }
        let node = match NodeArgument::decode(entry) {
            Fixed(node) => Ok(node),
            Reference(NodeReference::Leader) => self.leader(nodes).ok_or(ActionWarning::NoLeader),
            Reference(NodeReference::Follower) => {
                let follower = self.running().find(|node| !nodes.summary(*node).leads);
                follower.ok_or(ActionWarning::NoFollower)
            }
            Reference(NodeReference::Crashed) => {
                let states = (0..).map(NodeId).zip(&self.state.nodes);
                let down = states.filter(|(_, state)| !state.up);
                // The number of the crash's event orders the crashes of one instant.
                let last_crashed = down.max_by_key(|(_, state)| (state.down_since, state.crashed));
                last_crashed
                    .map(|(node, _)| node)
                    .ok_or(ActionWarning::NoneCrashed)
            }
            Reference(NodeReference::Followers) => return self.followers(nodes),
        };
        node.map(|node| vec![node])
    }

    /// Returns all servers except the leader, including those that are down. The list is never
    /// empty.
    fn followers(&self, nodes: &dyn Nodes) -> Result<Vec<NodeId>, ActionWarning> {
        let leader = self.leader(nodes).ok_or(ActionWarning::NoLeader)?;
        let servers = (0..self.scenario.servers()).map(NodeId);
        let followers: Vec<NodeId> = servers.filter(|node| *node != leader).collect();
        if followers.is_empty() {
            return Err(ActionWarning::NoFollower);
        }
        Ok(followers)
    }

    /// Returns whether the parser would accept the action's nodes if they were given by number.
    fn accepts(&self, action: &FaultInjection) -> bool {
        let spec = self.scenario.spec;
        let membership = &self.scenario.membership;
        let args = &action.args;
        let behaviour = args.name("behaviour");
        let behaviour = behaviour.and_then(|name| spec.behaviour(name));
        let is_allowed = |parameter, among| {
            let groups = args.0.get(parameter).map(lists).unwrap_or_default();
            let mut nodes = groups.into_iter().flatten();
            nodes.all(|node| membership.allows(*node, among))
        };
        let behaviour_parameters = behaviour.map_or(&[][..], |behaviour| behaviour.parameters);
        let mut parameters = action.fault.parameters.iter().chain(behaviour_parameters);
        let are_in_role = parameters.all(|parameter| match parameter.value_type {
            ParameterType::Node(among) => is_allowed(parameter.name, among),
            ParameterType::Members => is_allowed(parameter.name, NodeFilter::Serving),
            _ => true,
        });
        are_in_role
            && behaviour.is_none_or(|behaviour| is_allowed("node", behaviour.by))
            && (action.fault.check)(args).is_ok()
            && (!spec.owns(action.fault)
                || spec
                    .check_own_action(args, &self.scenario.settings, membership)
                    .is_ok())
    }
}
