//! The logs of all servers side by side.

use quorumscope_engine::analysis::operations::Operations;
use quorumscope_engine::declarations::chart::{
    Chart, Head, Log, Logs, Plot, Record, Shape, Source,
};
use quorumscope_engine::model::node_view::{Cell, NodeDetails};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};

pub(super) const LOGS: Chart = Chart::new("logs", Source::Run(plot))
    .title("Logs")
    .question("Which entries does each server store, and which are committed?");

/// The chart is limited to the first servers and the last indexes.
const ROWS: u16 = 16;
const COLUMNS: u64 = 16;

fn plot(world: &dyn World) -> Plot {
    let membership = &world.scenario().membership;
    let servers: Vec<(NodeId, NodeDetails)> = (0..membership.servers().min(ROWS))
        .map(|server| (NodeId(server), world.details(NodeId(server))))
        .collect();
    let last =
        |(_, details): &(NodeId, NodeDetails)| details.log.last().map_or(0, |cell| cell.slot);
    let last = servers.iter().map(last).max().unwrap_or(0);
    let first = (last + 1).saturating_sub(COLUMNS).max(1);
    let count = (last + 1 - first).max(8) as usize;
    // Of two leaders, use the one with the higher term.
    let leaders = servers.iter().filter(|(_, details)| details.summary.leads);
    let leader = leaders.max_by_key(|(_, details)| details.summary.round);
    let rows = servers.iter().map(|(server, details)| {
        let known = leader.and_then(|(_, leader)| {
            let mut knows = leader.follower_progress.iter();
            knows.find(|progress| progress.node == *server)
        });
        let head = Head {
            name: membership.short(*server),
            node: Some(*server),
            note: note(world, *server, details),
            ..Head::default()
        };
        let log = Log {
            records: (first..)
                .take(count)
                .map(|index| record(&Operations::of(world), details, index))
                .collect(),
            known: known.map(|progress| (progress.match_index, progress.next)),
        };
        (head, log)
    });
    let rows: Vec<(Head, Log)> = rows.collect();
    let commit_index = servers
        .iter()
        .map(|(_, details)| details.summary.done)
        .max();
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
        shape: Shape::Logs(Logs {
            of: (text!("index"), text!("term")),
            first,
            count,
            rows,
        }),
    }
}

/// The caption when every index is committed, although a server may store another entry there, or
/// may not have learned of the commit.
fn committed(last: u64, rows: &[(Head, Log)]) -> String {
    let records = |log: &'_ Log| -> Vec<(usize, u32, bool)> {
        let all = log.records.iter().enumerate();
        all.filter_map(|(position, one)| {
            one.as_ref().map(|one| (position, one.round, one.committed))
        })
        .collect()
    };
    let logs: Vec<_> = rows.iter().map(|(_, log)| records(log)).collect();
    let conflicts = |(position, term, is_committed): &(usize, u32, bool)| {
        let mut all = logs.iter().flatten();
        !is_committed && all.any(|other| other.0 == *position && other.1 != *term && other.2)
    };
    let conflicting = logs.iter().filter(|log| log.iter().any(conflicts)).count();
    let unaware = logs
        .iter()
        .filter(|log| log.iter().any(|one| !one.2))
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

fn note(world: &dyn World, server: NodeId, details: &NodeDetails) -> String {
    let term = format!("T{}", details.summary.round);
    match world.node_status(server).up {
        false => t!("down").into(),
        true if details.summary.leads => t!("leader, {term}", term),
        true => term,
    }
}

fn record(names: &Operations<'_>, details: &NodeDetails, index: u64) -> Option<Record> {
    let position = details
        .log
        .binary_search_by_key(&index, |cell: &Cell| cell.slot);
    let cell = &details.log[position.ok()?];
    let name = cell.value.clone().unwrap_or_default();
    Some(Record {
        round: cell.round,
        name: if name == "null" {
            "–".into()
        } else {
            names.compact(&name)
        },
        committed: cell.stage == Some(super::super::server::APPLIED),
    })
}
