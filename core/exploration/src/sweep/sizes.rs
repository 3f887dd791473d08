//! Lets a sweep vary the size of a role.
//!
//! Nodes are numbered across all roles, so changing one size renumbers the nodes of the later
//! roles. The script, the names and the regions must then be rewritten, so that they still refer to
//! the same nodes.

use super::SweepField;
use quorumscope_engine::base::json::Field;
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::fault::{FaultInjection, names};
use quorumscope_engine::model::parameter;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::scenario::resize::{ScriptLoss, resized};
use quorumscope_engine::t;
use serde_json::Value;
use std::ops::Range;

/// Writes values into a scenario's document. Where they change a size, faults, names and regions
/// stay with their nodes.
pub(super) fn set_all(
    document: &mut Value,
    scenario: &Scenario,
    changes: &[(SweepField, &Value)],
) -> Result<(), Problem> {
    let membership = membership(scenario, changes)?;
    let mut shared_crashes = shared_wear(scenario);
    shared_crashes.retain(|(role, _)| membership.count(*role) != scenario.membership.count(*role));
    if membership != scenario.membership {
        // Until the values are written, each action keeps its index, by which fields name it.
        let mut scenario = scenario.clone();
        for index in shared_crashes.iter().flat_map(|wear| wear.1.clone()) {
            scenario.script[index].args.0.remove("node");
        }
        renumber(document, &scenario, membership)?;
    }
    for (field, value) in changes {
        field.set(document, value)?;
    }
    // Give each node of a resized role its own copy of the shared action. Going backwards keeps the
    // earlier ranges valid.
    if let Some(Value::Array(script)) = document.get_mut("script") {
        for (role, actions) in shared_crashes.into_iter().rev() {
            let later = script.split_off(actions.end);
            let nodes = membership.nodes_of(role);
            script.resize(actions.start + nodes.len(), script[actions.end - 1].clone());
            for (action, node) in script[actions.start..].iter_mut().zip(nodes) {
                action["node"] = node.into();
            }
            script.extend(later);
        }
    }
    Ok(())
}

/// Returns the scenario's membership, with the sizes among `changes` applied.
fn membership(
    scenario: &Scenario,
    changes: &[(SweepField, &Value)],
) -> Result<Membership, Problem> {
    let mut membership = scenario.membership;
    for (field, value) in changes {
        let Some(index) = field.role else {
            continue;
        };
        let role = &scenario.spec.roles[index];
        let count = if value.is_null() {
            role.default_count
        } else {
            let (min, max) = role.bounds;
            Field::new(value, &field.document_path).whole(min.into(), max.into())? as u16
        };
        membership = membership.with(index, count);
    }
    Ok(membership)
}

/// Returns the ranges of the script that give each node of a role the same random crashes, each
/// with that role. Such actions describe a kind of machine rather than an incident, so they apply
/// at every size.
fn shared_wear(scenario: &Scenario) -> Vec<(usize, Range<usize>)> {
    let script = &scenario.script;
    let mut ranges = Vec::new();
    for (start, first) in script.iter().enumerate() {
        let Some(node) = first
            .args
            .fixed_node("node")
            .filter(|_| first.fault.name == names::WEAR)
        else {
            continue;
        };
        let role = scenario.membership.role_index(node);
        let nodes = scenario.membership.nodes_of(role);
        let actions = start..start + nodes.len();
        let is_alike = |(action, node): (&FaultInjection, u16)| {
            let mut expected = first.clone();
            expected
                .args
                .0
                .insert("node", parameter::Value::Node(NodeId(node)));
            *action == expected
        };
        if script
            .get(actions.clone())
            .is_some_and(|action| action.iter().zip(nodes).all(is_alike))
        {
            ranges.push((role, actions));
        }
    }
    ranges
}

/// Gives the nodes in a scenario's document their numbers in `membership`.
fn renumber(
    document: &mut Value,
    scenario: &Scenario,
    membership: Membership,
) -> Result<(), Problem> {
    let (changed, lost) = resized(scenario, membership, &[]);
    // Without one of its faults, the cell would be another experiment.
    if let Some(ScriptLoss::Dropped(index) | ScriptLoss::Reduced(index)) = lost.first() {
        let message = t!("names a node that a cluster of this size does not have");
        return Err(Problem::new(format!("script[{index}]"), message));
    }
    let before = scenario.canonical();
    let mut after = changed.canonical();
    for name in ["script", "names", "latency"] {
        if after[name] != before[name] {
            document[name] = after[name].take();
        }
    }
    Ok(())
}
