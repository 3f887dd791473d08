//! Map charts: items positioned on a world map or around a circle.

use super::{Head, Key};
use crate::model::protocol::NodeId;
use crate::network::latency::KNOWN_REGIONS;

/// Positioned items and the lines between them.
#[derive(Clone, Debug, PartialEq)]
pub struct Map {
    /// The states that spots and lines can have.
    pub keys: &'static [Key],
    /// The items.
    pub spots: Vec<Spot>,
    /// The lines.
    pub lines: Vec<Line>,
}

/// An item on a map.
#[derive(Clone, Debug, PartialEq)]
pub struct Spot {
    /// Its label.
    pub head: Head,
    /// Its position as (x, y) from the top left, each from 0 to 1.
    pub at: (f64, f64),
    /// An index into [`Map::keys`].
    pub state: u8,
}

/// A line between two spots.
#[derive(Clone, Debug, PartialEq)]
pub struct Line {
    /// Its ends, as indices into [`Map::spots`].
    pub ends: (usize, usize),
    /// Its state, if it has one.
    pub state: Option<u8>,
    /// Its label; may be empty.
    pub label: String,
}

impl Map {
    /// The spot nearest to a position.
    pub(super) fn nearest(&self, (x, y): (f64, f64)) -> Option<&Spot> {
        let squared_distance = |spot: &Spot| {
            let (dx, dy) = (spot.at.0 - x, spot.at.1 - y);
            dx * dx + dy * dy
        };
        self.spots
            .iter()
            .min_by(|one, other| squared_distance(one).total_cmp(&squared_distance(other)))
    }

    /// The node that the spot at this index represents.
    #[must_use]
    pub fn node(&self, place: usize) -> Option<NodeId> {
        self.spots.get(place)?.head.node
    }
}

/// A point around the centre: `turn` is the fraction of a full turn clockwise from the top, and
/// `radius` the fraction of the full radius.
#[must_use]
pub fn round(turn: f64, radius: f64) -> (f64, f64) {
    let angle = turn * std::f64::consts::TAU;
    (
        0.5 + 0.5 * radius * libm::sin(angle),
        0.5 - 0.5 * radius * libm::cos(angle),
    )
}

/// The degrees east and north of each of the [`KNOWN_REGIONS`].
const COORDINATES: [(i16, i16); KNOWN_REGIONS.len()] = [
    (-78, 39),
    (-120, 46),
    (-47, -24),
    (-7, 53),
    (9, 50),
    (73, 19),
    (140, 36),
    (151, -34),
];

impl Spot {
    /// The degrees east and north of a built-in region.
    #[must_use]
    pub fn coordinates(region: &str) -> Option<(f32, f32)> {
        let (east, north) = COORDINATES[KNOWN_REGIONS.iter().position(|it| *it == region)?];
        Some((east.into(), north.into()))
    }
}

/// The positions of these regions on the world map, or on a circle if any of them is unknown.
#[must_use]
pub fn places(names: &[String]) -> Vec<(f64, f64)> {
    let known = |name: &String| {
        let place = Spot::coordinates(name).map(|it| (f64::from(it.0), f64::from(it.1)));
        place.map(|(east, north)| ((east + 130.0) / 290.0, (58.0 - north) / 96.0))
    };
    let all: Option<Vec<(f64, f64)>> = names.iter().map(known).collect();
    let turn = |place: usize| round(place as f64 / names.len() as f64, 1.0);
    all.unwrap_or_else(|| (0..names.len()).map(turn).collect())
}
