//! A fault that the visitor made stays made, whichever setting changes afterwards.
//!
//! The field `must_act` sees to its node. This module writes that field, and sees to its work.

use super::by_hand::{further_requests, has_story};
use quorumscope_engine::analysis::requests::is_steady;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::fault::{Family, FaultInjection, NodeReference};
use quorumscope_engine::model::parameter::Value;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::World;
use quorumscope_session::session::point::replayed_to;
use quorumscope_systems::comparison::leading;

/// A move of a slider pays for the replay up to each fault.
const MAX_STEPS: u64 = 200_000;

/// A fault or repair that is added to a run now, as one that must act.
pub(crate) fn with_required_effect(
    mut action: FaultInjection,
    world: &dyn World,
) -> FaultInjection {
    // Traitors have their own rules for moving.
    if !has_story(&action) || action.fault.family == Family::Byzantine {
        return action;
    }
    // "The leader" would wait for the successor of one that is paused or cut off.
    let ongoing = world.ongoing_faults();
    let sidelined =
        leading(world).filter(|node| ongoing.iter().any(|(_, old)| old.sidelines(*node)));
    for field in ["node", "from"] {
        if let Some(node) = sidelined
            && action.args.node_reference(field) == Some(NodeReference::Leader)
        {
            action.args.0.insert(field, Value::Node(node));
        }
    }
    action.must_act = true;
    // It would queue behind a fault whose leader may never come without this repair.
    if action.follows_in_order() && has_waiting_fault(world) {
        action.must_act = false;
    }
    action
}

fn has_waiting_fault(world: &dyn World) -> bool {
    let mut script = world.scenario().script.iter();
    script.any(|action| {
        let is_due = action.must_act && action.written_at() <= world.now();
        is_due && (!action.is_resolved() || action.at > world.now())
    })
}

/// The run with further requests for each of the visitor's faults that now comes after its work.
pub(crate) fn with_work_for_faults(mut run: Scenario) -> Scenario {
    let own = run.script.iter().filter(|action| action.must_act);
    let starts = Vec::from_iter(own.map(FaultInjection::written_at));
    let mut world: Option<Box<dyn World>> = None;
    for at in starts.into_iter().filter(|at| *at > Time::ZERO) {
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
        // As after a fault by hand, the fault stays last, where the offer to repair it looks.
        let is_own = |action: &FaultInjection| action.must_act && action.written_at() == at;
        let index = run.script.iter().position(is_own).unwrap_or_default();
        run.script.splice(index..index, requests);
    }
    run
}
