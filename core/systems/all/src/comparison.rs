//! Maps the fault script of one system's run onto another system, so that both can run side by
//! side.
//!
//! Copying the script would not make a fair comparison. Node 0 may lead one system and be a
//! follower in the other, and the same lie has different names in different systems. So each action
//! is translated: its nodes by their part in the run, and its behaviour by its class of attack. An
//! action without an equivalent is left out, with a reason that the page shows.

use crate::FrontEndFields;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::comparable::Counterpart;
use quorumscope_engine::declarations::preset::Preset;
use quorumscope_engine::fault::{FaultInjection, NodeArgument, NodeReference, names};
use quorumscope_engine::model::parameter::{ParameterType, Value};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::{Scenario, action_from_value, action_to_value};
use quorumscope_engine::t;
use quorumscope_engine::world::{World, open};
use std::ops::Range;

/// The event budget for finding leaders; once it is spent, nodes are matched by position only.
const MAX_EVENTS: u64 = 100_000;

/// Returns the system with which a preset opens side by side, if it has one.
#[must_use]
pub fn paired_with(preset: &str) -> Option<&'static str> {
    let names = registry::listed_names().iter();
    let mut pairings = names.flat_map(|name| registry::system(name).comparable().pairings);
    let found = pairings.find(|(name, _)| *name == preset);
    found.map(|(_, system)| *system)
}

/// Returns a preset's title for its own run alone. A paired preset has none, because its title is
/// about both runs.
#[must_use]
pub fn title_alone(preset: &Preset) -> Option<&'static str> {
    paired_with(preset.name).is_none().then_some(preset.title)
}

fn counterpart(first: &Spec, other: &Spec) -> Option<&'static Counterpart> {
    let declared = registry::system(first.name).counterparts();
    declared
        .iter()
        .find(|counterpart| counterpart.system == other.name)
}

/// Returns the scenario of the system `other` that is equivalent to `first`, if the system of
/// `first` defines one.
#[must_use]
pub fn equivalent(first: &Scenario, other: &Spec) -> Option<Scenario> {
    Scenario::from_value(&(counterpart(first.spec, other)?.document)(first)).ok()
}

/// Returns a system's short name in comparisons: the abbreviation in its title, or else the title's
/// first part.
#[must_use]
pub fn short_title(spec: &Spec) -> &'static str {
    let title = t(spec.title);
    let abbreviation = title
        .strip_suffix(')')
        .and_then(|rest| rest.split_once('('));
    match abbreviation {
        Some((_, abbreviation)) => abbreviation,
        None => title.split([',', ':']).next().unwrap_or(title),
    }
}

/// How one script action maps onto the other run.
#[derive(Clone, Debug, PartialEq)]
pub enum Carried {
    /// The action applies unchanged.
    Same,
    /// The action is replaced by this one, which has other nodes or the equivalent behaviour.
    As(FaultInjection),
    /// The action has no equivalent. The reason is a clause without a full stop.
    Not(String),
}

/// Appends the equivalent of each action of `first` to `other`, and returns how each was mapped.
///
/// The leader maps to the leader, and a node keeps its counterpart for the whole script. An
/// action's mapping does not depend on the actions added after it.
pub fn carry_over(first: &Scenario, other: &mut Scenario) -> Vec<Carried> {
    carry_over_after(first, 0, other)
}

/// Like [`carry_over`], but for the actions after the first `skipped`, for which `other` has its own.
pub fn carry_over_after(first: &Scenario, skipped: usize, other: &mut Scenario) -> Vec<Carried> {
    let mut mapper = ScriptMapper {
        first: Scenario {
            script: first.script.iter().take(skipped).cloned().collect(),
            ..first.clone()
        },
        other,
        pairs: Vec::new(),
        budget: MAX_EVENTS,
    };
    let mut mappings = Vec::new();
    for action in first.script.iter().skip(skipped) {
        mappings.push(match mapper.map_action(action) {
            Ok(carried) => {
                mapper.other.script.push(carried.clone());
                if carried == *action {
                    Carried::Same
                } else {
                    Carried::As(carried)
                }
            }
            Err(why) => Carried::Not(why),
        });
        mapper.first.script.push(action.clone());
    }
    mappings
}

/// Maps script actions from one scenario to another; both scripts hold the actions handled so far.
struct ScriptMapper<'a> {
    first: Scenario,
    other: &'a mut Scenario,
    /// Nodes of the first run, each with its counterpart.
    pairs: Vec<(NodeId, NodeId)>,
    budget: u64,
}

impl ScriptMapper<'_> {
    fn map_action(&mut self, fault_action: &FaultInjection) -> Result<FaultInjection, String> {
        let spec = self.other.spec;
        let mut fault_action = fault_action.unbound();
        let system = short_title(spec);
        // The system may declare an action that replaces this one in the other system.
        let replaced = counterpart(self.first.spec, spec).map_or(&[][..], |found| found.actions);
        if let Some((_, replacement)) = replaced
            .iter()
            .find(|(original, _)| *original == fault_action.fault.name)
        {
            let mut action =
                serde_json::json!({ "at_ms": fault_action.at.ms(), "do": replacement });
            if let Some(client) = fault_action
                .args
                .node("node")
                .and_then(|node| self.client_at(node))
            {
                action["client"] = client.0.into();
            }
            return action_from_value(&action, self.other, "")
                .map_err(|_| t!("{system} has no equivalent of it", system));
        }
        if !(fault_action.fault.applies_to)(spec) {
            return Err(t!("this fault does not apply to {system}", system));
        }
        if fault_action.fault.targets_message() {
            return Err(t!("it concerns one message that exists only in this run").into());
        }
        // Drop the arguments that the other system does not use.
        let fault = fault_action.fault;
        for parameter in fault
            .parameters
            .iter()
            .filter(|parameter| !fault.uses(parameter, spec))
        {
            fault_action.args.0.remove(parameter.name);
        }
        // If one system stores the written value while the other passes it to a call, the value
        // would mean something else.
        if fault.name == names::WRITE && spec.takes_values() != self.first.spec.takes_values() {
            fault_action.args.0.remove("value");
        }
        let needs_leader = self.map_behaviour(&mut fault_action)?;
        // Every kind of message that the action names must exist in the other system.
        let named_kinds = fault_action.args.names("kinds");
        let lacks = |name: &str| !spec.kinds.iter().any(|kind| kind.name == name);
        let mut kinds = self.first.spec.kinds.iter();
        if let Some(kind) = kinds.find(|kind| named_kinds.contains(&kind.name) && lacks(kind.name))
        {
            let kind = kind.title;
            return Err(t!("{system} has no {kind} messages", system, kind));
        }
        self.map_nodes(&mut fault_action, needs_leader)?;
        self.map_byzantine_leader(&mut fault_action, needs_leader);
        self.add_clients_to_groups(&mut fault_action);
        // Pass the result through the parser, to check that it is valid in the other scenario.
        action_from_value(&action_to_value(&fault_action), self.other, "")
            .map_err(|_| t!("{system} has no equivalent of it", system))
    }

    /// Returns the client that stands for the user of a node. Such a client exists if the first
    /// system has no clients, and the other has one server and one client for each of its nodes.
    fn client_at(&self, node: NodeId) -> Option<NodeId> {
        counterpart(self.first.spec, self.other.spec)?;
        let count = self.first.servers();
        let has_one_each =
            self.first.clients() == 0 && [self.other.servers(), self.other.clients()] == [count; 2];
        // The clients are numbered after the servers, so node `i` gets client `count + i`.
        (has_one_each && node.0 < count).then(|| NodeId(count + node.0))
    }

    /// Puts the client of each node (see [`Self::client_at`]) on that node's side of a partition.
    fn add_clients_to_groups(&self, action: &mut FaultInjection) {
        for (_, value) in action.args.0.iter_mut() {
            let Value::Groups(groups) = value else {
                continue;
            };
            for group in groups.iter_mut() {
                let clients: Vec<_> = group
                    .iter()
                    .filter_map(|node| self.client_at(*node))
                    .collect();
                group.extend(clients);
            }
        }
    }

    /// Substitutes the other system's equivalent Byzantine behaviour. Returns `true` if that needs
    /// a leader although the original does not.
    fn map_behaviour(&self, action: &mut FaultInjection) -> Result<bool, String> {
        let from = self.first.spec;
        let to = self.other.spec;
        let Some(name) = action.args.name("behaviour") else {
            return Ok(false);
        };
        if name == quorumscope_engine::fault::behaviours::PUPPET.name {
            return Err(t!("you can play a Byzantine node only in this run").into());
        }
        if to.behaviour(name).is_some() {
            return Ok(false);
        }
        // Look for a behaviour of the other system in the same class of attack.
        let classified = registry::system(from.name).comparable().classify(name);
        let comparable = classified.and_then(|ours| {
            let mut their_behaviours = registry::system(to.name).comparable().behaviours.iter();
            let theirs = their_behaviours.find(|lie| lie.attack == ours.attack)?;
            let needs_leader = theirs.leader_only && !ours.leader_only;
            Some((to.behaviour(theirs.behaviour)?, needs_leader))
        });
        let Some((behaviour, needs_leader)) = comparable else {
            return Err(t!(
                "no comparable Byzantine behaviour is modelled for {system}",
                system = short_title(to)
            ));
        };
        // Keep only the arguments that the new behaviour accepts.
        let parameters = || action.fault.parameters.iter().chain(behaviour.parameters);
        let args = &mut action.args.0;
        args.retain(|name, _| {
            parameters().any(|parameter| {
                parameter.name == *name && parameter.value_type != ParameterType::Paths
            })
        });
        args.insert("behaviour", Value::Name(behaviour.name));
        Ok(needs_leader)
    }

    /// Replaces the nodes that an action names with their counterparts.
    fn map_nodes(&mut self, action: &mut FaultInjection, needs_leader: bool) -> Result<(), String> {
        let at = action.at;
        let subject = action.args.node("node");
        let mut named_nodes: Vec<&mut NodeId> = Vec::new();
        for (_, value) in action.args.0.iter_mut() {
            match value {
                Value::Node(node) => named_nodes.push(node),
                Value::Nodes(nodes) => named_nodes.extend(nodes),
                Value::Groups(groups) => named_nodes.extend(groups.iter_mut().flatten()),
                _ => {}
            }
        }
        // Symbolic references such as `leader` mean the same in both systems, and need no mapping.
        named_nodes.retain(|node| NodeArgument::decode(**node).fixed().is_some());
        let new =
            |node: NodeId| !self.first.membership.is_client(node) && self.paired(node).is_none();
        // Finding the leaders costs a simulation, so do it only if a server is not paired yet.
        let mut leaders = None;
        if named_nodes.iter().any(|node| new(**node)) {
            let ours = if needs_leader {
                subject
            } else {
                leader(&self.first, at, &mut self.budget)
            };
            leaders = ours.and_then(|ours| Some((ours, leader(self.other, at, &mut self.budget)?)));
        }
        // Pair the two leaders before any other node can take the other run's leader.
        if let Some((ours, theirs)) = leaders
            && named_nodes.iter().any(|node| **node == ours)
            && self.paired(ours).is_none()
            && self.is_free(theirs)
        {
            self.pairs.push((ours, theirs));
        }
        for node in named_nodes {
            *node = self.counterpart(*node, leaders).ok_or_else(|| {
                t!(
                    "{node} has no counterpart in {system}",
                    node = self.first.membership.name(*node),
                    system = short_title(self.other.spec)
                )
            })?;
        }
        Ok(())
    }

    /// Replaces a Byzantine action's leader reference with the ID of the other run's current or
    /// next leader. Such actions often run at time 0, before Raft has elected one.
    fn map_byzantine_leader(&mut self, action: &mut FaultInjection, needs_leader: bool) {
        let reference = action.args.node_reference("node");
        if action.args.name("behaviour").is_some()
            && reference.is_some_and(|reference| needs_leader || reference == NodeReference::Leader)
            && let Some(node) = leader(self.other, action.at, &mut self.budget)
        {
            action.args.0.insert("node", Value::Node(node));
        }
    }

    fn paired(&self, node: NodeId) -> Option<NodeId> {
        let found = self.pairs.iter().find(|(ours, _)| *ours == node);
        found.map(|(_, theirs)| *theirs)
    }

    fn is_free(&self, theirs: NodeId) -> bool {
        !self.pairs.iter().any(|(_, taken)| *taken == theirs)
    }

    /// Returns the other run's counterpart of `node`: the node with the same index in its role, or
    /// a different one if that node is the leader or is already paired.
    fn counterpart(&mut self, node: NodeId, leaders: Option<(NodeId, NodeId)>) -> Option<NodeId> {
        if let Some(known) = self.paired(node) {
            return Some(known);
        }
        let is_client = self.first.membership.is_client(node);
        let [ours, theirs] = [&self.first.membership, &self.other.membership]
            .map(|membership| peers(membership, is_client));
        let same_index = |node: NodeId| {
            let place = ours.contains(&node.0).then(|| node.0 - ours.start)?;
            let number = theirs.start + place;
            theirs.contains(&number).then_some(NodeId(number))
        };
        // Try the same index first, then the index that our leader has, and then any other
        // follower. The other run's leader is the last resort.
        let (our_leader, their_leader) = leaders.unzip();
        let preferred = [Some(same_index(node)?), our_leader.and_then(same_index)];
        let candidates = preferred.into_iter().flatten();
        let followers = candidates
            .chain(theirs.clone().map(NodeId))
            .filter(|candidate| Some(*candidate) != their_leader);
        let found = followers
            .chain(their_leader)
            .find(|candidate| self.is_free(*candidate))?;
        self.pairs.push((node, found));
        Some(found)
    }
}

/// Returns the IDs of the clients if `clients` is set, and otherwise those of the largest server
/// role.
fn peers(membership: &Membership, clients: bool) -> Range<u16> {
    if clients {
        return membership.servers()..membership.total();
    }
    membership.peers()
}

/// Runs a scenario to find its leader at an instant or, if there is none, the next node to lead.
/// The events of that run are taken from `budget`.
fn leader(scenario: &Scenario, at: Time, budget: &mut u64) -> Option<NodeId> {
    /// The number of simulation steps between two checks of the budget and the nodes.
    const STEPS: u64 = 16;
    // A system without a word for its leader has no leader.
    scenario.spec.words.leads?;
    let mut world = open(scenario);
    world.record(false);
    let mut found = None;
    // Run up to `at`, and then on in small batches of steps until a node leads or the run ends.
    while world.events() < *budget {
        if world.now() <= at && !world.run_until(at, STEPS) {
            continue;
        }
        found = leading(world.as_ref());
        if found.is_some() || !(0..STEPS).all(|_| world.step()) {
            break;
        }
    }
    *budget = budget.saturating_sub(world.events());
    found
}

/// Returns the running node that leads in the latest round.
#[must_use]
pub fn leading(world: &dyn World) -> Option<NodeId> {
    let servers = (0..world.scenario().servers()).map(NodeId);
    let leaders = servers.filter(|node| world.node_status(*node).up && world.summary(*node).leads);
    leaders.max_by_key(|node| world.summary(*node).round)
}
