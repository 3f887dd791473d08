//! The generals' charts: orders received, the message tree and message complexity.

mod growth;
mod received;
mod tree;

use quorumscope_engine::declarations::chart::{Chart, Key, Look};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::World;

/// All charts, in the order of their tabs.
pub(super) const ALL: &[&Chart] = &[&received::TOLD, &tree::TREE, &growth::GROWTH];

const fn key(name: &'static str, style: Look) -> Key {
    Key { name, style }
}

const ATTACK: u8 = 0;
const RETREAT: u8 = 1;
const HOLD: u8 = 2;
const NOTHING: u8 = 3;

/// Returns the state of a chart's cell for the order of this name, or for no order.
fn state(order: Option<&str>) -> u8 {
    match order {
        Some("ATTACK") => ATTACK,
        Some("HOLD") => HOLD,
        Some(_) => RETREAT,
        None => NOTHING,
    }
}

/// Returns the name of the order that a general has decided on, if he has decided.
fn decision_of(world: &dyn World, node: NodeId) -> Option<&'static str> {
    let summary = world.summary(node);
    (summary.done > 0).then_some(summary.phase)
}
