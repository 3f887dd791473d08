//! Routing a GET to an edge cache: the nearest [1], or by modulo or consistent hashing [8].

use super::{EDGES, ORIGIN};
use quorumscope_engine::base::rng::mix;
use quorumscope_engine::base::sorted::{ascending, by};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::membership::Membership;
use quorumscope_engine::model::protocol::NodeId;
use std::rc::Rc;

/// Who has which key [8].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Routing {
    /// Each edge whatever its own clients want.
    Near,
    /// The one whose turn it is when keys are dealt to those that are there.
    Mod,
    /// The one whose point comes next on a ring of hashes.
    Ring,
}

/// Points on the ring of hashes, in order, with the edges that they belong to.
pub(super) type Points = Rc<[(u64, NodeId)]>;

/// So many points for each edge.
pub(super) fn points(edges: impl Iterator<Item = NodeId>, each: u32) -> Points {
    let point = |edge: NodeId, k: u32| mix(u64::from(edge.0) << 32 | u64::from(k + 1));
    let all: Vec<(u64, NodeId)> = edges
        .flat_map(|edge| (0..each).map(move |k| (point(edge, k), edge)))
        .collect();
    let places = by((0..all.len()).collect(), &|place| [all[place].0, 0]);
    places.into_iter().map(|place| all[place]).collect()
}

/// Where a key is on the ring.
pub(super) fn hash(key: u32) -> u64 {
    mix(mix(u64::from(key)) ^ 0x6b65_7973)
}

/// The edges by how near they are to the client at a place among all of them; those as near as others
/// take turns, so that each has as many clients [1].
pub(super) fn by_distance(
    cast: &Membership,
    client: u16,
    way: impl Fn(NodeId) -> Span,
) -> Rc<[NodeId]> {
    let edges = cast.nodes_of(EDGES);
    let (first, count) = (edges.start, edges.len() as u64);
    let order = |edge: u16| {
        let place = u64::from(edge - first);
        let turn = (place + count - u64::from(client) % count) % count;
        way(NodeId(edge)).0 << 24 | turn << 12 | place
    };
    let node = |order: u64| NodeId(first + (order & 0xfff) as u16);
    ascending(edges.map(order)).into_iter().map(node).collect()
}

/// The edge that has a key among those that are there; the origin if none is.
pub(super) fn owner(
    routing: Routing,
    points: &[(u64, NodeId)],
    near: &[NodeId],
    key: u32,
    there: impl Fn(NodeId) -> bool,
) -> NodeId {
    let found = match routing {
        Routing::Near => near.iter().copied().find(|edge| there(*edge)),
        Routing::Mod => {
            let there = || near.iter().copied().filter(|edge| there(*edge));
            let count = there().count().max(1);
            // They are dealt in the order of their numbers, whoever is nearest.
            let mut all = ascending(there().map(|edge| edge.0.into())).into_iter();
            all.nth(key as usize % count)
                .map(|edge| NodeId(edge as u16))
        }
        Routing::Ring => {
            let next = points.partition_point(|(point, _)| *point < hash(key));
            let round = points[next..].iter().chain(&points[..next]);
            round.map(|(_, edge)| *edge).find(|edge| there(*edge))
        }
    };
    found.unwrap_or(ORIGIN)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn moved(routing: Routing, edges: u16, each: u32) -> f64 {
        let all: Vec<NodeId> = (1..=edges).map(NodeId).collect();
        let points = points(all.iter().copied(), each);
        let of = |key, gone| owner(routing, &points, &all, key, |edge| edge != NodeId(gone));
        let moved = (0..100_000).filter(|key| of(*key, 0) != of(*key, 2));
        moved.count() as f64 / 100_000.0
    }

    #[test]
    fn a_ring_moves_the_keys_of_one_edge_and_dealing_moves_nearly_all() {
        assert!((moved(Routing::Ring, 10, 400) - 0.1).abs() < 0.02);
        assert!((moved(Routing::Mod, 10, 1) - 0.9).abs() < 0.01);
    }

    #[test]
    fn with_one_point_each_the_largest_share_is_a_harmonic_number_of_times_the_mean() {
        // H_8 / 8, on average over rings.
        let largest = |ring: u16| {
            let edges = (0..8).map(|edge| NodeId(1 + ring * 8 + edge));
            let points = points(edges, 1);
            let after = points.iter().skip(1).chain(&points[..1]);
            let arcs = points.iter().zip(after);
            let arcs = arcs.map(|(from, to)| to.0.wrapping_sub(from.0));
            arcs.max().unwrap_or(0) as f64 / u64::MAX as f64
        };
        let mean = (0..4000).map(largest).sum::<f64>() / 4000.0;
        let harmonic: f64 = (1..=8).map(|k| 1.0 / f64::from(k)).sum();
        assert!((mean - harmonic / 8.0).abs() < 0.01, "{mean}");
    }
}
