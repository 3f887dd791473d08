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
    /// The label of the spot.
    pub head: Head,
    /// The position as (x, y) from the top left, each from 0 to 1.
    pub at: (f64, f64),
    /// An index into [`Map::keys`].
    pub state: u8,
}

/// A line between two spots.
#[derive(Clone, Debug, PartialEq)]
pub struct Line {
    /// The two ends of the line, as indices into [`Map::spots`].
    pub ends: (usize, usize),
    /// The state of the line as an index into [`Map::keys`], if it has one.
    pub state: Option<u8>,
    /// The label of the line, which may be empty.
    pub label: String,
}

impl Map {
    /// Returns the spot nearest to a position.
    pub(super) fn nearest(&self, (x, y): (f64, f64)) -> Option<&Spot> {
        let squared_distance = |spot: &Spot| {
            let (dx, dy) = (spot.at.0 - x, spot.at.1 - y);
            dx * dx + dy * dy
        };
        self.spots
            .iter()
            .min_by(|one, other| squared_distance(one).total_cmp(&squared_distance(other)))
    }

    /// Returns the node that the spot at index `place` represents, if any.
    #[must_use]
    pub fn node(&self, place: usize) -> Option<NodeId> {
        self.spots.get(place)?.head.node
    }
}

/// Converts polar coordinates to a position on the map. `turn` is the fraction of a full turn
/// clockwise from the top, and `radius` is the fraction of the full radius.
#[must_use]
pub fn round(turn: f64, radius: f64) -> (f64, f64) {
    let angle = turn * std::f64::consts::TAU;
    // The circle has its centre in the middle of the unit square, and y grows downwards.
    (
        0.5 + 0.5 * radius * libm::sin(angle),
        0.5 - 0.5 * radius * libm::cos(angle),
    )
}

/// The longitude and latitude of each of the [`KNOWN_REGIONS`], in degrees east and north.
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
    /// Returns the longitude and latitude of a built-in region, in degrees east and north.
    #[must_use]
    pub fn coordinates(region: &str) -> Option<(f32, f32)> {
        let (east, north) = COORDINATES[KNOWN_REGIONS.iter().position(|known| *known == region)?];
        Some((east.into(), north.into()))
    }
}

/// Returns the positions of the named regions on the world map. If any region is unknown, all are
/// placed on a circle instead.
#[must_use]
pub fn places(names: &[String]) -> Vec<(f64, f64)> {
    let known = |name: &String| {
        let place =
            Spot::coordinates(name).map(|degrees| (f64::from(degrees.0), f64::from(degrees.1)));
        // The map spans 290 degrees eastwards from 130° W, and 96 degrees southwards from 58° N.
        place.map(|(east, north)| ((east + 130.0) / 290.0, (58.0 - north) / 96.0))
    };
    let on_map: Option<Vec<(f64, f64)>> = names.iter().map(known).collect();
    let turn = |place: usize| round(place as f64 / names.len() as f64, 1.0);
    on_map.unwrap_or_else(|| (0..names.len()).map(turn).collect())
}
