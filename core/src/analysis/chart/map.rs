//! Things in their places: on a map of the world, or around a circle.

use super::{Head, Key};
use crate::engine::model::protocol::NodeId;

/// Things in their places, and lines between them.
#[derive(Clone, Debug, PartialEq)]
pub struct Map {
    /// What things and lines can be.
    pub keys: &'static [Key],
    /// The things.
    pub spots: Vec<Spot>,
    /// The lines.
    pub lines: Vec<Line>,
}

/// A thing in its place.
#[derive(Clone, Debug, PartialEq)]
pub struct Spot {
    /// What it is.
    pub head: Head,
    /// Where: across and down, from 0 to 1.
    pub at: (f64, f64),
    /// What state it is in, an index into the keys.
    pub state: u8,
}

/// A line between two things.
#[derive(Clone, Debug, PartialEq)]
pub struct Line {
    /// The things, by their places in the list.
    pub ends: (usize, usize),
    /// Its state, if it has one.
    pub state: Option<u8>,
    /// What it says, if anything.
    pub says: String,
}

impl Map {
    /// The thing that is nearest to a place.
    pub(super) fn nearest(&self, (x, y): (f64, f64)) -> Option<&Spot> {
        let far = |spot: &Spot| {
            let (dx, dy) = (spot.at.0 - x, spot.at.1 - y);
            dx * dx + dy * dy
        };
        self.spots
            .iter()
            .min_by(|one, other| far(one).total_cmp(&far(other)))
    }

    /// The node that a thing is.
    #[must_use]
    pub fn node(&self, place: usize) -> Option<NodeId> {
        self.spots.get(place)?.head.node
    }
}

/// A point on a circle around the middle: a part of the turn from the top, and of the radius.
#[must_use]
pub fn round(turn: f64, radius: f64) -> (f64, f64) {
    let angle = turn * std::f64::consts::TAU;
    (
        0.5 + 0.5 * radius * libm::sin(angle),
        0.5 - 0.5 * radius * libm::cos(angle),
    )
}

/// Where places are on a map of the world, by degrees east and north; others stand on a circle.
const KNOWN: [(&str, f64, f64); 8] = [
    ("virginia", -78.0, 38.0),
    ("oregon", -121.0, 45.0),
    ("sao-paulo", -47.0, -23.0),
    ("ireland", -8.0, 53.0),
    ("frankfurt", 9.0, 46.0),
    ("mumbai", 73.0, 19.0),
    ("tokyo", 140.0, 36.0),
    ("sydney", 151.0, -34.0),
];

/// Where these places stand on a map.
#[must_use]
pub fn places(names: &[String]) -> Vec<(f64, f64)> {
    let known = |name: &String| {
        let place = KNOWN.iter().find(|(known, ..)| known == name);
        place.map(|(_, east, north)| ((east + 130.0) / 290.0, (58.0 - north) / 96.0))
    };
    let all: Option<Vec<(f64, f64)>> = names.iter().map(known).collect();
    let turn = |place: usize| round(place as f64 / names.len() as f64, 1.0);
    all.unwrap_or_else(|| (0..names.len()).map(turn).collect())
}
