//! The map of the origin server, edge caches and clients, with the distances between them.

use super::key;
use crate::{EDGES, How, ORIGIN};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::declarations::chart::{
    Chart, ChartShape, ChartSource, Head, Line, Look, Map, Plot, Spot, places, round,
};
use quorumscope_engine::declarations::metric::issued_requests;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::network::latency::{Latency, Regions};
use quorumscope_engine::text::template::{filled, list};
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};

pub(super) const MAP: Chart = Chart::new("map", ChartSource::Run(plot))
    .title("Map")
    .question("How far away is the nearest cache?");

const SERVER_UP: u8 = 0;
const NO_SERVER: u8 = 1;
const DOWN: u8 = 2;
const KEYS: &[quorumscope_engine::declarations::chart::Key] = &[
    key(text!("cache or origin"), Look::Main),
    key("clients only", Look::Faint),
    key(text!("down"), Look::Bad),
];

fn plot(world: &dyn World) -> Plot {
    let scenario = world.scenario();
    match &scenario.latency {
        Latency::Regions(regions) => regional_map(world, regions),
        _ => uniform_map(world),
    }
}

/// Returns the mean response time of the clients for which `is_local` holds, or `None` before their
/// first response.
fn latency(world: &dyn World, is_local: &dyn Fn(NodeId) -> bool) -> Option<Span> {
    let now = world.now();
    let mut count = 0;
    let mut sum = 0;
    for request in issued_requests(world).filter(|request| is_local(request.op.client)) {
        if let Some((at, _)) = request.response.filter(|(at, _)| *at <= now) {
            count += 1;
            sum += at.since(request.at).0;
        }
    }
    (count > 0).then(|| Span(sum / count).rounded())
}

/// Draws each region, with a line to the origin's region that is labelled with the round-trip time.
fn regional_map(world: &dyn World, regions: &Regions) -> Plot {
    let origin_region = regions.region_of(ORIGIN);
    let others = (0..regions.names.len()).filter(|region| *region != origin_region);
    let lines = others.map(|region| Line {
        ends: (origin_region, region),
        state: None,
        label: regions.round_trip[origin_region][region].to_string(),
    });
    let spots = places(&regions.names).into_iter().enumerate();
    Plot {
        caption: caption(world),
        shape: ChartShape::Map(Map {
            keys: KEYS,
            lines: lines.collect(),
            spots: spots
                .map(|(region, at)| spot(world, regions, region, at))
                .collect(),
        }),
    }
}

/// Returns a region's marker, which names its servers and gives its clients' mean latency.
fn spot(world: &dyn World, regions: &Regions, place: usize, at: (f64, f64)) -> Spot {
    let membership = &world.scenario().membership;
    let is_local = |node: NodeId| regions.region_of(node) == place;
    let servers = || {
        (0..membership.servers())
            .map(NodeId)
            .filter(|node| is_local(*node))
    };
    let names: Vec<String> = servers().map(|node| membership.short(node)).collect();
    let mean = latency(world, &is_local).map(|mean| t!("latency {mean}", mean));
    let up = servers().any(|node| world.node_status(node).up);
    Spot {
        at,
        state: match (names.is_empty(), up) {
            (true, _) => NO_SERVER,
            (_, true) => SERVER_UP,
            _ => DOWN,
        },
        head: Head {
            name: regions.names[place].clone(),
            node: servers().next(),
            note: names.into_iter().chain(mean).collect::<Vec<_>>().join(", "),
            ..Head::default()
        },
    }
}

/// Draws the map of a scenario without regions, in which all edge caches are equally far from the
/// origin.
fn uniform_map(world: &dyn World) -> Plot {
    let membership = &world.scenario().membership;
    let count = usize::from(membership.count(EDGES));
    let spot = |node: NodeId, at| Spot {
        at,
        state: if world.node_status(node).up {
            SERVER_UP
        } else {
            DOWN
        },
        head: Head {
            name: membership.short(node),
            node: Some(node),
            ..Head::default()
        },
    };
    let edges = membership.nodes_of(EDGES).map(NodeId).enumerate();
    // The origin stands in the centre, with the edge caches evenly spaced on a circle around it.
    let mut spots = vec![spot(ORIGIN, (0.5, 0.5))];
    spots.extend(edges.map(|(place, edge)| spot(edge, round(place as f64 / count as f64, 1.0))));
    let lines = (1..spots.len()).map(|edge| Line {
        ends: (0, edge),
        state: None,
        label: String::new(),
    });
    Plot {
        caption: t!(
            "{says} All sites are equally far apart. Set the latency by region to model distance.",
            says = caption(world)
        ),
        shape: ChartShape::Map(Map {
            keys: KEYS,
            lines: lines.collect(),
            spots,
        }),
    }
}

/// States the mean response times of cache hits and of reads from the origin.
fn caption(world: &dyn World) -> String {
    let now = world.now();
    let mean = |how: &[How]| {
        let response_times = issued_requests(world)
            .filter(|request| request.op.read)
            .filter_map(|request| {
                let (at, result) = request.response.filter(|(at, _)| *at <= now)?;
                how.iter()
                    .any(|how| how.is_outcome_of(result))
                    .then(|| at.since(request.at).0)
            });
        let (count, sum) =
            response_times.fold((0, 0), |(count, sum), span| (count + 1, sum + span));
        (count > 0).then(|| Span(sum / count).rounded())
    };
    let parts = [
        ("{mean} on a cache hit", mean(&[How::Hit])),
        ("{mean} from the origin", mean(&[How::Miss, How::Origin])),
    ];
    let parts = parts
        .into_iter()
        .filter_map(|(how, mean)| Some(filled(how, &[("mean", &mean?)])));
    let parts: Vec<String> = parts.collect();
    if parts.is_empty() {
        t!("No response yet.").into()
    } else {
        t!("Mean response time: {parts}.", parts = list(&parts))
    }
}
