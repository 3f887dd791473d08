//! Visualization helpers for the consensus systems: the ring layout and quorum connectivity.

use crate::drawing::stage::{Arrangement, Flow, Group};
use crate::model::protocol::NodeId;
use crate::model::workload;
use crate::primitives::membership::Membership;
use crate::scenario::Scenario;
use crate::world::World;

/// Tests whether a headline follows a server: the correct ones, or all if none is correct.
pub fn followed(world: &dyn World) -> impl Fn(NodeId) -> bool + Copy {
    let is_correct = move |node| world.node_status(node).honest;
    let has_correct = (0..world.scenario().servers()).map(NodeId).any(is_correct);
    move |node| !has_correct || is_correct(node)
}

/// The servers in a ring and the clients beside it, with cards of these widths.
pub fn ring(membership: &Membership, server: u16, client: u16) -> Arrangement {
    let clients = Group::clients(membership.servers()..membership.total(), client);
    let servers = Group::each(0..membership.servers(), server);
    Arrangement::new(Flow::Ring, vec![vec![clients], vec![servers]])
}

/// Which nodes can currently communicate.
pub struct Connectivity<'a> {
    world: &'a dyn World,
}

impl<'a> Connectivity<'a> {
    /// Reads it from a run's present state.
    pub fn of(world: &'a dyn World) -> Self {
        Self { world }
    }

    /// Whether both nodes are up and can send to each other.
    pub fn connected(&self, one: NodeId, other: NodeId) -> bool {
        let world = self.world;
        let sends = |from, to| {
            let status = world.node_status(from);
            let open = from == to || !world.is_link_down(from, to);
            status.up && !status.silent && !world.is_paused(from) && open
        };
        sends(one, other) && sends(other, one)
    }

    /// How many members a node is connected to, itself included.
    pub fn reach(&self, node: NodeId, members: &[NodeId]) -> usize {
        members
            .iter()
            .filter(|other| self.connected(node, **other))
            .count()
    }
}

/// How many keys the workload and the scripted requests can name.
pub fn key_count(scenario: &Scenario) -> u32 {
    let mut keys = scenario.workload.number(workload::KEYS.name).unwrap_or(1);
    for action in &scenario.script {
        keys = keys.max(action.args.number("key").unwrap_or(0) + 1);
    }
    u32::try_from(keys).unwrap_or(u32::MAX)
}
