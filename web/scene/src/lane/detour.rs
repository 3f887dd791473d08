//! Bends the link between two round nodes around a third one.
//!
//! A message that passed behind a node would seem to arrive there, and then to be sent on.

use super::Lane;
use crate::layout::{Layout, NodePlace};

/// With more nodes than this, links cross everything, and one detour would not help.
const MAX_NODES: usize = 9;
/// The distance between a link and the outermost ring of a node that it passes.
const CLEARANCE: f32 = 12.0;
/// The maximum bend of a link, as a fraction of its length.
const MAX_BEND: f32 = 0.4;

impl Lane {
    /// Returns the lane between two round nodes. The messages of each direction bend to the right
    /// of their link by `bend`, so a `bend` of 0 gives the link itself.
    pub(crate) fn between_rings(
        layout: &Layout,
        sender: NodePlace,
        recipient: NodePlace,
        bend: f32,
    ) -> Self {
        let detour = detour(layout, sender, recipient);
        let aim = Self::bent(sender.at, recipient.at, detour).control;
        let [from, to] = [sender, recipient].map(|node| {
            let distance = node.at.distance(aim).max(1.0);
            node.at.lerp(aim, (node.radius / distance).min(0.9))
        });
        if detour == 0.0 {
            return Self::bent(from, to, bend);
        }
        let control = Self::bent(sender.at, recipient.at, detour + bend / 2.0).control;
        Self { from, control, to }
    }
}

/// Returns how far a link must bend to the right to miss the other nodes, as a fraction of its
/// length. The result is negative for a bend to the left, and 0 if no node is in the way.
fn detour(layout: &Layout, sender: NodePlace, recipient: NodePlace) -> f32 {
    if layout.nodes.len() > MAX_NODES || layout.atlas.is_some() {
        return 0.0;
    }
    let length = sender.at.distance(recipient.at).max(1.0);
    let forward_x = (recipient.at.x - sender.at.x) / length;
    let forward_y = (recipient.at.y - sender.at.y) / length;
    let mut largest_bend = 0.0_f32;
    for other in &layout.nodes {
        // Express the node's position as a fraction along the link and a distance to its right.
        let x = other.at.x - sender.at.x;
        let y = other.at.y - sender.at.y;
        let along = (x * forward_x + y * forward_y) / length;
        let to_the_right = y * forward_x - x * forward_y;
        let intrusion = other.radius + CLEARANCE - to_the_right.abs();
        if intrusion > 0.0 && (0.1..0.9).contains(&along) {
            // At this point along its length, a quadratic curve has moved sideways by this share of
            // its control point's offset.
            let share = 2.0 * along * (1.0 - along);
            let bend = (intrusion / share / length).min(MAX_BEND);
            if bend > largest_bend.abs() {
                largest_bend = -bend.copysign(to_the_right);
            }
        }
    }
    largest_bend
}
