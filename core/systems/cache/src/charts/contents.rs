//! The cache contents chart: each edge cache's entries as tiles, with their age and staleness.

use super::key;
use crate::{EDGES, ORIGIN, spec};
use quorumscope_engine::base::sorted::ascending;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::declarations::chart::{
    Chart, ChartShape, ChartSource, Head, Look, Matrix, Plot,
};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};

pub(super) const CONTENTS: Chart = Chart::new("tiles", ChartSource::Run(plot))
    .title("Cache contents")
    .question("Which keys does each cache hold, and how old are the entries?");

/// The maximum number of columns. The lowest keys, which are the most popular, are shown.
const MAX_KEYS: usize = 60;

const FRESH: u8 = 0;
const AGING: u8 = 1;
const EXPIRED: u8 = 2;
const STALE: u8 = 3;
const AGES: &[quorumscope_engine::declarations::chart::Key] = &[
    key(text!("fresh entry"), Look::Main),
    key("past half its lifetime", Look::Warn),
    key(text!("expired entry"), Look::Faint),
    key(text!("stale entry"), Look::Bad),
];

/// Builds a matrix with a row for each edge cache and a column for each cached key. An entry is
/// stale if its version differs from the origin's and the cache may still serve it.
fn plot(world: &dyn World) -> Plot {
    let membership = &world.scenario().membership;
    let origin_log = world.details(ORIGIN).log;
    let version = |slot: u64| {
        let place = origin_log.binary_search_by_key(&slot, |cell| cell.slot);
        place.map_or(Some(0), |place| origin_log[place].digest)
    };
    let edges: Vec<NodeId> = membership.nodes_of(EDGES).map(NodeId).collect();
    let logs: Vec<_> = edges.iter().map(|edge| world.details(*edge).log).collect();
    let mut keys = ascending(logs.iter().flatten().map(|cell| cell.slot));
    keys.dedup();
    keys.truncate(MAX_KEYS);
    let settings = spec::settings(&world.scenario().settings, membership);
    // Stale-if-error and stale-while-revalidate serve expired entries, too.
    let serves_expired = settings.grace() > Span::ZERO;
    let mut entries = 0;
    let mut stale = 0;
    let mut rows = Vec::with_capacity(edges.len());
    for (edge, log) in edges.into_iter().zip(&logs) {
        let mut state = |slot: &u64| {
            let place = log.binary_search_by_key(slot, |cell| cell.slot).ok()?;
            let cell = &log[place];
            entries += 1;
            // The age is in thousandths of the entry's lifetime, so the entry expires at 1000.
            let age = cell.age.unwrap_or_default();
            let state = match (cell.digest == version(*slot), age) {
                (false, age) if age < 1000 || serves_expired => STALE,
                (_, 1000..) => EXPIRED,
                (_, 500..) => AGING,
                _ => FRESH,
            };
            stale += usize::from(state == STALE);
            Some(state)
        };
        let head = Head {
            name: membership.short(edge),
            node: Some(edge),
            note: if world.node_status(edge).up {
                ""
            } else {
                t!("down")
            }
            .into(),
            ..Head::default()
        };
        rows.push((head, keys.iter().map(&mut state).collect()));
    }
    // Slots count from 1, and keys from 0.
    let column = |slot: &u64| Head {
        name: (slot - 1).to_string(),
        ..Head::default()
    };
    Plot {
        caption: match (entries, stale) {
            (0, _) => t!("All edge caches are empty.").into(),
            (_, 0) => t!("No unexpired cache entry is stale.").into(),
            (total, stale) => {
                t!(
                    "{old} of {all} cache entries {old:is|are} stale and may still be served.",
                    old = stale,
                    all = total
                )
            }
        },
        shape: ChartShape::Matrix(Matrix {
            of: (text!("edge cache"), text!("key")),
            states: AGES,
            rows,
            columns: keys.iter().map(column).collect(),
        }),
    }
}
