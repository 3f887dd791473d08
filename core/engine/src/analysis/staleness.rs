//! Determines whether a replica has caught up with the replicated log.

use crate::base::time::Time;
use crate::fault::names;
use crate::model::protocol::NodeId;
use crate::world::World;

/// Returns whether `node` has yet to execute a log position that some server had executed by the
/// instant `at`.
///
/// Returns `None` if the system has no replicated log, or if `node` is a client.
#[must_use]
pub fn lags(world: &dyn World, node: NodeId, at: Time) -> Option<bool> {
    let scenario = world.scenario();
    if scenario.quorums().is_none()
        || scenario.clients() == 0
        || scenario.membership.is_client(node)
    {
        return None;
    }
    let mut decided = world.event_log().decided.iter().rev();
    let last_decided = decided
        .find(|(_, decision)| decision.at <= at)
        .map_or(0, |entry| *entry.0);
    Some(world.summary(node).done < last_decided)
}

/// Returns whether a server that lost state in a restart has since executed everything that was
/// decided before the restart.
#[must_use]
pub fn has_caught_up(world: &dyn World, node: NodeId) -> bool {
    let restart = || {
        let mut begun = world.begun_actions().into_iter().map(|begun| begun.action);
        begun.rfind(|action| {
            action.fault.name == names::RESTART && action.args.node("node") == Some(node)
        })
    };
    world.node_status(node).stale
        && restart().is_some_and(|action| lags(world, node, action.at) == Some(false))
}
