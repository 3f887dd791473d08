//! The store's charts: replica staleness, the history of operations and its consistency.

use super::spec::settings;
use quorumscope_engine::check::consistency::{has_siblings, of_run, stale};
use quorumscope_engine::declarations::chart::{
    Axis, Bars, Chart, ChartShape, ChartSource, Head, Key, Look, Matrix, Plot,
};
use quorumscope_engine::declarations::common_charts::{HISTORY, LATENCIES, RATES};
use quorumscope_engine::declarations::metric::{Unit, issued_requests};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};

/// The charts, in tab order.
pub(super) const ALL: &[&Chart] = &[&COPIES, &CONSISTENCY, &ANSWERS, &LATENCIES, &RATES];

const CONSISTENCY: Chart = HISTORY.plot(ChartSource::Run(consistency));

/// Plots the history of operations. Once a read has returned siblings (concurrent versions), the
/// caption omits the verdicts of the consistency models, which assume a single value.
fn consistency(world: &dyn World) -> Plot {
    let mut plot =
        quorumscope_engine::declarations::common_charts::history::plot(world, converged(world));
    let responses = issued_requests(world).filter_map(|request| request.response);
    let sibling_reads =
        responses.filter(|(at, result)| *at <= world.now() && has_siblings(*result));
    if let count @ 1.. = sibling_reads.count() {
        plot.caption = t!(
            "Not linearizable: {count:# read|# reads} returned siblings. Such reads are not shown, because \
                these models describe a register with one value.",
            count
        );
    }
    plot
}

/// Returns whether all live replicas, apart from fallbacks, store the same versions.
fn converged(world: &dyn World) -> bool {
    let scenario = world.scenario();
    let replicas = settings(&scenario.settings, &scenario.membership).replicas;
    let up = (0..replicas)
        .map(NodeId)
        .filter(|node| world.node_status(*node).up);
    let mut states = up.map(|node| world.summary(node).state);
    let first = states.next();
    states.all(|state| Some(state) == first)
}

const COPIES: Chart = Chart::new("copies", ChartSource::Run(replica_contents))
    .title("Replica contents")
    .question("Which replica stores which version?");

const fn key(name: &'static str, style: Look) -> Key {
    Key { name, style }
}

const NEWEST: u8 = 0;
const BEHIND: u8 = 1;
const OLD: u8 = 2;
const AGES: &[Key] = &[
    key("latest version", Look::Main),
    key("one version behind", Look::Warn),
    key(text!("older"), Look::Bad),
];

/// Returns the version number that a replica stores for each key. Keys are numbered from 1 here.
fn versions(world: &dyn World, node: NodeId) -> Vec<(u64, i32)> {
    let log = world.details(node).log;
    let version = |cell: &quorumscope_engine::model::node_view::LogSlot| {
        Some((cell.slot, (cell.digest? as u32).cast_signed()))
    };
    log.iter().filter_map(version).collect()
}

/// Plots a matrix of replicas and keys, in which each cell shows how far behind the replica's
/// version is.
fn replica_contents(world: &dyn World) -> Plot {
    let membership = &world.scenario().membership;
    let replicas = (0..membership.servers()).map(NodeId);
    let stored: Vec<_> = replicas.map(|node| (node, versions(world, node))).collect();
    // All stored versions, by key, newest first.
    let mut all_versions: Vec<(u64, i32)> = stored
        .iter()
        .flat_map(|(_, stored)| stored)
        .copied()
        .collect();
    all_versions.sort_unstable_by_key(|(key, version)| (*key, std::cmp::Reverse(*version)));
    all_versions.dedup();
    let mut keys: Vec<u64> = all_versions.iter().map(|(key, _)| *key).collect();
    keys.dedup();
    let mut behind = 0;
    // A version's age is the number of newer versions of its key that any replica stores.
    let age = |entry: &(u64, i32)| {
        let key_start = all_versions.partition_point(|(key, _)| *key < entry.0);
        let newer = all_versions[key_start..]
            .iter()
            .take_while(|other| *other != entry);
        match newer.count() {
            0 => NEWEST,
            1 => BEHIND,
            _ => OLD,
        }
    };
    let mut rows = Vec::with_capacity(stored.len());
    for (node, stored) in stored {
        let state = |key: &u64| stored.iter().find(|(known, _)| known == key).map(&age);
        let states: Vec<Option<u8>> = keys.iter().map(state).collect();
        behind += usize::from(states.iter().any(|state| *state != Some(NEWEST)));
        let up = world.node_status(node).up;
        let head = Head {
            name: membership.short(node),
            node: Some(node),
            note: if up { "" } else { t!("down") }.into(),
            ..Head::default()
        };
        rows.push((head, states));
    }
    let state = |node| world.summary(NodeId(node)).state;
    let states_differ = (1..membership.servers()).any(|node| state(node) != state(0));
    let column = |key: &u64| Head {
        name: (key - 1).to_string(),
        ..Head::default()
    };
    Plot {
        caption: match (keys.len(), behind) {
            (0, _) => t!("Nothing has been written yet.").into(),
            (_, 0) if states_differ => {
                t!("Replicas store different versions that have the same number.").into()
            }
            (_, 0) => t!("All replicas store the same versions.").into(),
            (_, 1) => t!("One replica lacks the latest version of a key.").into(),
            (_, count) => t!(
                "{some} replicas lack the latest version of a key.",
                some = count
            ),
        },
        shape: ChartShape::Matrix(Matrix {
            of: (text!("replica"), text!("key")),
            states: AGES,
            rows,
            columns: keys.iter().map(column).collect(),
        }),
    }
}

const ANSWERS: Chart = Chart::new("answers", ChartSource::Run(responses))
    .title("Responses")
    .question("Up to date, stale or timed out?");

const OUTCOMES: [Key; 3] = [
    key(text!("answered"), Look::Good),
    key(text!("stale"), Look::Warn),
    key("no answer", Look::Bad),
];

/// Plots, for each client, how many operations were answered, stale or timed out.
fn responses(world: &dyn World) -> Plot {
    let membership = &world.scenario().membership;
    let history = of_run(world);
    let stale_readers: Vec<NodeId> = stale(&history)
        .iter()
        .map(|read| history[*read].client)
        .collect();
    let now = world.now();
    let mut sums = [0.0; 3];
    let clients = (membership.servers()..membership.total()).map(NodeId);
    let rows: Vec<_> = clients
        .map(|client| {
            let own = || issued_requests(world).filter(|request| request.op.client == client);
            let answered =
                own().filter(|request| request.response.is_some_and(|(at, _)| at <= now));
            let failed = own().filter(|request| request.failed.is_some_and(|(at, _)| at <= now));
            let stale = stale_readers
                .iter()
                .filter(|reader| **reader == client)
                .count();
            let values =
                [answered.count() - stale, stale, failed.count()].map(|count| count as f64);
            for (sum, value) in sums.iter_mut().zip(values) {
                *sum += value;
            }
            let head = Head {
                name: membership.short(client),
                node: Some(client),
                ..Head::default()
            };
            (head, values.to_vec())
        })
        .collect();
    let [fresh, stale, timed_out] = sums;
    Plot {
        caption: match fresh + stale + timed_out {
            0.0 => t!("No response yet.").into(),
            _ => t!(
                "Up to date: {fresh}. Stale reads: {stale}. Timed out: {refused}.",
                fresh,
                stale,
                refused = timed_out
            ),
        },
        shape: ChartShape::Bars(Bars {
            axis: Axis {
                title: text!("operations"),
                unit: Unit::Count,
            },
            keys: OUTCOMES.into(),
            stacked: true,
            rows,
        }),
    }
}
