//! Gathers the small nodes of each region in a cluster on the region's pin, and finds room for the
//! region's name.
//!
//! All clusters use one node size. The sizes are tried from the largest down. At each size,
//! overlapping clusters push each other apart, and the size is accepted if every cluster still
//! covers its pin and has room for its name.

use super::{Layout, NodePlace};
use crate::atlas::Site;
use crate::geometry::{Point, Rect, at, rect};
use crate::node::MIN_NAMED_RADIUS;

/// The radii that nodes try in turn.
const RADII: [f32; 12] = [
    16.0, 14.0, 12.0, 10.0, 9.0, 8.0, 6.0, 5.0, 4.0, 3.0, 2.0, 1.5,
];
/// The side of the square that a pin without nodes takes.
const PIN: f32 = 7.0;
/// The fraction of the stage's width that all clusters share.
const SHARED_WIDTH: f32 = 0.6;
/// The fraction of the stage's width that one cluster may take, if its nodes would otherwise become
/// too small to be named or seen.
const MAX_WIDTH: f32 = 0.2;
/// The maximum number of rounds in which overlapping clusters are pushed apart.
const ROUNDS: usize = 16;

/// The size of the nodes, and the room for a crown above them.
#[derive(Clone, Copy)]
struct NodeSizing {
    radius: f32,
    crown: f32,
}

/// Moves the nodes to their sites, at the largest size at which each cluster covers its pin and has
/// room for its name.
///
/// If no size achieves that, a stage with a map uses the smallest size anyway. Without a map, the
/// layout stays unchanged and the result is `None`.
pub(crate) fn gather(
    sites: &mut [Site],
    area: Rect,
    has_map: bool,
    has_crowns: bool,
    layout: &mut Layout,
) -> Option<()> {
    let sizings = RADII.map(|radius| {
        let crown = (radius * 0.85).max(10.0) * f32::from(has_crowns);
        NodeSizing { radius, crown }
    });
    let fitting = sizings.iter().find(|sizing| sizing.arrange(sites, area));
    let sizing = fitting.or(sizings.last().filter(|_| has_map))?;
    for site in sites {
        for (index, node) in site.nodes.iter().enumerate() {
            layout.nodes[*node] = sizing.place(site, index);
        }
    }
    layout.middle = area.center();
    layout.frames.clear();
    layout.cards.clear();
    Some(())
}

/// Returns the numbers of columns and rows for a roughly square cluster.
fn shape(count: usize) -> (usize, usize) {
    let columns = (count as f32).sqrt().ceil() as usize;
    (columns, count.div_ceil(columns))
}

impl NodeSizing {
    /// Returns the horizontal and vertical distances between the centres of neighbours. Named nodes
    /// have more room between rows, so that a crown covers no name.
    fn pitch(self) -> (f32, f32) {
        let across = self.radius * 2.5;
        let crown = self.crown * f32::from(self.radius >= MIN_NAMED_RADIUS);
        (across, across.max(self.radius * 2.0 + crown))
    }

    /// Returns the size of a cluster of `count` nodes, or of a bare pin if `count` is 0.
    fn size(self, count: usize) -> (f32, f32) {
        if count == 0 {
            return (PIN, PIN);
        }
        let (columns, rows) = shape(count);
        let (across, down) = self.pitch();
        (columns as f32 * across, (rows - 1) as f32 * down + across)
    }

    /// Returns the place of the node with this index in a site's cluster. A partly filled last row
    /// is centred.
    fn place(self, site: &Site, index: usize) -> NodePlace {
        let (columns, rows) = shape(site.nodes.len());
        let (across, down) = self.pitch();
        let row = index / columns;
        let nodes_in_row = columns.min(site.nodes.len() - row * columns);
        let centred = |index: usize, count: usize| index as f32 - (count - 1) as f32 / 2.0;
        let (x, y) = (centred(index % columns, nodes_in_row), centred(row, rows));
        NodePlace {
            at: site.bounds.center().offset(x * across, y * down),
            radius: self.radius,
            // Labels point upwards or sideways, because the room below is for the region's name.
            outward: match x {
                0.0 => (0.0, -1.0),
                _ => (x.signum(), -0.0),
            },
            card: None,
        }
    }

    /// Returns the area that a site's nodes take, including their crowns.
    fn room(self, site: &Site) -> Rect {
        let Rect { x, y, w, h } = site.bounds;
        let crown_room = (self.crown - self.radius / 4.0).max(0.0) * f32::from(site.has_nodes());
        rect(x, y - crown_room, w, h + crown_room)
    }

    /// Places the clusters and their names, and returns whether all have room.
    fn arrange(self, sites: &mut [Site], area: Rect) -> bool {
        for site in &mut *sites {
            site.bounds = Rect::from_center(site.at, self.size(site.nodes.len()));
            self.shift(site, at(0.0, 0.0), area);
        }
        // Stop at the first round in which nothing overlaps.
        let are_apart = (0..ROUNDS).any(|_| !self.separate(sites, area));
        let mut taken = Vec::from_iter(sites.iter().map(|site| self.room(site)));
        // Regions with nodes get the first choice of places for their names.
        for has_nodes in [true, false] {
            for site in sites
                .iter_mut()
                .filter(|site| site.has_nodes() == has_nodes)
            {
                site.name = beside(self.room(site), site, area, &taken);
                taken.extend(site.name);
            }
        }
        let share = SHARED_WIDTH / sites.len() as f32;
        // A cluster may be wider at the sizes just before its nodes lose their names, or become too
        // small to see.
        let max_width = match self.radius {
            ..=3.0 | MIN_NAMED_RADIUS..=10.0 => area.w * share.max(MAX_WIDTH),
            _ => area.w * share,
        };
        let fits = |site: &Site| {
            let is_narrow_enough =
                site.bounds.w <= max_width || site.nodes.len() <= 2 && self.radius <= 12.0;
            let is_in_place = site.bounds.contains(site.at) && self.room(site).h <= area.h;
            is_narrow_enough && is_in_place && site.name.is_some()
        };
        are_apart && sites.iter().filter(|site| site.has_nodes()).all(fits)
    }

    /// Moves overlapping clusters apart along the line between their pins, and returns whether any
    /// overlapped.
    fn separate(self, sites: &mut [Site], area: Rect) -> bool {
        let mut has_moved = false;
        for index in 1..sites.len() {
            let (earlier, later) = sites.split_at_mut(index);
            let one = &mut later[0];
            for other in earlier {
                // Keep a gap of up to six pixels, so that two clusters do not look like one.
                let gap = (one.nodes.len().min(other.nodes.len()) * 2).min(6) as f32;
                let overlap = gap - self.room(one).gap(self.room(other));
                if overlap > 0.0 && (one.has_nodes() || other.has_nodes()) {
                    let step = (overlap / 2.0 + 0.25) / one.at.distance(other.at).max(1.0);
                    let (x, y) = (one.at.x - other.at.x, one.at.y - other.at.y);
                    self.shift(one, at(x * step, y * step), area);
                    self.shift(other, at(-x * step, -y * step), area);
                    has_moved = true;
                }
            }
        }
        has_moved
    }

    /// Moves a cluster by an offset, keeping it within `area`. A pin without nodes never moves.
    fn shift(self, site: &mut Site, by: Point, area: Rect) {
        if site.has_nodes() {
            let from = self.room(site);
            let to = rect(from.x + by.x, from.y + by.y, from.w, from.h).clamp_to(area);
            site.bounds.x += to.x - from.x;
            site.bounds.y += to.y - from.y;
        }
    }
}

/// Returns a free place for a site's name next to its `room`, preferably below it. Places that keep
/// a gap from everything else are tried first.
fn beside(room: Rect, site: &Site, area: Rect, taken: &[Rect]) -> Option<Rect> {
    let (w, h) = site.name_size();
    let middle = site.bounds.center();
    let below = room.bottom() + h / 2.0 + 0.5;
    let above = room.y - h / 2.0 - 0.5;
    // This offset aligns an end of the name with an edge of the cluster.
    let flush_offset = (w - room.w) / 2.0;
    let side_offset = w.midpoint(room.w) + 0.5;
    let places = [
        (0.0, below),
        (-flush_offset, below),
        (flush_offset, below),
        (side_offset, middle.y),
        (-side_offset, middle.y),
        (0.0, above),
        (-flush_offset, above),
        (flush_offset, above),
    ]
    .map(|(x, y)| Rect::from_center(at(middle.x + x, y), (w, h)).clamp_to(area));
    [2.0, 0.0].into_iter().find_map(|gap| {
        let is_clear =
            |place: Rect, other: Rect| other.gap(place) >= if other == room { 0.0 } else { gap };
        (places.into_iter()).find(|place| taken.iter().all(|other| is_clear(*place, *other)))
    })
}
