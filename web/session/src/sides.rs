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
    let Some(mut last) = sides.max() else {
        return;
    };
    let is_cut = |a, b| {
        (present.impairments.iter())
            .any(|impairment| impairment.kind == LinkFaultKind::Cut && impairment.joins(a, b))
    };
    let is_apart = |a, b| world.is_link_down(a, b) && !is_cut(a, b);
    // A client of a user's program is on the side of its server.
    let servers = present.membership.servers();
    let has_own = present.spec.is_programmable();
    let proxy = |node: NodeId| {
        NodeId(if has_own {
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
        let own = alike().find(|group| !is_apart(group.0, node) && !is_apart(node, group.0));
        let known = own.map(|group| group.2);
        let is_further = alike().next().is_some();
        actor.status.side = known.or_else(|| {
            last = last.saturating_add(is_further.into());
            let shown = if is_further { last } else { side };
            groups.push((node, side, shown));
            Some(shown)
        });
    }
}
