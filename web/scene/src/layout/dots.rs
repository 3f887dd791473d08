//! Lays out the nodes as small dots, for stages on which cards do not fit.
//!
//! A node's role decides where it goes: on the ring, at the ring's centre, in a column at the left,
//! or in one of several rows. The dots shrink as their number grows, so that any cluster fits. This
//! module also computes the zoom factor by which a large stage is magnified.

use super::{COMPACT, Layout, NodePlace};
use crate::geometry::{Point, at};
use crate::node::MIN_NAMED_RADIUS;
use crate::shapes::on_circle;
use quorumscope_engine::primitives::membership::{Membership, Place};
use quorumscope_engine::text;
use std::ops::Range;

/// The maximum ratio of the ring's width to its height.
const MAX_ASPECT: f32 = 2.6;
/// How far above a node the tip of a crown is.
pub(super) const CROWN_HEIGHT: f32 = 15.0;
const MAX_RADIUS: f32 = 22.0;
/// A row of up to this many nodes never wraps.
const MAX_UNWRAPPED: usize = 24;
/// The width and height above which a stage is zoomed.
const BASE_SIZE: (f32, f32) = (900.0, 440.0);
/// The base size for small clusters, which leave room for larger text.
const BASE_SIZE_FOR_FEW: (f32, f32) = (780.0, 352.0);
/// The maximum zoom factor.
const MAX_ZOOM: f32 = 3.0;
/// The margins above and below a row or a column; the upper one has room for a crown.
const MARGINS: (f32, f32) = (14.0, 16.0);

/// Returns the zoom factor for a stage of this size, from 1 to `MAX_ZOOM`. Crowded nodes limit the
/// zoom, because they have no room to grow.
#[must_use]
pub fn zoom(size: (f32, f32), membership: &Membership) -> f32 {
    let count = longest_line(membership);
    let base = if count <= 5 && usize::from(membership.servers()) < COMPACT {
        BASE_SIZE_FOR_FEW
    } else {
        BASE_SIZE
    };
    let stage_zoom = (size.0 / base.0).min(size.1 / base.1);
    if stage_zoom <= 1.0 {
        return 1.0;
    }

    let (rx, ry) = ring_radii(size, count, strip_width(size.0, 1));
    let node_zoom = radius(even_turns(rx, ry, count).1, count) / MAX_RADIUS;
    stage_zoom.min(node_zoom).clamp(1.0, MAX_ZOOM)
}

/// Lays out the nodes as dots.
#[must_use]
pub(crate) fn layout(size: (f32, f32), membership: &Membership) -> Layout {
    let w = size.0.max(160.0);
    let h = size.1.max(120.0);
    let side_nodes = at_place(membership, Place::Beside)
        .map(|nodes| nodes.len())
        .sum();
    let strip = strip_width(w, side_nodes);
    let radii = ring_radii((w, h), longest_line(membership), strip);
    let mut layout = Layout {
        middle: at(strip + (w - strip) / 2.0, h / 2.0),
        radii,
        ..Layout::empty((w, h), membership)
    };
    let column = (0..side_nodes).map(|index| client(index, side_nodes, strip, h));
    layout.assign(membership, Place::Beside, column);
    if rows(membership).is_empty() {
        layout.ring(membership);
    } else {
        layout.rows(membership, strip);
    }
    layout
}

/// Returns the untranslated word for the layout: "ring", or "picture" if the nodes stand in rows.
#[must_use]
pub fn shape(membership: &Membership) -> &'static str {
    if rows(membership).is_empty() {
        text!("ring")
    } else {
        text!("picture")
    }
}

/// Returns the node ranges of the roles with this placement. Services stand beside the ring.
fn at_place(membership: &Membership, place: Place) -> impl Iterator<Item = Range<u16>> + '_ {
    let parts = membership
        .role_ranges()
        .filter(move |(role, _)| role.place == place);
    let services = (place == Place::Beside).then(|| membership.services());
    parts.map(|(_, nodes)| nodes).chain(services)
}

/// Returns the tiers that have nodes, from top to bottom.
fn rows(membership: &Membership) -> Vec<Place> {
    let mut tiers: Vec<u8> = Vec::new();
    for (role, nodes) in membership.role_ranges() {
        if let Place::Tier(tier) = role.place
            && !nodes.is_empty()
            && !tiers.contains(&tier)
        {
            tiers.push(tier);
        }
    }
    quorumscope_engine::base::sorted::insertion_sort_by_key(&mut tiers, |tier| *tier);
    tiers.into_iter().map(Place::Tier).collect()
}

/// Returns the number of nodes on the ring or in the longest row.
fn longest_line(membership: &Membership) -> usize {
    let count = |place| at_place(membership, place).map(|nodes| nodes.len()).sum();
    let rows = rows(membership).into_iter().map(count);
    rows.chain([count(Place::Ring)]).max().unwrap_or(0)
}

impl Layout {
    /// Assigns positions, in order, to the nodes with this placement.
    fn assign(
        &mut self,
        membership: &Membership,
        at: Place,
        places: impl Iterator<Item = NodePlace>,
    ) {
        for (node, place) in at_place(membership, at).flatten().zip(places) {
            self.nodes[usize::from(node)] = place;
        }
    }

    /// Places the ring and its centre nodes.
    fn ring(&mut self, membership: &Membership) {
        let (rx, ry) = self.radii;
        let middle = self.middle;
        let (turns, length) = even_turns(rx, ry, longest_line(membership));
        let radius = radius(length, longest_line(membership))
            .clamp(1.5, MAX_RADIUS)
            .min(max_radius(self.size));
        let places = turns
            .into_iter()
            .map(|turn| on_ring(turn, middle, (rx, ry), radius));
        self.assign(membership, Place::Ring, places);
        self.row(
            membership,
            Place::Centre,
            middle.x - rx * 0.6,
            middle.x + rx * 0.6,
            middle.y,
            ry,
        );
    }

    /// Places the rows, to the right of the side column.
    fn rows(&mut self, membership: &Membership, strip: f32) {
        let rows = rows(membership);
        let (top, bottom) = MARGINS;
        let usable_height = self.size.1 - top - bottom;
        let count = rows.len() as f32;
        // The outer rows are as close to the edges as the node radius allows.
        let edge_inset = (usable_height / count / 2.0).min(MAX_RADIUS + 4.0);
        let pitch = match rows.len() {
            1 => usable_height,
            _ => (usable_height - 2.0 * edge_inset) / (count - 1.0),
        };
        let first_y = top
            + if rows.len() == 1 {
                usable_height / 2.0
            } else {
                edge_inset
            };
        for (index, place) in rows.into_iter().enumerate() {
            let y = first_y + pitch * index as f32;
            self.row(
                membership,
                place,
                strip + 12.0,
                self.size.0 - 12.0,
                y,
                pitch,
            );
        }
    }

    /// Places one row between two edges, at height `y`, with `pitch` pixels of height to itself. A
    /// long row that holds all nodes wraps into a grid.
    fn row(
        &mut self,
        membership: &Membership,
        place: Place,
        left: f32,
        right: f32,
        y: f32,
        pitch: f32,
    ) {
        let count: usize = at_place(membership, place).map(|nodes| nodes.len()).sum();
        // This number of lines makes the cells of the grid roughly square.
        let lines = if count == self.nodes.len() && count > MAX_UNWRAPPED {
            ((count as f32 * pitch / (right - left)).sqrt() as usize).max(1)
        } else {
            1
        };
        let columns = count.div_ceil(lines).max(1);
        let column_width = (right - left) / columns as f32;
        let pitch = pitch / lines as f32;
        let top = y - pitch * (lines - 1) as f32 / 2.0;
        // Leave room for a crown between rows, unless names would no longer fit.
        let radius_with_crown = ((pitch - CROWN_HEIGHT) / 2.0).max(MIN_NAMED_RADIUS);
        let radius = (column_width * 0.36)
            .min(pitch * 0.33)
            .min(radius_with_crown);
        let radius = radius.clamp(1.5, MAX_RADIUS);
        let radius = radius.min(self.radii.1 * 0.45);
        let places = (0..count).map(|index| NodePlace {
            at: at(
                left + column_width * ((index % columns) as f32 + 0.5),
                top + pitch * (index / columns) as f32,
            ),
            radius,
            outward: (0.0, 1.0),
            card: None,
        });
        self.assign(membership, place, places);
    }
}

/// Returns the width of the strip at the left, which is 0 if it holds no nodes.
fn strip_width(width: f32, nodes: usize) -> f32 {
    if nodes > 0 {
        (width * 0.13).clamp(44.0, 110.0)
    } else {
        0.0
    }
}

/// Returns the horizontal and vertical radii of a ring of `nodes` nodes, beside a strip of width
/// `strip`.
fn ring_radii((width, height): (f32, f32), nodes: usize, strip: f32) -> (f32, f32) {
    // The ring's length is not known yet, so it is estimated from the size of the stage.
    let node_radius =
        radius(1.3 * (width - strip + height), nodes).min(max_radius((width, height)));
    // A crown or a label needs room outside.
    let ry = (height / 2.0 - node_radius - CROWN_HEIGHT).max(30.0);
    let rx = (width - strip) / 2.0 - node_radius - ((width - 180.0) * 0.1).clamp(4.0, 48.0);
    (rx.max(36.0).min(ry * MAX_ASPECT), ry)
}

/// Returns the largest node radius that leaves room for messages on a stage of this size.
fn max_radius((width, height): (f32, f32)) -> f32 {
    (height * 0.085).min(width * 0.065).min(MAX_RADIUS)
}

/// Returns the node radius at which `nodes` nodes fit on a ring of this length, with a gap between
/// neighbours.
fn radius(length: f32, nodes: usize) -> f32 {
    length / nodes.max(1) as f32 * 0.39
}

/// Returns the place of a node on an ellipse, at an angle in turns clockwise from the top.
pub(super) fn on_ring(turn: f32, middle: Point, radii: (f32, f32), radius: f32) -> NodePlace {
    let direction = on_circle(turn, 1.0);
    NodePlace {
        at: middle.offset(direction.0 * radii.0, direction.1 * radii.1),
        radius,
        outward: direction,
        card: None,
    }
}

/// Returns the place of one of the `count` nodes in the strip at the left.
fn client(index: usize, count: usize, strip: f32, height: f32) -> NodePlace {
    let (top, bottom) = MARGINS;
    let room = (height - top - bottom) / count as f32;
    let y = top + room * (index as f32 + 0.5);
    NodePlace {
        at: at(strip * 0.5 + 2.0, y),
        radius: (room.min(strip) * 0.36).clamp(2.0, 18.0),
        outward: (0.0, 1.0),
        card: None,
    }
}

/// Returns the angles, in turns, of `count` evenly spaced points on an ellipse, together with its
/// perimeter.
///
/// Equal angles would not give equal distances on an ellipse, so this measures the perimeter in
/// short segments and divides that length evenly.
pub(super) fn even_turns(rx: f32, ry: f32, count: usize) -> (Vec<f32>, f32) {
    const SEGMENTS: usize = 720;
    let point = |segment: usize| {
        let (x, y) = on_circle(segment as f32 / SEGMENTS as f32, 1.0);
        at(x * rx, y * ry)
    };
    // Entry `i` is the length of the first `i` segments.
    let mut lengths = vec![0.0; SEGMENTS + 1];
    let mut previous = point(0);
    for segment in 1..=SEGMENTS {
        let next = point(segment);
        lengths[segment] = lengths[segment - 1] + previous.distance(next);
        previous = next;
    }
    let perimeter = lengths[SEGMENTS];
    let turns = (0..count).map(|index| {
        let target = perimeter * index as f32 / count as f32;
        let segment = lengths
            .partition_point(|&covered| covered <= target)
            .clamp(1, SEGMENTS);
        let fraction_of_segment =
            (target - lengths[segment - 1]) / (lengths[segment] - lengths[segment - 1]).max(1e-6);
        ((segment - 1) as f32 + fraction_of_segment) / SEGMENTS as f32
    });
    (turns.collect(), perimeter)
}

#[cfg(test)]
pub(crate) mod tests {
    use super::*;
    use quorumscope_engine::primitives::membership::Role;
    use quorumscope_systems as systems;

    pub(crate) fn membership(servers: u16, clients: u16) -> Membership {
        let roles = systems::first().roles;
        Membership::with_default_counts(roles)
            .with(0, servers)
            .with(1, clients)
    }

    const fn role(name: &'static str, place: Place) -> Role {
        Role {
            name,
            title: name,
            plural: name,
            letter: 'N',
            place,
            bounds: (1, 64),
            default_count: 3,
            issues_requests: false,
            serves: true,
            corruptible: false,
            shown: None,
        }
    }

    /// Asserts that the nodes do not overlap, and lie on the stage.
    fn assert_no_overlap(layout: &Layout) {
        let (w, h) = layout.size;
        for (i, a) in layout.nodes.iter().enumerate() {
            let x = a.at.x;
            let y = a.at.y;
            let r = a.radius;
            assert!(
                r > 0.0 && x >= r && y >= r && x + r <= w && y + r <= h,
                "{a:?}"
            );
            for b in &layout.nodes[..i] {
                assert!(a.at.distance(b.at) >= (r + b.radius) * 0.98, "{a:?} {b:?}");
            }
        }
    }

    #[test]
    fn roles_are_placed_in_tiers_or_at_the_centre() {
        const ROWS: &[Role] = &[
            role("workers", Place::Tier(2)),
            role("origin", Place::Tier(0)),
            role("edges", Place::Tier(1)),
            role("clients", Place::Beside),
        ];
        const CENTRE: &[Role] = &[
            role("balancer", Place::Centre),
            role("servers", Place::Ring),
        ];
        for size in [(880.0, 420.0), (390.0, 380.0), (640.0, 250.0)] {
            let rows = layout(size, &Membership::with_default_counts(ROWS));
            assert_no_overlap(&rows);
            let y = |node: usize| rows.nodes[node].at.y;
            assert!(y(3) < y(6) && y(6) < y(0), "{rows:?}");
            assert!(rows.nodes[9].at.x < rows.nodes[0].at.x);
            assert_no_overlap(&layout(
                size,
                &Membership::with_default_counts(CENTRE).with(0, 1),
            ));
        }
    }

    #[test]
    fn large_stage_zooms_without_shrinking_nodes() {
        assert_eq!(zoom((976.0, 440.0), &membership(4, 1)), 1.25);
        assert_eq!(zoom((976.0, 440.0), &membership(7, 1)), 1.0);
        assert_eq!(zoom((390.0, 359.0), &membership(4, 1)), 1.0);
        let wall = zoom((2192.0, 1150.0), &membership(4, 1));
        assert!(wall > 2.0, "{wall}");
        for n in [4, 31, 100, 1000] {
            let w = 2192.0;
            let h = 1150.0;
            let grown = zoom((w, h), &membership(n, 1));
            let plain = layout((w, h), &membership(n, 1)).nodes[0].radius;
            let place = layout((w / grown, h / grown), &membership(n, 1)).nodes[0];
            assert!(place.radius * grown >= plain * 0.9, "n = {n}: {grown}");
            assert!(grown == 1.0 || place.radius > 18.0, "n = {n}: {grown}");
        }
    }

    #[test]
    fn clients_do_not_overlap() {
        for h in [176.0, 294.0, 380.0] {
            for count in [1, 2, 8, 16] {
                let layout = layout((600.0, h), &membership(4, count));
                let clients = &layout.nodes[4..];
                assert!(
                    clients[0].at.y - clients[0].radius > MARGINS.0,
                    "{h}: {count}"
                );
                for pair in clients.windows(2) {
                    let gap = pair[0].at.distance(pair[1].at);
                    assert!(gap > pair[0].radius + pair[1].radius, "{h}: {count}");
                }
            }
        }
    }

    #[test]
    fn nodes_stay_on_the_stage_and_apart() {
        for size in [
            (880.0, 420.0),
            (390.0, 380.0),
            (320.0, 300.0),
            (640.0, 250.0),
        ] {
            for (n, clients) in [(1, 1), (4, 1), (7, 3), (31, 2), (100, 1), (1000, 1)] {
                let layout = layout(size, &membership(n, clients));
                for (i, a) in layout.nodes.iter().enumerate() {
                    let inside = a.at.x - a.radius >= 0.0
                        && a.at.y - a.radius >= 0.0
                        && a.at.x + a.radius <= size.0
                        && a.at.y + a.radius <= size.1;
                    assert!(inside, "{size:?} n = {n}: {a:?}");
                    if n <= 100 {
                        let clash = layout.nodes[..i]
                            .iter()
                            .find(|b| a.at.distance(b.at) < (a.radius + b.radius) * 0.98);
                        assert_eq!(clash, None, "{size:?} n = {n}: {a:?}");
                    }
                }
            }
        }
    }

    #[test]
    fn a_long_row_alone_on_the_stage_wraps() {
        const ROW: &[Role] = &[role("servers", Place::Tier(0))];
        for size in [(880.0, 420.0), (390.0, 380.0), (640.0, 250.0)] {
            let grid = layout(size, &Membership::with_default_counts(ROW).with(0, 64));
            assert_no_overlap(&grid);
            assert!(grid.nodes[0].radius > 10.0, "{size:?}");
        }
    }
}
