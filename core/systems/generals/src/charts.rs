//! The generals' charts: orders received, the message tree and message complexity.

mod growth;
mod told;
mod tree;

use quorumscope_engine::analysis::chart::{Chart, Key, Look};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::World;

/// In the order of tabs.
pub(super) const ALL: &[&Chart] = &[&told::TOLD, &tree::TREE, &growth::GROWTH];

const fn key(name: &'static str, look: Look) -> Key {
    Key { name, look }
}

const ATTACK: u8 = 0;
const RETREAT: u8 = 1;
const HOLD: u8 = 2;
const NOTHING: u8 = 3;

/// The state of an order, by its name in a portrait.
fn state(order: Option<&str>) -> u8 {
    match order {
        Some("ATTACK") => ATTACK,
        Some("HOLD") => HOLD,
        Some(_) => RETREAT,
        None => NOTHING,
    }
}

/// The order that a general obeys, if he does.
fn obeys(world: &dyn World, node: NodeId) -> Option<&'static str> {
    let sketch = world.sketch(node);
    (sketch.done > 0).then_some(sketch.phase)
}
