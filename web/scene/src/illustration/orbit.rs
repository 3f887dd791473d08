//! Places an illustration's nodes on an ellipse, called the orbit. Angles are fractions of a turn,
//! clockwise from the top.
//!
//! A system may ask for a particular angle for each node, such as its identifier on a hash ring.
//! Nodes that would then be too close are pushed apart. Every other angle, such as that of a key,
//! is shifted to match, so that it still lies between the same two nodes.

use crate::geometry::Point;
use crate::layout::Layout;
use crate::shapes::on_circle;
use quorumscope_engine::base::sorted::insertion_sort_by_key;
use quorumscope_engine::drawing::illustration::Placement;
use quorumscope_engine::model::protocol::NodeId;
use std::f32::consts::TAU;

/// The distance between the centres of neighbours that leaves room for an arrow.
const SPACING: f32 = 44.0;

/// A node on the ellipse.
#[derive(Clone, Copy, Debug)]
pub(super) struct OrbitPosition {
    pub(super) node: NodeId,
    /// The angle that the system asks for.
    wanted: f32,
    /// The angle at which the node is drawn.
    pub(super) shown: f32,
}

/// The ellipse, and its nodes in clockwise order.
pub(super) struct Orbit {
    middle: Point,
    radii: (f32, f32),
    pub(super) positions: Vec<OrbitPosition>,
}

/// Returns the clockwise angle from `from` to `to`, in (0, 1]. Equal angles are a full turn apart.
pub(super) fn clockwise(from: f32, to: f32) -> f32 {
    let back = from - to;
    1.0 - (back - back.floor())
}

/// Returns the minimum angle between two of `count` nodes on a circle with this radius. The angle
/// shrinks if the nodes would otherwise not fit.
pub(super) fn min_angle(count: usize, radius: f32) -> f32 {
    (SPACING / (TAU * radius)).min(0.85 / count.max(1) as f32)
}

impl Orbit {
    /// Returns the orbit for a placement. The orbit has no nodes unless the placement is a ring or
    /// a list of angles.
    pub(super) fn of(placement: &Placement, layout: &Layout) -> Self {
        let position = |node, wanted| OrbitPosition {
            node,
            wanted,
            shown: wanted,
        };
        let mut positions = Vec::new();
        match placement {
            Placement::Angles(nodes) => {
                positions.extend(nodes.iter().map(|(node, angle)| position(*node, *angle)));
                spread(&mut positions, min_angle(nodes.len(), layout.radii.1));
            }
            Placement::Ring(nodes) | Placement::CardRing(nodes) => {
                // Two nodes go side by side.
                let first_angle = if nodes.len() == 2 { -0.25 } else { 0.0 };
                for (index, node) in nodes.iter().enumerate() {
                    positions.push(position(
                        *node,
                        first_angle + index as f32 / nodes.len() as f32,
                    ));
                }
            }
            _ => {}
        }
        Self {
            middle: layout.middle,
            radii: layout.radii,
            positions,
        }
    }

    /// Returns the point at an angle, `outside` pixels beyond the ellipse.
    pub(super) fn point(&self, angle: f32, outside: f32) -> Point {
        let (x, y) = on_circle(angle, 1.0);
        let rx = self.radii.0 + outside;
        let ry = self.radii.1 + outside;
        self.middle.offset(x * rx, y * ry)
    }

    /// Returns the angle at which `angle` is drawn. The angle moves with the two nodes around it,
    /// so that it stays between them.
    pub(super) fn shown(&self, angle: f32) -> f32 {
        // Find the pair of neighbours between which the angle lies, and interpolate between their
        // drawn angles.
        let next = self.positions.iter().cycle().skip(1);
        for (from, to) in self.positions.iter().zip(next) {
            let fraction = clockwise(from.wanted, angle) / clockwise(from.wanted, to.wanted);
            if fraction <= 1.0 {
                return from.shown + fraction * clockwise(from.shown, to.shown);
            }
        }
        angle
    }
}

/// Sorts the nodes, and moves neighbours at least `gap` apart.
fn spread(positions: &mut Vec<OrbitPosition>, gap: f32) {
    insertion_sort_by_key(positions, |position| position.wanted);
    // Cut the circle open in the middle of its widest gap, so that the nodes can be spread along a
    // line.
    let count = positions.len();
    let mut first_after_cut = 0;
    let mut widest_gap = 0.0;
    let mut cut = 0.0;
    for (index, position) in positions.iter().enumerate() {
        let previous_angle = positions[(index + count - 1) % count].wanted;
        let gap_before = clockwise(previous_angle, position.wanted);
        if gap_before > widest_gap {
            (first_after_cut, widest_gap, cut) =
                (index, gap_before, position.wanted - gap_before / 2.0);
        }
    }
    *positions = [&positions[first_after_cut..], &positions[..first_after_cut]].concat();
    // Pushing forwards and pushing backwards both keep the gap, and so does their mean.
    let mut forwards = f32::MIN;
    let mut backwards = f32::MAX;
    for position in positions.iter_mut() {
        forwards = clockwise(cut, position.wanted).max(forwards + gap);
        position.shown = forwards;
    }
    for (index, position) in positions.iter_mut().enumerate().rev() {
        backwards = clockwise(cut, position.wanted).min(backwards - gap);
        // Leave room for the nodes before and after this one, so that the line still fits in one
        // turn.
        let min_offset = (index as f32 + 0.5) * gap;
        let max_offset = min_offset + 1.0 - count as f32 * gap;
        position.shown = cut
            + position
                .shown
                .midpoint(backwards)
                .max(min_offset)
                .min(max_offset);
    }
}
