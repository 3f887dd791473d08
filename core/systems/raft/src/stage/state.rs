//! Reports the state of a server or client as a JSON object.
//!
//! A server's report has its role, term and vote, the end of its log, its configuration and the
//! values in its state machine. A leader's report also has each follower's progress.

use super::Run;
use crate::Raft;
use crate::server::log::Entry;
use crate::server::{Role, Server};
use quorumscope_engine::analysis::operations::{Operations, key_name};
use quorumscope_engine::model::protocol::NodeId;
use serde_json::{Map, Value, json};

/// The number of most recent log entries in a report.
const LISTED: u64 = 1000;

/// Returns the state of `node`.
pub(super) fn state(run: &Run<'_>, node: NodeId) -> Value {
    match run.node(node) {
        Raft::Server(server) => server_state(run, server),
        Raft::Client(client) => {
            let summary = client.summary();
            json!({ "leader": summary.leader, "answered": summary.done, "pending": summary.waiting })
        }
    }
}

fn server_state(run: &Run<'_>, server: &Server) -> Value {
    let log = &server.log;
    let members = server.members();
    let first = log
        .last_index()
        .saturating_sub(LISTED)
        .max(log.snapshot_index())
        + 1;
    let entries =
        (first..=log.last_index()).filter_map(|index| Some(entry(index, log.get(index)?)));
    let operations = Operations::of(run.world);
    let stored = |(key, write): (u32, u64)| {
        // The ID of a write has the client in its high 32 bits, and the request number in its low
        // 32 bits.
        let value = operations.written(NodeId((write >> 32) as u16), write as u32);
        (key_name(key), Value::from(value))
    };
    json!({
        "role": match server.role {
            Role::Follower => "follower",
            Role::PreCandidate(_) => "pre-candidate",
            Role::Candidate(_) => "candidate",
            Role::Leader(_) => "leader",
        },
        "term": server.term,
        "voted_for": server.voted_for,
        "leader": server.leader,
        "commit_index": server.commit_index,
        "last_index": log.last_index(),
        "snapshot_index": log.snapshot_index(),
        "log": entries.collect::<Vec<_>>(),
        "members": *members.current,
        "next_members": members.next.as_deref(),
        "values": server.machine.values().map(stored).collect::<Map<_, _>>(),
        "followers": followers(server),
    })
}

fn entry(index: u64, entry: &Entry) -> Value {
    let command = entry.ops.first().map(ToString::to_string);
    let kind = match (&command, &entry.members) {
        (Some(_), _) => "command",
        (None, Some(_)) => "configuration",
        (None, None) => "no-op",
    };
    json!({ "index": index, "term": entry.term, "kind": kind, "command": command })
}

/// Returns a leader's replication progress for each follower, or `null` for any other server.
fn followers(server: &Server) -> Value {
    let Role::Leader(lead) = &server.role else {
        return Value::Null;
    };
    let follower = |node: &NodeId| {
        let peer = &lead.peers[node.index()];
        json!({ "node": node, "next_index": peer.next_index, "match_index": peer.match_index })
    };
    lead.others.iter().map(follower).collect()
}
