//! Keeps a visitor's faults effective when the settings change afterwards.
//!
//! A change of settings shifts the run's timing, so a fault could miss its node or come after all
//! work is done. An action's `must_act` field ensures that the action finds its node. This module
//! sets that field, and adds requests for faults that would otherwise strike an idle cluster.

use super::by_hand::{further_requests, has_story};
use quorumscope_engine::analysis::requests::is_steady;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::fault::{Family, FaultInjection, NodeReference};
use quorumscope_engine::model::parameter::Value;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::World;
use quorumscope_session::session::point::replayed_to;
use quorumscope_systems::comparison::leading;

/// The limit on the replay up to each fault, which runs whenever a slider moves.
const MAX_STEPS: u64 = 200_000;

/// Marks a fault or repair that is being added to the run as one that must act, where that applies.
pub(crate) fn with_required_effect(
    mut action: FaultInjection,
    world: &dyn World,
) -> FaultInjection {
    // Traitors have their own rules for moving.
    if !has_story(&action) || action.fault.family == Family::Byzantine {
        return action;
    }
    // An action on "the leader" would wait for the successor of a leader that is paused or cut off,
    // so it names that node by number.
    let ongoing = world.ongoing_faults();
    let sidelined_leader =
        leading(world).filter(|node| ongoing.iter().any(|(_, fault)| fault.sidelines(*node)));
    for field in ["node", "from"] {
        if let Some(node) = sidelined_leader
            && action.args.node_reference(field) == Some(NodeReference::Leader)
        {
            action.args.0.insert(field, Value::Node(node));
        }
    }
    action.must_act = true;
    // The action would queue behind a fault that waits for a leader, and that leader may never come
    // without this repair.
    if action.follows_in_order() && has_waiting_fault(world) {
        action.must_act = false;
    }
    action
}

/// Returns whether a `must_act` action is due but has not yet taken effect.
fn has_waiting_fault(world: &dyn World) -> bool {
    let mut script = world.scenario().script.iter();
    script.any(|action| {
        let is_due = action.must_act && action.written_at() <= world.now();
        is_due && (!action.is_resolved() || action.at > world.now())
    })
}

/// Returns the scenario with further requests for each of the visitor's faults that now comes after
/// the end of the workload.
pub(crate) fn with_work_for_faults(mut run: Scenario) -> Scenario {
    let visitor_faults = run.script.iter().filter(|action| action.must_act);
    let fault_times = Vec::from_iter(visitor_faults.map(FaultInjection::written_at));
    let mut world: Option<Box<dyn World>> = None;
    for at in fault_times.into_iter().filter(|at| *at > Time::ZERO) {
        // Replay to just before the fault, continuing the previous replay if the script has not
        // changed since.
        let replay = replayed_to(&run, world.take(), Time(at.0 - 1), MAX_STEPS);
        // A steady load goes on by itself.
        let Some(replay) = replay.filter(|world| at <= run.until && !is_steady(&**world)) else {
            break;
        };
        let requests = further_requests(&*replay, at);
        if requests.is_empty() {
            world = Some(replay);
            continue;
        }
        // Insert the requests before the fault. As when a fault is added by hand, the fault stays
        // last, where the offer to repair it looks.
        let is_own = |action: &FaultInjection| action.must_act && action.written_at() == at;
        let index = run.script.iter().position(is_own).unwrap_or_default();
        run.script.splice(index..index, requests);
    }
    run
}
