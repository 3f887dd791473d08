//! The latency model in which nodes are placed in geographic regions.
//!
//! A message takes half the round-trip time between the regions of its sender and its recipient,
//! plus a random jitter. A scenario can give its own table of round-trip times, or name regions
//! from a built-in table.

use crate::base::rng::below;
use crate::base::time::Span;
use crate::primitives::node::NodeId;

/// The region of each node, and the round-trip times between regions.
#[derive(Clone, Debug, PartialEq)]
pub struct Regions {
    /// The names of the regions.
    pub names: Vec<String>,
    /// The region of each node, replicas first; nodes beyond the list are assigned round robin.
    pub of: Vec<u16>,
    /// Round-trip times, from row to column.
    pub round_trip: Vec<Vec<Span>>,
    /// The maximum uniform jitter added to each message.
    pub jitter: Span,
}

impl Regions {
    /// Creates a model with the first `count` of [`KNOWN_REGIONS`], to which nodes are assigned
    /// round robin.
    #[must_use]
    pub fn known(count: usize, jitter: Span) -> Self {
        let names: Vec<String> = KNOWN_REGIONS
            .iter()
            .take(count.max(1))
            .map(|&p| p.into())
            .collect();
        Self {
            round_trip: known_round_trips(&names).unwrap_or_default(),
            names,
            of: Vec::new(),
            jitter,
        }
    }

    /// Returns the minimum one-way latency between two nodes, which is half the round-trip time.
    #[must_use]
    pub fn one_way_latency(&self, from: NodeId, to: NodeId) -> Span {
        let row = self.round_trip.get(self.region_of(from));
        let round_trip = row.and_then(|row| row.get(self.region_of(to)));
        Span(round_trip.map_or(0, |span| span.0 / 2))
    }

    /// Returns the maximum one-way latency between any two regions, including jitter.
    pub(super) fn upper_bound(&self) -> Span {
        let one_way = self.round_trip.iter().flatten().map(|span| span.0 / 2);
        Span(one_way.max().unwrap_or(0) + self.jitter.0)
    }

    /// Moves one node to a region, leaving the others where they are.
    pub fn assign(&mut self, node: NodeId, place: u16) {
        let region_count = self.names.len().max(1);
        let first_unassigned = self.of.len();
        // Write out the round-robin regions of the nodes up to this node, so that those nodes stay
        // where they are.
        self.of
            .extend((first_unassigned..=node.index()).map(|index| (index % region_count) as u16));
        self.of[node.index()] = place;
    }

    /// Returns the index of a node's region.
    #[must_use]
    pub fn region_of(&self, node: NodeId) -> usize {
        let given = self.of.get(node.index()).map(|place| usize::from(*place));
        given.unwrap_or(node.index() % self.names.len().max(1))
    }

    /// Samples a latency from 64 random bits.
    #[inline(never)]
    pub(super) fn draw(&self, from: NodeId, to: NodeId, bits: u64) -> Span {
        Span(self.one_way_latency(from, to).0 + below(bits, self.jitter.0 + 1))
    }
}

/// The regions with built-in round-trip times: a scenario may name them without a table.
pub const KNOWN_REGIONS: [&str; 8] = [
    "virginia",
    "oregon",
    "sao-paulo",
    "ireland",
    "frankfurt",
    "mumbai",
    "tokyo",
    "sydney",
];

/// Round-trip times between [`KNOWN_REGIONS`] in milliseconds, as seen between data centres.
///
/// Published links rely on these numbers: they must never change.
const ROUND_TRIPS: [[u64; 8]; 8] = [
    [1, 66, 115, 68, 90, 190, 146, 198],
    [66, 1, 176, 124, 142, 218, 98, 140],
    [115, 176, 1, 178, 204, 304, 256, 312],
    [68, 124, 178, 1, 26, 122, 202, 256],
    [90, 142, 204, 26, 1, 112, 226, 288],
    [190, 218, 304, 122, 112, 1, 122, 152],
    [146, 98, 256, 202, 226, 122, 1, 106],
    [198, 140, 312, 256, 288, 152, 106, 1],
];

/// Returns the round-trip times between these regions, if all of them are built in.
pub(super) fn known_round_trips(places: &[String]) -> Option<Vec<Vec<Span>>> {
    let index = |place: &String| KNOWN_REGIONS.iter().position(|known| known == place);
    let indices: Option<Vec<usize>> = places.iter().map(index).collect();
    let indices = indices?;
    let row = |&from: &usize| {
        indices
            .iter()
            .map(move |&to| Span::from_ms(ROUND_TRIPS[from][to]))
    };
    Some(indices.iter().map(|from| row(from).collect()).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn round_trip_table_is_symmetric() {
        for (from, row) in ROUND_TRIPS.iter().enumerate() {
            for (to, ms) in row.iter().enumerate() {
                assert_eq!(*ms, ROUND_TRIPS[to][from]);
            }
        }
    }

    #[test]
    fn unlisted_nodes_are_assigned_round_robin() {
        let names: Vec<String> = ["tokyo", "oregon"].map(String::from).into();
        let regions = Regions {
            round_trip: known_round_trips(&names).unwrap(),
            names,
            of: vec![1],
            jitter: Span::ZERO,
        };
        let took = |from, to| regions.draw(NodeId(from), NodeId(to), u64::MAX);
        assert_eq!(took(0, 1), Span(500), "both in Oregon");
        assert_eq!(took(1, 2), Span::from_ms(49), "Oregon to Tokyo");
        assert!(known_round_trips(&["atlantis".to_string()]).is_none());
    }
}
