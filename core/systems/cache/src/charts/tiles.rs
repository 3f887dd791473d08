//! The cache contents chart: each edge cache's entries as tiles, with their age and staleness.

use super::key;
use crate::{EDGES, ORIGIN, spec};
use quorumscope_engine::analysis::chart::{Chart, Head, Look, Matrix, Plot, Shape, Source};
use quorumscope_engine::base::sorted::ascending;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};

pub(super) const TILES: Chart = Chart {
    name: "tiles",
    title: "Cache contents",
    asks: "Which keys does each cache hold, and how old are the entries?",
    plot: Source::Run(plot),
};

/// So many keys have a column at most: the most popular ones have the lowest numbers.
const MOST: usize = 60;

const YOUNG: u8 = 0;
const AGING: u8 = 1;
const OVER: u8 = 2;
const REPLACED: u8 = 3;
const AGES: &[quorumscope_engine::analysis::chart::Key] = &[
    key(text!("fresh entry"), Look::Main),
    key("past half its lifetime", Look::Warn),
    key(text!("expired entry"), Look::Faint),
    key(text!("stale entry"), Look::Bad),
];

fn plot(world: &dyn World) -> Plot {
    let cast = &world.scenario().cast;
    let newest = world.portrait(ORIGIN).log;
    let version = |slot: u64| {
        let place = newest.binary_search_by_key(&slot, |cell| cell.slot);
        place.map_or(Some(0), |place| newest[place].digest)
    };
    let edges: Vec<NodeId> = cast.nodes_of(EDGES).map(NodeId).collect();
    let logs: Vec<_> = edges.iter().map(|edge| world.portrait(*edge).log).collect();
    let mut keys = ascending(logs.iter().flatten().map(|cell| cell.slot));
    keys.dedup();
    keys.truncate(MOST);
    let settings = spec::settings(&world.scenario().settings, cast);
    // Stale-if-error and stale-while-revalidate serve expired entries, too.
    let gives_old = settings.grace() > Span::ZERO;
    let (mut copies, mut old) = (0, 0);
    let mut rows = Vec::with_capacity(edges.len());
    for (edge, log) in edges.into_iter().zip(&logs) {
        let mut state = |slot: &u64| {
            let place = log.binary_search_by_key(slot, |cell| cell.slot).ok()?;
            let cell = &log[place];
            copies += 1;
            let age = cell.age.unwrap_or_default();
            let state = match (cell.digest == version(*slot), age) {
                (false, age) if age < 1000 || gives_old => REPLACED,
                (_, 1000..) => OVER,
                (_, 500..) => AGING,
                _ => YOUNG,
            };
            old += usize::from(state == REPLACED);
            Some(state)
        };
        let head = Head {
            name: cast.short(edge),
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
    let column = |slot: &u64| Head {
        name: (slot - 1).to_string(),
        ..Head::default()
    };
    Plot {
        says: match (copies, old) {
            (0, _) => t!("All edge caches are empty.").into(),
            (_, 0) => t!("No unexpired cache entry is stale.").into(),
            (all, old) => {
                t!(
                    "{old} of {all} cache entries {old:is|are} stale and may still be served.",
                    old,
                    all
                )
            }
        },
        shape: Shape::Matrix(Matrix {
            of: (text!("edge cache"), text!("key")),
            states: AGES,
            rows,
            columns: keys.iter().map(column).collect(),
        }),
    }
}
