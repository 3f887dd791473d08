//! Decides what happens to a run's later faults and repairs when the visitor adds an earlier fault.
//!
//! A preset's later faults are removed, because their effects would get mixed up with those of the
//! new fault. All other faults stay, since the visitor made them on the stage, in a form or in the
//! editor. A link does not say who wrote an action, so an action counts as a preset's if a preset
//! has exactly that action.

use super::experiments::moment::trial;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::fault::{ActionKind, FaultInjection, NodeReference, names};
use quorumscope_engine::model::parameter::Value;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::scenario::resize::resized;
use quorumscope_engine::world::World;

/// Returns the script indices of the temporary faults that have begun but have had no effect so
/// far. To a visitor, these faults are still to come.
#[must_use]
pub(crate) fn yet_to_act(world: &dyn World) -> Vec<usize> {
    let begun = world.begun_actions().into_iter();
    let without_effect = begun.filter(|begun| {
        let action = begun.action;
        let is_ongoing = action.until.is_some() && begun.ended.is_none();
        is_ongoing && action.is_failure() && !begun.has_acted
    });
    without_effect.map(|begun| begun.index).collect()
}

/// Returns the actions of all presets of the run's system, adapted to the run's nodes.
fn actions_of_presets(run: &Scenario) -> Vec<FaultInjection> {
    let presets = registry::system(run.spec.name).presets().iter();
    presets
        .flat_map(|preset| resized(&preset.scenario(), run.membership, &[]).0.script)
        .collect()
}

/// Returns the script indices of a preset's faults and repairs that begin or end after `now`.
fn removable(run: &Scenario, now: Time) -> Vec<usize> {
    let script = &run.script;
    let mut indices = Vec::from_iter((0..script.len()).filter(|index| {
        let action = &script[*index];
        matches!(action.kind(), ActionKind::Failure | ActionKind::Repair)
            && action.until.unwrap_or(action.at) > now
            && !action.must_act
    }));
    // Most runs have no later faults, so they need not read the presets.
    if indices.is_empty() {
        return indices;
    }
    let preset_actions = actions_of_presets(run);
    let visitor_actions = Vec::from_iter(
        script
            .iter()
            .filter(|action| !preset_actions.contains(action)),
    );
    indices.retain(|index| {
        let action = &script[*index];
        // Without its crash, the visitor's restart would strike a running node.
        let is_repaired = visitor_actions
            .iter()
            .any(|restart| may_end(restart, action));
        preset_actions.contains(action) && !is_repaired
    });
    indices
}

/// Returns whether `restart` is a restart, and `crash` an earlier crash that may be of the same
/// node.
fn may_end(restart: &FaultInjection, crash: &FaultInjection) -> bool {
    let nodes = [restart, crash].map(|action| action.unbound().args.fixed_node("node"));
    restart.fault.name == names::RESTART
        && crash.fault.name == names::CRASH
        && crash.at < restart.at
        && (nodes[0] == nodes[1] || nodes.contains(&None))
}

/// Removes a preset's faults and repairs that have not begun by `now`, and those at the `idle`
/// indices. Returns whether the scenario changed.
pub(crate) fn drop_future(scenario: &mut Scenario, now: Time, idle: &[usize]) -> bool {
    let removable = removable(scenario, now);
    // Postpone everything that lies in the future, including the idle faults. Then copy only the
    // removable actions from that result.
    let mut with_idle_postponed = scenario.clone();
    for index in idle {
        with_idle_postponed.script[*index].at = Time::NEVER;
    }
    let postponed = with_idle_postponed.without_faults_after(now);
    let mut changed = scenario.clone();
    for index in removable {
        let action = &postponed.script[index];
        // A fault on certain message kinds aims at one protocol step. Without its end, it would hit
        // every round.
        if action.is_postponed() || action.args.names("kinds").is_empty() {
            changed.script[index] = action.clone();
        }
    }
    if changed == *scenario {
        return false;
    }
    // So far, the dropped actions are only postponed. A random fault's sampling depends on its
    // script index, so the actions before the last random fault must stay. Otherwise that fault
    // would have struck other messages.
    let last_random = changed
        .script
        .iter()
        .rposition(|action| action.is_random() && !action.is_postponed());
    let mut tail = changed.script.split_off(last_random.unwrap_or(0));
    tail.retain(|action| !action.is_postponed());
    changed.script.append(&mut tail);
    // The title, description and notes describe the run as a whole, so they become false when its
    // future is removed.
    let has_later_notes = changed.note_times().any(|at| at > now);
    *scenario = if has_later_notes {
        changed.without_commentary()
    } else {
        changed
    };
    true
}

/// Keeps the visitor's later restarts on their nodes, if the script's last action is a crash.
///
/// A restart of "the crashed node" means the node that crashed last. The new crash would take such a
/// restart for itself, and leave the repaired node down.
pub(crate) fn keep_restarts(scenario: &mut Scenario) {
    let script = &scenario.script;
    let Some(crash) = script.last().filter(|last| last.fault.name == names::CRASH) else {
        return;
    };
    let later_restarts = Vec::from_iter((0..script.len()).filter(|index| {
        let restart = script[*index].unbound();
        restart.must_act
            && restart.at > crash.at
            && restart.args.node_reference("node") == Some(NodeReference::Crashed)
    }));
    let Some(last_restart_at) = later_restarts.iter().map(|index| script[*index].at).max() else {
        return;
    };
    // Simulate the run without and with the new crash, to learn which node each restart means in
    // either case.
    let mut before_crash = scenario.clone();
    before_crash.script.pop();
    let without_crash = trial(&before_crash, last_restart_at).scenario();
    let with_crash = trial(scenario, last_restart_at).scenario();
    for index in later_restarts {
        let node = |run: &Scenario| run.script[index].args.fixed_node("node");
        let newly_crashed = with_crash
            .script
            .last()
            .and_then(|last| last.args.fixed_node("node"));
        // If the restart now hits the newly crashed node, name its original node by number.
        if let Some(original_node) =
            node(&without_crash).filter(|_| node(&with_crash) == newly_crashed)
        {
            let mut restart = scenario.script[index].unbound();
            restart.args.0.insert("node", Value::Node(original_node));
            scenario.script[index] = restart;
        }
    }
}
