//! The names and order of nodes in exported files.

use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::text::language::t;
use quorumscope_engine::world::World;

/// Returns the nodes in drawing order, from top to bottom or left to right. Clients come first, as
/// in papers.
pub(crate) fn order(world: &dyn World) -> Vec<NodeId> {
    world.scenario().membership.lanes().collect()
}

/// Returns a one-word identifier, such as `r0` or `c4`, which is independent of display names.
pub(crate) fn short(world: &dyn World, node: NodeId) -> String {
    format!("{}{node}", world.scenario().membership.role(node).letter).to_ascii_lowercase()
}

/// Returns the name that the scenario gives to a node, or else its one-word identifier.
pub(crate) fn brief(world: &dyn World, node: NodeId) -> String {
    let given = world.scenario().membership.given_name(node);
    given.map_or_else(|| short(world, node), String::from)
}

/// Returns the key of a node in data files, such as `balancer 0`.
pub(crate) fn key(world: &dyn World, node: NodeId) -> String {
    format!("{} {node}", t(world.scenario().membership.role(node).name))
}

/// Returns the display name, such as `replica 0`.
pub(crate) fn long(world: &dyn World, node: NodeId) -> String {
    world.scenario().membership.name(node)
}

/// Returns the default title of a diagram, which gives the system, its size and the seed.
pub(crate) fn title(world: &dyn World) -> String {
    let scenario = world.scenario();
    let parts = scenario.membership.role_ranges();
    let parts: Vec<String> = parts
        .map(|(role, nodes)| role.counted(nodes.len() as u16))
        .collect();
    format!(
        "{}, {}, seed {}",
        t(scenario.spec.title),
        parts.join(", "),
        scenario.seed
    )
}
