//! Describes the servers' logs as a grid, with a row for each server and a column for each index.
//!
//! Both the stage and the chart `logs` draw this grid. The grid also comes with a description of
//! the logs in sentences.

use super::Run;
use crate::Raft;
use crate::server::Server;
use crate::server::log::Entry;
use quorumscope_engine::analysis::operations::Operations;
use quorumscope_engine::drawing::illustration::{Log, LogGrid, LogRow, Record};
use quorumscope_engine::model::protocol::{NodeId, value_name};
use quorumscope_engine::t;
use quorumscope_engine::world::World;

/// Returns the logs of these servers, up to the end of the longest.
pub(crate) fn grid(world: &dyn World, nodes: &[NodeId]) -> LogGrid {
    let Some(run) = Run::of(world) else {
        return LogGrid::default();
    };
    let servers = Vec::from_iter(nodes.iter().filter_map(|node| match run.node(*node) {
        Raft::Server(server) => Some(&**server),
        Raft::Client(_) => None,
    }));
    let ends = servers.iter().map(|server| server.log.last_index());
    let last = ends.max().unwrap_or(0);
    let first = last.saturating_sub(LogGrid::MAX_COLUMNS as u64) + 1;
    let operations = Operations::of(world);
    let row = |server: &&Server| {
        let record = |index: u64| {
            let entry = server.log.get(index)?;
            Some(Record {
                round: entry.term,
                name: command(&operations, entry),
                committed: index <= server.commit_index,
            })
        };
        LogRow {
            node: server.context.id(),
            round: server.term,
            last_index: server.log.last_index(),
            log: Log {
                records: (first..=last).map(record).collect(),
                snapshot_index: server.log.snapshot_index(),
                known: None,
            },
        }
    };
    LogGrid {
        first,
        rows: servers.iter().map(row).collect(),
        description: describe(&run, &servers),
    }
}

/// Returns what an entry holds in a few characters. A no-op entry holds nothing.
fn command(operations: &Operations<'_>, entry: &Entry) -> String {
    if entry.members.is_some() {
        t!("members").into()
    } else if entry.ops.is_empty() {
        String::new()
    } else {
        operations.compact(&value_name(&entry.ops))
    }
}

/// Returns one sentence for each group of servers that have the same log and the same commit index.
fn describe(run: &Run<'_>, servers: &[&Server]) -> Vec<String> {
    let state = |server: &Server| {
        let last = server.log.last_index();
        (server.log.label(last), server.commit_index)
    };
    let mut groups: Vec<(&Server, Vec<String>)> = Vec::new();
    for server in servers {
        let name = run.membership().short(server.context.id());
        let mut existing = groups.iter_mut();
        match existing.find(|(first, _)| state(first) == state(server)) {
            Some((_, names)) => names.push(name),
            None => groups.push((server, vec![name])),
        }
    }
    let sentence = |(server, names): (&Server, Vec<String>)| {
        let names = names.join(", ");
        let last = server.log.last_index();
        if last == 0 {
            return t!("The log of {names} is empty.", names);
        }
        t!(
            "The log of {names} ends with entry {last} of term {term}, and its commit index is {commit}.",
            names,
            last,
            term = server.log.last_term(),
            commit = server.commit_index
        )
    };
    groups.into_iter().map(sentence).collect()
}
