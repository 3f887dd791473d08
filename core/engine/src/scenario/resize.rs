//! Changes the number of nodes in a scenario, and adapts the rest of the scenario to fit.
//!
//! Nodes are numbered role by role, so resizing one role renumbers the nodes of all later roles.
//! The script, some settings and the regions of the latency model refer to nodes, and must follow.
//! An action on a removed node is moved to another node or dropped, and the caller learns which
//! actions were lost.

use super::Scenario;
use crate::base::time::Time;
use crate::fault::{FaultInjection, NodeArgument};
use crate::model::parameter::{self, ParameterType, Value};
use crate::model::protocol::NodeId;
use crate::network::latency::Latency;
use crate::primitives::membership::Membership;
use std::rc::Rc;

/// What removing nodes did to an action, which is identified by its original index in the script.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ScriptLoss {
    /// The action is removed.
    Dropped(usize),
    /// The action loses some of its nodes.
    Reduced(usize),
}

/// Returns whether an action makes a server Byzantine from the start.
#[must_use]
pub fn is_initial_corruption(action: &FaultInjection, membership: &Membership) -> bool {
    let node = action
        .args
        .node("node")
        .filter(|node| !membership.is_client(*node));
    action.args.name("behaviour").is_some() && action.at == Time::ZERO && node.is_some()
}

/// Returns the scenario with the nodes of `membership`, and the actions that this removes or
/// reduces.
///
/// Nodes of later roles are renumbered in the script. If a node is removed, its initial Byzantine
/// behaviour and its actions with `must_act` move to another node, and its other actions are
/// dropped. The settings named in `weight_lists` get one entry for each server.
#[must_use]
pub fn resized(
    scenario: &Scenario,
    membership: Membership,
    weight_lists: &[&'static str],
) -> (Scenario, Vec<ScriptLoss>) {
    let moved = |node: NodeId| scenario.membership.moved(node, &membership);
    let mut changed = Scenario {
        membership,
        ..scenario.clone()
    };
    let (script, lost) = renumber_script(&scenario.script, scenario.membership, membership, &moved);
    changed.script = script;
    // A setting that counts votes cannot exceed the new number of servers.
    for parameter in scenario
        .spec
        .parameters
        .iter()
        .filter(|parameter| parameter.value_type == ParameterType::Votes)
    {
        let votes = scenario.settings.number(parameter.name);
        let max = i64::from(membership.servers().max(1));
        if votes.is_some_and(|votes| votes > max) {
            let value = Some(Value::Number(max));
            changed.settings = scenario
                .spec
                .with(&scenario.settings, parameter.name, value);
        }
    }
    // A list of several weights is truncated, or padded with its last entry.
    for name in weight_lists {
        if let Some(Value::Numbers(weights)) = changed.settings.0.get_mut(name)
            && let [_, .., last] = weights[..]
        {
            weights.resize(membership.servers().into(), last);
        }
    }
    preserve_regions(&mut changed, scenario);
    (changed, lost)
}

/// Makes a scenario valid by resetting its invalid settings to their defaults, except the setting
/// `kept`. Returns `None` if that is not enough.
///
/// `sizes` holds a role's old and new size. An invalid list with one number for each of that role's
/// nodes is first truncated, or padded with its last entry.
#[must_use]
pub fn fitted(mut scenario: Scenario, kept: &str, sizes: Option<(u16, u16)>) -> Option<Scenario> {
    let spec = scenario.spec;
    // Each pass repairs the one parameter that the parser rejects. A parameter needs at most two
    // passes: one to resize it and one to reset it.
    for _ in 0..=2 * (spec.parameters.len() + spec.workload.len()) {
        let Err(problem) = Scenario::from_value(&scenario.to_value()) else {
            return Some(scenario);
        };
        // The path of the problem tells which section and which parameter the parser has rejected.
        let steps = || problem.path.split(['.', '[']);
        let (parameters, args) = match steps().next()? {
            "script" => return None,
            "workload" => (spec.workload, &mut scenario.workload),
            _ => (spec.parameters, &mut scenario.settings),
        };
        let mut names = parameters.iter().map(|parameter| parameter.name);
        let name = names.find(|name| *name != kept && steps().any(|segment| segment == *name))?;
        match (args.0.get_mut(name), sizes) {
            (Some(Value::Numbers(list)), Some((old_size, new_size)))
                if old_size != new_size && list.len() == usize::from(old_size) =>
            {
                list.resize(new_size.into(), *list.last()?);
            }
            _ => *args = parameter::with(parameters, args, name, None),
        }
    }
    None
}

/// Keeps each node in its region under the regional latency model.
fn preserve_regions(changed: &mut Scenario, scenario: &Scenario) {
    let old = scenario.membership;
    let new = changed.membership;
    let Latency::Regions(regions) = &mut changed.latency else {
        return;
    };
    let min_servers = old.servers().min(new.servers());
    if old.servers() != new.servers() && regions.of.len() > min_servers.into() {
        // In a demo, the k-th node of a role is added in the region of the k-th client. This rule
        // is part of the link format, because links such as `?preset=caching&edges=2` are read
        // before a system's declarations have loaded.
        let is_demo = scenario.settings.name(super::DEMO).is_some();
        let client = |node: NodeId| {
            let index_in_role = node.0 - new.nodes_of(new.role_index(node)).start;
            is_demo.then_some(NodeId(
                old.servers() + index_in_role.checked_rem(old.clients())?,
            ))
        };
        // A node takes the region that it had under its old ID. A new node takes that of its client
        // in a demo, or else that of the old node with the same ID.
        let before = |node: NodeId| {
            new.moved(node, &old)
                .or_else(|| client(node))
                .unwrap_or(node)
        };
        let nodes = (0..new.total()).map(|id| before(NodeId(id)));
        let assigned = nodes.map(|node| regions.region_of(node) as u16).collect();
        Rc::make_mut(regions).of = assigned;
    }
    let node_count = usize::from(new.total());
    if regions.of.len() > node_count {
        Rc::make_mut(regions).of.truncate(node_count);
    }
}

/// Renumbers the script's nodes, and reports the dropped or reduced actions.
fn renumber_script(
    script: &[FaultInjection],
    membership: Membership,
    new: Membership,
    moved: &impl Fn(NodeId) -> Option<NodeId>,
) -> (Vec<FaultInjection>, Vec<ScriptLoss>) {
    let mut lost = Vec::new();
    let mut kept: Vec<Option<FaultInjection>> = Vec::new();
    let stand_ins = stand_ins(script, membership, new, moved);
    // First renumber or relocate each action. Initial corruptions of removed nodes are reassigned
    // afterwards, once it is known which nodes are free.
    for (index, action) in script.iter().enumerate() {
        let action = renumber_action(action, moved).or_else(|| relocate(action, &stand_ins, moved));
        match &action {
            Some((_, true)) => lost.push(ScriptLoss::Reduced(index)),
            None if !is_initial_corruption(&script[index], &membership) => {
                lost.push(ScriptLoss::Dropped(index));
            }
            _ => {}
        }
        kept.push(action.map(|(action, _)| action));
    }
    for (index, action) in script.iter().enumerate() {
        if kept[index].is_none() && is_initial_corruption(action, &membership) {
            kept[index] = reassign_byzantine(action, new.servers(), &kept, moved);
            if kept[index].is_none() {
                lost.push(ScriptLoss::Dropped(index));
            }
        }
    }
    (kept.into_iter().flatten().collect(), lost)
}

/// Returns the nodes that a failure affects, including the other end of a link.
fn victims(action: &FaultInjection) -> Vec<NodeId> {
    let action = action.unbound();
    let mut nodes = action.subjects();
    for end in ["to", "peer"] {
        nodes.extend(action.args.fixed_node(end));
    }
    nodes
}

/// Chooses a replacement for each removed node of an action with `must_act`, and returns the pairs
/// of old and new node.
///
/// The replacement is the last unharmed node of the same role, or else the last that only actions
/// without `must_act` harm.
fn stand_ins(
    script: &[FaultInjection],
    old: Membership,
    new: Membership,
    moved: &impl Fn(NodeId) -> Option<NodeId>,
) -> Vec<(NodeId, NodeId)> {
    let mut must_act_victims = Vec::new();
    let mut harmed = Vec::new();
    for action in script.iter().filter(|action| action.is_failure()) {
        let nodes = victims(action);
        harmed.extend(nodes.iter().copied().filter_map(moved));
        must_act_victims.extend(nodes.into_iter().filter(|_| action.must_act));
    }
    // A node that is already a victim of an action with `must_act` cannot also be a stand-in.
    let mut taken = Vec::from_iter(must_act_victims.iter().copied().filter_map(moved));
    let mut pairs: Vec<(NodeId, NodeId)> = Vec::new();
    for node in must_act_victims
        .into_iter()
        .filter(|node| moved(*node).is_none())
    {
        let peers = new.nodes_of(old.role_index(node)).map(NodeId);
        let available = peers.filter(|peer| !taken.contains(peer));
        if pairs.iter().all(|(removed, _)| *removed != node)
            && let Some(stand_in) = available.max_by_key(|peer| !harmed.contains(peer))
        {
            taken.push(stand_in);
            pairs.push((node, stand_in));
        }
    }
    pairs
}

/// Moves an action with `must_act` from its removed nodes to their stand-ins.
fn relocate(
    action: &FaultInjection,
    stand_ins: &[(NodeId, NodeId)],
    moved: &impl Fn(NodeId) -> Option<NodeId>,
) -> Option<(FaultInjection, bool)> {
    // Only an action with `must_act` is moved.
    let victims = action.must_act.then(|| victims(action))?;
    let own = || stand_ins.iter().filter(|(old, _)| victims.contains(old));
    let (action, _) = renumber_action(action, &|node| {
        let stand_in = own().find(|(old, _)| *old == node).map(|(_, new)| *new);
        // A stand-in leaves its former side of a partition.
        stand_in.or_else(|| moved(node).filter(|node| own().all(|(_, new)| new != node)))
    })?;
    Some((action, false))
}

/// Moves an initial Byzantine behaviour to the highest-numbered server that is still correct.
fn reassign_byzantine(
    action: &FaultInjection,
    servers: u16,
    kept: &[Option<FaultInjection>],
    moved: &impl Fn(NodeId) -> Option<NodeId>,
) -> Option<FaultInjection> {
    let taken = |node: NodeId| {
        let mut actions = kept.iter().flatten();
        actions.any(|action| action.at == Time::ZERO && action.corrupts(node).is_some())
    };
    let replacement = (0..servers).rev().map(NodeId).find(|node| !taken(*node))?;
    let removed = action.args.node("node")?;
    renumber_action(action, &|node| {
        if node == removed {
            Some(replacement)
        } else {
            moved(node)
        }
    })
    .map(|(action, _)| action)
}

/// Renumbers an action's nodes, and returns the action and whether it lost any nodes. Returns
/// `None` if no target remains.
fn renumber_action(
    action: &FaultInjection,
    moved: &impl Fn(NodeId) -> Option<NodeId>,
) -> Option<(FaultInjection, bool)> {
    // A reference such as `leader` is kept as it is.
    let moved = |node| NodeArgument::decode(node).fixed().map_or(Some(node), moved);
    let mut renumbered = action.unbound();
    let mut lost_nodes = false;
    let mut list = |nodes: &mut Vec<NodeId>| {
        let count = nodes.len();
        *nodes = nodes.iter().copied().filter_map(moved).collect();
        lost_nodes |= nodes.len() < count;
    };
    let mut degenerate_groups = Vec::new();
    for (name, value) in &mut renumbered.args.0 {
        match value {
            Value::Node(node) => *node = moved(*node)?,
            Value::Nodes(nodes) => {
                list(nodes);
                if nodes.is_empty() {
                    return None;
                }
            }
            Value::Groups(groups) => {
                let count = groups.len();
                groups.iter_mut().for_each(&mut list);
                groups.retain(|group| !group.is_empty());
                // A single remaining group would unintentionally be partitioned from all other
                // nodes.
                if groups.len() < count.min(2) {
                    degenerate_groups.push(*name);
                }
            }
            _ => {}
        }
    }
    // Degenerate groups are removed from the action. If the action requires them, the whole action
    // is dropped.
    let is_required = |name| {
        let mut parameters = action.fault.parameters.iter();
        parameters.any(|parameter| {
            parameter.name == name
                && parameter.value_type == ParameterType::Groups
                && parameter.is_required()
        })
    };
    for name in degenerate_groups {
        if is_required(name) {
            return None;
        }
        renumbered.args.0.remove(name);
    }
    Some((renumbered, lost_nodes))
}
