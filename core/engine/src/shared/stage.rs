//! Stage helpers for the consensus systems: the ring layout and quorum connectivity.

use crate::model::membership::Membership;
use crate::model::protocol::NodeId;
use crate::model::stage::{Arrangement, Flow, Group};
use crate::model::workload;
use crate::scenario::Scenario;
use crate::world::World;

/// The servers in a ring and the clients beside it, with cards of these widths.
pub fn ring(cast: &Membership, server: u16, client: u16) -> Arrangement {
    let clients = Group::clients(cast.servers()..cast.total(), client);
    let servers = Group::each(0..cast.servers(), server);
    Arrangement::new(Flow::Ring, vec![vec![clients], vec![servers]])
}

/// Which nodes can currently communicate.
pub struct Connectivity<'a> {
    world: &'a dyn World,
    /// Whether a link failure blocks only some message kinds. [`World::severed`] cannot tell it
    /// from a total one, so all links count as working meanwhile.
    selective: bool,
}

impl<'a> Connectivity<'a> {
    pub fn of(world: &'a dyn World) -> Self {
        let now = world.now();
        let selective = world.scenario().script.iter().any(|order| {
            let active = order.at <= now && order.until.is_none_or(|until| now < until);
            active && order.fault.name == "cut" && !order.args.names("kinds").is_empty()
        });
        Self { world, selective }
    }

    /// Whether both nodes are up and can send to each other.
    pub fn joins(&self, one: NodeId, other: NodeId) -> bool {
        let world = self.world;
        let sends = |from, to| {
            let condition = world.node_status(from);
            let open = from == to || self.selective || !world.severed(from, to);
            condition.up && !condition.silent && open
        };
        sends(one, other) && sends(other, one)
    }

    /// How many members a node is connected to, itself included.
    pub fn reach(&self, node: NodeId, members: &[NodeId]) -> usize {
        members
            .iter()
            .filter(|other| self.joins(node, **other))
            .count()
    }

    /// The greatest reach of any member, if that is less than `needed`.
    ///
    /// In a large cluster one node stands for all that it reaches, which keeps the cost linear.
    pub fn short_of(&self, needed: usize, members: &[NodeId]) -> Option<usize> {
        const TRIED: usize = 16;
        let (mut untried, mut most) = (members.to_vec(), 0);
        untried.retain(|node| self.joins(*node, *node));
        for _ in 0..TRIED {
            let Some(hub) = untried.pop() else { break };
            most = most.max(self.reach(hub, members));
            if most >= needed {
                return None;
            }
            if members.len() > TRIED {
                untried.retain(|node| !self.joins(hub, *node));
            }
        }
        Some(most)
    }
}

/// How many keys the workload and the scripted requests can name.
pub fn key_count(scenario: &Scenario) -> u32 {
    let mut keys = scenario.workload.number(workload::KEYS.name).unwrap_or(1);
    for order in &scenario.script {
        keys = keys.max(order.args.number("key").unwrap_or(0) + 1);
    }
    u32::try_from(keys).unwrap_or(u32::MAX)
}
