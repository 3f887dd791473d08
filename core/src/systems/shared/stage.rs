//! What the stages of the consensus systems share: the ring, and whether a quorum is connected.

use crate::cast::Cast;
use crate::protocol::NodeId;
use crate::stage::{Arrangement, Flow, Group};
use crate::world::World;

/// The servers in a ring and the clients beside it, with cards of these widths.
pub(in crate::systems) fn ring(cast: &Cast, server: u16, client: u16) -> Arrangement {
    let clients = Group::clients(cast.servers()..cast.total(), client);
    let servers = Group::each(0..cast.servers(), server);
    Arrangement::new(Flow::Ring, vec![vec![clients], vec![servers]])
}

/// Whether a node is up and may send.
pub(in crate::systems) fn responsive(world: &dyn World, node: NodeId) -> bool {
    let condition = world.condition(node);
    condition.up && !condition.silent
}

/// Whether two responsive nodes can exchange messages in both directions.
pub(in crate::systems) fn linked(world: &dyn World, one: NodeId, other: NodeId) -> bool {
    one == other || !(world.severed(one, other) || world.severed(other, one))
}

/// The most members that any one of them is connected to, itself included, if that is fewer than
/// `needed`.
///
/// In a large cluster one node stands for all that it reaches, which keeps the cost linear.
pub(in crate::systems) fn short_of_quorum(
    world: &dyn World,
    members: &[NodeId],
    needed: usize,
) -> Option<usize> {
    const TRIED: usize = 16;
    let mut live = members.to_vec();
    live.retain(|node| responsive(world, *node));
    let (mut untried, mut most) = (live.clone(), 0);
    for _ in 0..TRIED {
        let Some(hub) = untried.pop() else { break };
        let reached = live.iter().filter(|node| linked(world, hub, **node));
        most = most.max(reached.count());
        if most >= needed {
            return None;
        }
        if live.len() > TRIED {
            untried.retain(|node| !linked(world, hub, *node));
        }
    }
    Some(most)
}
