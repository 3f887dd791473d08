//! Whether a replica has caught up with the replicated log.

use crate::base::time::Time;
use crate::fault::names;
use crate::model::protocol::NodeId;
use crate::world::World;

/// Whether a server has yet to execute a log position that another had executed at an instant.
/// `None` if the system has no replicated log.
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
    let last = decided.find(|(_, it)| it.at <= at).map_or(0, |it| *it.0);
    Some(world.summary(node).done < last)
}

/// Whether a server that lost state in a restart has since executed all that was decided before.
#[must_use]
pub fn has_caught_up(world: &dyn World, node: NodeId) -> bool {
    let restart = || {
        let mut begun = world.begun_actions().into_iter().map(|begun| begun.action);
        begun.rfind(|action| {
            action.fault.name == names::RESTART && action.args.node("node") == Some(node)
        })
    };
    world.node_status(node).stale
        && restart().is_some_and(|it| lags(world, node, it.at) == Some(false))
}
