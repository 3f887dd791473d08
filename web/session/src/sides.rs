//! Works out the sides of a partitioned network when several partitions overlap.

use crate::present::Present;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::network::LinkFaultKind;
use quorumscope_engine::world::World;

/// Gives a side of their own to nodes that an older partition still separates from the rest of
/// their side.
///
/// A node's status holds only its side of the newest partition, so nodes that cannot reach each
/// other would otherwise be drawn together.
pub(super) fn separate(world: &dyn World, present: &mut Present) {
    let sides = present.actors.iter().filter_map(|actor| actor.status.side);
    let Some(mut highest_side) = sides.max() else {
        return;
    };
    // A link that is down because of a link fault does not separate sides.
    let is_cut = |a, b| {
        (present.impairments.iter())
            .any(|impairment| impairment.kind == LinkFaultKind::Cut && impairment.joins(a, b))
    };
    let is_apart = |a, b| world.is_link_down(a, b) && !is_cut(a, b);
    // A client of a user's program is on the side of its server.
    let servers = present.membership.servers();
    let is_user_program = present.spec.is_programmable();
    let proxy = |node: NodeId| {
        NodeId(if is_user_program {
            node.0 % servers.max(1)
        } else {
            node.0
        })
    };
    // Each entry holds the first node of a group, that node's side of the newest partition, and the
    // side to show.
    let mut groups: Vec<(NodeId, u8, u8)> = Vec::new();
    for actor in &mut present.actors {
        let (node, Some(side)) = (proxy(actor.id), actor.status.side) else {
            continue;
        };
        let alike = || groups.iter().filter(|group| group.1 == side);
        let reachable_group =
            alike().find(|group| !is_apart(group.0, node) && !is_apart(node, group.0));
        let group_side = reachable_group.map(|group| group.2);
        let is_extra_group = alike().next().is_some();
        // A node that can reach no group starts a new one. The first group of a side keeps that
        // side's number, and each further group gets a new number.
        actor.status.side = group_side.or_else(|| {
            highest_side = highest_side.saturating_add(is_extra_group.into());
            let shown = if is_extra_group { highest_side } else { side };
            groups.push((node, side, shown));
            Some(shown)
        });
    }
}
