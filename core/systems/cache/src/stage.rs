//! How the caches appear on the stage: the origin above its edge caches, and each client below its
//! cache.
//!
//! This module lays out the nodes and labels the messages. Its submodules supply the nodes' cards,
//! the headline statistics, the schematic and the state for reports.

mod clients;
mod entries;
mod headline;
pub(crate) mod schematic;
mod state;

use super::route::Routing;
use super::{Cache, EDGES, How, Msg, ORIGIN, Object, Settings};
use crate::spec::settings::{CAPACITY, COHERENCE, TTL_MS};
use quorumscope_engine::analysis::operations::{Operations, key_name};
use quorumscope_engine::declarations::opening::{Opening, OpeningPanel};
use quorumscope_engine::drawing::stage::{
    Arrangement, Card, Flow, Group, Hue, Link, MainValue, MessageLabel, Observer, Slot, Staging,
    Text, duration,
};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::network::latency::{Latency, Regions};
use quorumscope_engine::primitives::operation::WrittenValue;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::Transit;
use quorumscope_engine::{t, text};

type Run<'a> = Observer<'a, Cache>;

pub(super) const STAGING: Staging<Cache> = Staging {
    arrangement,
    headline: headline::headline,
    card,
    shared_card: clients::card,
    label,
    state: state::state,
};

pub(crate) const OPENING: Opening = Opening {
    preset: Some("caching"),
    speed: Some(40.0),
    thumbnail_ms: 400,
    panel: OpeningPanel::Chart(2),
    settings: &[
        "edges",
        TTL_MS.name,
        COHERENCE.name,
        CAPACITY.name,
        "keys",
        "reads_per_mille",
    ],
};

/// Returns the initial view of a run without writes, which omits the coherence settings because no
/// copy can become stale.
pub(crate) fn scenario_opening(scenario: &Scenario) -> Option<Opening> {
    (!headline::has_writes(scenario)).then_some(Opening {
        settings: &["edges", TTL_MS.name],
        ..OPENING
    })
}

const WIDTH: u16 = 160;
/// With more regions than this, node cards are narrow.
const MAX_WIDE_REGIONS: usize = 4;
const NARROW_WIDTH: u16 = 100;

fn settings<'a>(run: &Run<'a>) -> &'a Settings {
    match run.node(ORIGIN) {
        Cache::Origin(origin) => &origin.context.settings,
        Cache::Edge(edge) => &edge.context.settings,
        Cache::Client(client) => &client.context.settings,
    }
}

fn regions<'a>(run: &Run<'a>) -> Option<&'a Regions> {
    match &run.world.scenario().latency {
        Latency::Regions(regions) => Some(regions),
        _ => None,
    }
}

fn is_crowded(run: &Run<'_>) -> bool {
    regions(run).is_some_and(|regions| regions.names.len() > MAX_WIDE_REGIONS)
}

/// Returns the server that a client uses while nothing fails, or `None` if the server depends on
/// the key.
fn default_server(run: &Run<'_>, node: NodeId) -> Option<NodeId> {
    let Cache::Client(client) = run.node(node) else {
        return None;
    };
    match client.edges_by_distance.first() {
        Some(edge) => (settings(run).routing == Routing::Near).then_some(*edge),
        None => Some(ORIGIN),
    }
}

/// Returns a link between two nodes. If `labelled` is set and the round-trip time is fixed, the
/// link shows that time.
fn link(run: &Run<'_>, from: NodeId, to: NodeId, labelled: bool) -> Link {
    let round_trip = match regions(run) {
        Some(regions) => {
            Some(regions.one_way_latency(from, to) + regions.one_way_latency(to, from))
        }
        None => (run.world.scenario().latency.constant()).map(|one_way| one_way + one_way),
    };
    let label = round_trip.filter(|_| labelled).map(duration);
    Link {
        ends: (from, to),
        label: label.map_or_else(String::new, |time| t!("{time} round trip", time)),
    }
}

/// Lays out the nodes. Clients with the same default server and region share one card.
fn arrangement(run: &Run<'_>) -> Arrangement {
    /// With more links than this between clients and hashed caches, none is drawn.
    const MAX_LINKS: usize = 256;
    let membership = run.membership();
    let edges = run.membership().nodes_of(EDGES);
    let region_count = regions(run).map_or(1, |regions| regions.names.len().max(1));
    // Each pair of a server and a region has one group. Clients without a default server are
    // grouped under the origin.
    let mut client_groups = vec![Vec::new(); usize::from(membership.servers()) * region_count];
    let mut links = Vec::new();
    for edge in edges.clone() {
        links.push(link(run, ORIGIN, NodeId(edge), true));
    }
    for client in (membership.servers()..membership.total()).map(NodeId) {
        let server = default_server(run, client);
        let region = regions(run).map_or(0, |regions| regions.region_of(client));
        client_groups[server.unwrap_or(ORIGIN).index() * region_count + region].push(client);
        match server {
            Some(server) => links.push(link(run, server, client, true)),
            None if edges.len() * usize::from(membership.clients()) <= MAX_LINKS => {
                links.extend(
                    edges
                        .clone()
                        .map(|edge| link(run, NodeId(edge), client, false)),
                );
            }
            None => {}
        }
    }
    // Build the three tiers: the origin, the edge caches and the clients.
    let width = if is_crowded(run) { NARROW_WIDTH } else { WIDTH };
    let mut clients = Group::default();
    for nodes in client_groups.into_iter().filter(|nodes| !nodes.is_empty()) {
        clients.slots.push(Slot { nodes, width });
    }
    let mut tiers = [
        Group::each([ORIGIN.0], WIDTH),
        Group::each(edges.clone(), width),
        clients,
    ];
    // With a single cache, a horizontal layout leaves more room for the links.
    let mut flow = Flow::Down;
    if edges.len() == 1 {
        flow = Flow::Across;
        tiers.reverse();
    }
    Arrangement {
        links: Some(links),
        ..Arrangement::new(flow, tiers.map(|tier| vec![tier]).into())
    }
}

fn card(run: &Run<'_>, node: NodeId) -> Card {
    match run.node(node) {
        Cache::Origin(origin) => entries::origin(run, origin),
        Cache::Edge(edge) => entries::edge(run, node, edge),
        Cache::Client(_) => clients::card(run, &[node]),
    }
}

/// Formats a key with the value of this version, such as `x = 7`, or `x = 0` if never written.
fn versioned(run: &Run<'_>, key: u32, object: Object) -> String {
    let key = key_name(key);
    let operations = Operations::of(run.world);
    // Request numbers count from 1, so 0 marks the initial value.
    match object.write {
        (_, 0) => format!("{key} = {}", operations.initial_value()),
        (client, number) => format!("{key} = {}", operations.written(client, number)),
    }
}

/// Returns the colour of a version.
const fn hue(version: u32) -> Hue {
    Hue::of_request(version as u64 + 1)
}

/// Returns the value that the script gave to a version, if it gave one.
fn scripted(run: &Run<'_>, object: Object) -> Option<WrittenValue> {
    Operations::of(run.world).scripted(object.write.0, object.write.1)
}

/// Returns a one-word label for how a GET was served.
fn outcome(how: How) -> &'static str {
    match how {
        How::Hit => t!("hit"),
        How::Miss => t!("miss"),
        How::Coalesced => t!("coalesced"),
        How::Expired => t(text!("card" | "expired")),
        How::Origin => t!("uncached"),
    }
}

/// Returns the label of a message in flight. A message that carries a version has that version's
/// colour.
fn label(run: &Run<'_>, _: &Transit, msg: &Msg) -> MessageLabel {
    let entry = |key, object: Object| versioned(run, key, object);
    let text = match *msg {
        Msg::Get { op } => Operations::of(run.world).name(op).into(),
        Msg::Put { op, .. } => clients::name(run, op).into(),
        Msg::Fetch { op, .. } => t!("fetch {key}", key = key_name(op.key)).into(),
        Msg::Fetched { op, object, .. } => entry(op.key, object).into(),
        Msg::Object { op, object, how } => match how {
            How::Origin => entry(op.key, object).into(),
            _ => Text::from(format!("{} · {}", entry(op.key, object), outcome(how))),
        },
        Msg::Invalidate { key, .. } => {
            let key = key_name(key);
            Text::from(t!("invalidate {key}", key)).or(t!("drop {key}", key))
        }
        Msg::Stored { .. } | Msg::Invalidated { .. } => return MessageLabel::faint(t!("ack")),
    };
    let mut label = MessageLabel::new(text);
    if let Msg::Fetched { op, object, .. } | Msg::Object { op, object, .. } = *msg {
        label.text.short = entry(op.key, object).replace(' ', "");
        label.hue = Some(hue(object.version));
    }
    label
}

/// Returns the single value that summarises a node.
pub(crate) fn main_value(run: &Run<'_>, node: NodeId) -> MainValue {
    match run.node(node) {
        Cache::Origin(origin) => entries::origin_main_value(run, origin),
        Cache::Edge(edge) => entries::edge_main_value(run, node, edge),
        Cache::Client(client) => clients::main_value(run, node, client),
    }
}
