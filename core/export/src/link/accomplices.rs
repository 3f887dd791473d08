//! Adds traitors to a preset when a link raises its `f`.
//!
//! Some presets place their traitors on particular nodes, and give them special arguments.
//! Replacing those traitors with the usual attack would lose these details. The preset's traitors
//! are therefore kept, and accomplices that copy the last of them are added.

use quorumscope_engine::fault::FaultInjection;
use quorumscope_engine::model::parameter::Value;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::resize::is_initial_corruption;
use quorumscope_engine::scenario::{Scenario, tolerance};

/// Returns the nodes that the script makes Byzantine from the start.
fn traitors(run: &Scenario) -> Vec<NodeId> {
    let script = run.script.iter();
    let corruptions = script.filter(|action| is_initial_corruption(action, &run.membership));
    corruptions
        .filter_map(|action| action.args.fixed_node("node"))
        .collect()
}

/// Returns whether a traitor has an argument that the `usual` traitor lacks, such as the result
/// that it reports, and all its arguments can be copied to another node.
fn has_own_arguments(traitor: &FaultInjection, usual: &FaultInjection) -> bool {
    let arguments = || traitor.args.0.iter().filter(|(name, _)| **name != "node");
    let names_no_node = |value: &Value| {
        matches!(
            value,
            Value::Name(_) | Value::Number(_) | Value::Span(_) | Value::Flag(_)
        )
    };
    arguments().any(|(name, value)| usual.args.0.get(name) != Some(value))
        && arguments().all(|(_, value)| names_no_node(value))
}

/// Returns the preset with as many traitors as the usual `attack` has. The preset keeps its own
/// traitors, and the servers after them copy the last one.
///
/// Returns `None` if the usual attack serves as well: it has no more traitors, makes none of the
/// preset's traitors honest, or loses no argument.
pub(super) fn joined(preset: &Scenario, attack: &Scenario) -> Option<Scenario> {
    let preset_traitors = traitors(preset);
    let usual_traitors = traitors(attack);
    let mut script = preset.script.iter();
    let index = script.rposition(|action| is_initial_corruption(action, &preset.membership))?;
    let model = preset.script[index].unbound();
    let keeps_all = preset_traitors
        .iter()
        .all(|node| usual_traitors.contains(node));
    if usual_traitors.len() <= preset_traitors.len()
        || keeps_all
        || !has_own_arguments(&model, attack.script.first()?)
    {
        return None;
    }
    // The accomplices are the next servers after the last traitor, wrapping around to server 0.
    let last_traitor = preset_traitors.last()?.0;
    let successors = (last_traitor..preset.servers())
        .chain(0..last_traitor)
        .map(NodeId);
    let candidates = successors.filter(|node| !preset_traitors.contains(node));
    let mut changed = tolerance::lowered(preset);
    for (offset, node) in candidates
        .take(usual_traitors.len() - preset_traitors.len())
        .enumerate()
    {
        let mut accomplice = model.clone();
        accomplice.args.0.insert("node", Value::Node(node));
        changed.script.insert(index + 1 + offset, accomplice);
    }
    let changed = tolerance::raised(&changed, usual_traitors.len()).unwrap_or(changed);
    Scenario::from_value(&changed.canonical())
        .is_ok()
        .then_some(changed)
}
