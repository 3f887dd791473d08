//! Builds the store's schematic, which shows the quorum of the latest read and the quorum of the
//! write before it, so that viewers can see whether they overlap.

use super::replica::{FIXED_KEYS, cell, key_cell};
use super::{Run, empty, empty_entry, entry, hue, keys, replicas, settings, version};
use crate::Store;
use crate::client::Quorum;
use crate::replica::Replica;
use quorumscope_engine::drawing::schematic::QuorumOperation;
use quorumscope_engine::drawing::stage::{Cell, Fill, Hue, Text};
use quorumscope_engine::model::protocol::{NodeId, Op};
use quorumscope_engine::trace::event_log::RequestRecord;
use quorumscope_engine::world::{InFlight, World};

/// Builds the schematic for the latest operation.
///
/// Returns `None` with a primary, which has no quorums, and with siblings or hinted writes, which
/// need the rows of a card. The replicas must also fit the bit set of a `Quorum`.
pub(crate) fn build(world: &dyn World, _: &[InFlight]) -> Option<QuorumOperation> {
    let run = &Run::of(world)?;
    let settings = settings(run);
    if settings.primary
        || settings.vectors()
        || settings.fallbacks > 0
        || u32::from(settings.replicas) > u32::BITS
    {
        return None;
    }
    let members = |quorum: Quorum| {
        (0..settings.replicas)
            .filter(|node| quorum.members >> node & 1 == 1)
            .map(NodeId)
            .collect()
    };
    let mut picture = QuorumOperation::default();
    let mut latest = last(run, |_| true);
    let key = latest.map_or(0, |(request, _)| request.op.key);
    // If the latest operation is a read, pair it with the last write of its key that ended before
    // the read began.
    if let Some((read, quorum)) = latest.filter(|(request, _)| request.op.read) {
        (picture.read, picture.reader) = (members(quorum), read.op.client);
        picture.replies = replies(run, read.op);
        latest = last(run, |write| {
            !write.op.read && write.op.key == key && write.end() <= Some(read.at)
        });
    }
    if let Some((_, quorum)) = latest {
        picture.written = members(quorum);
        picture.version = hue(run, quorum.stored?);
    }
    picture.replicas = replicas(run)
        .map(|(_, replica)| entries(run, replica, key))
        .collect();
    Some(picture)
}

/// Returns the last operation to end that passes `test`, among those whose quorums the clients
/// remember.
fn last<'a>(
    run: &Run<'a>,
    test: impl Fn(&RequestRecord) -> bool,
) -> Option<(&'a RequestRecord, Quorum)> {
    let clients = run.nodes.iter().zip(&run.world.event_log().requests);
    let remembered = clients.flat_map(|(node, requests)| {
        let quorums = match node {
            Store::Client(client) => &client.quorums[..],
            Store::Replica(_) => &[],
        };
        quorums
            .iter()
            .flatten()
            .filter_map(|quorum| Some((requests.get(quorum.number as usize - 1)?, *quorum)))
    });
    remembered
        .filter(|(request, _)| test(request))
        .max_by_key(|(request, _)| (request.end(), request.op.read))
}

/// Returns the replies to a client's last read. There are none after a write-back, whose
/// acknowledgements replace them.
fn replies(run: &Run<'_>, read: Op) -> Vec<(NodeId, Cell)> {
    let Store::Client(client) = run.node(read.client) else {
        return Vec::new();
    };
    let last = client
        .last
        .iter()
        .filter(|(last, _)| last.op.number == read.number && last.stored.is_none());
    Vec::from_iter(
        last.flat_map(|(last, _)| &last.responses)
            .map(|&(from, stored)| {
                let (text, hue) = stored.map_or((empty(run).into(), Hue::SLATE), |stored| {
                    (version(run, stored), hue(run, stored))
                });
                (from, Cell::new(text, hue, Fill::Solid, String::new()))
            }),
    )
}

/// Returns a cell for a replica's copy of `key`, or for each key if there are only a few.
fn entries(run: &Run<'_>, replica: &Replica, key: u32) -> Vec<Cell> {
    if let keys @ 2..=FIXED_KEYS = keys(run) {
        return (0..keys).map(|key| key_cell(run, replica, key)).collect();
    }
    let text =
        replica
            .get(key)
            .map_or(Text::from(empty_entry(run, key)).or(empty(run)), |stored| {
                let version = version(run, stored);
                Text::from(format!("{} · {version}", entry(run, key, stored))).or(version)
            });
    vec![cell(run, replica, key, text)]
}
