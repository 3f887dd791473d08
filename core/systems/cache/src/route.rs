//! Routing a GET to an edge cache: the nearest [1], or by modulo or consistent hashing [8].
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/cache.md`.

use super::{EDGES, ORIGIN};
use quorumscope_engine::base::rng::mix;
use quorumscope_engine::base::sorted::{ascending, by};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::primitives::membership::Membership;
use std::rc::Rc;

/// How a client chooses the edge cache for a key [8].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Routing {
    /// The nearest edge cache, whatever the key.
    Near,
    /// Modulo hashing over the available edge caches.
    Mod,
    /// Consistent hashing: the next virtual node on the hash ring.
    Ring,
}

/// The hash ring: virtual nodes sorted by hash, each with its edge cache.
pub(super) type Points = Rc<[(u64, NodeId)]>;

/// Builds the hash ring, with `virtual_nodes` points per edge cache.
pub(super) fn points(edges: impl Iterator<Item = NodeId>, virtual_nodes: u32) -> Points {
    let point = |edge: NodeId, k: u32| mix(u64::from(edge.0) << 32 | u64::from(k + 1));
    let unsorted: Vec<(u64, NodeId)> = edges
        .flat_map(|edge| (0..virtual_nodes).map(move |k| (point(edge, k), edge)))
        .collect();
    let order = by((0..unsorted.len()).collect(), &|place| {
        [unsorted[place].0, 0]
    });
    order.into_iter().map(|place| unsorted[place]).collect()
}

/// Returns a key's position on the consistent-hashing ring.
pub(super) fn hash(key: u32) -> u64 {
    mix(mix(u64::from(key)) ^ 0x6b65_7973)
}

/// Returns the edge caches, sorted by distance from the client with index `client`. Ties are broken
/// round robin, to balance the clients [1].
pub(super) fn by_distance(
    membership: &Membership,
    client: u16,
    delay: impl Fn(NodeId) -> Span,
) -> Rc<[NodeId]> {
    let edges = membership.nodes_of(EDGES);
    let first_edge = edges.start;
    let count = edges.len() as u64;
    // Pack the delay, the round-robin rank and the cache's index into one sortable integer.
    let sort_key = |edge: u16| {
        let place = u64::from(edge - first_edge);
        let round_robin_rank = (place + count - u64::from(client) % count) % count;
        delay(NodeId(edge)).0 << 24 | round_robin_rank << 12 | place
    };
    let node = |sort_key: u64| NodeId(first_edge + (sort_key & 0xfff) as u16);
    ascending(edges.map(sort_key))
        .into_iter()
        .map(node)
        .collect()
}

/// Returns the available edge cache that is responsible for a key, or the origin if none is
/// available. `near` lists all edge caches, nearest first.
pub(super) fn owner(
    routing: Routing,
    points: &[(u64, NodeId)],
    near: &[NodeId],
    key: u32,
    is_available: impl Fn(NodeId) -> bool,
) -> NodeId {
    let found = match routing {
        Routing::Near => near.iter().copied().find(|edge| is_available(*edge)),
        Routing::Mod => {
            let is_available = || near.iter().copied().filter(|edge| is_available(*edge));
            let count = is_available().count().max(1);
            // Sort by node ID, so that all clients agree regardless of distance.
            let mut available_ids = ascending(is_available().map(|edge| edge.0.into())).into_iter();
            available_ids
                .nth(key as usize % count)
                .map(|edge| NodeId(edge as u16))
        }
        Routing::Ring => {
            let next = points.partition_point(|(point, _)| *point < hash(key));
            let clockwise = points[next..].iter().chain(&points[..next]);
            clockwise
                .map(|(_, edge)| *edge)
                .find(|edge| is_available(*edge))
        }
    };
    found.unwrap_or(ORIGIN)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn moved(routing: Routing, edges: u16, virtual_nodes: u32) -> f64 {
        let all: Vec<NodeId> = (1..=edges).map(NodeId).collect();
        let points = points(all.iter().copied(), virtual_nodes);
        let of = |key, failed| owner(routing, &points, &all, key, |edge| edge != NodeId(failed));
        let moved = (0..100_000).filter(|key| of(*key, 0) != of(*key, 2));
        moved.count() as f64 / 100_000.0
    }

    #[test]
    fn consistent_hashing_moves_one_share_of_keys_and_modulo_nearly_all() {
        assert!((moved(Routing::Ring, 10, 400) - 0.1).abs() < 0.02);
        assert!((moved(Routing::Mod, 10, 1) - 0.9).abs() < 0.01);
    }

    #[test]
    fn with_one_point_each_the_largest_share_is_a_harmonic_number_of_times_the_mean() {
        // The expected largest share among 8 edges is H_8 / 8, where H_8 is the harmonic number.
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
