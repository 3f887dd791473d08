//! A higher `f` on top of a preset whose traitors have their own places and arguments.

use quorumscope_engine::fault::FaultInjection;
use quorumscope_engine::model::parameter::Value;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::resize::is_initial_corruption;
use quorumscope_engine::scenario::{Scenario, tolerance};

fn traitors(run: &Scenario) -> Vec<NodeId> {
    let script = run.script.iter();
    let corruptions = script.filter(|action| is_initial_corruption(action, &run.membership));
    corruptions
        .filter_map(|action| action.args.fixed_node("node"))
        .collect()
}

/// Whether a traitor has an argument that the `usual` one lacks, such as the result that it gives,
/// and all its arguments fit any other node.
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

/// The preset with as many traitors as the usual `attack` has: its own, and the servers after them,
/// which copy the last one. `None` if that attack serves as well, because it has no more traitors,
/// makes none of the preset's honest, or loses no argument.
pub(super) fn joined(preset: &Scenario, attack: &Scenario) -> Option<Scenario> {
    let own = traitors(preset);
    let usual = traitors(attack);
    let mut script = preset.script.iter();
    let index = script.rposition(|action| is_initial_corruption(action, &preset.membership))?;
    let model = preset.script[index].unbound();
    let keeps_all = own.iter().all(|node| usual.contains(node));
    if usual.len() <= own.len() || keeps_all || !has_own_arguments(&model, attack.script.first()?) {
        return None;
    }
    let last = own.last()?.0;
    let successors = (last..preset.servers()).chain(0..last).map(NodeId);
    let further = successors.filter(|node| !own.contains(node));
    let mut changed = tolerance::lowered(preset);
    for (offset, node) in further.take(usual.len() - own.len()).enumerate() {
        let mut accomplice = model.clone();
        accomplice.args.0.insert("node", Value::Node(node));
        changed.script.insert(index + 1 + offset, accomplice);
    }
    let changed = tolerance::raised(&changed, usual.len()).unwrap_or(changed);
    Scenario::from_value(&changed.canonical())
        .is_ok()
        .then_some(changed)
}
