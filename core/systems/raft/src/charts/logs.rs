//! Builds the chart that shows the logs of all servers side by side.
//!
//! Each server has a row and each log index has a column, so missing and conflicting entries stand
//! out. A follower's row also shows the match index and next index that the leader keeps for it.

use crate::stage::logs::grid;
use quorumscope_engine::declarations::chart::{Chart, ChartShape, ChartSource, Head, Logs, Plot};
use quorumscope_engine::drawing::illustration::{Log, LogGrid, LogRow};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};

pub(super) const LOGS: Chart = Chart::new("logs", ChartSource::Run(plot))
    .title("Logs")
    .question("Which entries does each server store, and which are committed?");

/// The minimum number of columns, which keeps the entries of short logs narrow.
const MIN_COLUMNS: usize = 8;

fn plot(world: &dyn World) -> Plot {
    let membership = &world.scenario().membership;
    let servers = (0..membership.servers()).map(NodeId);
    let servers = Vec::from_iter(servers.take(LogGrid::MAX_ROWS));
    let LogGrid { first, rows, .. } = grid(world, &servers);
    let last = rows.iter().map(|row| row.last_index).max().unwrap_or(0);
    let columns = ((last + 1 - first) as usize).max(MIN_COLUMNS);
    // If several servers believe that they lead, use the leader with the highest term.
    let leaders = rows.iter().filter(|row| world.summary(row.node).leads);
    let leader = leaders.max_by_key(|row| row.round);
    let progress = leader.map(|row| world.details(row.node).follower_progress);
    let rows = Vec::from_iter(rows.into_iter().map(|mut row| {
        let head = Head {
            name: membership.short(row.node),
            node: Some(row.node),
            note: note(world, &row),
            ..Head::default()
        };
        let follower_progress = progress
            .iter()
            .flatten()
            .find(|follower| follower.node == row.node);
        row.log.known = follower_progress.map(|follower| (follower.match_index, follower.next));
        row.log.records.resize(columns, None);
        (head, row.log)
    }));
    let commit_index = servers.iter().map(|node| world.summary(*node).done).max();
    Plot {
        caption: match (last, commit_index.unwrap_or(0)) {
            (0, _) => t!("All logs are empty.").into(),
            (last, 0) => t!("{last:# entry|# entries}, none committed.", last),
            (last, commit_index) if last == commit_index => committed(last, &rows),
            (last, commit_index) => t!(
                "Committed up to index {firm} of {last}.",
                firm = commit_index,
                last
            ),
        },
        shape: ChartShape::Logs(Logs {
            of: (text!("index"), text!("term")),
            first,
            count: columns,
            rows,
        }),
    }
}

/// Returns the caption for when every index is committed. A server may still store a conflicting
/// entry, or may not have learned of the commit.
fn committed(last: u64, rows: &[(Head, Log)]) -> String {
    let records = |log: &'_ Log| -> Vec<(usize, u32, bool)> {
        let entries = log.records.iter().enumerate();
        entries
            .filter_map(|(position, entry)| {
                entry
                    .as_ref()
                    .map(|entry| (position, entry.round, entry.committed))
            })
            .collect()
    };
    let logs: Vec<_> = rows.iter().map(|(_, log)| records(log)).collect();
    // An uncommitted entry conflicts if some server has committed another term's entry at its
    // index.
    let conflicts = |(position, term, is_committed): &(usize, u32, bool)| {
        let mut entries = logs.iter().flatten();
        !is_committed && entries.any(|other| other.0 == *position && other.1 != *term && other.2)
    };
    let conflicting = logs.iter().filter(|log| log.iter().any(conflicts)).count();
    let unaware = logs
        .iter()
        .filter(|log| log.iter().any(|entry| !entry.2))
        .count();
    match (conflicting, unaware) {
        (0, 0) => t!(
            "{last:The only entry is|All # entries are} committed.",
            last
        ),
        (0, count) => t!(
            "Committed up to index {last}. {count:# server has|# servers have} not learned that yet.",
            last,
            count
        ),
        (count, _) => t!(
            "Committed up to index {last}. {count:# server stores|# servers store} conflicting, uncommitted entries.",
            last,
            count
        ),
    }
}

/// Returns the note beside a server's name: its term and whether it leads, or that it is down.
fn note(world: &dyn World, row: &LogRow) -> String {
    let term = t!("term {term}", term = row.round);
    if !world.node_status(row.node).up {
        t!("down").into()
    } else if world.summary(row.node).leads {
        t!("leader, {term}", term)
    } else {
        term
    }
}
