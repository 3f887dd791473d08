//! The key placement chart: which edge cache owns each key, and which keys move if one fails.

use super::key;
use crate::EDGES;
use crate::Settings;
use crate::route::{Routing, hash, owner};
use crate::spec::settings;
use quorumscope_engine::declarations::chart::{
    Chart, ChartShape, ChartSource, Head, Line, Look, Map, Plot, Spot, round,
};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::text::template::list;
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};

pub(super) const PLACEMENT: Chart = Chart::new("ring", ChartSource::Run(plot))
    .title("Key placement")
    .question("Which keys move when an edge cache fails?");

/// The maximum number of keys drawn.
const MAX_KEYS: u32 = 60;

const EDGE: u8 = 0;
const STAYS: u8 = 1;
const MOVES: u8 = 2;
const KEYS: &[quorumscope_engine::declarations::chart::Key] = &[
    key(text!("edge cache"), Look::Second),
    key("key that stays", Look::Faint),
    key("key that moves", Look::Warn),
];

/// Key ownership before and after some edge caches fail.
struct Owners<'a> {
    settings: Settings,
    edges: &'a [NodeId],
    failed: Vec<NodeId>,
    /// The number of keys in the workload.
    keys: u32,
}

impl Owners<'_> {
    /// Returns the owner of `key` while the edge caches in `failed` are down.
    fn of(&self, key: u32, failed: &[NodeId]) -> NodeId {
        let settings = &self.settings;
        let is_up = |edge: NodeId| !failed.contains(&edge);
        owner(settings.routing, &settings.points, self.edges, key, is_up)
    }

    fn moves(&self, key: u32) -> bool {
        self.of(key, &[]) != self.of(key, &self.failed)
    }

    /// Returns a key's position on the ring, from 0 to 1.
    fn position(&self, key: u32) -> f64 {
        match self.settings.routing {
            Routing::Ring => hash(key) as f64 / u64::MAX as f64,
            _ => f64::from(key) / f64::from(self.keys.min(MAX_KEYS)),
        }
    }
}

/// Draws the keys on an outer circle, each joined to its current edge cache, and highlights the
/// keys that a failure moves.
fn plot(world: &dyn World) -> Plot {
    let membership = &world.scenario().membership;
    let workload = &world.scenario().workload;
    let edges: Vec<NodeId> = membership.nodes_of(EDGES).map(NodeId).collect();
    let down = edges
        .iter()
        .copied()
        .filter(|edge| !world.node_status(*edge).up);
    let down: Vec<NodeId> = down.collect();
    let all_up = down.is_empty();
    let owners = Owners {
        settings: settings(&world.scenario().settings, membership),
        // If all caches are up, show what a failure of the last one would do.
        failed: if all_up {
            edges.last().copied().into_iter().collect()
        } else {
            down
        },
        edges: &edges,
        keys: workload.number("keys").unwrap_or(1) as u32,
    };
    let sharded = owners.settings.routing != Routing::Near && !edges.is_empty();
    let mut map = Map {
        keys: KEYS,
        spots: edge_spots(world, &edges),
        lines: Vec::new(),
    };
    // Keys are drawn only if they are sharded. The edge caches come first in `spots`, so a cache's
    // index in `edges` is also the index of its spot.
    for key in (0..owners.keys.min(MAX_KEYS)).filter(|_| sharded) {
        let state = if owners.moves(key) { MOVES } else { STAYS };
        let current_owner = owners.of(key, if all_up { &[] } else { &owners.failed });
        let edge = edges.iter().position(|edge| *edge == current_owner);
        map.lines.extend(edge.map(|edge| Line {
            ends: (map.spots.len(), edge),
            state: Some(state),
            label: String::new(),
        }));
        let head = Head {
            name: key.to_string(),
            note: t!("at {edge}", edge = membership.short(current_owner)),
            ..Head::default()
        };
        let at = round(owners.position(key), 1.0);
        map.spots.push(Spot { head, at, state });
    }
    let names = Vec::from_iter(owners.failed.iter().map(|edge| membership.short(*edge)));
    let names = list(&names);
    let key_count = owners.keys;
    let moved = || (0..key_count).filter(|key| owners.moves(*key)).count();
    Plot {
        caption: match (sharded, all_up) {
            (false, _) => {
                t!("Keys are not sharded: each edge cache holds what its own clients request.")
                    .into()
            }
            (_, true) => t!(
                "If {names} failed, {moved} of {count} keys would move.",
                names,
                moved = moved(),
                count = key_count
            ),
            (_, false) => t!(
                "Without {names}, {moved} of {count} keys map to another cache.",
                names,
                moved = moved(),
                count = key_count
            ),
        },
        shape: ChartShape::Map(map),
    }
}

/// Places the edge caches on an inner circle.
fn edge_spots(world: &dyn World, edges: &[NodeId]) -> Vec<Spot> {
    let spot = |(index, edge): (usize, &NodeId)| Spot {
        head: Head {
            name: world.scenario().membership.short(*edge),
            node: Some(*edge),
            note: if world.node_status(*edge).up {
                ""
            } else {
                t!("down")
            }
            .into(),
            ..Head::default()
        },
        at: round(index as f64 / edges.len() as f64, 0.5),
        state: EDGE,
    };
    edges.iter().enumerate().map(spot).collect()
}
