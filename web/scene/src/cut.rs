//! Turns a line that the visitor drags across the stage into a network partition.
//!
//! The line is extended to the edges of the stage, and the nodes on its two sides become the groups
//! A and B. This module finds those groups, previews them during the drag, and builds the script
//! action.

use super::layout::Layout;
use super::node::MIN_NAMED_RADIUS;
use super::{Ink, Scene};
use crate::geometry::Stroke;
use crate::geometry::{Point, at};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::t;
use serde_json::{Map, Value};

/// A drag shorter than this many pixels is ignored.
const MIN_DRAG: f32 = 16.0;

/// Returns the nodes on each side of a line, clients included. Returns `None` if the drag is too
/// short or a side is empty.
#[must_use]
pub fn sides(stroke: Stroke, layout: &Layout) -> Option<[Vec<u16>; 2]> {
    let Stroke { from, to, .. } = stroke;
    if from.distance(to) < MIN_DRAG {
        return None;
    }
    // The sign of the cross product tells which side of the line a point is on.
    let left = |point: Point| {
        (to.x - from.x) * (point.y - from.y) - (to.y - from.y) * (point.x - from.x) < 0.0
    };
    let places = layout.nodes.iter().zip(0u16..);
    let mut left_nodes = Vec::new();
    let mut right_nodes = Vec::new();
    for (place, index) in places {
        if left(place.at) {
            left_nodes.push(index);
        } else {
            right_nodes.push(index);
        }
    }
    if left_nodes.is_empty() || right_nodes.is_empty() {
        return None;
    }
    // The first node is always on side A, whichever way the line was drawn.
    Some(if left_nodes[0] == 0 {
        [left_nodes, right_nodes]
    } else {
        [right_nodes, left_nodes]
    })
}

/// Returns the script action that partitions the network into these sides.
#[must_use]
pub fn partition_action(sides: &[Vec<u16>; 2]) -> Value {
    let groups = sides.iter().map(|side| Value::from(side.clone())).collect();
    let mut entry = Map::new();
    entry.insert("do".into(), "partition".into());
    entry.insert("groups".into(), Value::Array(groups));
    Value::Object(entry)
}

/// Describes the sides in words, such as `A: R0, R1 | B: R2, R3`. A side with more than eight nodes
/// gets a count instead of names.
#[must_use]
pub fn describe(sides: &[Vec<u16>; 2], membership: &Membership) -> String {
    let name = |side: &Vec<u16>| {
        let names = side.iter().map(|node| membership.short(NodeId(*node)));
        let names: Vec<String> = names.collect();
        if side.len() > 8 {
            format!("{} {}", side.len(), t!("nodes"))
        } else {
            names.join(", ")
        }
    };
    format!("A: {} | B: {}", name(&sides[0]), name(&sides[1]))
}

/// Returns the letter that names a side. Sides have no colours, because colours stand for terms and
/// values.
#[must_use]
pub fn letter(side: u8) -> String {
    char::from(b'A' + side % 26).into()
}

/// Draws the line of a drag across the stage, and the letter of each node's side.
pub(super) fn draw(scene: &mut Scene, stroke: Stroke, layout: &Layout) {
    let Stroke { from, to, .. } = stroke;
    for (side, nodes) in (0u8..).zip(sides(stroke, layout).unwrap_or_default()) {
        let places = nodes.iter().map(|node| layout.nodes[usize::from(*node)]);
        for place in places.filter(|place| place.card.is_some() || place.radius >= MIN_NAMED_RADIUS)
        {
            let bounds = place.bounds();
            // Side A has a light disc with a dark letter, and side B the reverse.
            let inks = [Ink::Raised, Ink::Ink];
            let corner = at(bounds.x, bounds.y);
            let index = usize::from(side);
            scene.disc(corner, 9.0, Some(inks[index]), Some((Ink::Ink, 1.5)));
            scene.bold(corner, letter(side), 12.0, inks[1 - index]);
        }
    }
    // Extend the line as dashes, far enough in both directions to cross the whole stage.
    let scale = (layout.size.0 + layout.size.1) / from.distance(to).max(1.0);
    let (dx, dy) = ((to.x - from.x) * scale, (to.y - from.y) * scale);
    let ends = (at(from.x - dx, from.y - dy), at(to.x + dx, to.y + dy));
    scene.line(ends.0, ends.1, Ink::Bad, 1.5).dashed();
    scene.line(from, to, Ink::Bad, 3.0);
}

#[cfg(test)]
mod tests {
    use super::super::layout::dots::{layout, tests::membership};
    use super::*;
    use serde_json::json;

    fn stroke(from: (f32, f32), to: (f32, f32)) -> Stroke {
        Stroke {
            from: at(from.0, from.1),
            to: at(to.0, to.1),
            from_node: false,
        }
    }

    #[test]
    fn partition_is_independent_of_drag_direction() {
        let layout = layout((800.0, 400.0), &membership(4, 1));
        let middle = layout.middle;
        let left = (100.0, middle.y - 40.0);
        let right = (780.0, middle.y - 40.0);
        let forward = sides(stroke(left, right), &layout);
        assert_eq!(forward, Some([vec![0], vec![1, 2, 3, 4]]));
        assert_eq!(sides(stroke(right, left), &layout), forward);
        let action = partition_action(&forward.unwrap());
        assert_eq!(action["groups"], json!([[0], [1, 2, 3, 4]]));
    }

    #[test]
    fn short_or_outside_drag_makes_no_partition() {
        let layout = layout((800.0, 400.0), &membership(7, 1));
        assert_eq!(sides(stroke((0.0, 2.0), (800.0, 2.0)), &layout), None);
        assert_eq!(sides(stroke((400.0, 200.0), (404.0, 200.0)), &layout), None);
    }
}
