//! Makes individual servers Byzantine or correct, as the visitor chooses.
//!
//! Normally an attack decides which servers are its traitors. Here the visitor picks them one by
//! one, and they stay where they were put when others are added or removed.

use super::{byzantine_nodes, current_behaviour, with_traitors};
use quorumscope_engine::fault::FaultInjection;
use quorumscope_engine::model::parameter::{ParameterType, Value};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::resize::is_initial_corruption;
use quorumscope_engine::scenario::{Scenario, tolerance};

fn nodes(scenario: &Scenario) -> Vec<NodeId> {
    Vec::from_iter(byzantine_nodes(scenario).iter().map(|(node, _)| *node))
}

/// Returns the behaviour that a server gets as an additional traitor. This is the behaviour of the
/// existing traitors, if the server can act on it.
pub(crate) fn behaviour_for(scenario: &Scenario, node: NodeId) -> &'static str {
    registry::system(scenario.spec.name)
        .attacks()
        .behaviour_for(scenario, node, current_behaviour(scenario))
}

/// Returns the scenario in which a correct server becomes Byzantine from the start, or a Byzantine
/// server becomes correct.
///
/// Adding the first traitor also sets up the behaviour's occasion, which is the situation that the
/// attack needs. Removing the last traitor removes that set-up.
#[must_use]
pub fn with_traitor_toggled(scenario: &Scenario, node: NodeId) -> Scenario {
    let changed = if nodes(scenario).contains(&node) {
        without(scenario, node)
    } else {
        with(scenario, node).unwrap_or_else(|| scenario.clone())
    };
    tolerance::raised(&changed, nodes(&changed).len()).unwrap_or(changed)
}

/// Returns the scenario with `node` as an additional traitor, whose script action is copied from
/// that of an existing or a default traitor.
fn with(scenario: &Scenario, node: NodeId) -> Option<Scenario> {
    let behaviour = scenario.spec.behaviour(behaviour_for(scenario, node))?;
    let is_initial = |action: &FaultInjection| is_initial_corruption(action, &scenario.membership);
    let mut with_one_traitor = with_traitors(scenario, 1, behaviour.name);
    let mut candidates = scenario.script.iter().chain(&with_one_traitor.script);
    let template = candidates.find(|template| {
        is_initial(template) && template.args.name("behaviour") == Some(behaviour.name)
    });
    let mut action = template?.unbound();
    action.args.0.insert("node", Value::Node(node));
    // Paths name their sender, so they do not fit another node.
    for parameter in behaviour
        .parameters
        .iter()
        .filter(|parameter| parameter.value_type == ParameterType::Paths)
    {
        action.args.0.remove(parameter.name);
    }
    // The first traitor gets the attack's set-up, but not the attack's own choice of node.
    let mut changed = if nodes(scenario).is_empty() {
        with_one_traitor.script.retain(|action| !is_initial(action));
        with_one_traitor
    } else {
        tolerance::lowered(scenario)
    };
    // Keep the traitors' actions at the start of the script, in the order of their nodes.
    let is_earlier =
        |action: &FaultInjection| is_initial(action) && action.args.node("node") < Some(node);
    let index = changed
        .script
        .iter()
        .rposition(is_earlier)
        .map_or(0, |earlier| earlier + 1);
    changed.script.insert(index, action);
    Some(changed)
}

/// Returns the scenario with `node` correct again. If that changes which behaviour the other
/// traitors should have, they are set up afresh.
fn without(scenario: &Scenario, node: NodeId) -> Scenario {
    let mut changed = tolerance::lowered(scenario);
    (changed.script).retain(|action| {
        !is_initial_corruption(action, &scenario.membership) || action.corrupts(node).is_none()
    });
    let remaining_traitors = byzantine_nodes(&changed);
    let attacks = registry::system(scenario.spec.name).attacks();
    let needs_other_behaviour = remaining_traitors.iter().any(|&(other, behaviour)| {
        attacks.behaviour_for(&changed, other, behaviour)
            != attacks.behaviour_for(scenario, other, behaviour)
    });
    if remaining_traitors.is_empty() || needs_other_behaviour {
        return toggled(with_traitors(scenario, 0, ""), &nodes(&changed));
    }
    changed
}

fn toggled(scenario: Scenario, nodes: &[NodeId]) -> Scenario {
    nodes
        .iter()
        .fold(scenario, |run, node| with_traitor_toggled(&run, *node))
}

/// Returns the scenario with `count` traitors, or `None` if the present traitors were not chosen by
/// hand. Hand-picked traitors stay, and any further ones are those that the attack would choose.
pub(crate) fn with_count(scenario: &Scenario, count: usize) -> Option<Scenario> {
    let mut chosen = nodes(scenario);
    let behaviour = current_behaviour(scenario);
    let usual = |count| nodes(&with_traitors(scenario, count, behaviour));
    if chosen == usual(chosen.len()) {
        return None;
    }
    // Toggle the nodes to add if the count rises, or the surplus traitors if it falls.
    let missing = count.saturating_sub(chosen.len());
    let mut to_toggle = usual(count);
    to_toggle.retain(|node| !chosen.contains(node));
    to_toggle.truncate(missing);
    to_toggle.extend(chosen.drain(count.min(chosen.len())..));
    Some(toggled(scenario.clone(), &to_toggle))
}
