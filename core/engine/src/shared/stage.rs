//! Helpers with which the consensus systems describe their stage: the ring layout, and which nodes
//! are connected.

use crate::drawing::stage::{Arrangement, Flow, Group};
use crate::model::protocol::NodeId;
use crate::model::workload;
use crate::primitives::membership::Membership;
use crate::scenario::Scenario;
use crate::world::World;

/// Returns a test for the servers that a headline should take into account: the correct ones, or
/// all if none is correct.
pub fn followed(world: &dyn World) -> impl Fn(NodeId) -> bool + Copy {
    let is_correct = move |node| world.node_status(node).honest;
    let has_correct = (0..world.scenario().servers()).map(NodeId).any(is_correct);
    move |node| !has_correct || is_correct(node)
}

/// Returns a layout with the servers in a ring and the clients beside it. `server` and `client` are
/// the widths of their cards.
pub fn ring(membership: &Membership, server: u16, client: u16) -> Arrangement {
    let clients = Group::clients(membership.servers()..membership.total(), client);
    let servers = Group::each(0..membership.servers(), server);
    Arrangement::new(Flow::Ring, vec![vec![clients], vec![servers]])
}

/// Tells which nodes can currently communicate.
pub struct Connectivity<'a> {
    world: &'a dyn World,
}

impl<'a> Connectivity<'a> {
    /// Returns the connectivity at the present instant of a run.
    pub fn of(world: &'a dyn World) -> Self {
        Self { world }
    }

    /// Returns whether both nodes are up and can send to each other.
    pub fn connected(&self, one: NodeId, other: NodeId) -> bool {
        let world = self.world;
        let sends = |from, to| {
            let status = world.node_status(from);
            let is_link_up = from == to || !world.is_link_down(from, to);
            status.up && !status.silent && !world.is_paused(from) && is_link_up
        };
        sends(one, other) && sends(other, one)
    }

    /// Returns how many of `members` a node is connected to, including itself.
    pub fn reach(&self, node: NodeId, members: &[NodeId]) -> usize {
        members
            .iter()
            .filter(|other| self.connected(node, **other))
            .count()
    }
}

/// Returns how many keys the workload and the scripted requests can name.
pub fn key_count(scenario: &Scenario) -> u32 {
    let mut keys = scenario.workload.number(workload::KEYS.name).unwrap_or(1);
    for action in &scenario.script {
        keys = keys.max(action.args.number("key").unwrap_or(0) + 1);
    }
    u32::try_from(keys).unwrap_or(u32::MAX)
}
