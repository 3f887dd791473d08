//! The schematic of caching: the latency and the version of each client's latest reads.

use super::clients::{completion, is_stale};
use super::entries::{FIXED_KEYS, keys};
use super::{Run, default_server, hue, is_crowded, regions};
use crate::client::Ended;
use crate::{Cache, EDGES, ORIGIN};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::drawing::schematic::{Caches, Read};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::{InFlight, World};

const MAX_CACHES: u16 = 8;
const MAX_CLIENTS: u16 = 32;

/// Builds the schematic. Returns `None` if there are too many caches, clients or regions; a run in
/// many regions keeps the world map.
pub(crate) fn build(world: &dyn World, _: &[InFlight]) -> Option<Caches> {
    let run = &Run::of(world)?;
    let membership = run.membership();
    if is_crowded(run) || membership.count(EDGES) > MAX_CACHES || membership.clients() > MAX_CLIENTS
    {
        return None;
    }
    let mut caches = Caches::default();
    caches.has_many_keys = keys(run) > FIXED_KEYS;
    caches.keys = keys(run) as usize;
    caches.scale = longest_miss(run);
    for (node, state) in (0..).map(NodeId).zip(run.nodes) {
        if let Cache::Client(client) = state {
            let reads = client.reads.iter();
            caches
                .reads
                .extend(reads.filter_map(|ended| read(run, node, ended)));
        }
    }
    Some(caches)
}

/// Describes a GET that has ended: its latency, its version, and whether it was stale or went to an
/// unusual server.
fn read(run: &Run<'_>, client: NodeId, ended: &Ended) -> Option<Read> {
    // Request numbers count from 1, so a record with number 0 is unused.
    let request = run.world.event_log().requests[client.index()]
        .get((ended.number as usize).checked_sub(1)?)?;
    let (at, result) = completion(request, run.now())?;
    let mut read = Read::default();
    (read.client, read.at, read.latency) = (client, at, at.since(request.at));
    read.version = result.map(|_| hue(ended.version));
    let is_detour = default_server(run, client).is_some_and(|usual| usual != ended.server);
    read.detour = result.filter(|_| is_detour).map(|_| ended.server);
    read.is_stale = result.is_some_and(|result| is_stale(run, request, result));
    Some(read)
}

/// Returns the latency of a miss at a cache beside the client that is furthest from the origin.
/// This latency sets the schematic's scale.
fn longest_miss(run: &Run<'_>) -> Span {
    let Some(regions) = regions(run) else {
        // A miss takes four trips: to the cache, to the origin, and back over both.
        let latency = &run.world.scenario().latency;
        return latency
            .upper_bound()
            .unwrap_or_else(|| latency.sampled_mean())
            .times(4);
    };
    let clients = (run.membership().servers()..run.membership().total()).map(NodeId);
    let one_way =
        |client| regions.one_way_latency(client, client) + regions.one_way_latency(client, ORIGIN);
    clients.map(one_way).max().unwrap_or_default().times(2)
}
